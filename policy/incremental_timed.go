// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// timedWaits has the waiting clusters that depend on WorkersWithin, whose result can change at any instant. Clusters with the
// same schedule and work are evaluated together.
type timedWaits struct {
	groups []*timedGroup
	// byStart finds the groups by their schedule and their first two node groups.
	byStart map[timedKey][]*timedGroup
	// polled are the clusters for which Decide requests a decision every minute.
	polled    indexSet
	refreshed time.Time
}

type timedKey struct {
	schedule *schedule
	work     [2]Work
}

type timedGroup struct {
	schedule *schedule
	work     []Work
	// from is the result of tooLateUntil with which the clusters were evaluated.
	from     time.Time
	tooLate  bool
	clusters []int
}

// add records a cluster that waits for its workers, or for a slot if why is nil.
func (t *timedWaits) add(s *rolloutSnapshot, i int, why *Waiting) {
	c := &s.Clusters[i]
	if !limitsWorkers(c.Work) {
		return
	}
	key := timedKey{s.schedules.of(c), [2]Work(c.Work)}
	if key.schedule.set.Always() {
		return
	}
	t.polled.set(i, why == nil && !c.Work[0].Whole)
	for _, g := range t.byStart[key] {
		if slices.Equal(g.work, c.Work) {
			g.clusters = append(g.clusters, i)
			return
		}
	}
	if t.byStart == nil {
		t.byStart = map[timedKey][]*timedGroup{}
	}
	g := &timedGroup{schedule: key.schedule, work: c.Work, clusters: []int{i}}
	g.from, g.tooLate = g.tooLateUntil()
	t.groups, t.byStart[key] = append(t.groups, g), append(t.byStart[key], g)
}

// tooLateUntil reports whether the workers could not follow a start now, and returns the next time at which they might.
func (g *timedGroup) tooLateUntil() (time.Time, bool) {
	if from := g.schedule.workersFollow(g.work, g.schedule.now); !from.Equal(g.schedule.now) {
		return from, true
	}
	return time.Time{}, false
}

// refresh calls reset for the clusters whose result has changed with the time.
func (t *timedWaits) refresh(s *rolloutSnapshot, reset func(int)) {
	if t.refreshed.Equal(s.now) {
		return
	}
	t.refreshed = s.now
	for _, g := range t.groups {
		if from, tooLate := g.tooLateUntil(); tooLate != g.tooLate || !from.Equal(g.from) {
			for _, i := range g.clusters {
				reset(i)
			}
			g.from, g.tooLate, g.clusters = from, tooLate, g.clusters[:0]
		}
	}
}
