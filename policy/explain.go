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
	s := newSnapshot(f, now)
	is := s.forClusters(s.state())
	all := []Condition{{"its rollout is in progress", is.stops()}}
	if s.wave() == nil {
		return all
	}
	hasTurn, early := s.places.wave[i] == s.current, s.isEarly(is, c)
	switch {
	case early:
		all = s.earlyConditions(c)
	case hasTurn:
		all = append(all, s.turn(i, is)...)
	default:
		all = append(all, s.laterTurn(i)...)
	}
	for _, check := range s.startChecks() {
		if hasTurn || early || check.keeps != wholeWave { // Wave-wide checks apply only to the current wave.
			all = append(all, Condition{check.name, check.wait(c)})
		}
	}
	if hasTurn && !early {
		is.sort(all[2:])
	}
	return all
}

// sort moves missing approvals to the front, because Decide reports them before any other reason.
func (is state) sort(conditions []Condition) {
	if is.phase == PhaseAwaitingApproval {
		slices.SortStableFunc(conditions, func(a, b Condition) int { return a.order(is.reason) - b.order(is.reason) })
	}
}

const turnOfWave = "earlier waves are complete"

// turn returns the conditions that all clusters of the current wave share. If they are met, it also assigns slots to the
// clusters that would start before cluster i.
func (s *snapshot) turn(i int, is state) []Condition {
	all := []Condition{{Name: turnOfWave}}
	for _, check := range s.waveChecks() {
		all = append(all, Condition{check.name, check.wait()})
	}
	if is.stops() != nil || s.waveWaits() != nil {
		return all
	}
	checks := s.startChecks()
	for k, c := range s.wave().all() {
		if k == i {
			break
		}
		if !c.pending() || c.intent() != Wait {
			continue
		}
		if why, _ := firstWait(checks, c); why == nil {
			s.slots.begin(c)
		}
	}
	return all
}

// order returns a sort key that puts conditions with the given reason first.
func (c Condition) order(reason string) int {
	if c.Waiting != nil && c.Waiting.Reason == reason {
		return 0
	}
	return 1
}

// laterTurn returns the wave conditions of a cluster that is not in the current wave.
func (s *snapshot) laterTurn(i int) []Condition {
	wave := s.places.wave[i]
	if wave < 0 {
		return []Condition{{turnOfWave, s.incomplete}}
	}
	return []Condition{{turnOfWave, s.wave().waitForWave()}}
}

// stops returns why no cluster starts in this phase, or nil if clusters may start.
func (is state) stops() *Waiting {
	if is.phase.continues() {
		return nil
	}
	why := wait(is.reason, "%s", is.message)
	why.NeedsPerson = why.NeedsPerson || is.phase == PhaseHalted
	return why
}
