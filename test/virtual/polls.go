// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// A hub that waits for a window reconciles each policy every minute, and finds nothing new. Run skips such polls. Those that it does
// run keep their instants, and so does each deadline that a controller has computed.
//
// A poll runs if its task has not polled since something that it reads has changed, or since anything has happened outside the hub's
// API server. The last poll before a timer or the end of Run also runs. A change that only a poll notices, and that only time causes, is
// found late: by up to two periods, or a quarter of the time for which its task has been idle.

const (
	// shortestGap is for how many periods any idle task may go without a poll.
	shortestGap = 3
	// heartbeatPeriod is how often the hub evaluates a check whose result is stable.
	heartbeatPeriod = 30 * time.Second
	// heartbeatGap is less than the five minutes without an evaluation after which a soak restarts.
	heartbeatGap = 270 * time.Second
	// checkPatience is longer than the time for which a check excuses a Pod that is starting.
	checkPatience = 6 * time.Minute
	// inventoryPatience is longer than any deadline of the inventory.
	inventoryPatience = time.Hour
)

// resyncClock is the clock of the hub's controllers. They tell it their periods, and return only their deadlines.
type resyncClock struct {
	clock.Clock

	tasks *queue
}

// Resync implements the scheduler of fleet/kube.
func (c resyncClock) Resync(period time.Duration) {
	if t := c.tasks.running; t != nil {
		t.period = kube.Soonest(t.period, period)
	}
}

// noteOutsideChange makes each task run its next poll, since no task records what it reads from Git, nodes or servers of a test.
func (e *Env) noteOutsideChange() { e.outsideChangeAt = e.Clock.Now() }

// isIdlePoll reports whether a task that only its timer has queued can wait for another period.
func (e *Env) isIdlePoll(t *task) bool {
	now := e.Clock.Now()
	next := now.Add(t.period)
	isDue := !t.deadline.IsZero() && !t.deadline.After(now)
	hasSeenAll := t.ranAt.After(e.outsideChangeAt)
	if e.EveryPoll || t.period == 0 || isDue || !hasSeenAll || next.After(e.runsUntil) || e.hasTimerBefore(next) {
		return false
	}
	gap := next.Sub(t.ranAt)
	switch t.id.controller {
	case "Rollout": // Its polls renew the predictions of late clusters.
		return false
	case "CheckRun": // Its own heartbeat is its last change, and decisions read the time of that.
		return gap <= heartbeatGap && t.ranAt.Sub(e.outsideChangeAt) >= checkPatience && !e.hasDecisionBefore(next)
	}
	return t.ranAt.After(t.changedAt) && gap <= max(shortestGap*t.period, now.Sub(t.changedAt)/4)
}

func (e *Env) pollsAtChange(t *task, changed key) bool {
	return e.EagerPolicies && t.id.controller == "RolloutPolicy" && changed.kind != "ClusterUpgrade" && changed.kind != "CheckRun"
}

func (e *Env) hasTimerBefore(at time.Time) bool {
	for _, t := range e.timers {
		if !t.at.After(at) {
			return true
		}
	}
	return false
}

// hasDecisionBefore reports whether a policy, a rollout or an upgrade has a deadline by then. A task that is due now has left the timers.
func (e *Env) hasDecisionBefore(at time.Time) bool {
	for _, t := range slices.Concat(e.tasks.timed, e.tasks.ready) {
		switch t.id.controller {
		case "RolloutPolicy", "Rollout", "ClusterUpgrade":
			if !t.deadline.IsZero() && !t.deadline.After(at) {
				return true
			}
		}
	}
	return false
}

// isHeartbeat reports whether a write has only renewed the times of a CheckRun.
func isHeartbeat(before, after client.Object) bool {
	previous, existed := before.(*fleetv1.CheckRun)
	current, exists := after.(*fleetv1.CheckRun)
	return existed && exists && !check.ChangedBeyondHeartbeat(previous, current)
}

// awaitsHeartbeat reports whether a CheckRun has just passed again. Unlike one that fails, it has no deadline.
func awaitsHeartbeat(run *fleetv1.CheckRun, wait time.Duration) bool {
	return run.Status.Result == fleetv1.CheckPassed && wait > heartbeatPeriod-time.Second && wait <= heartbeatPeriod
}

// notePolls finds the periods of the controllers that keep their own schedule, and so do not tell the clock. It returns the wait
// until the running task is due.
func (h *Hub) notePolls(wait time.Duration) time.Duration {
	t := h.env.tasks.running
	switch t.id.controller {
	case "CheckRun":
		if run, exists := h.env.objects.get(t.id.object).(*fleetv1.CheckRun); exists && awaitsHeartbeat(run, wait) {
			t.period, t.onlyPolls = heartbeatPeriod, true
		}
	case "inventory":
		isIdle := h.env.Clock.Since(t.changedAt) > inventoryPatience
		if isIdle && h.env.SkipIdlePolls {
			t.stoppedPeriod = wait
			return 0
		}
		if isIdle && wait >= time.Minute {
			t.period, t.onlyPolls = wait, true
		}
	case "records": // No test runs until a record expires.
		return 0
	}
	return wait
}
