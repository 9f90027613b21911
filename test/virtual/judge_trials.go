// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// canaryPatience is how long automatic recovery waits for a deferred canary.
const canaryPatience = 2 * time.Hour

// artifactOf identifies what the cluster installs from the target of a Rollout.
func (u *seenUpgrade) artifactOf(t fleetv1.Target) string {
	values := map[string]string{}
	for _, v := range slices.Backward(t.Values) { // The first match wins.
		applies := v.Clusters == nil || u.matches(v.Clusters)
		if applies && u.usesValue(t.ClusterAPI, v.Name) {
			values[v.Name] = v.Value
		}
	}
	installed, _ := json.Marshal(fleetv1.Target{
		Version: t.Version, Channel: t.Channel, Revision: t.Revision, LocalPath: t.LocalPath, ClusterAPI: t.ClusterAPI, RefreshedAfter: t.RefreshedAfter,
	})
	return fmt.Sprint(string(installed), values)
}

// usesValue reports whether a value of the catalog can reach the cluster. Markers in Git may refer to any.
func (u *seenUpgrade) usesValue(t *fleetv1.ClusterAPITarget, name string) bool {
	if t == nil { // The values are snap revisions.
		return slices.ContainsFunc(u.architectures, func(a string) bool { return strings.HasSuffix(strings.ToLower(name), a) })
	}
	patterns := fmt.Sprint(t.Templates, u.imagePatterns)
	if u.hasClass {
		patterns = fmt.Sprint(t.ClusterClass, t.Variables)
	}
	return u.inGit || strings.Contains(patterns, "${values."+name+"}")
}

// withArtifactOf returns the upgrades to the same artifact in all Rollouts of the policy.
func (h *history) withArtifactOf(u *seenUpgrade) []*seenUpgrade {
	return slices.DeleteFunc(slices.Clone(h.upgrades), func(other *seenUpgrade) bool {
		return other.policy != u.policy || other.artifact != u.artifact
	})
}

// whyNotPassed returns why an upgrade is not evidence for its artifact; empty if it is.
func (h *history) whyNotPassed(u *seenUpgrade) string {
	if u.undone {
		return u.cluster + " was rolled back"
	}
	if h.isRollback(u) {
		return u.cluster + " has got it as a repair"
	}
	if u.passed {
		return ""
	}
	if u.upgradedElsewhere && !h.hasArtifactFromHub(u) && !h.requestedSince(u, fleetv1.VerbResume, u.succeededAt) {
		return "another client has upgraded " + u.cluster
	}
	waves := []string{canaryWave, u.wave}
	return cmp.Or(h.whyNotSoaked(u, canaryWave, waves), h.lacksCheck(u, fleetv1.AfterCluster, waves))
}

// hasPassed reports whether any cluster has passed the artifact of an upgrade.
func (h *history) hasPassed(u *seenUpgrade) bool {
	return h.inheritsPass(u) || slices.ContainsFunc(h.withArtifactOf(u), func(other *seenUpgrade) bool { return h.whyNotPassed(other) == "" })
}

func (h *history) hasArtifactFromHub(u *seenUpgrade) bool {
	return slices.ContainsFunc(h.withArtifactOf(u), func(other *seenUpgrade) bool { return other.clusterUID == u.clusterUID && other.changed })
}

// needsTrial reports whether a cluster that starts now is the one that tries its artifact.
func (h *history) needsTrial(u *seenUpgrade) bool {
	if u.isCanary() || h.isRollback(u) || u.plannedWith.Canaries.None != nil || h.hasPassed(u) {
		return false
	}
	soaks := func(other *seenUpgrade) bool {
		return other.rollout == u.rollout && other.phase == fleetv1.UpgradeSucceeded
	}
	return !h.requested(u, fleetv1.VerbUpgradeNow) || !slices.ContainsFunc(h.withArtifactOf(u), soaks)
}

// overtakesCanary finds a cluster that starts before a canary has finished.
func (h *history) overtakesCanary(u *seenUpgrade) string {
	if h.rollouts[u.rollout].Spec.Behind {
		return ""
	}
	for _, canary := range h.upgradesOf(u.rollout) {
		switch {
		case canary == u, !canary.isCanary(), canary.phase == fleetv1.UpgradeSucceeded:
		case u.isCanary():
			if canary.inProgress && !h.hasPassed(u) {
				return "canary " + canary.cluster + " is in progress too"
			}
		case h.isOmitted(canary), h.hasMissedPreviousStep(canary), h.cannotTakeVersion(canary), h.cannotTakeBuild(canary):
			// It does not get this release, so needsTrial applies.
		case !h.isPassedOver(canary) && !h.isDismissed(canary) && !h.runsLaterMinor(canary):
			return fmt.Sprintf("canary %s has not succeeded, and is %s", canary.cluster, cmp.Or(canary.phase, fleetv1.UpgradePending))
		}
	}
	return ""
}

