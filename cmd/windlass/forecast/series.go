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

// Series simulates the rollouts of a policy, and of the policies that it follows or that patch its clusters.
// The hub's own code decides which rollout starts.
type Series struct {
	// objects are the input, in the namespace of the policy.
	objects *model.Snapshot
	// state is the simulated hub. Its policies are copies, those that are followed first. It has only their Rollouts: those that had
	// ended before the simulation, and those of the steps.
	state model.Snapshot
	// members are the ManagementClusters by name.
	members map[string]*fleetv1.ManagementCluster
	ended   []model.Hub
	steps   []*seriesStep
	// notes are about the input and the assumptions.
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
	// standstills are recorded for a policy that recovers automatically, or whose channel moves.
	standstills []standstill
	// awaited means that follow.afterTimeout of a later policy depends on what it is doing, so each change of that is a standstill too.
	awaited bool
	// rolledBackAt is when it first had the reason RolledBack.
	rolledBackAt time.Time
	// channelMoves are nil until the step is first simulated.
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

// firstStep returns the first step of a policy that is no rollback, or nil.
func (s *Series) firstStep(p *fleetv1.RolloutPolicy) *seriesStep {
	return policy.First(s.steps, func(step *seriesStep) bool { return step.Policy == p && !step.Hub.Rollout.IsRollback() })
}

// note adds a note, unless the series has it.
func (s *Series) note(text string) {
	if !slices.Contains(s.notes, text) {
		s.notes = append(s.notes, text)
	}
}

func (s *Series) seriesOf(p *fleetv1.RolloutPolicy) model.Series {
	series := s.state.Series(p)
	series.CheckRuns = s.observingRuns(series)
	return series
}

// Simulate runs until nothing more happens. Only Until, Events, Approved, ReviewTime, Brief, FullLog and Quiet of the input are used.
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
	if ro.IsRollback() { // Its reason is recorded from there.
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

// simulateOverlapping repeats the simulation if there are new steps, which change nothing before their start.
func (s *Series) simulateOverlapping() {
	if !slices.ContainsFunc(s.overlapping, func(step *seriesStep) bool { return step.simulation == nil }) {
		return
	}
	var inputs []simulate.Input
	for i, step := range s.overlapping {
		in := s.in
		in.Progress = s.progress
		if in.From, in.Events = step.At, nil; i == 0 {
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

// affectsOverlapping reports whether an event is part of the simulation of the overlapping steps.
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
	// It is meant for the next machine of its cluster, in whichever rollout.
	hasHit := func(c simulate.ClusterResult) bool {
		return c.Path == e.Cluster && c.FailedMachine != "" && !c.Spans[len(c.Spans)-1].End.Before(e.At)
	}
	earlier := s.steps[:len(s.steps)-len(s.overlapping)]
	return !slices.ContainsFunc(earlier, func(step *seriesStep) bool { return slices.ContainsFunc(step.simulation.Clusters, hasHit) })
}
