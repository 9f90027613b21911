// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// ForCluster returns the steps for a cluster that has failed, was left behind, is ineligible or waits for an action other than that of its whole rollout.
func ForCluster(state *hubstate.State, ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, now time.Time) []Step {
	s := advisor{state, now}.rolloutSubject(ro).with(cu)
	switch no := cu.Spec.Ineligible; {
	case no != nil && policy.RequiresAction(no.Reason):
		return s.steps(no.Reason)
	case isOverdue(cu) && outcome.Ended(ro.Status.Phase) && ro.Status.EndedAt == nil:
		return s.steps(cu.Status.Reason)
	case no != nil, s.settled(ro, cu):
	case outcome.Ended(ro.Status.Phase):
		if s.IsCurrent(ro) && cu.Status.Phase != fleetv1.UpgradeSucceeded && !isTakenCareOf(s, cu.Path()) {
			return s.steps(leftBehind)
		}
	case isFailed(cu):
		return s.steps(failureReason(cu))
	case hasOwnWait(ro, cu):
		return s.steps(cu.Status.Reason)
	}
	return nil
}

func hasOwnWait(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	return waits(cu) && !policy.ReasonIs(cu.Status.Reason, policy.CausedByCluster) && (cu.Status.Reason != waitOf(ro).Reason || waitOf(ro).Until != fleetv1.UntilAct)
}

func (a advisor) rolloutSubject(ro *fleetv1.Rollout) subject {
	s := a.subjectOf(ro)
	s.policyName, s.rollout, s.version = ro.Spec.Policy.Name, ro.Name, ro.Spec.Target.Version
	return s
}

func (s subject) with(clusters ...*fleetv1.ClusterUpgrade) subject {
	if s.clusters = clusters; len(clusters) > 0 {
		s.member = clusters[0].Spec.ManagementCluster
	}
	return s
}

// unfinished returns the items of a rollout that has not ended: its own, its failed clusters, and its waiting clusters by reason.
func (a advisor) unfinished(ro *fleetv1.Rollout) (items []Item) {
	s, why := a.rolloutSubject(ro), waitOf(ro)
	failed, stopped, covered := a.unsettled(ro, isFailed), isStoppedForUser(why, s), []string{policy.ReasonRetrying}
	retryExpected := false
	switch {
	case why.Reason == policy.ReasonVersionSuspended && (!stopped || isSuspendedElsewhere(s, s.version)):
		covered = append(covered, why.Reason)
	case !stopped && ro.Status.Phase == fleetv1.RolloutHalted: // A retry is expected to end the halt.
		retryExpected = true
	case stopped && !isFailedRequest(why.Reason):
		var item Item
		item, covered = s.stop(ro, why, failed)
		items = append(items, restore{s.advisor}.withRejection(ro, item))
	}
	halted := stopped && stoppedByFailure(ro, why.Reason)
	if !halted {
		items = append(items, s.failedSoaks(ro)...)
	}
	if failed = slices.DeleteFunc(failed, a.awaitsRetry); len(failed) > 0 && !halted {
		items = append(items, s.with(failed...).item(failureReason(failed[0]), s.clustersText(failed)+" failed", causes(failed)...))
	}
	// The hub may refuse all steps of a cluster until the stop of its rollout has ended.
	waiting := slices.DeleteFunc(s.waitingItems(a.waitingUpgrades(ro, covered, retryExpected)), func(item Item) bool { return stopped && len(item.Steps) == 0 })
	items = append(items, s.withCancelIfRetrying(waiting, why.Reason, stopped)...)
	overdue := a.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Reason == policy.ReasonReviewTimedOut })
	if len(overdue) == 1 && (repair{a, overdue[0]}).isListedAsBroken(s.ownPolicy()) {
		return slices.DeleteFunc(items, func(item Item) bool { return item.Reason == policy.ReasonReviewTimedOut })
	}
	return items
}

// waitingUpgrades returns the ClusterUpgrades of a rollout that require action for another reason than the covered ones.
func (a advisor) waitingUpgrades(ro *fleetv1.Rollout, covered []string, retryExpected bool) []*fleetv1.ClusterUpgrade {
	reason := waitOf(ro).Reason
	needsResult := reason == policy.ReasonCanaryDeferred || reason == policy.ReasonNoSuccessYet
	waiting := a.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool {
		heldUntilRetry := retryExpected && policy.ReasonIs(cu.Status.Reason, policy.NamesFailure)
		if !waits(cu) || heldUntilRetry || a.awaitsOwner(cu) || slices.Contains(covered, cu.Status.Reason) {
			return false
		}
		// The nodes of a paused cluster may run the target already, but the hub verifies that only after the pause.
		holdsRollout := needsResult && cu.Status.Phase == fleetv1.UpgradeDeferred && isOwnerStop(cu.Status.Reason)
		return holdsRollout || !a.settled(ro, cu)
	})
	for _, cu := range a.unsettled(ro, retriesBlockedAttempt) {
		waiting = append(waiting, withBlockedAttempt(cu))
	}
	return waiting
}

