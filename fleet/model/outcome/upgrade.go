// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Input holds the observations and the decision from which Upgrade builds a status.
type Input struct {
	Groups []cluster.NodeGroup
	// Orders are the instructions for a provider's controllers on all node groups of the cluster.
	Orders []cluster.ProviderOrders
	Step   cluster.Step
	// Together means that Cluster API upgrades the pools automatically after the control plane.
	Together bool
	// MissingNode is the last new machine that had no Node, even if it is gone.
	MissingNode string
	// Checked means that the rollout has checks.
	Checked bool
	// Claimed means that this upgrade holds the claim on the cluster.
	Claimed bool
	// States are the protocol states of the machines, by name.
	States map[string]string
	// Evidence maps the ID of a node group to what has verified its upgrade.
	Evidence map[string][]fleetv1.Evidence
	// Commit is stored before the action PushCommit.
	Commit *fleetv1.CommitStatus
	// RevertCause is stored before the action RevertCommit.
	RevertCause string
	// Seen means that the management cluster was read. If not, node groups and machines keep their last status.
	Seen bool
	// DeferredSince is cluster.Deferral.Since, which may come from an earlier rollout.
	DeferredSince time.Time
	// WatchedSince is when this hub has started. It does not know when a machine ended that had started before.
	WatchedSince time.Time
}

// Upgrade returns the status of a ClusterUpgrade after a step. A time changes only when the fact that it belongs to
// changes.
func Upgrade(cu *fleetv1.ClusterUpgrade, in Input, now time.Time) fleetv1.ClusterUpgradeStatus {
	s := *cu.Status.DeepCopy()
	at := metav1.NewTime(now.Truncate(time.Second))
	step := skipped(cu, in.Step)
	s.ObservedGeneration, s.FailedRequest = cu.Generation, nil
	if !isSameWait(s.Reason, step) || s.Phase != fleetv1.UpgradePhase(step.Phase) || s.Since == nil {
		s.Since = &at
	}
	s.Phase, s.Reason, s.Message = fleetv1.UpgradePhase(step.Phase), step.Reason, fleetv1.Bound(step.Message)
	s.Until = untilText(step)
	s.LastError = fleetv1.Bound(step.LastError)
	s.CurrentMachine = machineToShow(cu, in)
	s.MaxAttempts = cu.Spec.Upgrade.Machine.MaxAttempts
	s.Claimed, s.Settled, s.Stopped = in.Claimed, step.Settled, step.Stopped
	setTimes(&s, cu.Status.Phase, step, at)
	setCommit(&s, in, at)
	setBlockedTime(&s, step, at)
	s.BlockedAttempt = blockedAttempt(step)
	countWrites(&s, step, in.Checked)
	var changes machineChanges
	if in.Seen {
		s.DeferredSince = since(step.DeferralCounts, cmp.Or(s.DeferredSince, fleetv1.WholeSeconds(in.DeferredSince)), at)
		changes = setProgress(&s, in, wasInterrupted(cu.Status), at)
	}
	restart := len(changes.ended) > 0 || !s.LastProgressAt.Equal(cu.Status.LastProgressAt) ||
		s.StartedAt == nil || step.Starts
	setWorkTime(&s, step.WorkAllowed, restart, at)
	setLocalFailure(&s, step.LocalFailure)
	setNoInstance(cu, &s, step)
	s.MissingNode = missingNode(&s, in, restart)
	countWindows(cu, &s, changes.started, at)
	setOutsideWindow(cu, &s, in.Seen, changes.ended, at)
	reportLateMachines(cu, &s, in, at)
	if len(step.Versions) > 0 {
		s.Versions = versions(step.Versions)
	}
	setSummary(cu, &s)
	working := step.Phase == policy.Progressing || step.Phase == policy.Verifying || step.Phase == policy.Holding
	setConditions(&s.Conditions, metav1.Condition{
		Reason: cmp.Or(step.Reason, string(step.Phase)), Message: step.Message, ObservedGeneration: cu.Generation,
		LastTransitionTime: at,
	}, step.Phase == policy.Succeeded, working, step.Phase == policy.Failed || step.RequiresAction)
	if step.Fault != "" {
		meta.FindStatusCondition(s.Conditions, fleetv1.ReadyCondition).Message = fleetv1.Bound(step.Fault)
	}
	return s
}

