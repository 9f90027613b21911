// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

func (c clusterView) owner() Owner { return c.env.Owner(c.server, c.name) }

func (c clusterView) isChart() bool { return c.owner().IsDeclared() && specVersion(c.object) == "" }

// markedImage returns the image with which a target fills the marker of a cluster; empty if either has none.
func (c clusterView) markedImage(t fleetv1.Target) string {
	if len(t.Values) == 0 || !strings.Contains(c.env.Git.File(FileOf(c.name)), imageReference) {
		return ""
	}
	return c.fill(imageReference, t)
}

// GitLacks returns the part of a target that the head lacks for a declared cluster; empty if there is none.
func (o Owner) GitLacks(t fleetv1.Target) string {
	switch image := o.env.view(o.cluster.server, o.cluster.name).markedImage(t); {
	case !o.IsDeclared():
	case CompareVersions(o.Committed("version"), t.Version) < 0:
		return fmt.Sprintf("Git has %s instead of %s", o.Committed("version"), t.Version)
	case image != "" && o.Committed("image") != image:
		return fmt.Sprintf("Git has the image %s instead of %s", o.Committed("image"), image)
	}
	return ""
}

// DiffersFromGit reports whether applying the head would change a declared cluster.
func (o Owner) DiffersFromGit() bool {
	values := valuesIn(o.env.Git.File(FileOf(o.cluster.name)))
	switch {
	case !o.IsDeclared() || o.object() == nil:
		return false
	case o.hasClass():
		return !reflect.DeepEqual(o.rendered(values), o.object())
	}
	return slices.ContainsFunc(o.env.groupsOf(o.cluster), func(g *group) bool { return g.changesWith(values) })
}

// changesWith reports whether the values of a file give the group another version or image.
func (g *group) changesWith(values map[string]string) bool {
	return !deleting(g.object) && (g.version() != values["version"] || !g.isHosted() && g.env.imageOf(g.cluster.server, g.template()) != g.imageIn(values))
}

func (g *group) imageIn(values map[string]string) string {
	return cmp.Or(values["image-"+topologyName(g.cluster.name, g.object.GetName())], values["image"])
}

// lastCommitIsOwn reports whether Windlass was the last to change the values of the cluster in Git.
func (c clusterView) lastCommitIsOwn() bool {
	path := FileOf(c.name)
	changes := slices.CompactFunc(c.env.Git.History(path), func(a, b GitCommit) bool { return maps.Equal(valuesIn(a.files[path]), valuesIn(b.files[path])) })
	return len(changes) > 0 && changes[len(changes)-1].isFromWindlass()
}

// HasUnappliedCommit reports whether the head has values from Windlass that the cluster lacks.
func (o Owner) HasUnappliedCommit() bool {
	return o.DiffersFromGit() && o.env.view(o.cluster.server, o.cluster.name).lastCommitIsOwn()
}

// holdsForCommit reports whether the Cluster announces a commit, and a pool is held.
func (c clusterView) holdsForCommit() bool {
	return c.object.GetAnnotations()[pendingCommitKey] != "" && slices.ContainsFunc(c.groups, func(g *group) bool {
		return g.paused() || flag(g.object, "spec", "paused") || g.deferred(c.object)
	})
}

// gitObstacle returns why a declared cluster cannot be upgraded; empty if it can.
func (c clusterView) gitObstacle() string {
	switch {
	case c.isChart() && slices.ContainsFunc(c.groups, (*group).isMachinePool):
		return "a MachinePool of a chart cannot be held"
	case c.isChart() && c.owner().Committed("image-md") != "":
		return "the image of a pool has no marker"
	case c.owner().DiffersFromGit() && !c.lastCommitIsOwn():
		return "its owner has committed values that cannot be applied"
	}
	return ""
}

// judgePush shows the judges a push that reaches the server. The result must be called when the commit is added, which may be later.
func (e *Env) judgePush(c git.Commit) (landed func()) {
	name := e.clusterOf(c).name
	if j := e.judgeOf(name); j != nil {
		return j.push(j.view(name), e.Git.File(FileOf(name)), string(c.Files[0].Data))
	}
	return func() {}
}

func (j *Judge) push(c clusterView, before, after string) (landed func()) {
	if own, original, found := c.takenBack(after); found {
		j.takeBack(c, own, original, after)
		return func() { delete(j.committed, own.holder.String()) } // The hub repeats the attempt by itself.
	}
	effect, values := "Windlass pushes "+FileOf(c.name), valuesIn(after)
	if j.start(effect, c, values["version"]); c.object == nil {
		return func() {}
	}
	j.report(effect, invariant(19, c.commitBreaksVersions(valuesIn(before)["version"], values["version"])),
		invariant(26, c.commitsUnknownValue(before, after)), invariant(26, c.unheldPool(values)))
	holder, _ := c.claim()
	j.report(effect, invariant(26, j.env.history.bypassesReview(holder)))
	return func() {
		if last, found := j.committed[holder.String()]; found && !j.retriedSince(last) {
			j.report(effect, invariant(26, "it is the second commit of an upgrade without a retry"))
		}
		if now := j.view(c.name); c.unheldPool(values) == "" && len(now.groups) == len(c.groups) {
			j.report(effect+" late", invariant(26, now.unheldPool(values)))
		}
		j.committed[holder.String()] = j.env.Clock.Now()
		j.started[c.name+"-cp"] = startedGroup{holder.String(), c.groups[0].imageIn(values)}
	}
}

