// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// recoveryPeriod is how long automatic recovery waits for a failed read-only check.
const recoveryPeriod = 2 * time.Hour

// noteDistantWindows records the clusters of a Rollout that automatic recovery need not wait for now.
func (h *history) noteDistantWindows(ro *fleetv1.Rollout) {
	for _, calendar := range List[*fleetv1.MaintenanceCalendar](h.env) {
		if !slices.ContainsFunc(calendar.Status.Zones, h.isDistant) {
			continue
		}
		for _, u := range h.upgradesOf(ro.UID) {
			waits := !u.inProgress && u.succeededAt.IsZero()
			if waits && h.policyOf(u).Recovery == fleetv1.RecoveryAutomatic && u.matches(calendar.Spec.ClusterSelector) {
				u.hadDistantWindow = true
			}
		}
	}
}

// isDistant reports whether the next window is more than a day away, and the one after it more than a week later.
func (h *history) isDistant(zone fleetv1.CalendarZone) bool {
	const day = 24 * time.Hour
	if len(zone.Next) < 2 {
		return false
	}
	first := zone.Next[0].OpensAt.Time
	return first.Sub(h.env.Clock.Now()) > day && zone.Next[1].OpensAt.Sub(first) > 8*day
}

// spreadsDespiteCheck finds a start while a check has been failing beyond its timeout in a cluster with the same artifact.
func (h *history) spreadsDespiteCheck(u *seenUpgrade) string {
	if h.requested(u, fleetv1.VerbUpgradeNow) {
		return ""
	}
	for _, run := range List[*fleetv1.CheckRun](h.env) {
		if run.Spec.At != fleetv1.AfterCluster || h.failsBeyondTimeout(run) < time.Minute {
			continue
		}
		for _, other := range h.withArtifactOf(u) {
			if other.name == run.Spec.ClusterUpgrade && other.rollout == u.rollout && other.phase == fleetv1.UpgradeVerifying {
				return "check " + run.Spec.Check + " fails in " + other.cluster
			}
		}
	}
	return ""
}

// failsBeyondTimeout returns for how long a run that is still evaluated has failed after its timeout.
func (h *history) failsBeyondTimeout(run *fleetv1.CheckRun) time.Duration {
	check, found := h.env.objects.get(key{hubServer, "Check", run.Namespace, run.Spec.Check}).(*fleetv1.Check)
	s := &run.Status
	if !found || s.Since == nil || s.Result != fleetv1.CheckFailed || s.Done || run.Spec.Stopped {
		return 0
	}
	return s.ObservedAt.Sub(s.Since.Time) - check.Spec.TimeoutOrDefault()
}

// judgeFinality finds a failure after an upgrade that should have become final.
func (h *history) judgeFinality(run *fleetv1.CheckRun) {
	afterUpgrade := run.Spec.At == fleetv1.AfterCluster || run.Spec.At == fleetv1.Soak
	if !afterUpgrade || run.Spec.Observes || h.failsBeyondTimeout(run) <= 0 {
		return
	}
	tooLong := run.Status.ObservedAt.Sub(run.Status.Since.Time) > recoveryPeriod
	for _, u := range h.upgradesOf(run.Spec.Rollout.UID) {
		automatic := u.plannedWith.Recovery == fleetv1.RecoveryAutomatic || h.policyOf(u).Recovery == fleetv1.RecoveryAutomatic
		mustBeFinal := tooLong || !automatic || h.isRollback(u)
		if u.name == run.Spec.ClusterUpgrade && mustBeFinal {
			h.report(u, "is checked", finding{24, "the failure of check " + run.Spec.Check + " is not final"})
		}
	}
}
