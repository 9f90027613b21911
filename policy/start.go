// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "slices"

// start selects the clusters of the current wave that start now, in plan order, until no slot is free. It adds
// cluster-specific reasons to waits by index, and returns the wait of the wave as a whole. The caller must have checked that
// the rollout is neither halted nor paused.
func (s *rolloutSnapshot) start(starts map[int]bool, waits map[int]*Waiting) *Waiting {
	var sum waitSummary
	var checks []check
	for i, c := range s.wave().all() {
		if !c.awaitsStart() || starts[i] {
			continue
		}
		if checks == nil {
			if why := s.waveWaits(); why != nil {
				return why
			}
			checks = s.startChecks()
		}
		why, blocks := firstWait(checks, c)
		switch {
		case why == nil:
			starts[i] = true
			s.startCluster(c)
		case blocks == wholeWave:
			return why
		case blocks == thisCluster:
			waits[i] = why
			sum.add(why.withCluster(c.Path), 1)
		default:
			sum.add(why, 1)
		}
	}
	return sum.waiting()
}

// waveWaits returns the wait of the first wave check that fails, or nil.
func (s *rolloutSnapshot) waveWaits() *Waiting {
	for _, check := range s.waveChecks() {
		if why := check.wait(); why != nil {
			return why
		}
	}
	return nil
}

// waveCheck is one condition for the start of any cluster of the current wave.
type waveCheck struct {
	// name states the requirement for users (see Explain).
	name string
	// wait returns nil if the condition is met.
	wait func() *Waiting
}

// waveChecks are the conditions for the start of any cluster of the current wave, most important first.
func (s *rolloutSnapshot) waveChecks() []waveCheck {
	return []waveCheck{
		{"all planned clusters are known", func() *Waiting { return s.incomplete }},        // required to enforce limits
		{"the hub reaches its management clusters", func() *Waiting { return s.isolated }}, // invariant "Isolated outages"
		{"clusters in progress are reachable", s.slots.tooManyUnknown},                     // invariant "Isolated outages"
		{"no soak or deferred canary blocks its wave", s.delayed},                          // also fails once catch-up has expired
		{"no Freeze stops all clusters", s.schedules.allFrozen},
	}
}

// check is one condition for the start of one cluster.
type check struct {
	// name states the requirement for users (see Explain).
	name string
	// wait returns nil if the cluster meets the condition.
	wait func(*Cluster) *Waiting
	// scope identifies the clusters that are blocked for the same reason.
	scope scope
}

type scope int

const (
	thisCluster scope = iota
	sameLimit         // clusters with the same management cluster, calendars, group or approvals
	wholeWave
)

// startChecks are the conditions for the start of one cluster, most important reason first.
func (s *rolloutSnapshot) startChecks() []check {
	all := []check{
		{"its wave is approved", s.unapproved, sameLimit},                         // also for UpgradeNow, retries and catch-up
		{"no Freeze stops the cluster", s.schedules.frozen, thisCluster},          // invariant "Every stop counts"
		{"its wave has a free slot", s.slots.waveFull, wholeWave},                 // maxConcurrency
		{"the failure budget allows one more", s.slots.budgetReserved, wholeWave}, // invariant "Failure budget"
		{"an earlier start is cleaned up", releasingSlot, thisCluster},
		{"its management cluster is reachable", s.unreachable, thisCluster},
		{"its management cluster allows upgrades", s.readOnly, thisCluster},
		{"the cluster is ready for an upgrade", s.blocked, thisCluster}, // for example, not claimed, paused or unhealthy
		{"no rollout of higher priority needs it", s.higherPriorityRollout, thisCluster},
		{"it would finish before the next Freeze", s.schedules.unfinishedBeforeFreeze, thisCluster}, // invariant "Stop between machines"
		{"its calendars are open for long enough", s.schedules.closed, sameLimit},                   // invariant "Windows before each start"
		{"its management cluster has a free slot", s.slots.memberFull, sameLimit},                   // across all policies
		{"the limits of the policy have a free slot", s.slots.groupFull, sameLimit},                 // across all rollouts
	}
	if s.hasTrials || s.Recovers {
		all = slices.Insert(all, 1, check{"its release has passed a canary, or it goes first", s.untried, sameLimit})
	}
	if len(s.failingChecks) > 0 {
		all = slices.Insert(all, 1, check{"no check fails in a cluster that has its release", s.awaitsFailingCheck, sameLimit})
	}
	if s.stages.applies {
		all = slices.Insert(all, 1,
			check{"its patch policy is not paused", stagePaused, sameLimit},
			check{"no minor upgrade of another policy is unfinished", unfinishedMinorUpgrade, thisCluster},
			check{"its release has passed in staging", s.stages.unpassed, sameLimit})
		all = append(all, check{"it does not soak for another rollout", s.soaksElsewhere, thisCluster})
	}
	if s.LacksFix != nil {
		all = slices.Insert(all, 0, check{"its release has the expedited fixes", func(*Cluster) *Waiting { return s.LacksFix }, wholeWave})
	}
	if s.Expedite.YieldTo != "" {
		all = slices.Insert(all, 0, check{"no expedited release takes over", s.Expedite.yielding, wholeWave})
	}
	if s.hasMoved || !s.ChannelKnownUntil.IsZero() {
		all = append(all, check{"its snap channel still has the release", s.schedules.channelWait, sameLimit})
	}
	if s.hasBrokenPartners() {
		all = append(all, check{"no broken cluster with the same label takes its slot", s.keptBack.brokenPartners, sameLimit})
	}
	if s.hasHosts() {
		all = append(all, check{"no cluster that manages it, or that it manages, is in progress", s.slots.hostConflict, thisCluster})
	}
	if len(s.WaveChecks) > 0 {
		all = append(all, check{"the checks before its wave have passed", s.uncheckedWave, wholeWave})
	}
	if len(s.Trials.Checks) > 0 {
		all = append(all, check{"if it goes first, the checks before the canaries have passed", s.uncheckedTrial, thisCluster})
	}
	return all
}

func firstWait(checks []check, c *Cluster) (*Waiting, scope) {
	for _, check := range checks {
		if why := check.wait(c); why != nil {
			return why, check.scope
		}
	}
	return nil, thisCluster
}

// releasingSlot returns a wait until an earlier start of the cluster is cleaned up.
func releasingSlot(c *Cluster) *Waiting {
	if !c.ReleasingSlot {
		return nil
	}
	return wait(ReasonReleasingSlot, "cleaning up an earlier start of %s", c.Path)
}

// blocked returns the wait that the upgrade controller reports for a blocked or deferred cluster.
func (m *decisionTime) blocked(c *Cluster) *Waiting {
	if !c.blocked() && c.Phase != Deferred {
		return nil
	}
	return m.reported(c)
}

// higherPriorityRollout returns a wait if the rollout of a higher-priority or older policy upgrades the cluster first. It
// applies only before the start, so a cluster in progress is never preempted.
func (m *decisionTime) higherPriorityRollout(c *Cluster) *Waiting {
	if c.Rival == nil {
		return nil
	}
	if m.recheckAt(c.Rival.From); m.now.Before(c.Rival.From) {
		return nil
	}
	if c.Rival.IsPatch {
		return wait(ReasonHigherPriorityRollout, "waiting for the patch of rollout %s; the hub proposes the minor upgrade afterwards", c.Rival.Rollout)
	}
	return wait(ReasonHigherPriorityRollout, "waiting for rollout %s, which has priority %d", c.Rival.Rollout,
		c.Rival.Priority)
}