// countWrites updates status.starts and status.rewrites.
func countWrites(s *fleetv1.ClusterUpgradeStatus, step cluster.Step, isChecked bool) {
	switch {
	case step.Starts:
		s.Rewrites = 0
		if isChecked {
			s.Starts++
		}
	case step.Rewrites:
		s.Rewrites++
	}
}

// missingNode returns the value of status.missingNode. restart means that the progress deadline starts again.
func missingNode(s *fleetv1.ClusterUpgradeStatus, in Input, restart bool) string {
	switch {
	case cluster.Final(in.Step.Phase), s.StartedAt == nil, restart && in.MissingNode == s.MissingNode:
		return ""
	case !in.Seen:
		return s.MissingNode
	}
	return in.MissingNode
}

// untilText returns the value of status.until. It is never empty for an upgrade that is waiting or has failed.
func untilText(step cluster.Step) string {
	switch {
	case step.RequiresAction, step.Phase == policy.Failed:
		return fleetv1.UntilAct
	case !step.WaitUntil.IsZero():
		return fleetv1.UntilText(new(metav1.NewTime(step.WaitUntil)))
	case cluster.Final(step.Phase):
		return ""
	}
	return fleetv1.UntilEvent
}

// machineToShow returns the value of status.currentMachine. It is never empty for an upgrade that is waiting or has
// failed. If the management cluster was not read, it falls back to the previous value or to the first node group.
func machineToShow(cu *fleetv1.ClusterUpgrade, in Input) string {
	step := in.Step
	failed := step.Phase == policy.Failed
	switch {
	case step.CurrentMachine != "":
		return step.CurrentMachine
	case cluster.Final(step.Phase) && !failed, step.Phase == policy.Verifying:
		return ""
	case cu.Status.CurrentMachine != "" && (failed || !in.Seen):
		return cu.Status.CurrentMachine
	case step.NextMachine != "" || len(cu.Spec.Owners) == 0:
		return step.NextMachine
	}
	return cu.Spec.Owners[0].Kind + "/" + cu.Spec.Owners[0].Name
}

func setTimes(s *fleetv1.ClusterUpgradeStatus, previous fleetv1.UpgradePhase, step cluster.Step, at metav1.Time) {
	s.ProvenSince = since(step.AllVerified, s.ProvenSince, at)
	switch {
	case step.Starts && s.StartedAt == nil:
		s.StartedAt = &at
	case (step.Phase == policy.Pending || step.Phase == policy.Deferred) && step.Settled:
		s.EarlierStartedAt = earlierStart(s)
		s.StartedAt = nil // Another upgrade claimed the cluster first, or the slot was released.
	}
	if previous == fleetv1.UpgradeFailed && step.Phase == policy.Succeeded {
		s.EndedAt = nil // Its soak counts from the success, not from the failure.
	}
	s.EndedAt = since(cluster.Final(step.Phase), s.EndedAt, at)
}

// earlierStart returns status.earlierStartedAt for a status whose startedAt is about to be cleared. The history needs it if the change is
// reverted, because nothing else then shows that the cluster had it.
func earlierStart(s *fleetv1.ClusterUpgradeStatus) *metav1.Time {
	isRequested := slices.ContainsFunc(s.Owners, func(o fleetv1.OwnerProgress) bool { return o.GrantedAt != nil })
	isPushed := s.Commit != nil && s.Commit.Hash != "" && s.Commit.Proposal == nil
	if isRequested || isPushed {
		return cmp.Or(s.EarlierStartedAt, s.StartedAt)
	}
	return s.EarlierStartedAt
}

