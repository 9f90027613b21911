// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// checkInterval is the longest jump while checks run, since a soak restarts after five minutes without one.
const checkInterval = 270 * time.Second

func (s *season) live() {
	if s.pass(s.judge); len(s.promises.broken) > 0 {
		s.fail(strings.Join(s.promises.broken, "\n"))
	}
}

// pass lets the season pass, and calls a function before each jump of the clock. The less happens, the further it jumps, but never past
// an event.
func (s *season) pass(visit func()) {
	for s.lasts.contains(s.Clock.Now()) {
		s.Run(3 * time.Second)
		for s.Clock.Since(s.movedAt) < 35*time.Second {
			s.Run(5 * time.Second)
		}
		if s.Hub == nil {
			s.Jump(s.lasts.until)
			continue
		}
		visit()
		switch {
		case slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](s.Env), isBusy):
			s.Jump(s.Clock.Now().Add(checkInterval))
		case s.needsChecks(), s.timesIncident():
			s.keepChecking()
		case slices.ContainsFunc(s.clusters, s.isRebuiltForEver):
			s.keepRebuilding()
		default:
			s.Jump(s.nextVisit())
		}
	}
}

// nextVisit is the next even hour. It skips the day unless something has just happened.
func (s *season) nextVisit() time.Time {
	next := s.Clock.Now().Truncate(2 * time.Hour).Add(2 * time.Hour)
	quiet := min(s.Clock.Since(s.disturbedAt), s.Clock.Since(s.movedAt)) > 3*time.Hour
	if quiet && !isNight(s.Clock.Now()) {
		return next.Truncate(day).Add(windowOpens)
	}
	return next
}

// needsChecks reports whether a cluster soaks or has just broken. The hub then counts how long a check has had its result.
func (s *season) needsChecks() bool {
	stalled := map[string]bool{}
	for _, c := range s.clusters {
		if s.isRebuiltForEver(c) {
			for _, cu := range s.openUpgrades(c) {
				stalled[cu.Name] = true
			}
		}
	}
	soaks := func(run *fleetv1.CheckRun) bool {
		if stalled[run.Spec.ClusterUpgrade] {
			return false
		}
		return run.Spec.At == fleetv1.Soak && !run.Spec.Observes && !run.Spec.Stopped && !run.Status.Done && !run.Status.Overdue
	}
	return s.Clock.Since(s.disturbedAt) < time.Hour || slices.ContainsFunc(virtual.List[*fleetv1.CheckRun](s.Env), soaks)
}

// timesIncident reports whether the clock of an incident runs, which counts only the time that its policy observes.
func (s *season) timesIncident() bool {
	runs := func(x fleetv1.Incident) bool {
		isOpen := x.State != "Failed" && x.State != "Ended"
		return isOpen && x.DueAt != nil && x.ObservedAt.Before(x.DueAt) && s.Clock.Since(fleetv1.Instant(x.ObservedAt)) < time.Hour
	}
	return slices.ContainsFunc(virtual.List[*fleetv1.RolloutPolicy](s.Env), func(p *fleetv1.RolloutPolicy) bool {
		return slices.ContainsFunc(p.Status.Incidents, runs)
	})
}

// keepChecking is a jump of up to 45 minutes during which only checks continue, and the policies while a cluster may be broken.
func (s *season) keepChecking() {
	s.Hub.Stuck = []string{"Rollout", "ClusterUpgrade", "MaintenanceCalendar"}
	defer func() { s.Hub.Stuck = nil }()
	timed := s.timesIncident()
	if !timed && s.Clock.Since(s.disturbedAt) > time.Hour {
		s.Hub.Stuck = append(s.Hub.Stuck, "RolloutPolicy")
	}
	events := len(s.history)
	for range 10 {
		next := s.Clock.Now().Add(checkInterval)
		s.Jump(next)
		s.Settle()
		if s.Clock.Now().Before(next) || len(s.history) > events || timed != s.timesIncident() { // An event is due, or a decision.
			return
		}
	}
}

// isRebuiltForEver reports whether a MachineHealthCheck has been replacing the machines of a bad image for hours.
func (s *season) isRebuiltForEver(c *seasonCluster) bool {
	if !c.healthCheck || c.brokenBy == nil {
		return false
	}
	breaksNodes := c.brokenBy.damage != breaksApplication && c.brokenBy.damage != corruptsData
	return breaksNodes && s.Clock.Since(c.brokenAt) > 3*time.Hour
}

// keepRebuilding is a jump to the next visit or event during which only Cluster API continues.
func (s *season) keepRebuilding() {
	hub := s.Hub
	hub.Stuck = []string{"RolloutPolicy", "Rollout", "ClusterUpgrade", "MaintenanceCalendar", "CheckRun", "inventory", "orphans", "failures", "announcements"}
	defer func() { hub.Stuck = nil }()
	events := len(s.history)
	s.RunUntil(s.nextVisit().Sub(s.Clock.Now()), func() bool { return len(s.history) > events })
}

func isAtWork(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Spec.Intent == fleetv1.IntentRun && cu.Status.EndedAt == nil && cu.Status.Phase != fleetv1.UpgradeDeferred
}

// isBusy excludes an upgrade that awaits a merge, since that is an event.
func isBusy(cu *fleetv1.ClusterUpgrade) bool {
	return isAtWork(cu) && cu.Status.AwaitedProposal() == nil
}
