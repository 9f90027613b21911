// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// standstill is the start or the end of a period in which a simulated rollout has nothing in progress, and may need a recovery.
type standstill struct {
	at     time.Time
	status fleetv1.RolloutStatus
	// clusters is nil at the end.
	clusters []policy.Cluster
	// soakFailures are recorded for a policy that recovers. A new one is also recorded while other clusters are in progress.
	soakFailures []fleetv1.CheckFailure
	activity     activity
	// isRoutine means that it only starts or stops upgrading or soaking, which counts only once an afterTimeout has expired.
	isRoutine bool
}

// activity is the part of a decision on which follow.afterTimeout depends.
type activity struct {
	upgrading, soaking, stopped bool
}

// activity is zero unless the step is awaited.
func (s *seriesStep) activity(d policy.Decision) activity {
	if !s.awaited {
		return activity{}
	}
	reason := cmp.Or(d.Waiting, &policy.Waiting{}).Reason
	return activity{
		upgrading: slices.ContainsFunc(d.Waves, func(w policy.WaveState) bool { return w.Active > 0 }),
		soaking:   policy.ReasonIs(reason, policy.InSoak),
		stopped:   policy.ReasonIs(reason, policy.HoldsRollout),
	}
}

// recoveryNotes names the recoveries of the plan, and what the times of a rollback assume.
func (r *Rollout) recoveryNotes() (all []string) {
	status := fleetv1.RolloutStatus{Plan: r.Hub.Rollout.Status.Plan}
	r.Hub.RecordRecoveries(&status, r.At)
	for _, a := range status.Recoveries() {
		all = append(all, a.Reason+"; "+a.Message)
	}
	switch undo := r.Hub.Rollout.Spec.Rollback; {
	case undo == nil, undo.Correction:
	case len(undo.NodeGroups) > 0:
		all = append(all, "the times assume that the rollback replaces every machine of its node groups; it ends earlier if some have not changed")
	default:
		all = append(all, "the times assume that the rollback replaces every machine; it ends earlier if some still have the previous image")
	}
	return all
}

// watchStandstills makes a simulation record them. Without events, blocked clusters and rare windows there are none, and it stays fast.
func (s *seriesStep) watchStandstills(in simulate.Input, events bool) simulate.Input {
	s.standstills = nil
	blocked := slices.ContainsFunc(in.Fleet.Clusters, func(c policy.Cluster) bool { return c.Health != policy.Healthy || c.Phase == policy.Deferred })
	mayStand := events || blocked || in.Fleet.HasRareWindows(s.At)
	recovers := s.Fleet.Recovers && mayStand
	moves := len(in.ChannelMoves) > 0 || slices.ContainsFunc(in.Fleet.Clusters, func(c policy.Cluster) bool { return c.ChannelMoved != "" })
	if !recovers && !moves && !s.awaited && in.Fleet.Expedite.YieldTo == "" {
		return in
	}
	in.Brief = in.Brief || in.Watch == nil
	watch(&in, s.noteStandstill)
	return in
}

// standsStill reports whether a rollout has nothing in progress, and may need a recovery.
func standsStill(d policy.Decision) bool {
	active := slices.ContainsFunc(d.Waves, func(w policy.WaveState) bool { return w.Active > 0 })
	deferred := slices.ContainsFunc(d.Waves, func(w policy.WaveState) bool { return w.Deferred > 0 })
	supersedable := !d.SupersedableUntil.IsZero()
	requiresAction := d.Waiting != nil && d.Waiting.RequiresAction
	stands := !active && (deferred || supersedable || requiresAction)
	return stands || d.Reason == policy.ReasonChannelMoved || d.Reason == policy.ReasonYieldsToExpedited
}

func (s *seriesStep) noteStandstill(step simulate.Step) {
	if !step.Decided {
		return
	}
	d := step.Decision
	stands := standsStill(d)
	var last standstill
	if n := len(s.standstills); n > 0 {
		last = s.standstills[n-1]
	}
	failures := last.soakFailures
	if s.Fleet.Recovers && !step.Incremental {
		failures = soakFailures(step)
	}
	activity := s.activity(d)
	matters := stands || last.clusters != nil || len(failures) > len(last.soakFailures) || activity.stopped != last.activity.stopped
	changes := matters || activity != last.activity
	if d.Ended || !changes {
		return
	}
	// The series has already passed the instant at which it started the step.
	next := standstill{at: policy.Later(step.At, s.At.Add(time.Second)), status: outcome.Rollout(s.Hub.Rollout, step.After, d, step.At)}
	next.soakFailures = failures
	next.activity = activity
	next.isRoutine = !matters
	if stands {
		next.clusters = slices.Clone(step.After.Clusters)
	}
	s.standstills = append(s.standstills, next)
}

// nextStandstill returns the first one after a time on which a decision of the policies can depend, or zero.
func (s *seriesStep) nextStandstill(now time.Time, policies []*fleetv1.RolloutPolicy) time.Time {
	mayHaveExpired := func(step fleetv1.PolicyStep) bool { return step.AfterClock != nil && step.NotBefore == nil }
	isDue := slices.ContainsFunc(policies, func(p *fleetv1.RolloutPolicy) bool { return slices.ContainsFunc(p.Status.Steps, mayHaveExpired) })
	for _, stop := range s.standstills {
		if matters := isDue || !stop.isRoutine; matters && stop.at.After(now) {
			return stop.at
		}
	}
	return time.Time{}
}

// applyStandstill gives a Rollout and its ClusterUpgrades the status of this instant, from which the hub's code decides on a recovery.
func (s *Series) applyStandstill(step *seriesStep) {
	for _, stop := range slices.Backward(step.standstills) {
		if stop.at.After(s.now) {
			continue
		}
		status := &step.Hub.Rollout.Status
		stop.status.Actions, stop.status.CheckHistory = status.Actions, status.CheckHistory
		*status = stop.status
		step.Hub.RecordRecoveries(status, stop.at)
		for i, c := range stop.clusters {
			cu := &step.Hub.ClusterUpgrades[i].Status
			cu.Phase, cu.Reason = fleetv1.UpgradePhase(cmp.Or(c.Phase, policy.Pending)), c.Reason
			cu.Since = fleetv1.WholeSeconds(policy.Later(c.Since, step.At))
		}
		s.recordProgress(step)
		return
	}
}

// supersede ends the step from which a new Rollout takes over, if there is one.
func (s *Series) supersede(by *fleetv1.Rollout) {
	for _, step := range s.steps {
		switch old := step.Hub.Rollout; {
		case by.Spec.Recovery == nil, old.Name != by.Spec.Recovery.Supersedes:
		case step.finished: // It has halted.
			old.Status.Phase, old.Status.EndedAt = fleetv1.RolloutSuperseded, fleetv1.WholeSeconds(s.now)
		default:
			e := simulate.Event{At: s.now, Kind: simulate.TargetChanges, Name: old.Spec.Policy.Name}
			if old.Spec.Step {
				e.Version = old.Spec.Target.Version
			}
			s.in.Events = append(slices.Clip(s.in.Events), e)
		}
	}
}
