// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	k8sversion "github.com/windlass-dev/windlass/policy/version"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file judges that a fleet gets anywhere: a cluster proceeds or a required action covers it, and a healthy one needs no cancel or
// skip. It reads the nodes, phases, the objects that a required action names, and the test's own record. No reason or message excuses a wait.

const (
	// longestSilence is how long a rollout may make no progress without a required action. longestPause replaces it while the owner
	// of a cluster has paused it or one of its machines.
	longestSilence, longestPause = 36 * time.Hour, 10 * 24 * time.Hour
	// longestLag is how long a cluster may lack its release after a fault, without a rollout or a required action.
	longestLag = 21 * 24 * time.Hour
)

// covered returns a function that reports whether status now requires an action that concerns a cluster in a policy.
func (f *randomFleet) covered() func(cluster, policy string) bool {
	items := f.required()
	return func(cluster, policy string) bool {
		return slices.ContainsFunc(items, func(item advice.Item) bool { return f.covers(item, cluster, policy) })
	}
}

func (f *randomFleet) covers(item advice.Item, cluster, policy string) bool {
	if item.Reason == "WorkloadsUnchecked" { // It stops no cluster, so it explains no wait.
		return false
	}
	namesCluster := func(c advice.Cause) bool { return path.Base(c.Cluster) == cluster }
	if item.Kind == "ManagementCluster" || path.Base(item.Name) == cluster || slices.ContainsFunc(item.Causes, namesCluster) {
		return true
	}
	// An unfinished rollout of another policy may have claimed the cluster, or fill the limit of its management cluster.
	isUnfinished := slices.ContainsFunc(f.unfinished(), func(ro *fleetv1.Rollout) bool { return ro.Name == item.Name })
	competes := f.selects(item.Policy, cluster) || virtual.List[*fleetv1.ManagementCluster](f.Env)[0].Spec.MaxConcurrentClusters != nil
	isAwaited := func(other string) bool { return other == policy || f.sharesReleases(policy, other) }
	return isUnfinished && competes || isAwaited(item.Policy) || slices.ContainsFunc(item.OtherPolicies, isAwaited)
}

// sharesReleases reports whether a policy depends on the results of another, because of follow.after or patchedBy.
func (f *randomFleet) sharesReleases(policy, other string) bool {
	patches := func(name string) bool { return name == patchPolicy || f.hasTier(name) }
	if policy == minorPolicy || other == minorPolicy {
		return patches(policy) || patches(other)
	}
	return f.staged && policy == productionPolicy && other == patchPolicy
}

// checkStalls lets the current faults persist in a copy of the fleet, until each rollout has ended or requires action.
func (f *randomFleet) checkStalls() {
	if len(f.unfinished()) == 0 {
		return
	}
	fork := &randomFleet{Env: f.Fork(f.t), t: f.t, staged: f.staged, tiers: f.tiers, rollouts: maps.Clone(f.rollouts)}
	fork.OnChange = fork.recordRollout
	fork.StartHub()
	limit := longestSilence
	if slices.ContainsFunc(slices.Concat(f.Objects(mgmt, "Cluster"), f.Objects(mgmt, "Machine")), isPaused) {
		limit = longestPause
	}
	last, since := "", fork.Clock.Now()
	for end := since.Add(2 * limit); fork.Clock.Now().Before(end); {
		fork.Run(20*time.Minute + fork.Clock.Since(since)/3)
		silent := fork.silentRollouts()
		if len(silent) == 0 {
			return
		}
		if now := fork.achievements(); now != last {
			last, since = now, fork.Clock.Now()
		}
		if fork.Clock.Since(since) > limit {
			fork.violates("silent stall", "if the faults persist, rollout %s makes no progress from %s on, and requires no action",
				silent[0].Name, since.Format(time.DateTime))
		}
	}
}

