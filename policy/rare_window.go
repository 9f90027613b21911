// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "time"

// One cluster of the first wave has a maintenance window once a quarter, and all others have one each night. Its wave would wait for up
// to three months, and all later waves with it.
//
// With automatic recovery, a cluster that rarely has a maintenance window does not delay the others. Its wave closes without it, and it
// starts in its next window whichever wave runs then. A newer release supersedes the rollout only if it reaches the cluster in the same
// window.

const (
	oneDay  = 24 * time.Hour
	oneWeek = 7 * oneDay
	// Windows are rare if at least rareWeeks of the next sampledWeeks have none. A closure over the holidays is shorter.
	rareWeeks, sampledWeeks = 5, 12
	// distantAfter is how long a wave waits for a rare window.
	distantAfter = oneDay
	// yieldAfter leaves time for a last machine to finish, so that its cluster is verified before the next window.
	yieldAfter = time.Hour
)

// isRare reports whether the calendars open rarely. Those that are invalid or never open require action instead.
func (h *schedule) isRare() bool {
	if h.rare != nil {
		return *h.rare
	}
	h.rare = new(false)
	if h.problem != nil || h.calendar.Always() {
		return false
	}
	closedWeeks, thisWeek := 0, h.now.Truncate(oneWeek)
	for n := range sampledWeeks {
		from := thisWeek.Add(time.Duration(n) * oneWeek)
		opens, _, found := h.calendar.Fits(from, 0)
		if !found {
			break
		}
		if opens.Sub(from) >= oneWeek {
			closedWeeks++
		}
	}
	if closedWeeks > 0 {
		h.recheckAt(thisWeek.Add(oneWeek))
	}
	*h.rare = closedWeeks >= rareWeeks
	return *h.rare
}

// HasRareWindows reports whether the calendars of any cluster open rarely.
func (f *Fleet) HasRareWindows(now time.Time) bool {
	schedules := &scheduleCache{decisionTime: &decisionTime{now: now}, fleet: f}
	return f.findCluster(func(c *Cluster) bool { return schedules.of(c).isRare() }) != nil
}

// findRareWindows finds the clusters with rare windows. If most have them, they are the pace of the fleet, and the waves wait.
func (s *rolloutSnapshot) findRareWindows() {
	if !s.Recovers || len(s.Calendars) == 0 || s.catchUp < 0 {
		return
	}
	rare := map[*Cluster]bool{}
	for i := range s.Clusters {
		if c := &s.Clusters[i]; s.schedules.of(c).isRare() {
			rare[c] = true
		}
	}
	if 2*len(rare) <= len(s.Clusters) {
		s.rare = rare
	}
}

// nextWindow returns when the calendars next let a cluster work. It is zero if they do now, or if that is not known.
func (s *rolloutSnapshot) nextWindow(c *Cluster) time.Time {
	h, unit := s.schedules.of(c), nextUnit(c.Work)
	if c.notStarted() {
		unit = h.startUnit(c.Work)
	}
	why, _ := h.mayStart(unit)
	if why == nil || !why.awaitsWindow() {
		return time.Time{}
	}
	return why.Until
}

// hasDistantWindow reports whether the waves do not wait for the next window of a cluster.
func (s *rolloutSnapshot) hasDistantWindow(c *Cluster) bool {
	if !s.rare[c] {
		return false
	}
	opens := s.nextWindow(c)
	if opens.Sub(s.now) <= distantAfter {
		return false
	}
	s.recheckAt(opens.Add(-distantAfter))
	return true
}

// usesRareWindow reports whether a cluster starts beside a later wave, because its window would be over before catch-up.
func (s *rolloutSnapshot) usesRareWindow(c *Cluster) bool {
	if !s.rare[c] || !c.awaitsStart() || c.Wave < 0 || c.Wave >= s.current || !s.nextWindow(c).IsZero() {
		return false
	}
	return !s.wave().isCatchUp || s.soaking() != nil
}

// yieldsSlot reports whether a cluster that has not finished within its window releases its slot until the next one. One that
// goes first keeps it, since the others need its result.
func (s *rolloutSnapshot) yieldsSlot(c *Cluster) bool {
	if c.Phase != Holding || !s.hasDistantWindow(c) || !s.isCleared(s.artifacts.of(c)) || s.inCanaryWave(c) {
		return false
	}
	at := c.NotAfter.Add(nextUnit(c.Work).takes + yieldAfter)
	s.recheckAt(at)
	return !s.now.Before(at)
}

// afterRareWindows extends the end of catch-up, so that each unfinished cluster with rare windows has one after that time.
func (s *rolloutSnapshot) afterRareWindows(ends time.Time) time.Time {
	extended := ends
	for c := range s.rare {
		if !c.final() {
			next, _ := s.schedules.of(c).set.Next(ends)
			extended = Later(extended, next.End)
		}
	}
	return extended
}

// supersedableUntil returns Decision.SupersedableUntil.
func (s *rolloutSnapshot) supersedableUntil(phase Phase) (until time.Time) {
	if !s.Recovers || !phase.continues() || s.slots.taken > 0 || s.soaking() != nil || s.soakingTrial() != nil {
		return time.Time{}
	}
	leads := map[int]time.Duration{}
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if !c.notStarted() || s.isSetAside(c) {
			continue
		}
		if s.assignment.wave[i] != s.current || !s.schedules.of(c).isRare() {
			return time.Time{}
		}
		if leads[c.Wave] == 0 {
			leads[c.Wave] = s.timeToReach(c.Wave)
		}
		latest := s.nextWindow(c).Add(-leads[c.Wave])
		if !s.now.Before(latest) {
			return time.Time{}
		}
		until = Earlier(until, latest)
	}
	s.recheckAt(until)
	return until
}

// timeToReach estimates how long a new rollout takes to open a wave: it may just miss a window, and then needs as long as this one.
func (s *rolloutSnapshot) timeToReach(index int) time.Duration {
	var started time.Time
	took := s.Trials.Soak
	for i := range s.waves[:index] {
		if w := &s.waves[i]; !w.StartedAt.IsZero() {
			started = Earlier(started, w.StartedAt)
			took = max(took, w.ClosedAt.Add(w.Soak).Sub(started))
		}
	}
	interval := oneDay
	if first := s.findCluster(func(c *Cluster) bool { return c.Phase == Succeeded && !s.rare[c] }); first != nil {
		const sampledWindows = 8
		windows := s.schedules.of(first).calendar.Openings(first.EndedAt, sampledWindows)
		for i := 1; i < len(windows); i++ {
			interval = max(interval, windows[i].Start.Sub(windows[i-1].Start))
		}
	}
	return interval + took
}
