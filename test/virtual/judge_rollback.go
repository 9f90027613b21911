// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func (h *history) isRollback(u *seenUpgrade) bool { return h.rollouts[u.rollout].Spec.Rollback != nil }

// earlierChanges returns the other upgrades that have changed the cluster, the last one first.
func (h *history) earlierChanges(u *seenUpgrade) []*seenUpgrade {
	all := slices.DeleteFunc(slices.Clone(h.upgrades), func(other *seenUpgrade) bool {
		return other == u || other.clusterUID != u.clusterUID || !other.changed
	})
	slices.SortStableFunc(all, func(a, b *seenUpgrade) int { return b.admittedAt.Compare(a.admittedAt) })
	return all
}

// noteNodes records the images and the oldest kubelet of a cluster at the start of its upgrade, and what a rollback undoes.
func (h *history) noteNodes(u *seenUpgrade) {
	if earlier := h.earlierChanges(u); h.isRollback(u) && len(earlier) > 0 {
		earlier[0].undone = true
		u.undoneWaves = h.gatingWaves(earlier[0])
		u.replacesOneMachine = h.hasOneBrokenMachine(u)
	}
	u.imagesBefore = h.nodeImages(u)
	u.versionBefore, _ = h.env.VersionRange(u.server, u.cluster)
}

func (h *history) nodeImages(u *seenUpgrade) (all []string) {
	for _, g := range h.env.view(u.server, u.cluster).groups {
		for _, m := range g.machines {
			all = append(all, h.env.Node(m.GetName()).Image)
		}
	}
	return all
}

// judgeRollback is called when an upgrade is planned.
func (h *history) judgeRollback(u *seenUpgrade) {
	if !h.isRollback(u) {
		return
	}
	h.report(u, "is rolled back", finding{12, h.rollsBackWithoutCause(u)})
}

func (h *history) rollsBackWithoutCause(u *seenUpgrade) string {
	earlier := h.earlierChanges(u)
	allowed := u.plannedWith.Rollback == fleetv1.RollbackImages || u.plannedWith.Rollback == fleetv1.RollbackPatches
	if !allowed || len(earlier) == 0 {
		return "the policy does not allow that, or has not changed it"
	}
	failed := h.hasFailed(earlier[0]) || h.failsObservation(earlier[0])
	switch last := earlier[0]; {
	case h.isRollback(last):
		return "its last change was a rollback too"
	case CompareVersions(last.versionBefore, h.rollouts[u.rollout].Spec.Target.Version) < 0:
		return "its previous image has the version " + last.versionBefore
	case !failed && !slices.ContainsFunc(h.env.view(u.server, u.cluster).groups, (*group).degraded):
		return "it has not failed, and its nodes are ready"
	}
	return ""
}

// failsObservation reports whether a check of an upgrade is failing now, during or after its soak.
func (h *history) failsObservation(u *seenUpgrade) bool {
	return slices.ContainsFunc(List[*fleetv1.CheckRun](h.env), func(run *fleetv1.CheckRun) bool {
		return run.Spec.ClusterUpgrade == u.name && run.Status.Result == fleetv1.CheckFailed
	})
}

// endsOnOtherImage finds a successful rollback that leaves a node with an image which the cluster has not had before.
func (h *history) endsOnOtherImage(u *seenUpgrade) string {
	if !h.isRollback(u) {
		return ""
	}
	for _, image := range h.nodeImages(u) {
		had := func(earlier *seenUpgrade) bool {
			return !h.isRollback(earlier) && slices.Contains(earlier.imagesBefore, image)
		}
		if !slices.ContainsFunc(h.earlierChanges(u), had) {
			return "a node has the image " + image + ", which the cluster did not have before"
		}
	}
	return ""
}

// undoneBefore returns the upgrade of a cluster that its last change has rolled back, or nil.
func (h *history) undoneBefore(u *seenUpgrade) *seenUpgrade {
	if earlier := h.earlierChanges(u); len(earlier) > 1 && h.isRollback(earlier[0]) {
		return earlier[1]
	}
	return nil
}

// repeatsUndoneArtifact finds a cluster that gets an artifact again after its rollback, although no user has requested that.
func (h *history) repeatsUndoneArtifact(u *seenUpgrade) string {
	undone := h.undoneBefore(u)
	if undone == nil || undone.artifact != u.artifact || undone.targetEdits != u.targetEdits || h.rollouts[u.rollout].Spec.Action != "" {
		return ""
	}
	if h.mayTryOnceMore(u, undone) {
		return ""
	}
	return "its artifact was rolled back"
}

// mayTryOnceMore reports whether the only rollback of an artifact in a cluster has given no verdict.
func (h *history) mayTryOnceMore(u, undone *seenUpgrade) bool {
	earlier := h.earlierChanges(u)
	twice := slices.ContainsFunc(earlier, func(other *seenUpgrade) bool { return other != undone && other.undone && other.artifact == u.artifact })
	return !twice && h.gaveNoVerdict(earlier[0], undone)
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