// isSameWait reports whether a step continues the wait with some reason. A deferred cluster whose health alternates between bad and
// unknown would otherwise restart its patience each time, and never be replaced as a canary or require action.
func isSameWait(reason string, step cluster.Step) bool {
	forHealth := policy.ReasonIs(reason, policy.ForHealth) && policy.ReasonIs(step.Reason, policy.ForHealth)
	return reason == step.Reason || forHealth && step.Phase == policy.Deferred
}

func setCommit(s *fleetv1.ClusterUpgradeStatus, in Input, at metav1.Time) {
	switch {
	case in.Commit != nil:
		s.Commit = in.Commit.DeepCopy()
		s.Commit.Since = at
	case in.Step.CommitApplied:
		s.Commit.AppliedAt = &at
	case in.Step.Action == cluster.RevertCommit:
		s.Commit.Revert = &fleetv1.CommitRevert{Cause: fleetv1.Bound(in.RevertCause)}
	case in.Step.CommitObsolete:
		s.Commit = nil
	}
}

// machineChanges are the changes since the last status: whether a machine started, and which have ended.
type machineChanges struct {
	started bool
	ended   []string
}

// setProgress lists node groups and machines, unfinished machines first. The duration of a machine is dropped if it
// may have ended unseen: during an outage of its management cluster or of the hub, or in a paused cluster.
func setProgress(s *fleetv1.ClusterUpgradeStatus, in Input, unseen bool, at metav1.Time) machineChanges {
	before, groups := map[string]fleetv1.MachineProgress{}, map[string]fleetv1.OwnerProgress{}
	for _, m := range s.Machines {
		before[m.Name] = m
	}
	proven := 0
	for _, o := range s.Owners {
		groups[o.Kind+"/"+o.Name] = o
		proven += int(o.Done)
	}
	previous := removedReleases(s.Owners, in)
	s.Owners, s.Machines = nil, nil
	var unfinished, done []fleetv1.MachineProgress
	var changes machineChanges
	for _, o := range in.Groups {
		p := groupProgress(o, groups[o.ID()], in.Evidence[o.ID()])
		p.PreviousRelease = previous[o.ID()].PreviousRelease
		delete(previous, o.ID())
		recordWrites(&p, o, in, at)
		if o.Gone {
			proven -= int(groups[o.ID()].Done)
			s.Owners = append(s.Owners, deletedGroupProgress(o, p))
			continue
		}
		for _, m := range o.Machines {
			row := machineRow(o, m, in.States[m.Name], before[m.Name], at)
			changes.note(&row, before[m.Name], unseen || fleetv1.Instant(row.StartedAt).Before(in.WatchedSince))
			s.Attempts = max(s.Attempts, row.Attempts)
			if m.Verified.Good() {
				p.Done = min(p.Done+1, p.Total)
				done = append(done, row)
				continue
			}
			unfinished = append(unfinished, row)
		}
		if o.Summary != nil {
			p.Done, p.Runs = int32(o.Verified()), fleetv1.BoundTo(fleetv1.MaxText, strings.Join(o.Summary.Versions, " "))
		}
		proven -= int(p.Done)
		p.Phase = groupPhase(o, p)
		s.Owners = append(s.Owners, p)
	}
	for _, id := range slices.Sorted(maps.Keys(previous)) {
		s.Owners = append(s.Owners, previous[id]) // It is not part of the upgrade, but its release was removed.
	}
	if proven < 0 { // More machines are verified than before.
		s.LastProgressAt = &at
	}
	s.Machines = limitMachines(unfinished, done)
	return changes
}

