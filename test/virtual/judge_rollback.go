// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func (h *history) isRollback(u *seenUpgrade) bool { return h.rollouts[u.rollout].Spec.Rollback != nil }

// isRequested reports whether a user's Rollback action for its cluster has created a rollback.
func (h *history) isRequested(u *seenUpgrade) bool {
	for _, a := range h.actions {
		isForIt := a.Name == h.rollouts[u.rollout].Spec.Action && slices.Contains(a.Spec.Clusters, u.path())
		if isForIt && a.Spec.Verb == fleetv1.VerbRollback && a.Status.Result != fleetv1.ActionRefused {
			return true
		}
	}
	return false
}

// earlierChanges returns the other upgrades that have changed the cluster, the last one first.
func (h *history) earlierChanges(u *seenUpgrade) []*seenUpgrade {
	all := slices.DeleteFunc(slices.Clone(h.upgrades), func(other *seenUpgrade) bool {
		return other == u || other.clusterUID != u.clusterUID || !other.hasArtifact()
	})
	slices.SortStableFunc(all, func(a, b *seenUpgrade) int { return b.admittedAt.Compare(a.admittedAt) })
	return all
}

// sinceRelease cuts earlierChanges after the last one that is no rollback.
func (h *history) sinceRelease(u *seenUpgrade) []*seenUpgrade {
	all := h.earlierChanges(u)
	return all[:slices.IndexFunc(all, func(earlier *seenUpgrade) bool { return !h.isRollback(earlier) })+1]
}

// lastRelease returns the last change of a cluster that is no rollback, or nil.
func (h *history) lastRelease(u *seenUpgrade) *seenUpgrade {
	if all := h.sinceRelease(u); len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}

// sinceWorking returns the changes that a rollback may undo: the last release, and those since the cluster worked before that.
func (h *history) sinceWorking(u *seenUpgrade) []*seenUpgrade {
	all := h.earlierChanges(u)
	for i := max(1, len(h.sinceRelease(u))); i < len(all); i++ {
		earlier := all[i]
		passed := h.rollouts[earlier.rollout].Status.Phase == fleetv1.RolloutSucceeded || h.hasPassed(earlier)
		if passed && earlier.phase == fleetv1.UpgradeSucceeded && !h.hasFailed(earlier) && !all[i-1].foundBroken {
			return all[:i]
		}
	}
	return all
}

// nodeSpec is what a machine is created from.
type nodeSpec struct{ version, image string }

// nodeSpecs returns the spec of a node group, and then the spec of each machine.
func (g *group) nodeSpecs() []nodeSpec {
	all := []nodeSpec{{g.version(), g.image()}}
	for _, m := range g.machines {
		all = append(all, nodeSpec{text(m, "spec", "version"), g.env.Node(m.GetName()).Image})
	}
	return all
}

// noteNodes records the state of a cluster at the start of its upgrade, and what a rollback undoes.
func (h *history) noteNodes(u *seenUpgrade) {
	if h.isRollback(u) {
		for _, earlier := range h.sinceRelease(u) {
			earlier.undone = true
		}
		if undone := h.lastRelease(u); undone != nil {
			u.undoneWaves = h.gatingWaves(undone)
		}
		u.replacesOneMachine = h.hasOneBrokenMachine(u) && !h.isRequested(u)
	}
	u.verifiesCorrection = u.verifiesCorrection || h.followsCorrection(u)
	u.hadTarget = u.verifiesCorrection && len(h.env.NotAtTarget(u.server, u.cluster, h.rollouts[u.rollout].Spec.Target)) == 0
	u.foundBroken = h.isBroken(u)
	u.before = map[string][]nodeSpec{}
	u.imagesBefore = nil
	for _, g := range h.env.view(u.server, u.cluster).groups {
		u.before[g.object.GetName()] = g.nodeSpecs()
		for _, m := range g.machines {
			u.imagesBefore = append(u.imagesBefore, h.env.Node(m.GetName()).Image)
		}
	}
	u.versionBefore = h.env.view(u.server, u.cluster).oldestIncluded()
}

// oldestIncluded returns the oldest kubelet outside the pools that are excluded from upgrades, or the oldest version of the cluster.
// It is empty for a cluster without node groups.
func (c clusterView) oldestIncluded() string {
	if len(c.groups) == 0 {
		return ""
	}
	var nodes []string
	for _, g := range c.groups {
		if !g.excluded() {
			nodes = append(nodes, c.nodesOf(g.object.GetName())...)
		}
	}
	if kubelets := c.kubelets(nodes); len(kubelets) > 0 {
		return kubelets[0]
	}
	oldest, _ := c.env.VersionRange(c.server, c.name)
	return oldest
}

