// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// Condition is one condition for the start of a cluster.
type Condition struct {
	// Name says what must be so, such as "its wave is approved".
	Name string
	// Waiting is why it is not so; nil: it is.
	Waiting *Waiting
}

// Explain returns all conditions for the start of a cluster, in the order in which Decide checks them. The first that
// is not met is why the cluster waits. There are none for a cluster that has begun or ended.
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
		if hasTurn || early || check.keeps != wholeWave { // those would be about the current wave
			all = append(all, Condition{check.name, check.wait(c)})
		}
	}
	if hasTurn && !early {
		is.sort(all[2:])
	}
	return all
}

// sort puts missing approvals first, since Decide says them before anything else.
func (is state) sort(conditions []Condition) {
	if is.phase == PhaseAwaitingApproval {
		slices.SortStableFunc(conditions, func(a, b Condition) int { return a.order(is.reason) - b.order(is.reason) })
	}
}

// turnOfWave is the name of a condition.
const turnOfWave = "earlier waves are complete"

// turn has the conditions that a cluster shares with all of the current wave. If they are met, the clusters before it
// that begin now take their slots first.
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

// order puts what is not met for a reason before all others.
func (c Condition) order(reason string) int {
	if c.Waiting != nil && c.Waiting.Reason == reason {
		return 0
	}
	return 1
}

// laterTurn has the conditions that a cluster shares with its wave, which is not the current one.
func (s *snapshot) laterTurn(i int) []Condition {
	wave := s.places.wave[i]
	if wave < 0 {
		return []Condition{{turnOfWave, s.incomplete}}
	}
	return []Condition{{turnOfWave, s.wave().waitForWave()}}
}

// stops is why nothing begins in this phase; nil: clusters may begin.
func (is state) stops() *Waiting {
	if is.phase.continues() {
		return nil
	}
	why := wait(is.reason, "%s", is.message)
	why.NeedsPerson = why.NeedsPerson || is.phase == PhaseHalted
	return why
}
