// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy/window"
)

// windowUse keeps the inputs of rolloutSnapshot.missed up to date.
type windowUse struct {
	s *rolloutSnapshot
	// waiting has the clusters that have not started, by wave and schedule.
	waiting []map[*schedule]indexSet
	// users has the clusters that were allowed to start machines, for each window that was looked up.
	users map[waveWindow]indexSet
}

type waveWindow struct {
	wave int
	span window.Span
}

// Missed returns Decision.Missed for the last step, given Fleet.LastWaiting. The intents must not have been applied yet.
func (n *Incremental) Missed(lastWaiting *Waiting) *Missed {
	s := n.s
	if n.windows == nil {
		n.windows = &windowUse{s: s, users: map[waveWindow]indexSet{}}
		for range s.waves {
			n.windows.waiting = append(n.windows.waiting, map[*schedule]indexSet{})
		}
		for i := range s.Clusters {
			n.windows.update(i)
		}
	}
	s.LastWaiting = lastWaiting
	return s.missed(n.windows.schedules(), n.windows.used)
}

func (u *windowUse) update(i int) {
	c, wave := &u.s.Clusters[i], u.s.assignment.wave[i]
	for key, users := range u.users {
		users.set(i, key.wave == wave && c.used(key.span))
	}
	if !u.s.awaitsWindow(i) {
		for _, clusters := range u.waiting[wave] {
			clusters.set(i, false)
		}
		return
	}
	h := u.s.schedules.of(c)
	if u.waiting[wave][h] == nil {
		u.waiting[wave][h] = newIndexSet(len(u.s.Clusters))
	}
	u.waiting[wave][h].set(i, true)
}

// schedules is the equivalent of rolloutSnapshot.waitingSchedules.
func (u *windowUse) schedules() [][]*schedule {
	all := make([][]*schedule, len(u.waiting))
	for wave, waiting := range u.waiting {
		for h, clusters := range waiting {
			if clusters.next(0) != noIndex {
				all[wave] = append(all[wave], h)
			}
		}
		slices.SortFunc(all[wave], func(a, b *schedule) int { return cmp.Compare(waiting[a].next(0), waiting[b].next(0)) })
	}
	return all
}

// used is the equivalent of wave.used.
func (u *windowUse) used(w *wave, span window.Span) bool {
	key := waveWindow{w.index, span}
	if u.users[key] == nil {
		users := newIndexSet(len(u.s.Clusters))
		for i, c := range w.all() {
			users.set(i, c.used(span))
		}
		u.users[key] = users
	}
	return u.users[key].next(0) != noIndex
}
