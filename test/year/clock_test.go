// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// Months of the hub's polls would take hours of CPU time. The clock therefore jumps: the less happens, the further.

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
	// watchInterval is the longest jump of a watchful clock during a window, and for watchTime after a change.
	watchInterval, watchTime = 2 * time.Hour, 3 * time.Hour
)

// appointment is an event, or something that a person is going to do. Unlike a timer of the environment, it may run commands that wait for the hub.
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

func (f *fleet) passTo(end time.Time, visit func()) {
	f.schedule(end.Sub(f.now()), func() {})
	f.passUntil(func() bool { return !f.now().Before(end) }, visit)
}

// passUntil lets time pass, and calls a function before each jump.
func (f *fleet) passUntil(done func() bool, visit func()) {
	for !done() {
		f.runStep()
		f.comeToRest(visit)
		if f.Hub == nil {
			f.jump(f.now().Add(longestJump))
			continue
		}
		visit()
		isFaultNew := f.Clock.Since(f.faultChangedAt) < time.Hour // The hub counts how long a check has had its result.
		switch {
		case f.awaitsFirstResult():
		case f.isUpgrading(), f.timesIncident(), isFaultNew:
			f.jump(f.now().Add(checkInterval))
		case f.isSoaking():
			f.keepChecking()
		case slices.ContainsFunc(f.clusters, f.isRebuiltForEver):
			f.keepRebuilding()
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
	f.suspend("announcements", "Rollout", "RolloutPolicy")
	f.Run(step)
	f.suspend("announcements", "Rollout")
	f.Settle()
	f.suspend("announcements")
	f.Settle()
}

// suspend lets all other controllers of the hub run.
func (f *fleet) suspend(controllers ...string) {
	if f.Hub != nil {
		f.Hub.Stuck = controllers
	}
}

// announce lets the hub write its announcements.
func (f *fleet) announce() {
	f.suspend()
	f.Settle()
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

func (f *fleet) jump(to time.Time) { f.Jump(f.nextStop(to)) }

// nextStop returns the time of the next appointment if that precedes a limit, or else the limit.
func (f *fleet) nextStop(limit time.Time) time.Time {
	if len(f.agenda) > 0 && f.agenda[0].at.Before(limit) {
		return f.agenda[0].at
	}
	return limit
}

// nextVisit is the next full hour if something has just happened, or else the next opening of a window, up to the longest jump.
func (f *fleet) nextVisit() time.Time {
	next := f.now().Truncate(time.Hour).Add(time.Hour)
	awaitsBypass := slices.ContainsFunc(f.releases, func(r *release) bool { return r.expedited.contains(f.now()) })
	if f.Clock.Since(f.disturbedAt) < time.Minute || awaitsBypass {
		return next
	}
	limit := f.now().Add(longestJump)
	if f.isWatching() {
		limit = f.now().Truncate(watchInterval).Add(watchInterval)
	}
	opens := func(c *cluster) bool { return f.isOpen(c, next) && !f.isOpen(c, f.now()) }
	for next.Before(limit) && !slices.ContainsFunc(f.clusters, opens) {
		next = next.Add(time.Hour)
	}
	return next
}

func (f *fleet) isWatching() bool {
	if !f.watchful {
		return false
	}
	return f.Clock.Since(f.movedAt) < watchTime || slices.ContainsFunc(f.clusters, func(c *cluster) bool { return f.isOpen(c, f.now()) })
}

// keepChecking is a jump to the next visit, the end of a soak or any change, during which only checks continue.
func (f *fleet) keepChecking() {
	f.suspend("RolloutPolicy", "Rollout", "ClusterUpgrade", "MaintenanceCalendar", "VersionCatalog", "ClusterRepository", "inventory", "orphans", "announcements")
	since, end := f.now(), f.nextSoakVisit()
	isQuiet := func() bool { return !f.hasAppointment() && !f.movedAt.After(since) && !f.faultChangedAt.After(since) }
	for f.now().Before(end) && isQuiet() {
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

// isRebuiltForEver reports whether a MachineHealthCheck has been replacing the machines of a bad image for hours.
func (f *fleet) isRebuiltForEver(c *cluster) bool {
	if !c.healthCheck || c.brokenBy == nil {
		return false
	}
	breaksNodes := c.brokenBy.damage != breaksApplication && c.brokenBy.damage != corruptsData
	return breaksNodes && f.Clock.Since(c.brokenAt) > 3*time.Hour
}

// keepRebuilding is a jump to the next visit during which only Cluster API continues.
func (f *fleet) keepRebuilding() {
	f.suspend("RolloutPolicy", "Rollout", "ClusterUpgrade", "MaintenanceCalendar", "CheckRun", "inventory", "orphans", "failures", "announcements")
	f.Run(max(0, f.nextStop(f.nextVisit()).Sub(f.now())))
}

func (f *fleet) isUpgrading() bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool {
		holdsUnwatched := cu.Status.Phase == fleetv1.UpgradeHolding && !f.watchful
		waits := cu.Status.Phase == fleetv1.UpgradeDeferred || holdsUnwatched || cu.Status.AwaitedProposal() != nil
		return cu.Spec.Intent == fleetv1.IntentRun && cu.Status.EndedAt == nil && !waits
	})
}

// awaitsFirstResult reports whether a check waits for kube-controller-manager. That takes seconds, and a soak starts only afterwards.
func (f *fleet) awaitsFirstResult() bool {
	return slices.ContainsFunc(virtual.List[*fleetv1.CheckRun](f.Env), func(run *fleetv1.CheckRun) bool {
		return run.Spec.At == fleetv1.Soak && run.Status.Running && !run.Status.Overdue && !run.Spec.Stopped
	})
}

// isSoaking ignores a cluster that is rebuilt for ever, since its soak cannot pass.
func (f *fleet) isSoaking() bool {
	stalled := map[string]bool{}
	for _, c := range f.clusters {
		if f.isRebuiltForEver(c) {
			for _, cu := range f.openUpgrades(c) {
				stalled[cu.Name] = true
			}
		}
	}
	return slices.ContainsFunc(virtual.List[*fleetv1.CheckRun](f.Env), func(run *fleetv1.CheckRun) bool {
		isOver := run.Spec.Stopped || run.Status.Done || run.Status.Overdue
		return run.Spec.At == fleetv1.Soak && !run.Spec.Observes && !isOver && !stalled[run.Spec.ClusterUpgrade]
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