// hasFailed reports whether an upgrade has failed, or a check during its soak.
func (h *history) hasFailed(u *seenUpgrade) bool {
	for _, name := range h.requiredChecks(u, fleetv1.Soak, h.gatingWaves(u)) {
		if h.checks[checkKey{u.rollout, u.name, name, fleetv1.Soak}].failed {
			return true
		}
	}
	return u.phase == fleetv1.UpgradeFailed || u.undone
}

// isOmitted reports whether a Rollout omits a cluster whose artifact has failed or was cancelled in an earlier one.
func (h *history) isOmitted(u *seenUpgrade) bool {
	return u.admittedWith == nil && slices.ContainsFunc(h.withArtifactOf(u), func(other *seenUpgrade) bool {
		stopped := h.hasFailed(other) || h.rollouts[other.rollout].Status.Phase == fleetv1.RolloutCancelled
		return other.rollout != u.rollout && stopped && h.rollouts[u.rollout].Spec.Action == ""
	})
}

// cannotTakeVersion reports whether Cluster API would refuse the target for a canary, because it has not finished an earlier version.
func (h *history) cannotTakeVersion(canary *seenUpgrade) bool {
	cluster := h.env.Object(canary.server, "Cluster", canary.cluster)
	if cluster == nil || !canary.hasClass || canary.changed || h.policyOf(canary).Recovery != fleetv1.RecoveryAutomatic {
		return false
	}
	started := specVersion(cluster)
	unfinished := func(g *group) bool { return g.version() != started || g.upgrading() }
	return started != h.rollouts[canary.rollout].Spec.Target.Version && slices.ContainsFunc(h.env.groupsOf(keyOf(canary.server, cluster)), unfinished)
}

// cannotTakeBuild reports whether the target is another build of RKE2 for a canary with a ClusterClass, which Cluster API never finishes.
func (h *history) cannotTakeBuild(canary *seenUpgrade) bool {
	cluster := h.env.Object(canary.server, "Cluster", canary.cluster)
	if cluster == nil || !canary.hasClass || canary.changed {
		return false
	}
	return isRKE2Rebuild(specVersion(cluster), h.rollouts[canary.rollout].Spec.Target.Version)
}

// runsLaterMinor reports whether the target would downgrade a node of a canary to an earlier minor version.
func (h *history) runsLaterMinor(canary *seenUpgrade) bool {
	if canary.changed || h.env.Object(canary.server, "Cluster", canary.cluster) == nil {
		return false
	}
	_, newest := h.env.VersionRange(canary.server, canary.cluster)
	return newest != "" && MinorsAhead(newest, h.rollouts[canary.rollout].Spec.Target.Version) > 0
}

// hasMissedPreviousStep reports whether the step to the previous minor version has rightly continued without a canary.
func (h *history) hasMissedPreviousStep(canary *seenUpgrade) bool {
	step := h.rollouts[canary.rollout].Spec
	if !step.Step || canary.admittedWith != nil {
		return false
	}
	return slices.ContainsFunc(h.upgrades, func(earlier *seenUpgrade) bool {
		sameCluster := earlier.server == canary.server && earlier.cluster == canary.cluster // As in a policy: a move changes the UID.
		if earlier.policy != canary.policy || !sameCluster || earlier.phase == fleetv1.UpgradeSucceeded {
			return false
		}
		isPrevious := MinorsAhead(step.Target.Version, h.rollouts[earlier.rollout].Spec.Target.Version) == 1
		return isPrevious && (h.isDismissed(earlier) || h.isPassedOver(earlier))
	})
}

// stopsOnlyItsArtifact reports whether an upgrade is a failed trial after which the other artifacts continue.
func (h *history) stopsOnlyItsArtifact(u *seenUpgrade) bool {
	return u.trial && h.hasFailed(u) && h.policyOf(u).Recovery == fleetv1.RecoveryAutomatic && h.hasPassedArtifact(h.rollouts[u.rollout])
}

// isPassedOver reports whether automatic recovery may continue without a canary.
func (h *history) isPassedOver(canary *seenUpgrade) bool {
	if h.policyOf(canary).Recovery != fleetv1.RecoveryAutomatic || canary.phase == fleetv1.UpgradeFailed {
		return false
	}
	if canary.isInterrupted() || h.isLostWitness(canary) {
		return true
	}
	if !canary.changed && h.isLost(canary) {
		return true
	}
	if canary.hadDistantWindow {
		return !canary.changed || h.hasPassed(canary)
	}
	waitedUntil := h.env.Clock.Now()
	if canary.changed { // It may be catching up.
		waitedUntil = canary.admittedAt
	}
	return !canary.deferredAt.IsZero() && waitedUntil.Sub(canary.deferredAt) >= canaryPatience-timeTolerance
}