// checkReach requires guarantee 8 once all faults are over and all rollouts have ended.
func (f *randomFleet) checkReach() {
	for since := f.Clock.Now(); ; {
		covered := f.covered()
		unreached := f.judge.Unreached(func(cluster, policy, version string) bool {
			isCancelledInStaging := f.staged && policy == productionPolicy && f.isCancelled(patchPolicy, cluster, version)
			return covered(cluster, policy) || f.isTakenByRival(cluster, policy) || f.isCancelled(policy, cluster, version) || isCancelledInStaging
		})
		if len(unreached) == 0 {
			return
		}
		if f.Clock.Since(since) > longestLag {
			f.violates("unreached", "%s", strings.Join(unreached, "\n"))
		}
		f.Run(20*time.Minute + min(f.Clock.Since(since), 4*24*time.Hour))
		f.finish()
	}
}

// isTakenByRival reports whether an unrelated policy has upgraded a cluster last. A cluster cannot have the images or channels of both.
func (f *randomFleet) isTakenByRival(cluster, policy string) bool {
	last := f.upgradedBy[cluster]
	return last != "" && last != policy && !f.sharesReleases(policy, last)
}

// isCancelled reports whether a user has cancelled the last rollout of a policy among the minor versions from that of a cluster to that of
// a version. That also stops the clusters that its plan lacks.
func (f *randomFleet) isCancelled(policy, cluster, version string) bool {
	last := &fleetv1.Rollout{}
	oldest, _ := f.VersionRange(mgmt, cluster)
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		isOnTheWay := !k8sversion.LaterMinor(oldest, ro.Spec.Target.Version) && !k8sversion.LaterMinor(ro.Spec.Target.Version, version)
		if ro.Spec.Policy.Name == policy && !ro.IsRollback() && isOnTheWay && ro.Spec.Number >= last.Spec.Number {
			last = ro
		}
	}
	return slices.ContainsFunc(virtual.List[*fleetv1.RolloutAction](f.Env), func(a *fleetv1.RolloutAction) bool {
		return a.Spec.Verb == fleetv1.VerbCancel && a.Spec.Rollout == last.Name
	})
}

func isPaused(o *unstructured.Unstructured) bool {
	paused, _, _ := unstructured.NestedBool(o.Object, "spec", "paused")
	_, isAnnotated := o.GetAnnotations()[capi.PausedAnnotation]
	return paused || isAnnotated
}

// achievements changes when a rollout starts or ends, or a machine or a cluster finishes. Repeated attempts do not change it.
func (f *randomFleet) achievements() (text string) {
	for _, ro := range f.unfinished() {
		text += fmt.Sprint(ro.Name, ro.Status.Wave, ro.Status.Done, ro.Status.Failed, ro.Status.Skipped)
	}
	return fmt.Sprint(text, len(f.Created))
}

// silentRollouts returns the unfinished rollouts that no required action covers.
func (f *randomFleet) silentRollouts() []*fleetv1.Rollout {
	items, covered := f.required(), f.covered()
	return slices.DeleteFunc(f.unfinished(), func(ro *fleetv1.Rollout) bool {
		isCovered := func(cu *fleetv1.ClusterUpgrade) bool { return covered(cu.Spec.Cluster.Name, ro.Spec.Policy.Name) }
		isListed := func(item advice.Item) bool { return listsRollout(item, ro) }
		return slices.ContainsFunc(items, isListed) || slices.ContainsFunc(f.upgradesOf(ro), isCovered) || f.awaitsNextRelease(ro)
	})
}

func (f *randomFleet) upgradesOf(ro *fleetv1.Rollout) []*fleetv1.ClusterUpgrade {
	return slices.DeleteFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Rollout.UID != ro.UID })
}

