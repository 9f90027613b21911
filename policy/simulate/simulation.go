// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/window"
)

// world is what all rollouts share: the time, the members and the clusters.
type world struct {
	// checksChanged means that an event has changed the result of a check.
	checksChanged bool
	now, until    time.Time
	queue         queue
	rollouts      []*rollout
	// sharedClusters are stored by path.
	sharedClusters map[string]*sharedCluster
	// hubDownSince is when the hub stopped. It is zero while the hub runs.
	hubDownSince time.Time
	// pendingEvents counts the events that have not happened yet.
	pendingEvents int
	// lastChange is when anything but a decision last happened. idleDecisions counts the decisions since then.
	lastChange    time.Time
	idleDecisions int
	lag           time.Duration
	// owners and machines are used again for each observation.
	owners   []cluster.Owner
	machines []cluster.Machine
	rand     *rand.Rand
}

func newWorld(ins []Input) *world {
	first := ins[0]
	w := &world{
		now: first.From, until: first.Until, sharedClusters: map[string]*sharedCluster{},
		lag: first.Lag, rand: rand.New(rand.NewPCG(first.Seed, 22)), lastChange: first.From,
	}
	if w.until.IsZero() {
		w.until = first.From.AddDate(1, 0, 0)
	}
	for i := range ins {
		w.addRollout(ins[i])
	}
	for _, in := range ins {
		w.scheduleEvents(in.Events)
	}
	return w
}

func (w *world) scheduleEvents(events []Event) {
	for _, event := range events {
		w.pendingEvents++
		w.queue.schedule(event.At, func() {
			w.pendingEvents--
			w.lastChange, w.idleDecisions = w.now, 0
			w.applyEvent(event)
		})
	}
}

func (w *world) hubDown() bool { return !w.hubDownSince.IsZero() }

// afterLag runs a function after a random part of the lag, or at once if there is none.
func (w *world) afterLag(run func()) {
	if w.lag <= 0 {
		run()
		return
	}
	w.queue.schedule(w.now.Add(time.Duration(w.rand.Int64N(int64(w.lag)))), run)
}

// run goes from event to event until nothing more happens.
func (w *world) run() {
	for {
		w.queue.run(w.now)
		w.decide()
		at, found := w.next()
		if !found || at.After(w.until) || w.finished() {
			break
		}
		w.now = at
	}
	for _, r := range w.rollouts {
		r.finishIncremental()
		r.notifyRemaining()
	}
}

// next is the time of the next event or decision. It returns false if there is none.
func (w *world) next() (time.Time, bool) {
	at, found := w.queue.next()
	if w.hubDown() {
		return at, found
	}
	for _, r := range w.rollouts {
		if r.recheck.After(w.now) && (!found || r.recheck.Before(at)) {
			at, found = r.recheck, true
		}
	}
	return at, found
}

// decide makes decisions until nothing changes.
func (w *world) decide() {
	if w.hubDown() {
		return
	}
	for again := true; again; {
		again = false
		for _, r := range w.rollouts {
			for r.decisionDue() {
				again = true
				r.decide()
			}
		}
	}
	for _, r := range w.rollouts {
		r.logChanges()
	}
}

// A simulation stops after this time and this many decisions without any other change. What has not happened by then
// waits for something that is not in the input.
const (
	maxIdleTime      = 100 * 24 * time.Hour
	maxIdleDecisions = 300
)

// finished reports whether all rollouts have ended or cannot continue.
func (w *world) finished() bool {
	if w.pendingEvents > 0 {
		return false
	}
	if w.idleDecisions > maxIdleDecisions && w.now.Sub(w.lastChange) > maxIdleTime {
		return true
	}
	continues := func(r *rollout) bool { return !r.ended() && !r.limitReached() && !r.noWindowFits() }
	return !slices.ContainsFunc(w.rollouts, continues)
}

// noWindowFits reports whether the rollout waits only for windows that are too short. Such a wait has searched a year ahead, so
// stepping through each of those windows would change nothing.
func (r *rollout) noWindowFits() bool {
	d := &r.lastDecision
	if r.needsDecision || r.outdated || d.Phase != policy.PhaseProgressing || d.Waiting == nil || r.until.Sub(r.now) > window.Horizon {
		return false
	}
	held := r.heldByShortWindows()
	waits := d.Waiting.Reason == policy.ReasonWindowTooShort || d.Waiting.Reason == policy.ReasonMaxConcurrency && held > 0
	hasDeadline := slices.ContainsFunc(r.fleet.Waves, func(w policy.Wave) bool { return w.Name == d.Current && w.Deadline > 0 })
	return waits && len(r.rollouts) == 1 && len(d.Held) == held && len(d.ClusterWaits) == held && held == inFlight(r.fleet) && !hasDeadline
}

// heldByShortWindows counts the idle clusters in progress whose next machine fits no window.
func (r *rollout) heldByShortWindows() (held int) {
	for _, h := range r.lastDecision.Held {
		rc := r.byID[h.ID]
		if h.Waiting.Reason == policy.ReasonWindowTooShort && rc.running == nil && r.fleet.Clusters[rc.index].Phase == policy.Holding {
			held++
		}
	}
	return held
}
