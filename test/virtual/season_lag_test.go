// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// The windows of the season's calendars.
const (
	windowOpens, windowLasts = 22 * time.Hour, 6 * time.Hour
	monthlyWindowDay         = 20
)

func isNight(t time.Time) bool {
	shifted := t.Add(-windowOpens)
	return shifted.Sub(shifted.Truncate(day)) < windowLasts
}

func (c *seasonCluster) hasWindow(t time.Time) bool {
	if c.monthly && t.Add(-windowOpens).Day() != monthlyWindowDay {
		return false
	}
	return isNight(t)
}

// windows counts the windows of a cluster that open in a period, without those in the Freeze or during a fault of its own.
func (s *season) windows(c *seasonCluster, p period) (n int) {
	for t := p.from.Truncate(day).Add(windowOpens); !t.After(p.until); t = t.Add(day) {
		if t.After(p.from) && c.hasWindow(t) && !s.frozen.contains(t) && !within(c.faults, t) {
			n++
		}
	}
	return n
}

// wait is the time from the publication of a good build until a cluster had it or a later one, was deleted, or the season ended.
type wait struct {
	period
	cluster *seasonCluster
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

func (s *season) arrival(c *seasonCluster, build int) time.Time {
	if build < len(c.got) {
		return c.got[build]
	}
	return cmp.Or(c.exists.until, s.lasts.until)
}

// lags returns the waits of production clusters with nightly windows and at most a day of faults, in ascending order.
func (s *season) lags() (all []time.Duration) {
	for _, w := range s.waits() {
		if c := w.cluster; c.tier == "production" && !c.monthly && covered(c.faults, w.period) <= day {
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
			s.fail(fmt.Sprintf("in the calm run, %s has waited %d windows for build %d", w.cluster.name, n, w.build))
		}
	}
	flawless := !slices.ContainsFunc(s.builds, (*build).isBad)
	if flawless && len(s.actionDays)+len(s.recoveries) > 0 {
		s.fail(fmt.Sprintf("the calm run has actions on the days %v, and the recoveries %v", s.actionDays, s.recoveries))
	}
}

// recordDoubt notes the incidents that no observer can tell from a bad image: a worker with the image dies for days, or an owner
// pauses the first cluster that gets it.
func (s *season) recordDoubt(c *seasonCluster, in incident) {
	goesFirst := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Canary || cu.Spec.Trial }
	if in.kind == pausedCluster && in.moment != beforeUpgrade && slices.ContainsFunc(s.openUpgrades(c), goesFirst) {
		s.pausedTrials = append(s.pausedTrials, period{s.Clock.Now(), s.Clock.Now().Add(in.lasts)})
	}
	if in.kind == deadWorker && in.moment == duringSoak && !c.healthCheck {
		_, newest := s.buildsIn(c)
		s.doubted[newest] = true
	}
}

// compareWith requires that each cluster gets each good build at most two of its windows later than in the calm run.
func (s *season) compareWith(calm *season) {
	var late []string
	for _, w := range s.waits() {
		if s.doubted[w.build] {
			continue
		}
		// A cluster that was created later is compared with the last one of production.
		twin := calm.clusters[min(slices.Index(s.clusters, w.cluster), len(calm.clusters)-1)]
		usual := calm.arrival(twin, w.build)
		missed := s.windows(w.cluster, period{usual, w.until})
		for _, pause := range s.pausedTrials {
			missed -= s.windows(w.cluster, period{policy.Later(pause.from, w.from), policy.Earlier(pause.until, w.until)})
		}
		for _, broken := range w.cluster.awaitedCorrection {
			missed -= s.windows(w.cluster, period{policy.Later(broken.from, usual), policy.Earlier(broken.until, w.until)})
		}
		s.mostMissed = max(s.mostMissed, missed)
		if missed > 2 {
			late = append(late, fmt.Sprintf("%s gets build %d %d windows after %s", w.cluster.name, w.build, missed, usual.Format("Jan _2")))
		}
	}
	if len(late) > 0 {
		s.fail(fmt.Sprintf("clusters are later than in the calm run: %q", late))
	}
}