// withCancelIfRetrying adds that step to the items of clusters for which the rollout waits without an item of its own.
func (s subject) withCancelIfRetrying(items []Item, reason string, stopped bool) []Item {
	if reason != policy.ReasonRetrying || stopped {
		return items
	}
	for i := range items {
		items[i].Steps = s.withCancel(items[i].Steps)
	}
	return items
}

func (s subject) withCancel(steps []Step) []Step {
	if slices.ContainsFunc(steps, func(step Step) bool { return step.Verb == "cancel" }) {
		return steps
	}
	return s.offer(steps, act("cancel the rollout", "cancel"))
}

func (s subject) clustersText(clusters []*fleetv1.ClusterUpgrade) string {
	return text.Count(len(clusters), "cluster") + " of rollout " + s.label()
}

// waitingItems returns an item for each reason of some clusters of a rollout.
func (s subject) waitingItems(clusters []*fleetv1.ClusterUpgrade) (items []Item) {
	waiting := map[string][]*fleetv1.ClusterUpgrade{}
	for _, cu := range clusters {
		waiting[cu.Status.Reason] = append(waiting[cu.Status.Reason], cu)
	}
	for _, reason := range slices.Sorted(maps.Keys(waiting)) {
		all := waiting[reason]
		items = append(items, s.with(all...).item(reason, s.waitingText(reason, all), causes(all)...))
	}
	return items
}

// stop returns the item of a rollout that waits as a whole, and the reasons of clusters that it covers.
func (s subject) stop(ro *fleetv1.Rollout, why *Why, failed []*fleetv1.ClusterUpgrade) (Item, []string) {
	what, all, reason := "rollout "+s.label()+" waits", []Cause{{Why: why}}, why.Reason
	if ro.Status.Phase == fleetv1.RolloutHalted {
		what = "rollout " + s.label() + " is halted"
	}
	if stoppedByFailure(ro, reason) {
		all[0].Why = withAdvice(why, failed)
		all = append(all, s.failureCauses(ro, why, failed)...)
	}
	s = s.with(s.blockers(ro, reason)...)
	if policy.ReasonIs(reason, policy.CausedByCluster) && len(s.clusters) > 0 && table[s.clusters[0].Status.Reason] != nil {
		reason = s.clusters[0].Status.Reason
		all = append(all, s.waitingFor(ro, reason)...)
	}
	deferred := s.deferredFor(ro, why.Reason)
	if len(deferred) == 0 && policy.ReasonIs(why.Reason, policy.ReleasesSlot) {
		deferred = s.waitingFor(ro, why.Reason)
	}
	if s.awaitsRepair(reason, s.clusters) {
		what = s.waitingText(reason, s.clusters)
	}
	if why.Reason == policy.ReasonRetrying { // Its message does not say what the retried clusters wait for.
		all = slices.Concat(all[:1], causes(s.clusters), causes(failed))
	}
	if reason == policy.ReasonAwaitingApproval {
		what += whyApproveAgain(s)
	}
	item := s.item(reason, what, append(all, deferred...)...)
	item.Reason = why.Reason
	if len(item.Steps) == 0 && ro.Status.Wave == fleetv1.WaveCanaries {
		item.Steps = s.offer(nil, act("cancel it, then choose another canary in the policy", "cancel"))
	}
	if !userWillLift(reason) {
		item.Steps = s.withCancel(item.Steps)
	}
	return item, []string{why.Reason, reason}
}

// waitingFor names the clusters that wait for a reason. Their rollout already shows the message.
func (a advisor) waitingFor(ro *fleetv1.Rollout, reason string) (all []Cause) {
	for _, cu := range a.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Reason == reason && !isFailed(cu) }) {
		all = append(all, Cause{cu.Path(), &Why{Reason: reason, Since: cu.Status.Since}})
	}
	return all
}

// userWillLift reports whether a user has stopped a whole rollout only for a while. A rejection may be final.
func userWillLift(reason string) bool {
	return policy.ReasonIs(reason, policy.HoldsRollout) && reason != policy.ReasonApprovalRejected
}

