// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/files"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/replay"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// Replay is Simulate, and also stores the course of the simulation. objects are those that the rollout was planned from.
func (r *Rollout) Replay(objects *files.Objects, in simulate.Input, zone *time.Location, course *replay.Replay) *Simulation {
	t, in := r.prepare(in, zone)
	in = t.record(r, in)
	t.finish(simulate.Run(in))
	*course = newReplay(objects, r.Policy.Namespace, in)
	course.Inventory.Freezes, course.Recordings = r.Hub.Freezes, []*replay.Recording{t.recording}
	p := r.Policy.DeepCopy()
	p.Status = fleetv1.RolloutPolicyStatus{
		ObservedGeneration: p.Generation, Rollout: r.Hub.Rollout.Name,
		Conditions: []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.PlannedReason}},
	}
	course.SetPolicies(in.From, []*fleetv1.RolloutPolicy{p}, catalogsAt(objects, p.Namespace, in.From))
	return t
}

// Replay is Simulate, and also stores the course of the simulation.
func (s *Series) Replay(in simulate.Input, zone *time.Location, course *replay.Replay) (SeriesSummary, error) {
	namespace := s.policies[0].Namespace
	in.From, s.course = s.now, course
	*course = newReplay(s.objects, namespace, in)
	course.Inventory.Freezes = within(s.objects.Freezes, namespace, s.hubNamespace)
	o, err := s.Simulate(in, zone)
	for _, step := range s.steps {
		course.Recordings = append(course.Recordings, step.simulation.recording)
	}
	return o, err
}

func newReplay(objects *files.Objects, namespace string, in simulate.Input) replay.Replay {
	return replay.Replay{Namespace: namespace, From: in.From, Until: in.Until, Events: in.Events, Inventory: files.Objects{
		Members: within(objects.Members, namespace), Clusters: within(objects.Clusters, namespace),
		Calendars: within(objects.Calendars, namespace), Checks: within(objects.Checks, namespace),
	}}
}

// record returns an input whose steps are also recorded.
func (t *Simulation) record(r *Rollout, in simulate.Input) simulate.Input {
	t.recording = replay.NewRecording(r.Hub, r.Fleet, in.From)
	watch := in.Watch
	in.Watch = func(step simulate.Step) {
		if t.recording.Watch(step); watch != nil {
			watch(step)
		}
	}
	return in
}

// catalogsAt returns copies of the catalogs of a namespace, with their listed versions in the status.
func catalogsAt(objects *files.Objects, namespace string, at time.Time) (all []*fleetv1.VersionCatalog) {
	for _, c := range within(objects.Catalogs, namespace) {
		c = c.DeepCopy()
		c.Status.Versions, c.Status.Source = observe.WithListed(c, nil, at), c.Spec.Source
		if c.Status.ReadAt != nil { // a forecast assumes that the source keeps its releases
			c.Status.ReadAt, c.Status.Conditions = nil, nil
		}
		all = append(all, c)
	}
	return all
}
