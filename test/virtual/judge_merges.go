// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	// holdTime is how long the hub may take to react to a change in a cluster, and pollTime to one in Git.
	holdTime, pollTime = time.Minute, 10 * time.Minute
	// recoveryTime is added after an outage, for the backoff of the hub.
	recoveryTime = 5 * time.Minute
)

// judgeCommit is called after a commit was added to the main branch.
func (e *Env) judgeCommit(commit GitCommit) {
	if e.history == nil {
		return
	}
	for _, b := range e.Git.Branches() {
		j := e.judgeOf(b.Cluster)
		if j == nil {
			continue
		}
		if b.Name == commit.Merges {
			j.merge(b, commit)
			continue
		}
		if j.conflict(b.Name) != "" {
			j.expect("the main branch moves", pollTime, func() bool { return j.reachesCluster(b.Cluster) && e.Git.accepts() },
				func() finding { return invariant(26, j.conflict(b.Name)) })
		}
	}
	e.history.observeCauses()
}

// conflict finds an unedited proposal that cannot be merged, although nothing else keeps its cluster from starting.
func (j *Judge) conflict(name string) string {
	b, exists := j.env.Git.branches[name]
	p, head := j.env.history.proposals[name], j.env.Git.head()
	if !exists || !b.isLeftToWindlass() || p.obsolete != "" || b.isOvertaken(head) {
		return ""
	}
	path := FileOf(b.Cluster)
	_, clean := mergeLines(b.base.files[path], head.files[path], b.File(path))
	if clean || j.whyClosed(p.holder, Start{Cluster: b.Cluster, Version: valuesIn(b.File(path))["version"], Proposal: true}) != "" {
		return ""
	}
	return name + " keeps its conflict"
}

func (j *Judge) merge(b GitBranch, commit GitCommit) {
	h := j.env.history
	p, found := h.proposals[b.Name]
	if !found || !p.mergedAt.IsZero() {
		return
	}
	p.mergedAt = commit.At
	p.unexpected = j.whyClosed(p.holder, Start{Cluster: b.Cluster, Version: valuesIn(b.File(FileOf(b.Cluster)))["version"], Proposal: true})
	h.proposals[b.Name] = p
	// A reviewer who has edited the version has made a change of their own.
	version := valuesIn(b.File(FileOf(b.Cluster)))["version"]
	if u := h.upgrade(p.holder.UID); u != nil && !u.changed && CompareVersions(version, h.targetOf(u).Version) == 0 {
		h.observeChange(u)
	}
}

// isMergedAfter reports whether a reviewer has merged a proposal of an upgrade after some time.
func (h *history) isMergedAfter(u *seenUpgrade, since time.Time) bool {
	for _, p := range h.proposals {
		if p.holder.UID == u.uid && p.mergedAt.After(since) {
			return true
		}
	}
	return false
}

// judgeSync is called when the GitOps tool has applied new values. Those of a merge start the cluster.
func (o Owner) judgeSync(artifact GitCommit) {
	j := o.env.judgeOf(o.cluster.name)
	if j == nil {
		return
	}
	c, values := j.view(o.cluster.name), valuesIn(artifact.files[FileOf(o.cluster.name)])
	for name, p := range o.env.history.proposals {
		isDue := !p.mergedAt.IsZero() && !p.mergedAt.After(artifact.At) && p.appliedAt.IsZero()
		if p.cluster != c.name || !isDue || !j.mustFollow(p) {
			continue
		}
		p.appliedAt = o.env.Clock.Now()
		o.env.history.proposals[name] = p
		for _, g := range c.groups {
			j.started[g.object.GetName()] = startedGroup{p.holder.String(), g.imageIn(values)}
		}
		able := func() bool { return j.reachesCluster(c.name) }
		reported := j.reportedPools(p)
		j.expect(name+" is applied", holdTime, able, func() finding { return invariant(26, j.view(c.name).exposedPool(p.appliedAt, reported)) })
		j.expect(name+" is applied", holdTime, able, func() finding { return invariant(22, j.hidesUnexpectedMerge(p)) })
	}
}