// awaitsNextRelease reports whether the release of a rollout is no longer usable: it has been rolled back, has failed as a correction,
// or with automatic recovery in a rollout of another policy that has ended. Only the lag then requires action.
func (f *randomFleet) awaitsNextRelease(ro *fleetv1.Rollout) bool {
	var verdicts []string
	for _, rollback := range f.rollbacks() {
		hasTriedRelease := rollback.Spec.Rollback.Correction && targetText(rollback.Spec.Target) == targetText(ro.Spec.Target)
		if rollback.Spec.Rollback.Rollout == ro.Name || hasTriedRelease && f.rollouts[rollback.Name].hasFailure {
			verdicts = append(verdicts, rollback.Name)
		}
	}
	if f.recoversAutomatically(ro) {
		verdicts = append(verdicts, f.failuresElsewhere(ro)...)
	}
	return len(verdicts) > 0 && !slices.ContainsFunc(f.unfinished(), func(other *fleetv1.Rollout) bool { return slices.Contains(verdicts, other.Name) })
}

// failuresElsewhere returns the rollouts of other policies in which the release of a rollout has failed.
func (f *randomFleet) failuresElsewhere(ro *fleetv1.Rollout) (names []string) {
	own := ro.Spec.Target
	isOwn := func(v fleetv1.ReleaseValue) bool {
		return slices.ContainsFunc(own.Values, func(other fleetv1.ReleaseValue) bool { return other.Value == v.Value })
	}
	for name, other := range f.rollouts {
		sharesImage := len(other.target.Values) == 0 || slices.ContainsFunc(other.target.Values, isOwn)
		if other.hasFailure && other.policy != ro.Spec.Policy.Name && other.target.Version == own.Version && sharesImage {
			names = append(names, name)
		}
	}
	return names
}

func (f *randomFleet) recoversAutomatically(ro *fleetv1.Rollout) bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.RolloutPolicy](f.Env), func(p *fleetv1.RolloutPolicy) bool {
		return p.UID == ro.Spec.Policy.UID && p.Spec.Recovery != fleetv1.RecoveryManual
	})
}

// healthyUpgrades returns the upgrades in some state whose clusters lack their target, although they could get it.
func (f *randomFleet) healthyUpgrades(isInState func(*fleetv1.Rollout, *fleetv1.ClusterUpgrade) bool) (all []*fleetv1.ClusterUpgrade) {
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		for _, cu := range f.upgradesOf(ro) {
			name := cu.Spec.Cluster.Name
			cluster := f.Object(mgmt, "Cluster", name)
			if !isInState(ro, cu) || cluster == nil || cluster.GetUID() != cu.Spec.Cluster.UID || f.isLeftToUser(ro, cu) {
				continue
			}
			if f.Obstacle(mgmt, name, ro.Spec.Target) == "" && len(f.notAtTarget(ro.Name, name)) > 0 {
				all = append(all, cu)
			}
		}
	}
	return all
}

// isLeftToUser reports whether a user has requested the rollback of an upgrade, or has added a pool whose template no command chooses.
func (f *randomFleet) isLeftToUser(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	requestsRollback := func(a *fleetv1.RolloutAction) bool {
		return a.Spec.Verb == fleetv1.VerbRollback && a.Spec.Rollout == ro.Name && slices.Contains(a.Spec.Clusters, cu.Path())
	}
	isAdded := func(pool string) bool { return strings.HasPrefix(pool, cu.Spec.Cluster.Name+"-added") }
	hasOwnTemplate := f.replace && slices.ContainsFunc(slices.Concat(f.names("MachineDeployment"), f.names("MachinePool")), isAdded)
	return hasOwnTemplate || slices.ContainsFunc(virtual.List[*fleetv1.RolloutAction](f.Env), requestsRollback)
}

