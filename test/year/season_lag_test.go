// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// The windows of nights and monthly open at this time of day, in UTC.
const windowOpens, windowLasts = 22 * time.Hour, 6 * time.Hour

// windows counts the windows of a cluster that open in a period, without those in the Freeze or during a fault of its own.
func (s *season) windows(c *cluster, p period) (n int) {
	faults := s.faults(c)
	for t := p.from.Truncate(day).Add(windowOpens); !t.After(p.until); t = t.Add(day) {
		if t.After(p.from) && s.isOpen(c, t) && !s.isStopped(nil, freeze, t) && !within(faults, t) {
			n++
		}
	}
	return n
}

// wait is the time from the publication of a good build until a cluster had it or a later one, was deleted, or the season ended.
type wait struct {
	period
	cluster *cluster
	build   int
}

func (s *season) waits() (all []wait) {
	for _, c := range s.clusters {
		for n, b := range s.builds {
			if !b.isBad() && c.exists.contains(b.at) {
				all = append(all, wait{period{b.at, s.arrival(c, n)}, c, n})
			}
		}
	}
	return all
}

func (s *season) arrival(c *cluster, build int) time.Time {
	if build < len(c.reached) {
		return c.reached[build]
	}
	return cmp.Or(c.exists.until, s.lasts.until)
}

// usualArrival is when the tier's last cluster got a build, if a correction has brought it early. Another run may break another cluster.
func (s *season) usualArrival(c *cluster, build int) time.Time {
	usual := s.arrival(c, build)
	for _, other := range s.clusters {
		if c.corrected[build] && other.tier == c.tier {
			usual = policy.Later(usual, s.arrival(other, build))
		}
	}
	return usual
}

// lags returns the waits of production clusters with nightly windows and at most a day of faults, in ascending order.
func (s *season) lags() (all []time.Duration) {
	for _, w := range s.waits() {
		if c := w.cluster; c.tier == production && c.calendar == nights.name && covered(s.faults(c), w.period) <= day {
			all = append(all, w.until.Sub(w.from))
		}
	}
	slices.Sort(all)
	return all
}

// judgeCalm requires each good build within the two minAges and two nights for each tier. A frequent one also waits for its predecessor.
func (s *season) judgeCalm() {
	limit := 8
	if s.cadence < week {
		limit += 3
	}
	for _, w := range s.waits() {
		if n := s.windows(w.cluster, w.period); n > limit {
			s.object("in the calm run, %s has waited %d windows for build %d", w.cluster.name, n, w.build)
		}
	}
	flawless := !slices.ContainsFunc(s.builds, (*build).isBad)
	if flawless && len(s.calls.byReason)+len(s.recoveries) > 0 {
		s.object("the calm run has the calls %v, and the recoveries %v", s.calls.byReason, s.recoveries)
	}
}

// recordDelay notes for how long a new fault may delay other clusters.
func (s *season) recordDelay(c *cluster, fault *cause) {
	_, build := s.buildsIn(c)
	delay := func(d time.Duration) { s.delays = append(s.delays, period{fault.from, fault.from.Add(d)}) }
	lasts := fault.until.Sub(fault.from)
	switch fault.kind {
	case hubOutage, suddenStop:
		delay(lasts)
		return
	case pausedCluster:
		if s.isOnTrial(c) && c.wentFirst[build] {
			delay(min(lasts, day))
		}
	case noQuota:
		fault.doubts = []int{len(s.builds) - 1}
	case applicationOutage, flappingOutage, deadWorker:
		if build >= 0 && s.staysInDoubt(c, fault, build) {
			fault.doubts = []int{build}
		}
	}
}

// staysInDoubt reports whether no rollback can tell a fault from a bad image: the upgrade has changed the version, the fault comes
// and goes, or no other witness of the cluster's tier has the image.
func (s *season) staysInDoubt(c *cluster, fault *cause, build int) bool {
	previous := build - 1
	for previous >= 0 && (s.builds[previous].isBad() || c.started[previous].Equal(c.started[build])) {
		previous--
	}
	if previous < 0 || s.builds[previous].version != s.builds[build].version || fault.kind == flappingOutage {
		return true
	}
	vouches := func(other *cluster) bool {
		return other.tier == c.tier && other.isWitnessOf(build) && other.downSince.IsZero()
	}
	return fault.kind == applicationOutage && !slices.ContainsFunc(s.othersWith(c, build), vouches)
}

// lacksStaging reports whether each staging cluster has a fault or was rebuilt, so that production waits for follow.afterTimeout.
func (s *season) lacksStaging(b *build, t time.Time) bool {
	return t.Sub(b.at) < week+day && !slices.ContainsFunc(s.clusters, func(c *cluster) bool {
		return c.tier == staging && c.exists.contains(t) && c.exists.from.Before(b.at.Add(time.Second)) && !within(s.faults(c), t)
	})
}

// missedWindows counts the windows after the usual arrival of a build, less those that are excused.
func (s *season) missedWindows(w wait, usual time.Time) int {
	c := w.cluster
	missed := s.windows(c, period{usual, w.until})
	for t := w.from.Truncate(day).Add(windowOpens); !t.After(w.until); t = t.Add(day) {
		isCounted := !t.After(usual) || s.windows(c, period{t.Add(-time.Second), t}) > 0
		lacksStaging := c.tier == production && s.lacksStaging(s.builds[w.build], t)
		if t.After(w.from) && s.isOpen(c, t) && isCounted && (within(s.delays, t) || lacksStaging) {
			missed--
		}
	}
	return missed
}

// compareWith requires that each cluster gets each good build at most two of its windows later than in the calm run. A build whose
// fault stays in doubt may be lost, if a person is told.
func (s *season) compareWith(calm *season) {
	for _, w := range s.waits() {
		// A cluster that was created later is compared with the last one of production.
		twin := calm.clusters[min(slices.Index(s.clusters, w.cluster), len(calm.clusters)-1)]
		usual := calm.usualArrival(twin, w.build)
		missed := s.missedWindows(w, usual)
		doubts := slices.DeleteFunc(slices.Clone(s.causes), func(x *cause) bool { return !slices.Contains(x.doubts, w.build) })
		switch {
		case missed <= 2:
			s.mostMissed = max(s.mostMissed, missed)
			continue
		case len(doubts) == 0:
			s.object("%s gets build %d %d windows after %s", w.cluster.name, w.build, missed, usual.Format("Jan _2"))
		case !slices.ContainsFunc(doubts, func(x *cause) bool { return len(x.calls) > 0 }):
			s.untold[w.build] = true
			s.object("build %d is lost to %v, and no person is told", w.build, doubts)
		}
		s.lost[w.build] = true
	}
}