// mustFollow reports whether the upgrade of a proposal has the claim, or has given it up within reviewTimeout and has no successor.
// It may not hold a pool of a Cluster that was moved, since that has another UID (invariant "Identity").
func (j *Judge) mustFollow(p seenProposal) bool {
	if cu := j.env.history.currentUpgrade(p.holder); cu != nil && cu.Spec.Cluster.UID != j.view(p.cluster).object.GetUID() {
		return false
	}
	if holder, claimed := j.view(p.cluster).claim(); claimed {
		return holder == p.holder
	}
	h, repository := j.env.history, j.env.repository()
	cu := h.currentUpgrade(p.holder)
	if cu == nil || j.retriedSince(p.proposedAt) || j.env.Clock.Since(p.proposedAt) > repository.TimeoutOfReview() {
		return false
	}
	return !slices.ContainsFunc(h.upgrades, func(u *seenUpgrade) bool { return u.cluster == p.cluster && u.admittedAt.After(p.proposedAt) })
}

// reportedPools returns the MachinePools without a ClusterClass for which the upgrade of a proposal requires action. No write can hold
// such a pool, so the hub must have reported it before the merge is applied.
func (j *Judge) reportedPools(p seenProposal) (names []string) {
	c, cu := j.view(p.cluster), j.env.history.currentUpgrade(p.holder)
	if specVersion(c.object) != "" || cu == nil || cu.Status.Until != fleetv1.UntilAct {
		return nil
	}
	for _, g := range c.groups {
		if g.isMachinePool() && strings.Contains(cu.Status.Message, g.object.GetName()) {
			names = append(names, g.object.GetName())
		}
	}
	return names
}

// exposedPool finds a pool that has not started since a merge was applied, and that is not held while the control plane is replaced.
func (c clusterView) exposedPool(appliedAt time.Time, reported []string) string {
	goals := c.goals()
	if _, replacing := goals[c.name+"-cp"]; !replacing {
		return ""
	}
	hasStarted := func(m *unstructured.Unstructured) bool {
		return deleting(m) || !m.GetCreationTimestamp().Time.Before(appliedAt.Truncate(time.Second))
	}
	for _, g := range c.groups {
		if slices.Contains(reported, g.object.GetName()) {
			continue
		}
		if _, moves := goals[g.object.GetName()]; moves && !g.isControlPlane() && !g.excluded() && !slices.ContainsFunc(g.machines, hasStarted) {
			return g.object.GetName() + " is not held"
		}
	}
	return ""
}

// startsWithMerge reports whether a merge has only just been applied, so that the hub could not hold a pool.
func (j *Judge) startsWithMerge(holder claim) bool {
	for _, p := range j.env.history.proposals {
		if p.holder == holder && j.env.Clock.Since(p.appliedAt) < timeTolerance {
			return true
		}
	}
	return false
}

// hidesUnexpectedMerge finds an upgrade that requires no action although it was merged during a stop that still applies.
func (j *Judge) hidesUnexpectedMerge(p seenProposal) string {
	cu := j.env.history.currentUpgrade(p.holder)
	if p.unexpected == "" || cu == nil || cu.Status.Until == fleetv1.UntilAct || cu.Status.EndedAt != nil || j.retriedSince(p.mergedAt) {
		return ""
	}
	if j.whyClosed(p.holder, Start{Cluster: p.cluster, Version: j.env.Owner(j.server, p.cluster).Committed("version"), Proposal: true}) == "" {
		return ""
	}
	return "no action is required, and " + p.unexpected
}

// reachesCluster reports whether the hub runs, and can write to a cluster.
func (j *Judge) reachesCluster(name string) bool {
	e, c := j.env, j.view(name)
	return e.Hub != nil && len(e.Hub.Stuck) == 0 && e.members[j.server].Unreachable == "" && e.denials[j.server].Code == 0 && c.object != nil && !c.paused()
}

// expect reports a problem that lasts while the hub has been able to fix it for some time.
func (j *Judge) expect(event string, within time.Duration, able func() bool, problem func() finding) {
	const interval = 30 * time.Second
	due := j.env.Clock.Now().Add(within)
	var check func()
	check = func() {
		found, now := problem(), j.env.Clock.Now()
		switch {
		case found.text == "":
			return
		case !able():
			due = now.Add(within + recoveryTime)
		case !now.Before(due):
			j.report("after "+event, found)
			return
		}
		j.env.After(interval, check)
	}
	if !able() {
		due = due.Add(recoveryTime)
	}
	j.env.After(interval, check)
}