// isBroken reports whether the last change of a cluster has failed, or a node is not ready.
func (h *history) isBroken(u *seenUpgrade) bool {
	failed := func(earlier *seenUpgrade) bool { return h.hasFailed(earlier) || h.failsObservation(earlier) }
	earlier := h.earlierChanges(u)
	hasFailed := len(earlier) > 0 && slices.ContainsFunc(h.attemptsOf(earlier[0]), failed)
	return hasFailed || slices.ContainsFunc(h.env.view(u.server, u.cluster).groups, (*group).degraded)
}

// judgeRollback is called when an upgrade is planned.
func (h *history) judgeRollback(u *seenUpgrade) {
	if !h.isRollback(u) {
		return
	}
	h.report(u, "is rolled back", finding{12, h.rollsBackWithoutCause(u)}, finding{25, h.correctsWithOtherValues(u)})
}

func (h *history) rollsBackWithoutCause(u *seenUpgrade) string {
	earlier, mode := h.earlierChanges(u), u.plannedWith.Rollback
	if h.isRequested(u) {
		return ""
	}
	if mode != fleetv1.RollbackImages && mode != fleetv1.RollbackPatches || len(earlier) == 0 {
		return "the policy does not allow that, or has not changed it"
	}
	switch last := earlier[0]; {
	case h.isCorrection(u) && mode != fleetv1.RollbackPatches:
		return "the policy does not allow a correction"
	case h.isRollback(last) && !h.isCorrection(u):
		return "its last change was a rollback too"
	case h.changesVersion(last) && mode != fleetv1.RollbackPatches:
		return "its previous image has the version " + last.versionBefore
	case !h.isBroken(u):
		return "it has not failed, and its nodes are ready"
	}
	return ""
}

func (h *history) changesVersion(u *seenUpgrade) bool {
	return CompareVersions(u.versionBefore, h.rollouts[u.rollout].Spec.Target.Version) < 0
}

// attemptsOf returns an upgrade, and those that have continued it after a restart or a restore. They need not start a machine themselves.
func (h *history) attemptsOf(u *seenUpgrade) []*seenUpgrade {
	return slices.DeleteFunc(slices.Clone(h.upgrades), func(other *seenUpgrade) bool {
		continues := !h.isRollback(other) && other.clusterUID == u.clusterUID && other.artifact == u.artifact && other.admittedAt.After(u.admittedAt)
		return other != u && !continues
	})
}

// failsObservation reports whether a check of an upgrade is failing now, during or after its soak.
func (h *history) failsObservation(u *seenUpgrade) bool {
	return slices.ContainsFunc(List[*fleetv1.CheckRun](h.env), func(run *fleetv1.CheckRun) bool {
		return run.Spec.ClusterUpgrade == u.name && run.Status.Result == fleetv1.CheckFailed
	})
}

// endsOnOtherImage finds a successful rollback that leaves a node with an image which the cluster has not had before. After a new
// version, a node group may keep what it has, and another one must have had its image with its version.
func (h *history) endsOnOtherImage(u *seenUpgrade) string {
	keepsAllNodes := !u.changed && len(h.earlierChanges(u)) == 0
	if !h.isRollback(u) || h.isCorrection(u) || keepsAllNodes {
		return ""
	}
	newVersion := slices.ContainsFunc(h.sinceWorking(u), h.changesVersion)
	for _, g := range h.env.view(u.server, u.cluster).groups {
		specs, before := g.nodeSpecs(), u.before[g.object.GetName()]
		if newVersion && (len(before) == 0 || before[0] == specs[0]) {
			continue
		}
		for _, spec := range specs[1:] {
			if !h.hadImage(u, spec, newVersion) {
				return fmt.Sprintf("a node of %s has the image %s, which the cluster did not have before", spec.version, spec.image)
			}
		}
	}
	return ""
}

func (h *history) hadImage(u *seenUpgrade, spec nodeSpec, withVersion bool) bool {
	for _, earlier := range h.earlierChanges(u) {
		hadBoth := slices.Contains(slices.Concat(slices.Collect(maps.Values(earlier.before))...), spec)
		if !h.isRollback(earlier) && slices.Contains(earlier.imagesBefore, spec.image) && (hadBoth || !withVersion) {
			return true
		}
	}
	return false
}

