// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// policy/simulate runs rollouts that exist, but what a policy starts next depends on how the earlier ones end. A Series therefore
// alternates: the hub's own code decides which rollouts start now, the simulator runs them to their end, and the clock jumps to the
// next instant at which that decision may change. The hub's code only sees the results up to that instant.
//
// For example, production follows staging, and v1.36.7 is published on Monday. The rollout of staging starts, and its simulation ends
// on Wednesday. The clock jumps there, the inventory gets the new version, and the hub's code starts the rollout of production.
// Each such rollout is a step. If one starts while another is running, they may compete for clusters and slots, so both are simulated
// again from the start of the first. That repeats the past exactly, because a step changes nothing before it starts.

// Series simulates the rollouts of a policy, and of the policies that it follows or that patch its clusters.
type Series struct {
	// objects are the input, in the namespace of the policy.
	objects *model.Snapshot
	// state is the simulated hub at now. Its policies are copies, in the order of withEarlierStages. Its Rollouts are those of
	// ended, which were over before the forecast, and those of steps, which are in the order of their start.
	state model.Snapshot
	// members are the ManagementClusters by name.
	members map[string]*fleetv1.ManagementCluster
	ended   []model.Hub
	steps   []*seriesStep
	// notes tell the user what the forecast assumes.
	notes []string
	// given are the policies of state before the simulation has replaced their status.
	given []*fleetv1.RolloutPolicy
	// overlapping are the steps since the last instant at which none was running. They are simulated together.
	overlapping []*seriesStep
	in          simulate.Input
	zone        *time.Location
	now         time.Time
	// recording is nil unless the simulation is recorded.
	recording *Replay
	// progress, if set, receives the number of clusters that the simulator has finished.
	progress func(done, total int)
}

// seriesStep is one simulated Rollout.
type seriesStep struct {
	*Rollout

	// simulation is nil until the step is simulated. finished means that its result is recorded.
	simulation *Simulation
	finished   bool
	// installed has the indexes of the clusters whose result is in the inventory.
	installed map[int]bool
	// standstills are the instants before its end at which the hub may start another rollout, such as a recovery.
	standstills []standstill
	// awaited means that a later policy has follow.afterTimeout, whose clock depends on whether this step is upgrading or soaking.
	awaited bool
	// rolledBackAt is when its Rollout first waited with the reason RolledBack, or zero.
	rolledBackAt time.Time
	// channelMoves are the later releases of its snap channel. They are derived once, so that each simulation has the same.
	channelMoves []simulate.ChannelMove
}

// NewSeries prepares the simulation of a policy with one version or several. It continues the Rollouts among the objects.
func NewSeries(objects *model.Snapshot, name, hubNamespace string, at time.Time) (*Series, error) {
	p, err := policyIn(objects, name)
	if err != nil {
		return nil, err
	}
	given := *objects
	given.HubNamespace = hubNamespace
	given = given.In(p.Namespace)
	s := &Series{objects: &given, state: given, members: model.ByName(given.ManagementClusters), now: at}
	s.state.Policies = withEarlierStages(p, model.ByName(given.Policies), p.Namespace)
	s.state.Catalogs = catalogsAt(&given, at)
	s.state.Rollouts, s.state.ClusterUpgrades = nil, nil // restore adds those that the simulation continues.
	s.state.Approvals = nil                              // The input of a simulation approves the rollouts that it starts.
	if err := checkInventory(given); err != nil {
		return nil, err
	}
	migrated := given.Migrated()
	s.given = copies(s.state.Policies)
	for _, p := range s.state.Policies {
		if err := s.restore(p, storedOf(migrated.Series(p))); err != nil {
			return nil, err
		}
	}
	if err := s.ensureRollout(s.chosen()); err != nil {
		return nil, err
	}
	return s, nil
}

// withEarlierStages returns copies of the policies in follow.after and patchedBy of a policy, and then of itself. It removes them from
// others, since they may form a cycle.
func withEarlierStages(p *fleetv1.RolloutPolicy, others map[string]*fleetv1.RolloutPolicy, namespace string) (all []*fleetv1.RolloutPolicy) {
	delete(others, p.Name)
	for _, name := range append([]string{cmp.Or(p.Spec.Target.Follow, &fleetv1.Follow{}).After}, p.Spec.PatchedBy...) {
		if earlier := others[name]; earlier != nil {
			all = append(all, withEarlierStages(earlier, others, namespace)...)
		}
	}
	own := p.DeepCopy()
	own.Namespace = namespace
	return append(all, own)
}

// chosen returns the policy that the forecast is about.
func (s *Series) chosen() *fleetv1.RolloutPolicy { return s.state.Policies[len(s.state.Policies)-1] }

// firstStep returns the first step of a policy that is not a rollback, or nil.
func (s *Series) firstStep(p *fleetv1.RolloutPolicy) *seriesStep {
	return policy.First(s.steps, func(step *seriesStep) bool { return step.Policy == p && !step.Hub.Rollout.IsRollback() })
}

func (s *Series) note(text string) {
	if !slices.Contains(s.notes, text) {
		s.notes = append(s.notes, text)
	}
}

// seriesOf returns the input of the hub's decision about a policy, with the check results that events have set.
func (s *Series) seriesOf(p *fleetv1.RolloutPolicy) model.Series {
	series := s.state.Series(p)
	series.CheckRuns = s.observingRuns(series)
	return series
}

