// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// seenProposal is the history of one branch.
type seenProposal struct {
	holder     claim
	cluster    string
	proposedAt time.Time
	// reported means that the status of its upgrade has shown that it is pushed.
	reported bool
	// obsolete is the first cause for which the hub may delete it; empty if there was none.
	obsolete string
	// withdrawn means that the hub has deleted it, and dismissed that a reviewer has.
	withdrawn, dismissed bool
	// unexpected is what forbade a start at its merge, if anything did.
	unexpected          string
	mergedAt, appliedAt time.Time
}

// seenPrefix is the pushBranch that the ClusterRepository had until some time.
type seenPrefix struct {
	prefix string
	until  time.Time
}

func (e *Env) repository() fleetv1.ClusterRepositorySpec {
	if r, found := e.objects.get(key{hubServer, "ClusterRepository", Namespace, RepositoryName}).(*fleetv1.ClusterRepository); found {
		return r.Spec
	}
	return fleetv1.ClusterRepositorySpec{}
}

// prefixesOf returns each pushBranch, possibly empty, that the ClusterRepository has had since an upgrade started.
func (h *history) prefixesOf(holder claim) []string {
	all := []string{h.env.repository().PushBranch}
	for _, earlier := range h.prefixes {
		if u := h.upgrade(holder.UID); u != nil && !earlier.until.Before(u.admittedAt) {
			all = append(all, earlier.prefix)
		}
	}
	return all
}

// judgeOf returns the judge of a declared cluster; nil if it has none.
func (e *Env) judgeOf(cluster string) *Judge {
	for k := range e.Git.applied {
		if j := e.members[k.server].judge; k.name == cluster && j != nil && j.env == e {
			return j
		}
	}
	return nil
}

// judgeProposal shows the judge a proposal that reaches the server. The result must be called when the branch is set, which may be later.
func (e *Env) judgeProposal(b GitBranch) (landed func()) {
	j, path := e.judgeOf(b.Cluster), FileOf(b.Cluster)
	if j == nil {
		return func() {}
	}
	c, effect, version := j.view(b.Cluster), "Windlass proposes "+b.Name, valuesIn(b.File(path))["version"]
	holder, _ := c.claim()
	previous, rewrites := e.Git.branches[b.Name]
	if rewrites {
		j.report(effect, invariant(26, rewritesNeedlessly(previous, b)))
	} else {
		j.startAs(effect, c, Start{Cluster: c.name, Version: version, Proposal: true})
		j.report(effect, invariant(26, j.misnames(b, holder)), invariant(26, j.repeatsProposal(b, holder)), invariant(26, c.needlessHold()))
	}
	if c.object != nil {
		j.report(effect, invariant(19, c.commitBreaksVersions(valuesIn(b.base.files[path])["version"], version)),
			invariant(26, c.commitsUnknownValue(b.base.files[path], b.File(path))))
	}
	return func() {
		if !rewrites {
			e.history.proposals[b.Name] = seenProposal{holder: holder, cluster: c.name, proposedAt: e.Clock.Now()}
			e.history.observeCauses()
		}
	}
}

func (j *Judge) misnames(b GitBranch, holder claim) string {
	below := regexp.QuoteMeta("/"+j.server+"/"+ClusterNamespace+"/"+b.Cluster+"/") + `[^/]+-[0-9a-f]+$`
	for _, prefix := range j.env.history.prefixesOf(holder) {
		if prefix != "" && regexp.MustCompile("^"+regexp.QuoteMeta(prefix)+below).MatchString(b.Name) {
			return ""
		}
	}
	return "the branch is not below pushBranch and the path of its cluster"
}

// bypassesReview finds a push to the main branch of a ClusterRepository with pushBranch.
func (h *history) bypassesReview(holder claim) string {
	if slices.Contains(h.prefixesOf(holder), "") {
		return ""
	}
	return "it pushes to the main branch despite pushBranch"
}