// repeatsUndoneArtifact finds a cluster that gets an artifact again after its rollback, although no user has requested that.
func (h *history) repeatsUndoneArtifact(u *seenUpgrade) string {
	since := h.sinceRelease(u)
	i := slices.IndexFunc(since, func(earlier *seenUpgrade) bool {
		return earlier.undone && earlier.artifact == u.artifact && (!h.isRollback(earlier) || h.isCorrection(earlier))
	})
	if i <= 0 || since[i].targetEdits != u.targetEdits || h.rollouts[u.rollout].Spec.Action != "" && !h.isRollback(u) {
		return ""
	}
	acceptedAfterRestore := since[i].policy != u.policy && h.isDeclaredUnrelated(u)
	retried := since[i].policy != u.policy && h.requestedSince(u, fleetv1.VerbRetry, since[0].admittedAt)
	if acceptedAfterRestore || retried || h.mayTryOnceMore(u, since[i]) {
		return ""
	}
	return "its artifact was rolled back"
}

// continuesAfterRollback finds an upgrade that starts a machine after its own rollback has.
func (h *history) continuesAfterRollback(u *seenUpgrade) string {
	overtook := func(other *seenUpgrade) bool { return h.isRollback(other) && other.admittedAt.After(u.changedAt) }
	if u.undone && slices.ContainsFunc(h.earlierChanges(u), overtook) && !h.requestedSince(u, fleetv1.VerbRetry, u.failedAt) {
		return "it was rolled back"
	}
	return ""
}

// mayTryOnceMore reports whether the only rollback of an artifact in a cluster has given no verdict.
func (h *history) mayTryOnceMore(u, undone *seenUpgrade) bool {
	earlier := h.earlierChanges(u)
	twice := slices.ContainsFunc(earlier, func(other *seenUpgrade) bool { return other != undone && other.undone && other.artifact == u.artifact })
	return !twice && !h.isRollback(u) && !h.isCorrection(earlier[0]) && h.gaveNoVerdict(earlier[0], undone)
}

// gaveNoVerdict reports whether a rollback has not healed its cluster, or would have done so with any image.
func (h *history) gaveNoVerdict(rollback, undone *seenUpgrade) bool {
	return h.hasFailed(rollback) || rollback.replacesOneMachine || h.mayLackOnlyQuota(undone)
}

// mayLackOnlyQuota reports whether a witness was rolled back because a Machine got no instance, and no second witness has failed in
// that way with its artifact.
func (h *history) mayLackOnlyQuota(u *seenUpgrade) bool {
	gotNoInstance := func(other *seenUpgrade) bool {
		return other.noInstance && (h.isWitness(other) || h.isStaging(other))
	}
	second := slices.ContainsFunc(h.withArtifactOf(u), func(other *seenUpgrade) bool { return other != u && gotNoInstance(other) })
	return u.undone && gotNoInstance(u) && !second
}

func (h *history) isStaging(u *seenUpgrade) bool {
	for _, p := range h.policies {
		if follow := p.Spec.Target.Follow; follow != nil && follow.After == h.policies[u.policy].Name {
			return true
		}
	}
	return false
}

func (h *history) hasMachineWithoutInstance(u *seenUpgrade) bool {
	for _, g := range h.env.view(u.server, u.cluster).groups {
		for _, m := range g.machines {
			if text(m, "spec", "providerID") == "" {
				return true
			}
		}
	}
	return false
}

// hasOneBrokenMachine reports whether all nodes of a cluster but one are ready, including another one of its node group.
func (h *history) hasOneBrokenMachine(u *seenUpgrade) bool {
	broken, besideOthers := 0, false
	for _, g := range h.env.view(u.server, u.cluster).groups {
		for _, m := range g.machines {
			if h.env.Node(m.GetName()).NotReady {
				broken++
				besideOthers = len(g.machines) > 1
			}
		}
	}
	return broken == 1 && besideOthers
}

// restoresInGit reports whether a rollback has the claim, and a key has had a value in an earlier commit.
func (c clusterView) restoresInGit(name, value string) bool {
	path := FileOf(c.name)
	had := func(commit GitCommit) bool { return valuesIn(commit.files[path])[name] == value }
	ro := c.claimedRollout()
	return ro != nil && ro.Spec.Rollback != nil && slices.ContainsFunc(c.env.Git.History(path), had)
}

// mayHaveOwnFault reports whether a rollback has not healed a cluster, it may lack the quota for its artifact, or a user has declared
// its fault unrelated.
func (h *history) mayHaveOwnFault(u *seenUpgrade) bool {
	showsFault := func(earlier *seenUpgrade) bool {
		if h.isRollback(earlier) {
			return h.hasFailed(earlier)
		}
		return earlier.artifact == u.artifact && h.mayLackOnlyQuota(earlier)
	}
	return slices.ContainsFunc(h.earlierChanges(u), showsFault) || h.isDeclaredUnrelated(u)
}

func (h *history) isDeclaredUnrelated(u *seenUpgrade) bool {
	return strings.Contains(h.policies[u.policy].Annotations["fleet.windlass.dev/unrelated-faults"], u.path()+"@")
}