// groupProgress starts the new status of a node group with the history from its last one.
func groupProgress(o cluster.NodeGroup, last fleetv1.OwnerProgress, evidence []fleetv1.Evidence) fleetv1.OwnerProgress {
	p := fleetv1.OwnerProgress{
		Kind: o.Kind, Name: o.Name, Role: fleetv1.OwnerRole(o.Role), Total: machineTotal(o),
		GrantedAt: last.GrantedAt, ClearedAt: last.ClearedAt, TemplateSince: last.TemplateSince, Write: last.Write, Hold: last.Hold,
		Joined: last.Joined || o.Replacement.Joined,
	}
	if len(evidence) > 0 {
		p.Evidence = evidence
	}
	return p
}

// recordWrites records the write of a step before it is sent.
func recordWrites(p *fleetv1.OwnerProgress, o cluster.NodeGroup, in Input, at metav1.Time) {
	step := in.Step
	o.GrantedAt = fleetv1.Instant(p.GrantedAt)
	p.Written, p.Hold = o.Replacement.Spec != 0, stored.WriteStatus(p.Hold, stored.HoldWrite(o, step), at.Time)
	stored.StoreWrite(p, stored.TargetWrite(o, step, in.Together), at.Time)
	if grants := step.Action == cluster.GrantOwner || step.Action == cluster.PushCommit; !grants || step.Group != o.ID() {
		return
	}
	p.GrantedAt, p.TemplateSince = &at, fleetv1.WholeSeconds(o.Replacement.TemplateSince)
	if o.Replacement.ChangesTemplate {
		p.TemplateSince = &at
	}
	if o.RefreshAgain {
		p.ClearedAt = &at // No machine has a release anymore.
	}
}

// deletedGroupProgress returns the progress of a pool that was deleted. It has no work left, and a new pool of its name starts
// from the beginning.
func deletedGroupProgress(o cluster.NodeGroup, p fleetv1.OwnerProgress) fleetv1.OwnerProgress {
	p.Phase, p.Total = fleetv1.UpgradeRemoved, 0
	if !o.Present {
		p.ClearedAt = nil
	}
	return p
}

// note adds the changes of one machine.
func (m *machineChanges) note(row *fleetv1.MachineProgress, before fleetv1.MachineProgress, unseen bool) {
	m.started = m.started || row.StartedAt != nil && before.StartedAt == nil
	if row.EndedAt == nil || before.EndedAt != nil || row.StartedAt == nil {
		return
	}
	m.ended = append(m.ended, row.Name)
	if unseen {
		row.StartedAt = nil
	}
}

func machineRow(
	o cluster.NodeGroup, m cluster.Machine, state string, old fleetv1.MachineProgress, at metav1.Time,
) fleetv1.MachineProgress {
	row := fleetv1.MachineProgress{
		Name: m.Name, Owner: o.Name, State: state, Release: fleetv1.BoundTo(fleetv1.MaxText, m.Release), Kubelet: m.Kubelet,
		Architecture: m.Architecture, Attempts: max(int32(m.Attempts), old.Attempts),
		LastError: fleetv1.Bound(m.LastError), StartedAt: old.StartedAt, EndedAt: old.EndedAt,
	}
	setMachineTimes(&row, o, m, at)
	if row.Attempts == 0 && m.Verified.Good() && hasChanged(old, row) {
		row.Attempts = 1 // It started and finished since the last status, and finishing removes the attempt count.
	}
	return row
}

// hasChanged reports whether a known machine was started, or has another kubelet or release now.
func hasChanged(old, row fleetv1.MachineProgress) bool {
	return old.Name != "" && (old.StartedAt != nil || old.Kubelet != row.Kubelet || old.Release != row.Release)
}

// setMachineTimes stores when a machine started and ended. A new attempt resets them. The times are removed if the
// machine is no longer verified after its end, or if its request was withdrawn.
func setMachineTimes(row *fleetv1.MachineProgress, o cluster.NodeGroup, m cluster.Machine, at metav1.Time) {
	requested, ended := m.InFlight || m.Requested, m.Verified.Good() || m.Quarantined
	switch {
	case requested && !ended && (row.StartedAt == nil || row.EndedAt != nil):
		row.StartedAt, row.EndedAt = &at, nil
	case !requested && !ended && (row.EndedAt != nil || m.Release != o.Target):
		row.StartedAt, row.EndedAt = nil, nil
	case ended && row.EndedAt == nil:
		row.EndedAt = &at
	}
}

