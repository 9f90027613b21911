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

// simulation is the state that all simulated rollouts share: the clock, the event queue and the clusters.
type simulation struct {
	// checksChanged means that an event has changed the result of a check.
	checksChanged bool
	// limitsWorkers means that a cluster has workersWithin.
	limitsWorkers bool
	now, until    time.Time
	queue         queue
	rollouts      []*rollout
	// views has an entry for each of rollouts.
	views []*view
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
	// owners and machines are buffers that are reused for each observation.
	owners   []cluster.NodeGroup
	machines []cluster.Machine
	rand     *rand.Rand
}

func newSimulation(ins []Input) *simulation {
	first := ins[0]
	s := &simulation{
		now: first.From, until: first.Until, sharedClusters: map[string]*sharedCluster{},
		lag: first.Lag, rand: rand.New(rand.NewPCG(first.Seed, 22)), lastChange: first.From,
	}
	if s.until.IsZero() {
		s.until = first.From.AddDate(1, 0, 0)
	}
	var initial, others []Event
	for _, in := range ins {
		for _, e := range in.Events {
			if e.Kind == MachineFails && e.At.Equal(first.From) {
				initial = append(initial, e)
			} else {
				others = append(others, e)
			}
		}
	}
	s.scheduleEvents(initial) // An overdue machine ends at once, so they must precede it.
	for i := range ins {
		s.addRollout(ins[i])
	}
	for _, r := range s.rollouts {
		s.views = append(s.views, r.newView())
		s.limitsWorkers = s.limitsWorkers || slices.ContainsFunc(r.clusters, func(rc *rolloutCluster) bool { return rc.planned[0].WorkersWithin > 0 })
	}
	s.scheduleEvents(others)
	return s
}

func (s *simulation) scheduleEvents(events []Event) {
	for _, event := range events {
		s.pendingEvents++
		s.queue.schedule(event.At, func() {
			s.pendingEvents--
			s.lastChange, s.idleDecisions = s.now, 0
			s.applyEvent(event)
		})
	}
}

func (s *simulation) hubDown() bool { return !s.hubDownSince.IsZero() }

// afterLag runs a function after a random part of the lag, or at once if there is none.
func (s *simulation) afterLag(run func()) {
	if s.lag <= 0 {
		run()
		return
	}
	s.queue.schedule(s.now.Add(time.Duration(s.rand.Int64N(int64(s.lag)))), run)
}

// run goes from event to event until nothing more happens.
func (s *simulation) run() {
	for {
		s.queue.run(s.now)
		s.decide()
		at, found := s.next()
		if !found || at.After(s.until) || s.finished() {
			break
		}
		s.now = at
	}
	for _, r := range s.rollouts {
		r.notifyRemaining()
	}
}

// next returns the time of the next event or decision. It returns false if there is none.
func (s *simulation) next() (time.Time, bool) {
	at, found := s.queue.next()
	if s.hubDown() {
		return at, found
	}
	for _, r := range s.rollouts {
		if r.recheck.After(s.now) && (!found || r.recheck.Before(at)) {
			at, found = r.recheck, true
		}
	}
	return at, found
}

// decide makes decisions until nothing changes.
func (s *simulation) decide() {
	if s.hubDown() {
		return
	}
	for again := true; again; {
		again = false
		for _, r := range s.rollouts {
			for r.decisionDue() {
				again = true
				r.decide()
			}
		}
	}
	for _, r := range s.rollouts {
		r.logChanges()
	}
}

// A simulation stops after this time and this many decisions without any other change. Any remaining work then depends on an
// event that is not in the input.
const (
	maxIdleTime      = 100 * 24 * time.Hour
	maxIdleDecisions = 300
)

// finished reports whether all rollouts have ended or cannot continue.
func (s *simulation) finished() bool {
	if s.pendingEvents > 0 {
		return false
	}
	if s.idleDecisions > maxIdleDecisions && s.now.Sub(s.lastChange) > maxIdleTime {
		return true
	}
	continues := func(r *rollout) bool { return !r.ended() && !r.limitReached() && !r.noWindowFits() }
	return !slices.ContainsFunc(s.rollouts, continues)
}

// noWindowFits reports whether the rollout waits only for windows that are too short. Such a wait has searched a year ahead, so
// stepping through each of those windows would change nothing.
func (r *rollout) noWindowFits() bool {
	d := &r.lastDecision
	if r.needsDecision || d.Phase != policy.PhaseProgressing || d.Waiting == nil || r.until.Sub(r.now) > window.Horizon {
		return false
	}
	held := r.heldByShortWindows()
	waits := d.Waiting.Reason == policy.ReasonWindowTooShort || d.Waiting.Reason == policy.ReasonMaxConcurrency && held > 0
	hasDeadline := slices.ContainsFunc(r.fleet.Waves, func(w policy.Wave) bool { return w.Name == d.Current && w.Deadline > 0 })
	return waits && len(r.rollouts) == 1 && d.MoreClusterWaits == 0 && len(d.ClusterWaits) == held && held == inFlight(r.fleet) && !hasDeadline
}

// heldByShortWindows counts the idle clusters in progress whose next machine fits no window.
func (r *rollout) heldByShortWindows() (held int) {
	for _, h := range r.lastDecision.ClusterWaits {
		if h.Waiting.Reason != policy.ReasonWindowTooShort {
			continue
		}
		if rc := r.byID[h.ID]; rc.running == nil && r.fleet.Clusters[rc.index].Phase == policy.Holding {
			held++
		}
	}
	return held
}