// hasFailedAnew reports whether an upgrade has failed in its first attempt after all faults were over, or its rollout has just ended
// without it.
func (f *randomFleet) hasFailedAnew(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	name := cu.Spec.Cluster.Name
	if ro.Status.Phase == fleetv1.RolloutCancelled || ro.Status.Phase == fleetv1.RolloutSuperseded || slices.Contains(f.reviews.disturbed, name) {
		return false
	}
	if ended := ro.Status.EndedAt; ended != nil && f.Clock.Since(ended.Time) > 3*time.Hour {
		return false
	}
	if cu.Status.Phase == fleetv1.UpgradeFailed {
		lastFault := slices.MaxFunc([]time.Time{f.repairedAt, f.advisedAt[name]}, time.Time.Compare)
		return cu.Status.Retries == 0 && !f.failedAtObstacle[cu.Name] && f.failedAt[cu.Name].Sub(lastFault) > f.settleTime()
	}
	return ro.Status.EndedAt != nil && cu.Status.Phase == fleetv1.UpgradeDeferred
}

// isStuck reports whether an upgrade of an unfinished rollout has failed or requires action, and not because of another cluster or
// an edit of the test.
func (f *randomFleet) isStuck(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	if ro.Status.EndedAt != nil || f.hasRollback(ro.Name) {
		return false
	}
	if cu.Status.Phase == fleetv1.UpgradeFailed {
		return f.stops.catalog.blockedAt[ro.Spec.Target.Version].IsZero()
	}
	isAwaited := func(other *fleetv1.ClusterUpgrade) bool {
		return other.UID != cu.UID && other.Spec.Canary && other.Status.Phase != fleetv1.UpgradeSucceeded
	}
	requiresAction := cu.Status.Until == fleetv1.UntilAct && cu.Status.Phase != fleetv1.UpgradeIneligible && ro.Status.Phase != fleetv1.RolloutHalted
	isUsable := !f.catalogLacks(ro) && len(f.failuresElsewhere(ro)) == 0
	return requiresAction && isUsable && !f.hasLostUpgrade(ro.Name) && !slices.ContainsFunc(f.upgradesOf(ro), isAwaited)
}

// mayStillStart reports whether an upgrade has not ended, in an unfinished rollout whose release is usable.
func (f *randomFleet) mayStillStart(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	isUsable := !f.catalogLacks(ro) && !f.awaitsNextRelease(ro)
	isBad := func(other *fleetv1.ClusterUpgrade) bool {
		name := other.Spec.Cluster.Name
		return (other.Status.Starts > 0 || other.Spec.Canary) && f.Object(mgmt, "Cluster", name) != nil && f.Obstacle(mgmt, name, ro.Spec.Target) != ""
	}
	isUsable = isUsable && !slices.ContainsFunc(f.upgradesOf(ro), isBad)
	isOpen := ro.Status.EndedAt == nil && cu.Status.EndedAt == nil && cu.Spec.Ineligible == nil
	return isOpen && isUsable && !f.hasLostUpgrade(ro.Name) && !f.lostCanary(ro.Name)
}

// hasLostUpgrade reports whether the test has deleted a ClusterUpgrade of a rollout.
func (f *randomFleet) hasLostUpgrade(rollout string) bool {
	return slices.ContainsFunc(f.deletedUpgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Rollout.Name == rollout })
}

// checkStops requires that no healthy cluster stays in a state. Cluster API refuses a new version while pools lack the previous one, so
// the operator first releases the holds that status lists.
func (f *randomFleet) checkStops(isInState func(*fleetv1.Rollout, *fleetv1.ClusterUpgrade) bool) {
	first := f.healthyUpgrades(isInState)
	if len(first) == 0 {
		return
	}
	f.releaseHolds()
	f.Run(2 * time.Hour)
	for _, command := range f.ways() { // A cluster that has continued may now await its merge.
		if mergesProposal.MatchString(command) {
			f.runCommand(command)
			f.Run(2 * time.Hour)
		}
	}
	f.checkJudges()
	for _, cu := range f.healthyUpgrades(isInState) {
		if slices.ContainsFunc(first, func(previous *fleetv1.ClusterUpgrade) bool { return previous.UID == cu.UID }) {
			f.violates("needless stop", "%s, although nothing is wrong with that cluster", stateOf(cu))
		}
	}
}