// failureCauses lists the failed clusters of a stop without repeating its message. With automatic recovery each is named nevertheless,
// since the item of its repair continues the same problem.
func (s subject) failureCauses(ro *fleetv1.Rollout, why *Why, failed []*fleetv1.ClusterUpgrade) []Cause {
	all := causes(failed)
	if describes(why, failed) {
		if !recovers(s) {
			return nil
		}
		all[0].Why = &Why{Reason: all[0].Why.Reason, Since: all[0].Why.Since}
	}
	for _, cu := range s.filter(ro, isFailed) {
		// A cancelled rollback has no item that says why it has failed.
		if rollback := s.rollbackOf(cu); rollback != nil && rollback.Status.Phase == fleetv1.RolloutCancelled {
			all = append(all, causes(s.filter(rollback, isFailed))...)
		}
	}
	return all
}

// withAdvice completes the message of a halt, which quotes only the fault, if that is all that the item shows of its failed cluster.
func withAdvice(why *Why, failed []*fleetv1.ClusterUpgrade) *Why {
	if !describes(why, failed) {
		return why
	}
	s := &failed[0].Status
	mayHaveAdvice := s.Reason == policy.ReasonProgressDeadlineExceeded || s.Reason == policy.ReasonChangedByOther
	advice, followsFault := strings.CutPrefix(s.Message, s.Fault())
	if !mayHaveAdvice || !followsFault {
		return why
	}
	complete := *why
	complete.Message += advice
	return &complete
}

// describes reports whether the message of a stop already describes all failed clusters.
func describes(why *Why, failed []*fleetv1.ClusterUpgrade) bool {
	return policy.ReasonIs(why.Reason, policy.NamesFailure) && len(failed) == 1 && !why.Since.Before(failed[0].Status.Since)
}

// deferredFor returns the clusters that are deferred for the reason of their rollout, if there are several. Its message names one.
func (a advisor) deferredFor(ro *fleetv1.Rollout, reason string) []Cause {
	deferred := a.unsettled(ro, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Status.Phase == fleetv1.UpgradeDeferred && cu.Status.Reason == reason
	})
	if len(deferred) <= 1 || ro.Status.Phase != fleetv1.RolloutCatchingUp || userWillLift(reason) {
		return nil
	}
	return causes(deferred)
}

// blockers returns the clusters that a stopped rollout waits for: those that match the most specific description.
func (a advisor) blockers(ro *fleetv1.Rollout, reason string) []*fleetv1.ClusterUpgrade {
	if stoppedByFailure(ro, reason) && reason != policy.ReasonRetrying {
		return a.filter(ro, isFailed)
	}
	for _, is := range []func(*fleetv1.ClusterUpgrade) bool{
		func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Reason == reason },
		func(cu *fleetv1.ClusterUpgrade) bool { // The checks of a wave hold the clusters that could start.
			return reason == policy.ReasonWaitingForCheck && cu.Status.Phase == fleetv1.UpgradePending && !policy.ReasonIs(cu.Status.Reason, policy.ReleasesSlot)
		},
		func(cu *fleetv1.ClusterUpgrade) bool { return awaitsApproval(ro, cu, reason) },
		func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Phase == fleetv1.UpgradeDeferred },
		waits,
		func(cu *fleetv1.ClusterUpgrade) bool { return !policy.ClusterPhase(cu.Status.Phase).Ended() },
	} {
		found := a.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool {
			inTurn := cu.Spec.Wave == ro.Status.Wave || ro.Status.Wave == fleetv1.WaveCatchUp || cu.Status.Reason == reason || cu.Spec.Retries > 0
			return inTurn && is(cu) && !policy.ReasonIs(cu.Status.Reason, policy.CausedByCluster)
		})
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// awaitsApproval reports whether a rollout waits for the approval of a cluster's wave. Catch-up has clusters of several waves.
func awaitsApproval(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, reason string) bool {
	return reason == policy.ReasonAwaitingApproval && cu.Status.Phase == fleetv1.UpgradePending &&
		slices.ContainsFunc(ro.Status.Waves, func(w fleetv1.WaveStatus) bool {
			return w.Name == cu.Spec.Wave && w.Approvals != nil && w.Approvals.Given < w.Approvals.Needed
		})
}

// endedWithout is the problem of the reason LeftBehind.
const endedWithout = "rollout %s has ended without %s"

// releaseInterval has room for the monthly patch release of Kubernetes.
const releaseInterval = 40 * 24 * time.Hour

func waitOf(ro *fleetv1.Rollout) *Why {
	w := ptr.Deref(ro.Status.Waiting, fleetv1.Waiting{Reason: string(ro.Status.Phase)})
	return &Why{Reason: w.Reason, Message: w.Message, Freeze: w.Freeze, Since: w.Since, Until: ro.Status.Until}
}

