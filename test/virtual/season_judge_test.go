// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

func (s *season) fail(problem string) {
	s.tb.Helper()
	for _, ro := range virtual.List[*fleetv1.Rollout](s.Env) {
		if ro.Status.EndedAt == nil {
			s.note(fmt.Sprintf("%s remains %s: %+v", ro.Name, ro.Status.Phase, ro.Status.Waiting))
		}
	}
	s.tb.Fatalf("at %s %s\n%s", s.Clock.Now().Format("Jan _2 15:04"), problem, strings.Join(s.history, "\n"))
}

// closed implements Judge.Closed.
func (s *season) closed(start virtual.Start) string {
	now := s.Clock.Now()
	switch {
	case start.Unheld && within(s.cluster(start.Cluster).faults, now):
	case !s.cluster(start.Cluster).hasWindow(now):
		return "it has no window"
	case s.frozen.contains(now):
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
	if c.brokenBy == nil {
		c.brokenBy = b
		c.brokenAt = s.Clock.Now()
	}
	if slices.Contains(b.broken[c.tier], c.name) {
		return
	}
	s.note("  " + c.name + " is broken")
	s.disturbedAt = s.Clock.Now()
	b.broken[c.tier] = append(b.broken[c.tier], c.name)
	if len(b.broken[c.tier]) > 1 && b.delay < afterSoak {
		s.fail(fmt.Sprintf("an image that %s has broken %v", b.flaw, b.broken))
	}
}

// requiredActions returns them also as JSON.
func (s *season) requiredActions() ([]advice.Item, []byte) {
	state, err := hubstate.Read(s.tb.Context(), s.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		s.tb.Fatal(err)
	}
	items := advice.Required(state, s.Clock.Now())
	listed, _ := json.Marshal(items) //nolint:errchkjson // They are the output of windlass status -o json.
	return items, listed
}

func (c *seasonCluster) isNamedIn(actions []byte) bool {
	return regexp.MustCompile(`/` + c.name + `\b`).Match(actions)
}

// judge compares the required actions with the real need for a person: a lasting fault, or a cluster that an image has broken.
func (s *season) judge() {
	now := s.Clock.Now()
	for _, j := range s.judges {
		if len(j.Violations) > 0 {
			s.fail(j.Violations[0])
		}
	}
	items, listed := s.requiredActions()
	for _, c := range s.clusters {
		s.judgeRepair(c)
		if !within(c.faults, now) && c.brokenBy == nil {
			continue
		}
		s.neededAt = now
		if s.hasWaitedForDays(c) && !c.isNamedIn(listed) {
			s.fail(fmt.Sprintf("%s requires action, and is not in %s", c.name, listed))
		}
	}
	if len(items) == 1 && items[0].Reason == "PatchOverdue" && s.lacksGoodBuild() {
		s.neededAt = now
	}
	if len(items) > 0 {
		s.recordAction(items, string(listed))
	}
}

// lacksGoodBuild reports whether a production cluster has missed a bad build for a week beyond the minAges.
func (s *season) lacksGoodBuild() bool {
	return slices.ContainsFunc(s.usable("production"), func(c *seasonCluster) bool {
		n := len(c.got)
		if n == len(s.builds) || s.Clock.Since(s.builds[n].at) < 11*day {
			return false
		}
		return len(s.builds[n].broken) > 0 || s.doubted[n]
	})
}

// recordAction counts a day with a required action. It is needless if no cluster had a fault at any of the times that it was required.
func (s *season) recordAction(items []advice.Item, listed string) {
	today := int(s.Clock.Since(s.lasts.from) / day)
	unneededFor := s.Clock.Since(s.neededAt)
	s.actionDays[today] = s.actionDays[today] || unneededFor == 0
	if unneededFor > 12*time.Hour && len(slices.DeleteFunc(items, s.isSuspendedRollout)) > 0 {
		s.fail("no cluster has a fault, but action is required: " + listed)
	}
}

// isSuspendedRollout reports whether an item is about a rollout that was installing an image when that broke staging.
func (s *season) isSuspendedRollout(item advice.Item) bool {
	if item.Kind != "Rollout" || item.Reason != policy.ReasonVersionSuspended {
		return false
	}
	return slices.ContainsFunc(virtual.List[*fleetv1.Rollout](s.Env), func(ro *fleetv1.Rollout) bool {
		n := buildOfImage(releaseOf(ro))
		return ro.Name == item.Name && n >= 0 && len(s.builds[n].broken["staging"]) > 0
	})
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
		waited := now.Sub(fleetv1.Instant(cu.Status.Since)) - covered([]period{s.frozen}, period{fleetv1.Instant(cu.Status.Since), now})
		if cu.Status.Phase == fleetv1.UpgradeFailed {
			return waited > 2*time.Hour && cu.Spec.RolledBackBy == "" // judgeRepair holds the hub to its rollback.
		}
		return cu.Status.Phase == fleetv1.UpgradeDeferred && waited > 3*day
	})
}

// recordRepair notes that a broken cluster has only ready nodes with good images again.
func (s *season) recordRepair(c *seasonCluster) {
	notReady := func(node string) bool { return !s.NodeState(node).Ready }
	if c.brokenBy == nil || s.hasFlaw(c) || slices.ContainsFunc(s.nodesOf(c), notReady) {
		return
	}
	s.note("  " + c.name + " is back")
	if s.canBeUndone(c) {
		s.undone++
		s.longestUndo = max(s.longestUndo, s.Clock.Since(c.brokenAt)-covered([]period{s.frozen}, period{c.brokenAt, s.Clock.Now()}))
	} else {
		c.awaitedCorrection = append(c.awaitedCorrection, period{c.brokenAt, s.Clock.Now()})
	}
	c.brokenBy = nil
}

// canBeUndone reports whether the last good image of a broken cluster has the version of the bad one, and precedes it.
func (s *season) canBeUndone(c *seasonCluster) bool {
	if c.brokenBy == nil || len(c.got) == 0 {
		return false
	}
	previous := s.builds[len(c.got)-1]
	return previous.version == c.brokenBy.version && previous.at.Before(c.brokenBy.at)
}

// judgeRepair requires that a broken cluster is back when its next window closes. A version needs a corrected image instead.
func (s *season) judgeRepair(c *seasonCluster) {
	if !s.canBeUndone(c) {
		return
	}
	allowed := 1
	if c.brokenBy.delay >= afterSoak { // No check runs between a cluster's soak and the end of its rollout, which can take another window.
		allowed++
	}
	if s.windows(c, period{c.brokenAt, s.Clock.Now().Add(-windowLasts)}) >= allowed {
		s.fail(c.name + " is still broken after its next window")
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