// machineTotal returns the number of machines in a node group, without the surge machines that Cluster API creates
// during a replacement.
func machineTotal(o cluster.NodeGroup) int32 {
	if o.Summary != nil {
		return int32(o.Replicas)
	}
	if o.Replicas > 0 {
		return int32(min(len(o.Machines), o.Replicas))
	}
	return int32(len(o.Machines))
}

func groupPhase(o cluster.NodeGroup, p fleetv1.OwnerProgress) fleetv1.UpgradePhase {
	failed := slices.ContainsFunc(o.Machines, func(m cluster.Machine) bool { return m.Quarantined })
	switch {
	case failed:
		return fleetv1.UpgradeFailed
	case p.Done == p.Total && p.Total == int32(o.Replicas) && o.Unverified == "":
		return fleetv1.UpgradeSucceeded
	case o.InProgress(), o.Unverified != "" && p.GrantedAt != nil:
		return fleetv1.UpgradeProgressing
	default:
		return fleetv1.UpgradePending
	}
}

func setSummary(cu *fleetv1.ClusterUpgrade, s *fleetv1.ClusterUpgradeStatus) {
	done, total := map[fleetv1.OwnerRole]int32{}, map[fleetv1.OwnerRole]int32{}
	for _, o := range s.Owners {
		done[o.Role] += o.Done
		total[o.Role] += o.Total
	}
	of := func(role fleetv1.OwnerRole) string { return fmt.Sprintf("%d/%d", done[role], total[role]) }
	s.Summary = &fleetv1.UpgradeSummary{
		Cluster: cu.Path(), CP: of(fleetv1.RoleControlPlane), Workers: of(fleetv1.RoleWorkers),
		Tries: fmt.Sprintf("%d/%d", s.Attempts, s.MaxAttempts),
	}
	if s.Until != fleetv1.UntilAct && s.Until != fleetv1.UntilEvent {
		s.Summary.Until = s.Until
	}
}

func versions(of map[string]string) []fleetv1.ProvenVersion {
	list := make([]fleetv1.ProvenVersion, 0, len(of))
	for _, architecture := range slices.Sorted(maps.Keys(of)) {
		list = append(list, fleetv1.ProvenVersion{Architecture: architecture, Version: of[architecture]})
	}
	return list
}

// setConditions sets the conditions that kstatus reads. They all have the reason, message and times of c.
func setConditions(conditions *[]metav1.Condition, c metav1.Condition, ready, reconciling, stalled bool) {
	c.Message = fleetv1.Bound(c.Message)
	for i, holds := range [...]bool{ready, reconciling, stalled} {
		c.Type = [...]string{fleetv1.ReadyCondition, fleetv1.ReconcilingCondition, fleetv1.StalledCondition}[i]
		c.Status = metav1.ConditionFalse
		if holds {
			c.Status = metav1.ConditionTrue
		}
		meta.SetStatusCondition(conditions, c)
	}
}

// setNoInstance records that the new machines get no instance, until another machine is upgraded.
func setNoInstance(cu *fleetv1.ClusterUpgrade, s *fleetv1.ClusterUpgradeStatus, step cluster.Step) {
	s.NoInstance = step.NoInstance && (step.Phase == policy.Failed || s.LastProgressAt.Equal(cu.Status.LastProgressAt))
}

// wasInterrupted reports whether the time since a status says nothing about the duration of a machine.
func wasInterrupted(s fleetv1.ClusterUpgradeStatus) bool {
	return wasUnreachable(s) || s.Reason == policy.ReasonClusterPaused
}