// filter returns eligible upgrades of a rollout in plan order.
func (a advisor) filter(ro *fleetv1.Rollout, is func(*fleetv1.ClusterUpgrade) bool) []*fleetv1.ClusterUpgrade {
	return slices.DeleteFunc(slices.Clone(a.UpgradesIn(ro)), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Ineligible != nil || !is(cu) })
}

func (a advisor) unsettled(ro *fleetv1.Rollout, is func(*fleetv1.ClusterUpgrade) bool) []*fleetv1.ClusterUpgrade {
	return a.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool { return is(cu) && !a.settled(ro, cu) })
}

// settled reports whether a cluster was deleted, has recovered or is rolled back, whatever the result of its upgrade.
func (a advisor) settled(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	if a.isRolledBack(ro, cu) || cu.Status.EndedAt != nil && a.isExplained(ro, cu) {
		return true
	}
	return cu.Status.Phase == fleetv1.UpgradeRemoved || a.ClusterOf(cu) == nil && policy.ClusterPhase(cu.Status.Phase).Ended() || a.Recovered(ro, cu)
}

// planned reports whether a rollout is going to upgrade a cluster. None is while a version is refused, which a hold may cause.
func (a advisor) planned(namespace, path string) bool {
	open := slices.DeleteFunc(slices.Clone(a.UpgradesOf(namespace, path)), func(cu *fleetv1.ClusterUpgrade) bool {
		ro := a.Rollout(namespace, cu.Spec.Rollout.Name)
		return ro == nil || outcome.Ended(ro.Status.Phase) || cu.Spec.Ineligible != nil || halfway{a}.awaitsEarlierUpgrade(cu)
	})
	return slices.ContainsFunc(open, func(cu *fleetv1.ClusterUpgrade) bool {
		return !policy.ClusterPhase(cu.Status.Phase).Ended() || a.awaitsRetry(cu) || outcome.IsDeferredLocally(&cu.Status)
	}) &&
		!slices.ContainsFunc(open, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Reason == policy.ReasonVersionRefused })
}

// halfUpgraded reports whether an upgrade has left machines at different versions. A cluster with a hold has an item for that instead.
func (a advisor) halfUpgraded(cu *fleetv1.ClusterUpgrade) bool {
	wc, started := a.ClusterOf(cu), cu.Status.StartedAt != nil || cu.Status.Starts > 0
	return started && cu.Status.Phase != fleetv1.UpgradeSucceeded && wc != nil && len(wc.Status.Holds) == 0 && len(a.kubelets(cu)) > 1 && !model.Reached(cu, wc)
}

func (a advisor) kubelets(cu *fleetv1.ClusterUpgrade) []string {
	return hubstate.Kubelets(a.ClusterOf(cu), policy.Order(cu.Spec.Upgrade.Order))
}

// isFailed reports whether a cluster has failed, and has no retry or skip pending.
func isFailed(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.Phase == fleetv1.UpgradeFailed && !cu.Spec.Skip && !cu.TriedAgain()
}

// waits reports whether a cluster waits for an action. After a rejected push it does, although the time of its next attempt is known.
func waits(cu *fleetv1.ClusterUpgrade) bool {
	requestFails := cu.Status.FailedRequest != nil && !outcome.IsDeferredLocally(&cu.Status)
	if cu.Status.Phase == fleetv1.UpgradeFailed || requestFails { // These have items of their own.
		return false
	}
	if cu.Status.Reason == policy.ReasonProposalWithdrawn { // Its rollout cannot end the wait for a branch that the hub fails to delete.
		return cu.Status.Until == fleetv1.UntilAct
	}
	if hold := cu.Spec.Hold; hold != nil && hold.Reason == cu.Status.Reason && policy.LookupReason(hold.Reason).Ends == policy.ByEvent {
		return false // Its rollout ends that hold, or requires action itself.
	}
	return cu.Status.Until == fleetv1.UntilAct || cu.Status.Reason == policy.ReasonPushRejected
}

// failureReason returns the row for a failed cluster, whose own reason may be that of a wait which lasted too long.
func failureReason(cu *fleetv1.ClusterUpgrade) string {
	if cu.Status.Reason == policy.ReasonCheckFailed {
		return policy.ReasonCheckFailed
	}
	return clusterFailed
}

func causes(upgrades []*fleetv1.ClusterUpgrade) (all []Cause) {
	for _, cu := range upgrades {
		s := &cu.Status
		why := &Why{Reason: cmp.Or(s.Reason, string(s.Phase)), Message: s.Message, Since: s.Since, Until: s.Until}
		if isFailed(cu) && text.Unrepeated(s.Message, s.LastError) != "" {
			why.Message = strings.TrimPrefix(s.Message+"; last error: "+s.LastError, "; ")
		}
		all = append(all, Cause{cu.Path(), why})
	}
	return all
}