// repeatsProposal finds a second branch for a cluster, and one that follows a merge or a reviewer's deletion without a retry.
func (j *Judge) repeatsProposal(b GitBranch, holder claim) string {
	git := &j.env.Git
	for _, name := range slices.Sorted(maps.Keys(j.env.history.proposals)) {
		p := j.env.history.proposals[name]
		other, exists := git.branches[name]
		isDecided := !p.mergedAt.IsZero() || p.dismissed && p.reported
		switch {
		case p.cluster != b.Cluster:
		case exists && !isDecided && other.isLeftToWindlass() && git.RejectsDeletions == "":
			return "the cluster still has the proposal " + name
		case isDecided && p.holder == holder && !p.withdrawn && !j.retriedSince(p.proposedAt):
			return "it is the second proposal of an upgrade without a retry"
		}
	}
	return ""
}

// rewritesNeedlessly finds the replacement of a reviewer's work, or of a commit whose merge would give the same result.
func rewritesNeedlessly(previous, next GitBranch) string {
	path := FileOf(next.Cluster)
	if previous.Edited {
		return "it overwrites the commit of a reviewer"
	}
	if merged, clean := mergeLines(previous.base.files[path], next.base.files[path], previous.File(path)); clean && merged == next.File(path) {
		return "it rewrites a commit that could be merged"
	}
	return ""
}

// isInReview reports whether the upgrade that has the claim awaits the merge of a branch.
func (c clusterView) isInReview() bool {
	holder, claimed := c.claim()
	for name, b := range c.env.Git.branches {
		if p := c.env.history.proposals[name]; claimed && p.holder == holder && p.mergedAt.IsZero() && !b.isOvertaken(c.env.Git.head()) {
			return true
		}
	}
	return false
}

// awaitsMerge reports whether an upgrade has a branch that the hub has no cause to delete.
func (h *history) awaitsMerge(u *seenUpgrade) bool {
	return slices.ContainsFunc(h.env.Git.Branches(), func(b GitBranch) bool {
		return h.proposals[b.Name].holder.UID == u.uid && h.proposals[b.Name].obsolete == ""
	})
}

// needlessHold finds a pool that Windlass holds although neither its spec nor Git would replace a machine.
func (c clusterView) needlessHold() string {
	if c.object == nil || c.owner().revertedArtifact() != "" {
		return ""
	}
	values := valuesIn(c.env.Git.File(FileOf(c.name)))
	for _, g := range c.groups {
		lacksTopology := specVersion(c.object) != "" && specVersion(c.object) != g.version() // Cluster API does not follow a late revert.
		if c.holds(g) && len(g.machines) > 0 && !lacksTopology && !g.changesWith(values) && !slices.ContainsFunc(g.machines, g.outdated) {
			return fmt.Sprintf("%s is held during the review", g.object.GetName())
		}
	}
	return ""
}

// holds reports whether Windlass has paused or deferred a pool.
func (c clusterView) holds(g *group) bool {
	deferral := deferrals(c.object)[topologyName(c.name, g.object.GetName())]
	return g.object.GetAnnotations()[pausedKey] == byWindlass || deferral != nil && *deferral == byWindlass
}

func (w judgedWrite) holdsDuringReview() string {
	if !w.is.isInReview() || w.was.needlessHold() != "" {
		return ""
	}
	return w.is.needlessHold()
}

// LeftBranches returns the names of the branches that Windlass has yet to delete, for the end of a test.
func (e *Env) LeftBranches() (names []string) {
	for _, b := range e.Git.Branches() {
		if b.isLeftToWindlass() {
			names = append(names, b.Name)
		}
	}
	return names
}

// lacksMergedTarget returns what Git lacks of the target of an upgrade that has made a proposal.
func (h *history) lacksMergedTarget(u *seenUpgrade) string {
	proposed := slices.ContainsFunc(slices.Collect(maps.Values(h.proposals)), func(p seenProposal) bool { return p.holder.UID == u.uid })
	if !proposed || h.isRollback(u) {
		return ""
	}
	return h.env.Owner(u.server, u.cluster).GitLacks(h.targetOf(u))
}
