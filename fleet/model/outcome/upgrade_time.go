// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Worked returns how long work on a cluster was allowed since the last machine ended.
func Worked(s fleetv1.ClusterUpgradeStatus) policy.Clock {
	return policy.Clock{Elapsed: time.Duration(s.RunSeconds) * time.Second, Since: fleetv1.Instant(s.RunningSince)}
}

// setWorkTime updates the clock of progressDeadline. It restarts when the cluster starts and whenever a machine ends.
func setWorkTime(s *fleetv1.ClusterUpgradeStatus, allowed, restart bool, at metav1.Time) {
	c := Worked(*s)
	if restart {
		c = policy.Clock{}
	}
	c = c.Run(allowed, at.Time)
	s.RunSeconds, s.RunningSince = int64(c.Elapsed/time.Second), fleetv1.WholeSeconds(c.Since)
}

// Blocked returns how long a problem in the cluster itself has prevented its machines from starting.
func Blocked(s fleetv1.ClusterUpgradeStatus) policy.Clock {
	return policy.Clock{Elapsed: time.Duration(s.BlockedSeconds) * time.Second, Since: fleetv1.Instant(s.BlockedSince)}
}

// setBlockedTime updates the clock after which a cluster that cannot continue is deferred.
func setBlockedTime(s *fleetv1.ClusterUpgradeStatus, step cluster.Step, at metav1.Time) {
	c := step.CountBlocked(Blocked(*s), at.Time)
	s.BlockedSeconds, s.BlockedSince = int64(c.Elapsed/time.Second), fleetv1.WholeSeconds(c.Since)
}

// blockedAttempt returns the value of status.blockedAttempt.
func blockedAttempt(step cluster.Step) *fleetv1.BlockedAttempt {
	b := fleetv1.BlockedAttempt(step.BlockedAttempt)
	if b.Reason == "" {
		return nil
	}
	b.Message = fleetv1.Bound(b.Message)
	if step.RequiresAction && step.Reason == b.Reason {
		b.RequiresAction = true
	}
	return &b
}

// countWindows counts the periods in which machines were allowed to start and one did.
func countWindows(cu *fleetv1.ClusterUpgrade, s *fleetv1.ClusterUpgradeStatus, machineStarted bool, at metav1.Time) {
	open := mayStart(cu, at.Time)
	// An upgrade that waits for its turn also sees the machines that another one starts.
	isOwn := s.StartedAt != nil || s.Claimed
	isNewPeriod := s.CurrentWindow == nil && (open || s.Windows == 0)
	if machineStarted && isOwn && isNewPeriod {
		s.Windows++
		s.CurrentWindow = &at
	}
	if !open {
		s.CurrentWindow = nil
	}
}

// mayStart reports whether the rollout allows machines of the cluster to start.
func mayStart(cu *fleetv1.ClusterUpgrade, now time.Time) bool {
	return cu.Spec.Intent == fleetv1.IntentRun && (cu.Spec.NotAfter == nil || now.Before(cu.Spec.NotAfter.Time))
}

// setOutsideWindow reports machines that ended outside a window while their management cluster could not be read, so
// that the exact time is unknown (invariant "Stop between machines"). The condition is Unknown while that may happen,
// True if it did, and removed if it did not.
func setOutsideWindow(
	cu *fleetv1.ClusterUpgrade, s *fleetv1.ClusterUpgradeStatus, seen bool, ended []string, at metav1.Time,
) {
	set := func(status metav1.ConditionStatus, reason, message string) {
		setOutsideWindowCondition(cu, s, status, reason, message, at)
	}
	before := meta.FindStatusCondition(s.Conditions, fleetv1.OutsideWindowCondition)
	inProgress := slices.IndexFunc(s.Machines, func(m fleetv1.MachineProgress) bool {
		return m.StartedAt != nil && m.EndedAt == nil
	})
	switch {
	case !seen && s.StartedAt != nil && inProgress >= 0 && !mayStart(cu, at.Time) && before == nil:
		set(metav1.ConditionUnknown, fleetv1.NotObservedReason, fmt.Sprintf("machine %s was being upgraded at the start deadline, and "+
			"its management cluster is unreachable", s.Machines[inProgress].Name))
	case !seen || before == nil || before.Reason != fleetv1.NotObservedReason:
	case len(ended) == 0:
		meta.RemoveStatusCondition(&s.Conditions, fleetv1.OutsideWindowCondition)
	default:
		set(metav1.ConditionTrue, fleetv1.OutsideWindowReason, fmt.Sprintf("machines %s finished between %s and %s, while their "+
			"management cluster was unreachable and no machine was allowed to start", strings.Join(ended, ", "),
			fleetv1.UntilText(&before.LastTransitionTime), fleetv1.UntilText(&at)))
	}
}

// lateGracePeriod is the grace period after notAfter before a new machine is reported as late. Its pool is only held at
// notAfter.
const lateGracePeriod = time.Minute

