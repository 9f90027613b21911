// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/test/virtual"
)

func (s *season) fail(problem string) {
	s.tb.Helper()
	s.tb.Fatalf("at %s %s\n%s", s.Clock.Now().Format("Jan _2 15:04"), problem, strings.Join(s.history, "\n"))
}

// closed implements Judge.Closed.
func (s *season) closed(start virtual.Start) string {
	now := s.Clock.Now()
	switch {
	case start.Unheld && slices.ContainsFunc(s.clusters, func(c *seasonCluster) bool { return c.name == start.Cluster && within(c.faults, now) }):
	case now.Hour() >= 4 && now.Hour() < 22:
		return "it is day"
	case slices.ContainsFunc(virtual.List[*fleetv1.Freeze](s.Env), func(f *fleetv1.Freeze) bool { return now.Before(f.Spec.Until.Time) }):
		return "it is frozen"
	}
	return ""
}

// judgeInstallation is called when a cluster gets a bad image.
func (s *season) judgeInstallation(c *seasonCluster, b *build) {
	if c.tier == "production" && len(b.broken["staging"]) > 0 {
		s.fail(fmt.Sprintf("%s gets an image that %s, and has broken %v", c.name, b.flaw, b.broken))
	}
}

// recordDamage allows one broken cluster in each tier, if the flaw shows within the soak.
func (s *season) recordDamage(c *seasonCluster, b *build) {
	if slices.Contains(b.broken[c.tier], c.name) {
		return
	}
	s.note("  " + c.name + " is broken")
	s.brokeAt = s.Clock.Now()
	b.broken[c.tier] = append(b.broken[c.tier], c.name)
	if len(b.broken[c.tier]) > 1 && b.delay < afterSoak {
		s.fail(fmt.Sprintf("an image that %s has broken %v", b.flaw, b.broken))
	}
}

// judge compares the required actions with the real need for a person: a lasting fault, or a cluster that an image has broken.
func (s *season) judge() {
	now := s.Clock.Now()
	for _, j := range s.judges {
		if len(j.Violations) > 0 {
			s.fail(j.Violations[0])
		}
	}
	state, err := hubstate.Read(s.tb.Context(), s.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		s.tb.Fatal(err)
	}
	items := advice.Required(state, now)
	listed, _ := json.Marshal(items) //nolint:errchkjson // They are the output of windlass status -o json.
	for _, c := range s.clusters {
		if !within(c.faults, now) && !c.broken {
			continue
		}
		s.neededAt = now
		if s.hasWaitedForDays(c) && !regexp.MustCompile(`/`+c.name+`\b`).Match(listed) {
			s.fail(fmt.Sprintf("%s requires action, and is not in %s", c.name, listed))
		}
	}
	if len(items) > 0 {
		s.recordAction(string(listed))
	}
	s.excuseStaging(now)
}

// recordAction counts a day with a required action. It is needless if no cluster had a fault at any of the times that it was required.
func (s *season) recordAction(listed string) {
	today := int(s.Clock.Since(s.lasts.from) / day)
	unneededFor := s.Clock.Since(s.neededAt)
	s.actionDays[today] = s.actionDays[today] || unneededFor == 0
	if unneededFor > 12*time.Hour {
		s.fail("no cluster has a fault, but action is required: " + listed)
	}
}

func (s *season) daysWithAction() (needed, needless int) {
	for _, wasNeeded := range s.actionDays {
		if wasNeeded {
			needed++
		} else {
			needless++
		}
	}
	return needed, needless
}

// hasWaitedForDays leaves time for the next window and for the patience of a wait, which a Freeze suspends.
func (s *season) hasWaitedForDays(c *seasonCluster) bool {
	now := s.Clock.Now()
	return slices.ContainsFunc(s.openUpgrades(c), func(cu *fleetv1.ClusterUpgrade) bool {
		waited := now.Sub(fleetv1.Instant(cu.Status.Since)) - covered(s.excused, period{fleetv1.Instant(cu.Status.Since), now})
		return cu.Status.Phase == fleetv1.UpgradeFailed && waited > 2*time.Hour || cu.Status.Phase == fleetv1.UpgradeDeferred && waited > 3*day
	})
}

func (s *season) excuseStaging(now time.Time) {
	if !slices.ContainsFunc(s.clusters[:s.staging], func(c *seasonCluster) bool { return !within(c.faults, now) }) {
		s.excused = append(s.excused, period{now, now.Add(2 * time.Hour)})
	}
}

// covered returns how much of a period is in any of some others, in whole hours.
func covered(by []period, p period) (d time.Duration) {
	for t := p.from; t.Before(p.until) && !t.IsZero(); t = t.Add(time.Hour) {
		if within(by, t) {
			d += time.Hour
		}
	}
	return d
}

// waits yields the time from the publication of each good build until a production cluster had it, was deleted, or the season ended.
// It omits a cluster that was created later, or that had a fault for more than a day meanwhile.
func (s *season) waits(yield func(int, period) bool) {
	for _, c := range s.clusters[s.staging:] {
		for n, b := range s.builds {
			p := period{b.at, cmp.Or(c.exists.until, s.Clock.Now())}
			if n < len(c.got) {
				p.until = c.got[n]
			}
			if !b.isBad() && c.exists.contains(b.at) && covered(c.faults, p) <= day && !yield(n, p) {
				return
			}
		}
	}
}

// lags returns the durations of waits in ascending order.
func (s *season) lags() (all []time.Duration) {
	for _, p := range s.waits {
		all = append(all, p.until.Sub(p.from))
	}
	slices.Sort(all)
	return all
}

// judgeCalm requires each build within the two minAges and two nights for each tier. A frequent one also waits for its predecessor.
func (s *season) judgeCalm() {
	limit := 8 * day
	if s.cadence < week {
		limit += 3 * day
	}
	if worst := slices.Max(s.lags()); worst > limit || len(s.actionDays) > 0 || len(s.recoveries) > 0 {
		s.fail(fmt.Sprintf("the calm run has a lag of %s, actions on the days %v, and the recoveries %v", worst, s.actionDays, s.recoveries))
	}
}

// compareWith requires each build at most seven nights later than in the calm run.
func (s *season) compareWith(calm *season) {
	usual := slices.Max(calm.lags())
	for n, p := range s.waits {
		if late := p.until.Sub(p.from) - covered(s.excused, p) - usual; late > week+6*time.Hour {
			s.fail(fmt.Sprintf("build %d has reached a healthy cluster %s later than in the calm run", n, late))
		}
	}
}