// Simulate runs until nothing more happens, by default for at most a year.
// Only Until, Events, Approved, ReviewTime, Brief, FullLog and Quiet of the input are used.
func (s *Series) Simulate(in simulate.Input, zone *time.Location) (SeriesSummary, error) {
	in.From, in.Until = s.now, cmp.Or(in.Until, s.now.AddDate(1, 0, 0))
	s.in, s.zone = in, zone
	events := chronological(in.Events)
	for {
		for ; len(events) > 0 && !events[0].At.After(s.now); events = events[1:] {
			for _, c := range s.state.Catalogs {
				applyToCatalog(c, events[0])
			}
		}
		s.finishSteps()
		next, err := s.reconcilePolicies()
		if err != nil {
			return SeriesSummary{}, err
		}
		s.simulateOverlapping()
		if s.recording != nil {
			s.recording.policies.set(s.now, policyState{copies(s.state.Policies), copies(s.state.Catalogs)})
		}
		// Jump to the first of: a policy's own timer, an event, a failure, a verdict on an incident, and the end or standstill of a step.
		if len(events) > 0 {
			next = policy.Earlier(next, events[0].At)
		}
		for _, p := range s.state.Policies {
			next = policy.Earlier(next, s.nextFailure(p))
			next = policy.Earlier(next, s.nextVerdict(p))
		}
		for _, step := range s.overlapping {
			if !step.finished {
				next = policy.Earlier(policy.Earlier(next, step.simulation.EndedAt), step.nextStandstill(s.now, s.state.Policies))
			}
		}
		if next.IsZero() || next.After(in.Until) {
			return s.summary(), nil
		}
		s.now = next
	}
}

// hub returns the objects that the hub would have for a Rollout.
func (s *Series) hub(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) model.Hub {
	hub := s.state.Hub(ro)
	hub.Policy = p // It may be terminating.
	return hub
}

// start plans a Rollout and adds it as a step.
func (s *Series) start(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) error {
	ro.CreationTimestamp = metav1.NewTime(s.now)
	hub := s.hub(p, ro)
	if ro.IsRollback() { // Planning finds the reason of a rollback among the Rollouts.
		hub.Rollouts = append(slices.Clip(hub.Rollouts), ro)
	}
	r, err := planned(hub, s.now)
	if err != nil {
		return err
	}
	if hasAfterTimeout(p) && r.Fleet.Caveat != "" {
		s.note("Rollout " + ro.Name + ": " + r.Fleet.Caveat)
	}
	s.supersede(ro)
	s.addStep(r)
	return nil
}

func hasAfterTimeout(p *fleetv1.RolloutPolicy) bool {
	return p.Spec.Target.Follow != nil && p.Spec.Target.Follow.AfterTimeout != nil
}

func (s *Series) addStep(r *Rollout) {
	s.state.Rollouts, s.state.ClusterUpgrades = append(s.state.Rollouts, r.Hub.Rollout), slices.Concat(s.state.ClusterUpgrades, r.Hub.ClusterUpgrades)
	addEarlierPasses(s, r)
	if !slices.ContainsFunc(s.overlapping, func(step *seriesStep) bool { return !step.finished }) {
		s.overlapping = nil
	}
	step := &seriesStep{Rollout: r, installed: map[int]bool{}}
	step.awaited = slices.ContainsFunc(s.state.Policies[slices.Index(s.state.Policies, r.Policy)+1:], hasAfterTimeout)
	s.steps, s.overlapping = append(s.steps, step), append(s.overlapping, step)
}

// simulateOverlapping simulates the overlapping steps together, each from its start, if one of them has no result yet.
func (s *Series) simulateOverlapping() {
	if !slices.ContainsFunc(s.overlapping, func(step *seriesStep) bool { return step.simulation == nil }) {
		return
	}
	var inputs []simulate.Input
	for i, step := range s.overlapping {
		in := s.in
		in.Progress = s.progress
		if in.From, in.Events = step.At, nil; i == 0 { // The simulator applies the events of one input to all.
			in.Events = slices.DeleteFunc(slices.Clone(s.in.Events), func(e simulate.Event) bool { return !s.affectsOverlapping(e) })
		}
		in.Events = append(in.Events, step.repairEvents()...)
		if step.simulation == nil {
			step.channelMoves = s.channelMoves(step)
			s.shortenAfterCorrections(step)
		}
		in.ChannelMoves = step.channelMoves
		if s.chosen().HasPatchPolicies() {
			in.PatchedBy = step.Policy.Spec.PatchedBy
			in.Priority = int(ptr.Deref(step.Policy.Spec.Priority, 0))
		}
		if step.simulation, in = step.prepare(in, s.zone); s.recording != nil {
			step.simulation.recording = newRecording(step.Hub, step.Fleet, in.From)
			watch(&in, step.simulation.recording.Watch)
		}
		inputs = append(inputs, step.watchStandstills(in, len(s.in.Events) > 0))
	}
	for i, result := range simulate.RunAll(inputs) {
		step := s.overlapping[i]
		step.simulation.finish(result)
		step.simulation.EndedAt = s.endsAt(step)
	}
}

// affectsOverlapping reports whether the overlapping steps need an event. One from before their start counts only if it lasts, as a
// Freeze does, or if no earlier step can have used it up.
func (s *Series) affectsOverlapping(e simulate.Event) bool {
	start := s.overlapping[0].At
	switch {
	case e.Kind == simulate.ReleasePublished:
		return false
	case e.Lasts(), !e.At.Before(start), !start.After(s.in.From):
		return true
	case e.Kind != simulate.MachineFails:
		return false
	}
	// MachineFails hits the next machine of its cluster, in whichever rollout, and only once.
	hasHit := func(c simulate.ClusterResult) bool {
		return c.Path == e.Cluster && c.FailedMachine != "" && !c.Spans[len(c.Spans)-1].End.Before(e.At)
	}
	earlier := s.steps[:len(s.steps)-len(s.overlapping)]
	return !slices.ContainsFunc(earlier, func(step *seriesStep) bool { return slices.ContainsFunc(step.simulation.Clusters, hasHit) })
}