// reportLateMachines reports machines that Cluster API has created after the maintenance window. It continues while the hub is down, and
// always in a control plane. The condition is Unknown while a control plane may continue after its upgrade has stopped.
func reportLateMachines(cu *fleetv1.ClusterUpgrade, s *fleetv1.ClusterUpgradeStatus, in Input, at metav1.Time) {
	end := windowEnd(cu, at.Time)
	before := meta.FindStatusCondition(s.Conditions, fleetv1.OutsideWindowCondition)
	if end.IsZero() || !in.Seen || cu.Spec.Intent == fleetv1.IntentWait || before != nil && before.Status == metav1.ConditionTrue {
		return
	}
	late, unfinished := lateMachines(in.Groups, end)
	overran := unstoppableSummary(cu, in.Groups)
	switch stopped := cu.Spec.Intent == fleetv1.IntentWithdraw || s.Phase == fleetv1.UpgradeFailed; {
	case len(late) > 0:
		setOutsideWindowCondition(cu, s, metav1.ConditionTrue, fleetv1.OutsideWindowReason, fmt.Sprintf("Cluster API created %s after the "+
			"maintenance window ended at %s", policy.JoinNames(late), fleetv1.UntilText(new(metav1.NewTime(end)))), at)
	case overran != "" && at.After(end):
		setOutsideWindowCondition(cu, s, metav1.ConditionTrue, fleetv1.OutsideWindowReason, fmt.Sprintf("the upgrade of %s was not "+
			"verified when the maintenance window ended at %s", overran, fleetv1.UntilText(new(metav1.NewTime(end)))), at)
	case unfinished != "" && stopped:
		setOutsideWindowCondition(cu, s, metav1.ConditionUnknown, fleetv1.ControlPlaneUnfinishedReason,
			"Cluster API had not finished "+unfinished+", and may replace its machines at any time", at)
	case before != nil && before.Reason == fleetv1.ControlPlaneUnfinishedReason:
		meta.RemoveStatusCondition(&s.Conditions, fleetv1.OutsideWindowCondition)
	}
}

func windowEnd(cu *fleetv1.ClusterUpgrade, now time.Time) time.Time {
	if cu.Spec.WindowEnd == nil && cu.Spec.NotAfter != nil && !mayStart(cu, now) { // Earlier releases stored no windowEnd.
		return cu.Spec.NotAfter.Add(lateGracePeriod)
	}
	return fleetv1.Instant(cu.Spec.WindowEnd)
}

// lateMachines returns the new machines that were created after an instant, and a group that is still being replaced and cannot be stopped.
func lateMachines(groups []cluster.NodeGroup, end time.Time) (late []string, unfinished string) {
	for _, o := range groups {
		if unstoppable := o.Role == cluster.ControlPlane || o.Summary != nil && o.HasVersion; unstoppable && o.Replacement.Spec == cluster.SpecRollingOut {
			unfinished = o.ID()
		}
		for _, m := range o.Machines {
			if m.Created.After(end) {
				late = append(late, m.Name)
			}
		}
	}
	return late, unfinished
}

// unstoppableSummary returns a summarized group that was being upgraded according to the previous status.
func unstoppableSummary(cu *fleetv1.ClusterUpgrade, groups []cluster.NodeGroup) string {
	for _, o := range groups {
		running := func(p fleetv1.OwnerProgress) bool {
			return p.Kind == o.Kind && p.Name == o.Name && p.GrantedAt != nil && p.Phase != fleetv1.UpgradeSucceeded
		}
		if o.Summary != nil && o.HasVersion && slices.ContainsFunc(cu.Status.Owners, running) {
			return o.ID()
		}
	}
	return ""
}

func setOutsideWindowCondition(
	cu *fleetv1.ClusterUpgrade, s *fleetv1.ClusterUpgradeStatus, status metav1.ConditionStatus, reason, message string, at metav1.Time,
) {
	meta.SetStatusCondition(&s.Conditions, metav1.Condition{
		Type: fleetv1.OutsideWindowCondition, Status: status, Reason: reason, Message: fleetv1.Bound(message),
		ObservedGeneration: cu.Generation, LastTransitionTime: at,
	})
}

// wasUnreachable reports whether the management cluster could not be read the last time.
func wasUnreachable(s fleetv1.ClusterUpgradeStatus) bool {
	return s.Phase == fleetv1.UpgradeHolding && s.Reason == policy.ReasonMemberUnreachable
}

// limitMachines sorts machines and keeps as many as a status may list: those in progress, the other unfinished ones,
// then the finished ones. The last ten finished machines are always listed.
func limitMachines(unfinished, done []fleetv1.MachineProgress) []fleetv1.MachineProgress {
	const lastDone = 10
	slices.SortStableFunc(unfinished, func(a, b fleetv1.MachineProgress) int {
		return policy.CompareBools(a.StartedAt == nil, b.StartedAt == nil)
	})
	slices.SortStableFunc(done, func(a, b fleetv1.MachineProgress) int { return endTime(b).Compare(endTime(a)) })
	unfinished = unfinished[:min(len(unfinished), fleetv1.MaxMachines-min(len(done), lastDone))]
	return append(unfinished, done[:min(len(done), fleetv1.MaxMachines-len(unfinished))]...)
}

// endTime returns when a machine ended, or zero if it was never seen to start.
func endTime(m fleetv1.MachineProgress) time.Time {
	if m.EndedAt == nil || m.StartedAt == nil {
		return time.Time{}
	}
	return m.EndedAt.Time
}

// since returns when a fact became true, given its stored time, or nil if it is false.
func since(holds bool, stored *metav1.Time, now metav1.Time) *metav1.Time {
	if !holds {
		return nil
	}
	return cmp.Or(stored, &now)
}
