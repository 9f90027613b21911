// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// Condition is one condition for the start of a cluster.
type Condition struct {
	// Name states the requirement, such as "its wave is approved".
	Name string
	// Waiting explains why the condition is not met. It is nil if the condition is met.
	Waiting *Waiting
}

// Explain returns the start conditions of a cluster in the order in which Decide evaluates them. The first unmet condition
// is the reason why the cluster waits. It returns nil for a cluster that has started or finished.
func Explain(f Fleet, id string, now time.Time) []Condition {
	i := slices.IndexFunc(f.Clusters, func(c Cluster) bool { return c.ID == id })
	if i < 0 {
		return nil
	}
	c := &f.Clusters[i]
	if c.Phase != Deferred && (!c.pending() || c.intent() != Wait) {
		return nil
	}
	s := newRolloutSnapshot(f, now)
	status := s.effectiveState(s.state())
	all := []Condition{{"its rollout is in progress", status.phaseWait()}}
	if s.wave() == nil {
		return all
	}
	inCurrentWave, early := s.assignment.wave[i] == s.current, s.bypassesWave(status, c)
	own := s.gates().own
	switch {
	case early:
		all = s.outsideWaveConditions(c)
	case inCurrentWave:
		all = append(all, s.currentWaveConditions(i, status)...)
	default:
		all = append(all, s.laterWaveConditions(i)...)
		own = own.without(ScopeWave) // They describe the current wave.
	}
	all = append(all, own.conditions(s, c)...)
	if inCurrentWave && !early {
		status.sortApprovalsFirst(all[2:])
	}
	return all
}

// sortApprovalsFirst moves missing approvals to the front, because Decide reports them before any other reason.
func (status state) sortApprovalsFirst(conditions []Condition) {
	if status.phase == PhaseAwaitingApproval {
		hasReason := func(c Condition) bool { return c.Waiting != nil && c.Waiting.Reason == status.reason }
		slices.SortStableFunc(conditions, func(a, b Condition) int { return CompareBools(hasReason(b), hasReason(a)) })
	}
}

const earlierWavesCondition = "earlier waves are complete"

// currentWaveConditions returns the conditions that all clusters of the current wave share. If they are met, it also assigns slots to the
// clusters that would start before cluster i.
func (s *rolloutSnapshot) currentWaveConditions(i int, status state) []Condition {
	all := append([]Condition{{Name: earlierWavesCondition}}, s.gates().shared.conditions(s, nil)...)
	if status.phaseWait() != nil || slices.ContainsFunc(all, func(c Condition) bool { return c.Waiting != nil }) {
		return all
	}
	for k, c := range s.wave().all() {
		if k == i {
			break
		}
		if !c.pending() || c.intent() != Wait {
			continue
		}
		if why, _ := s.gates().own.firstWait(s, c); why == nil {
			s.startCluster(c)
		}
	}
	return all
}

// laterWaveConditions returns the wave conditions of a cluster that is not in the current wave.
func (s *rolloutSnapshot) laterWaveConditions(i int) []Condition {
	wave := s.assignment.wave[i]
	if wave < 0 {
		return []Condition{{earlierWavesCondition, s.incomplete}}
	}
	return []Condition{{earlierWavesCondition, s.wave().waitForWave()}}
}

// phaseWait returns why no cluster starts in this phase, or nil if clusters may start.
func (status state) phaseWait() *Waiting {
	if status.phase.continues() {
		return nil
	}
	why := wait(status.reason, "%s", status.message)
	why.RequiresAction = why.RequiresAction || status.phase == PhaseHalted
	return why
}