func (c clusterView) commitBreaksVersions(from, to string) string {
	specs := []string{from, cmp.Or(specVersion(c.object), from)}
	for _, g := range c.groups {
		specs = append(specs, g.version())
	}
	if newest := slices.MaxFunc(specs, CompareVersions); CompareVersions(to, newest) < 0 {
		return fmt.Sprintf("it downgrades Git or a spec from %s to %s", newest, to)
	}
	return cmp.Or(c.downgrades(c.nodes(), to), c.breaksSkew(c.name+"-cp", to))
}

var markedValue = regexp.MustCompile(`[^"\s:]+(?: \w+)*("? +# windlass: )`)

func (c clusterView) commitsUnknownValue(before, after string) string {
	if before == after || markedValue.ReplaceAllString(before, "$1") != markedValue.ReplaceAllString(after, "$1") {
		return fmt.Sprintf("it must change marked values and nothing else, but turns %q into %q", before, after)
	}
	t, found := c.claimedTarget()
	for name, value := range valuesIn(after) {
		known := strings.TrimSuffix(value, "+k0s.0") == t.Version || slices.ContainsFunc(t.Values, func(v fleetv1.ReleaseValue) bool { return v.Value == value })
		prefix, hasVersion := strings.CutSuffix(value, t.Version)
		known = known || hasVersion && strings.Contains(after, fmt.Sprintf("%s: %q # windlass: %s${version}\n", name, value, prefix))
		if found && !known && value != valuesIn(before)[name] && !c.restoresInGit(name, value) {
			return fmt.Sprintf("it sets %s to %q, which its Rollout does not have", name, value)
		}
	}
	return ""
}

// unheldPool finds a pool whose machines Cluster API would replace once the values are applied.
func (c clusterView) unheldPool(values map[string]string) string {
	for _, g := range c.groups {
		if c.exposes(g, values) {
			return g.object.GetName() + " is not held"
		}
	}
	return ""
}

func (c clusterView) exposes(g *group, values map[string]string) bool {
	deferral, listed := deferrals(c.object)[topologyName(c.name, g.object.GetName())]
	held := !g.isMachinePool() && (g.paused() || flag(g.object, "spec", "paused")) || deferral != nil && g.version() != values["version"]
	return !g.isControlPlane() && (listed || c.isChart()) && len(g.machines) > 0 && g.changesWith(values) && !held
}

// bypassesGit finds a write to the spec of a declared cluster, other than a hold.
func (w judgedWrite) bypassesGit() string {
	if w.was.owner().IsDeclared() && !w.was.asksForDirectWrites() && !reflect.DeepEqual(specWithoutHolds(w.before), specWithoutHolds(w.after)) {
		return "it changes the spec of a cluster that Git declares"
	}
	return ""
}

// asksForDirectWrites reports whether there is no ClusterRepository, and the policy of the claim has continuouslyApplied: Include.
func (c clusterView) asksForDirectWrites() bool {
	ro := c.claimedRollout()
	if ro == nil || c.env.repository().URL != "" {
		return false
	}
	p, exists := c.env.objects.get(key{hubServer, "RolloutPolicy", Namespace, ro.Spec.Policy.Name}).(*fleetv1.RolloutPolicy)
	return exists && p.Spec.Clusters.ContinuouslyApplied == fleetv1.ContinuouslyAppliedInclude
}

// revertedArtifact returns the file of a commit of Windlass that the GitOps tool has fetched, and that was reverted within syncTimeout.
func (o Owner) revertedArtifact() string {
	path := FileOf(o.cluster.name)
	if !o.IsDeclared() {
		return ""
	}
	artifact, _ := o.env.artifact()
	history, timeout := o.env.Git.History(path), new(fleetv1.ClusterRepositorySpec).TimeoutOfSync(nil)
	if n := len(history); n > 1 && history[n-2].isFromWindlass() && history[n-2].files[path] == artifact.files[path] && o.env.Clock.Since(history[n-1].At) < timeout-time.Second {
		return artifact.files[path]
	}
	return ""
}

// releasesBeforeSync finds the removal of a hold while the GitOps tool can still apply a commit of Windlass.
func (w judgedWrite) releasesBeforeSync() string {
	o := w.is.owner()
	file := o.revertedArtifact()
	if o.HasUnappliedCommit() {
		file = o.env.Git.File(FileOf(w.is.name))
	}
	if file == "" || deleting(w.is.object) {
		return ""
	}
	values := valuesIn(file)
	for i, g := range w.is.groups {
		if w.is.exposes(g, values) && !w.was.exposes(w.was.groups[i], values) && !maps.Equal(values, valuesIn(o.env.Git.applied[o.cluster])) {
			return "it releases " + g.object.GetName() + " before its commit is applied"
		}
	}
	return ""
}
