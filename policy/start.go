// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

// start picks the clusters of the current wave that begin now, in plan order, until the slots are taken. For the others
// it says why they wait: for single clusters in waits, by index, and for the wave as a whole in what it returns. That the
// rollout is neither halted nor paused is checked before (see state).
func (s *snapshot) start(starts map[int]bool, waits map[int]*Waiting) *Waiting {
	var sum summary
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
		why, keeps := firstWait(checks, c)
		switch {
		case why == nil:
			starts[i] = true
			s.slots.begin(c)
		case keeps == wholeWave:
			return why
		case keeps == thisCluster:
			waits[i] = why
			sum.add(why.of(c.Path))
		default:
			sum.add(why)
		}
	}
	return sum.waiting()
}

// waveWaits is why no cluster of the current wave may begin; nil: they may.
func (s *snapshot) waveWaits() *Waiting {
	for _, check := range s.waveChecks() {
		if why := check.wait(); why != nil {
			return why
		}
	}
	return nil
}

// waveCheck is one condition for the start of any cluster of the current wave.
type waveCheck struct {
	// name says to people what must be so (see Explain).
	name string
	// wait is why no cluster may begin; nil: the condition is met.
	wait func() *Waiting
}

// waveChecks are the conditions for the start of any cluster of the current wave, most important first.
func (s *snapshot) waveChecks() []waveCheck {
	return []waveCheck{
		{"all planned clusters are known", func() *Waiting { return s.incomplete }},        // so that limits can be counted
		{"the hub reaches its management clusters", func() *Waiting { return s.isolated }}, // law 14
		{"clusters in progress are reachable", s.slots.tooManyUnknown},                     // law 14
		{"no soak or deferred canary blocks its wave", s.delayed},                          // and catch-up is not over
		{"no Freeze stops all clusters", s.hours.allFrozen},
	}
}

// check is one condition for the start of one cluster.
type check struct {
	// name says to people what must be so (see Explain).
	name string
	// wait is why a cluster may not begin; nil: it meets the condition.
	wait func(*Cluster) *Waiting
	// keeps says for which other clusters this is the reason, too.
	keeps scope
}

type scope int

const (
	thisCluster scope = iota
	sameLimit         // clusters with the same member, calendars, group or approvals
	wholeWave
)

// startChecks are the conditions for the start of one cluster, most important reason first.
func (s *snapshot) startChecks() []check {
	all := []check{
		{"its wave is approved", s.unapproved, sameLimit},                         // also where it begins out of turn, or in catch-up
		{"no Freeze stops the cluster", s.hours.frozen, thisCluster},              // law 22
		{"its wave has a free slot", s.slots.waveFull, wholeWave},                 // maxConcurrency
		{"the failure budget allows one more", s.slots.budgetReserved, wholeWave}, // where it is reserved (law 6)
		{"an earlier start is cleaned up", releasingSlot, thisCluster},
		{"its management cluster is reachable", s.unreachable, thisCluster},
		{"its management cluster allows upgrades", s.readOnly, thisCluster},
		{"the cluster is ready for an upgrade", s.blocked, thisCluster}, // not claimed by another, paused, unhealthy …
		{"no rollout of higher priority needs it", higherPriorityRollout, thisCluster},
		{"it would finish before the next Freeze", s.hours.unfinishedBeforeFreeze, thisCluster}, // law 10
		{"its calendars are open for long enough", s.hours.closed, sameLimit},                   // laws 9 and 10
		{"its management cluster has a free slot", s.slots.memberFull, sameLimit},               // over all policies
		{"the limits of the policy have a free slot", s.slots.groupFull, sameLimit},             // over all rollouts
	}
	if len(s.WaveChecks) > 0 {
		all = append(all, check{"the checks before its wave have passed", s.uncheckedWave, wholeWave})
	}
	return all
}

func firstWait(checks []check, c *Cluster) (*Waiting, scope) {
	for _, check := range checks {
		if why := check.wait(c); why != nil {
			return why, check.keeps
		}
	}
	return nil, thisCluster
}

// releasingSlot is the wait until an earlier start of the cluster is fully taken back.
func releasingSlot(c *Cluster) *Waiting {
	if !c.ReleasingSlot {
		return nil
	}
	return wait(ReasonReleasingSlot, "cleaning up an earlier start of %s", c.Path)
}

// blocked is the wait that the cluster's own controller reports, also of one that was put off.
func (m *moment) blocked(c *Cluster) *Waiting {
	if !c.blocked() && c.Phase != Deferred {
		return nil
	}
	return m.reported(c)
}

// higherPriorityRollout is the wait for a rollout that upgrades the cluster first: that of the policy of higher
// priority, or of the older one. It is checked only before a start: a cluster that has begun stays with its rollout.
func higherPriorityRollout(c *Cluster) *Waiting {
	if c.Rival == nil {
		return nil
	}
	return wait(ReasonHigherPriorityRollout, "waiting for rollout %s, which has priority %d", c.Rival.Rollout,
		c.Rival.Priority)
}
