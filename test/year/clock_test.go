// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// A year of the hub's polls would take hours of CPU time. As in the seasons, the clock therefore jumps: the less happens, the further.

const (
	day  = 24 * time.Hour
	week = 7 * day
	// checkInterval is the longest jump while checks run, since a soak restarts after five minutes without one.
	checkInterval = 265 * time.Second
	// longestJump applies while all windows are closed.
	longestJump = day
	// restTime is how long the clock does not jump after a change.
	restTime = 15 * time.Second
	// step covers the rate limit of status writes.
	step = 5 * time.Second
)

// appointment is something that a person is going to do. Unlike a timer of the environment, it may run commands that wait for the hub.
type appointment struct {
	at time.Time
	do func()
}

func (f *fleet) now() time.Time { return f.Clock.Now() }

func (f *fleet) schedule(after time.Duration, do func()) {
	f.agenda = append(f.agenda, appointment{f.now().Add(after), do})
	slices.SortStableFunc(f.agenda, func(a, b appointment) int { return a.at.Compare(b.at) })
}

func (f *fleet) hasAppointment() bool { return len(f.agenda) > 0 && !f.agenda[0].at.After(f.now()) }

// passUntil lets time pass, and calls a function before each jump.
func (f *fleet) passUntil(done func() bool, visit func()) {
	for !done() {
		f.runStep()
		f.comeToRest(visit)
		visit()
		switch {
		case f.awaitsFirstResult():
		case f.isUpgrading(), f.timesIncident():
			f.jump(f.now().Add(checkInterval))
		case f.isSoaking():
			f.keepChecking()
		default:
			f.jump(f.nextVisit())
		}
	}
}

// comeToRest runs the hub without jumps while anything moves. A Rollout may require action only briefly, so each change gets a visit.
func (f *fleet) comeToRest(visit func()) {
	for f.keepAppointments(); f.Clock.Since(f.movedAt) < restTime; f.keepAppointments() {
		changes := f.rolloutChanges
		f.runStep()
		if f.rolloutChanges != changes {
			visit()
		}
	}
}

// runStep lets policies and rollouts decide once, after the other controllers. Otherwise each write would cause a decision.
// Announcements, which no decision reads, are written only before a jump.
func (f *fleet) runStep() {
	f.Hub.Stuck = []string{"announcements", "Rollout", "RolloutPolicy"}
	f.Run(step)
	for range 2 {
		f.Hub.Stuck = f.Hub.Stuck[:len(f.Hub.Stuck)-1]
		f.Settle()
	}
}

func (f *fleet) keepAppointments() {
	for f.hasAppointment() {
		next := f.agenda[0]
		f.agenda = f.agenda[1:]
		next.do()
		f.movedAt = f.now()
		f.disturbedAt = f.now()
	}
}

// jump never passes an appointment.
func (f *fleet) jump(to time.Time) {
	if len(f.agenda) > 0 && f.agenda[0].at.Before(to) {
		to = f.agenda[0].at
	}
	f.Jump(to)
}

// nextVisit is the next full hour if something has just happened, or else the next opening of a window.
func (f *fleet) nextVisit() time.Time {
	next := f.now().Truncate(time.Hour).Add(time.Hour)
	awaitsBypass := slices.ContainsFunc(f.releases, func(r *release) bool { return r.expedited.contains(f.now()) })
	if f.Clock.Since(f.disturbedAt) < time.Minute || awaitsBypass {
		return next
	}
	opens := func(c *cluster) bool { return f.isOpen(c, next) && !f.isOpen(c, f.now()) }
	for next.Sub(f.now()) < longestJump && !slices.ContainsFunc(f.clusters, opens) {
		next = next.Add(time.Hour)
	}
	return next
}

// keepChecking is a jump to the next visit or the end of a soak, during which only checks continue.
func (f *fleet) keepChecking() {
	f.Hub.Stuck = []string{"RolloutPolicy", "Rollout", "ClusterUpgrade", "MaintenanceCalendar", "VersionCatalog", "ClusterRepository", "inventory", "orphans", "announcements"}
	for end := f.nextSoakVisit(); f.now().Before(end) && !f.hasAppointment(); {
		f.jump(f.now().Add(checkInterval))
		f.Run(0)
	}
}

func (f *fleet) nextSoakVisit() time.Time {
	next := f.nextVisit()
	consider := func(soak *fleetv1.WaveSoak) {
		if soak != nil && soak.Until != nil && soak.Until.After(f.now()) && soak.Until.Time.Before(next) {
			next = soak.Until.Time
		}
	}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		for _, w := range ro.Status.Waves {
			consider(w.Soak)
		}
		for _, a := range ro.Status.Artifacts {
			consider(a.Soak)
		}
	}
	return next
}

func (f *fleet) isUpgrading() bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool {
		waits := cu.Status.Phase == fleetv1.UpgradeDeferred || cu.Status.Phase == fleetv1.UpgradeHolding || cu.Status.AwaitedProposal() != nil
		return cu.Spec.Intent == fleetv1.IntentRun && cu.Status.EndedAt == nil && !waits
	})
}

// awaitsFirstResult reports whether a check waits for kube-controller-manager. That takes seconds, and a soak starts only afterwards.
func (f *fleet) awaitsFirstResult() bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.CheckRun](f.Env), func(run *fleetv1.CheckRun) bool {
		return run.Spec.At == fleetv1.Soak && run.Status.Running && !run.Status.Overdue && !run.Spec.Stopped
	})
}

func (f *fleet) isSoaking() bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.CheckRun](f.Env), func(run *fleetv1.CheckRun) bool {
		return run.Spec.At == fleetv1.Soak && !run.Spec.Observes && !run.Spec.Stopped && !run.Status.Done && !run.Status.Overdue
	})
}

// timesIncident reports whether the clock of an incident runs, which counts only the time that its policy observes.
func (f *fleet) timesIncident() bool {
	runs := func(x fleetv1.Incident) bool {
		isOpen := x.State != "Failed" && x.State != "Ended"
		return isOpen && x.DueAt != nil && x.ObservedAt.Before(x.DueAt) && f.Clock.Since(fleetv1.Instant(x.ObservedAt)) < time.Hour
	}
	return slices.ContainsFunc(virtual.List[*fleetv1.RolloutPolicy](f.Env), func(p *fleetv1.RolloutPolicy) bool {
		return slices.ContainsFunc(p.Status.Incidents, runs)
	})
}