// isLost reports whether a cluster is deleted, or past the target of an upgrade.
func (h *history) isLost(u *seenUpgrade) bool {
	cluster := h.env.Object(u.server, "Cluster", u.cluster)
	if cluster == nil || deleting(cluster) || cluster.GetUID() != u.clusterUID {
		return true
	}
	_, newest := h.env.VersionRange(u.server, u.cluster)
	return CompareVersions(newest, h.rollouts[u.rollout].Spec.Target.Version) > 0
}

// isDismissed reports whether a user has let the rollout continue without a cluster.
func (h *history) isDismissed(u *seenUpgrade) bool {
	if h.requested(u, fleetv1.VerbSkip) {
		return true
	}
	if u.phase == fleetv1.UpgradeFailed {
		return h.requestedSince(u, fleetv1.VerbResume, u.failedAt)
	}
	return h.requestedSince(u, fleetv1.VerbResume, u.admittedAt) && h.isLost(u)
}

// joinsTrial finds a second cluster on an artifact that has not passed, and a second trial before any artifact has passed.
func (h *history) joinsTrial(u *seenUpgrade) string {
	if !u.trial || h.hasArtifactFromHub(u) {
		return ""
	}
	for _, first := range h.withArtifactOf(u) {
		if h.excludes(first, u) && !h.mayTryAgain(first, u) {
			return "it is the second cluster on an artifact that has not passed: " + h.whyNotPassed(first)
		}
	}
	if h.hasPassedArtifact(h.rollouts[u.rollout]) {
		return ""
	}
	for _, first := range h.upgradesOf(u.rollout) {
		duringSoak := first.phase == fleetv1.UpgradeSucceeded && h.requested(u, fleetv1.VerbUpgradeNow)
		if first.trial && h.excludes(first, u) && !duringSoak {
			return "it is a second trial, and no artifact has passed: " + h.whyNotPassed(first)
		}
	}
	return ""
}

// excludes reports whether first is another cluster that has started to try its artifact.
func (h *history) excludes(first, u *seenUpgrade) bool {
	started := (first.hasArtifact() || first.inProgress || h.awaitsMerge(first)) && !h.isCorrection(first)
	return started && first.clusterUID != u.clusterUID && !h.isDismissed(first) && !h.yieldsTrial(first, u) && !h.standsIn(first, u)
}

func (h *history) hasPassedArtifact(ro *fleetv1.Rollout) bool {
	return slices.ContainsFunc(h.upgrades, func(u *seenUpgrade) bool {
		return u.policy == ro.Spec.Policy.UID && u.artifact == u.artifactOf(ro.Spec.Target) && h.whyNotPassed(u) == ""
	})
}

// mayTryAgain reports whether a cluster may try an artifact that another one has not passed in an earlier Rollout.
func (h *history) mayTryAgain(first, u *seenUpgrade) bool {
	if first.rollout == u.rollout {
		return false
	}
	if !first.hasArtifact() || h.isLost(first) || h.isDeclaredUnrelated(first) || h.mayLackOnlyQuota(first) {
		return true
	}
	requested := first.targetEdits != u.targetEdits
	for _, ro := range h.rolloutsAfter(first) {
		sameMinor := MinorsAhead(ro.Spec.Target.Version, h.rollouts[first.rollout].Spec.Target.Version) == 0
		if !sameMinor && ro.Spec.Step {
			continue
		}
		if first.artifactOf(ro.Spec.Target) != first.artifact { // It was replaced, and is offered again.
			return true
		}
		requested = requested || ro.Spec.Action != ""
	}
	return requested && !h.mustTryAgain(first, u)
}

func (h *history) rolloutsAfter(u *seenUpgrade) (all []*fleetv1.Rollout) {
	for _, ro := range h.rollouts {
		if ro.Spec.Policy.UID == u.policy && ro.Spec.Rollback == nil && ro.Spec.Number > h.rollouts[u.rollout].Spec.Number {
			all = append(all, ro)
		}
	}
	return all
}

// mustTryAgain reports whether the cluster that tried first is planned beside u, and has not failed twice in a row.
func (h *history) mustTryAgain(first, u *seenUpgrade) bool {
	failures := 0
	for _, own := range h.upgrades {
		switch {
		case own.policy != first.policy, own.clusterUID != first.clusterUID, h.isRollback(own):
		case own.rollout == u.rollout:
			return failures < 2 && own.phase != fleetv1.UpgradeIneligible && !h.isDismissed(own)
		case !own.failedAt.IsZero():
			failures++
		case own.phase == fleetv1.UpgradeSucceeded:
			failures = 0
		}
	}
	return false
}
