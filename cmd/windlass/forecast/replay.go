// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// Replay is like Simulate, but also records the simulation in dst.
func (s *Series) Replay(in simulate.Input, zone *time.Location, dst *Replay) (SeriesSummary, error) {
	in.From, s.recording = s.now, dst
	*dst = Replay{Namespace: s.chosen().Namespace, Inventory: *s.objects, From: in.From, Until: in.Until, Events: in.Events, Ended: s.ended}
	o, err := s.Simulate(in, zone)
	if err != nil {
		return o, err
	}
	for _, step := range s.steps {
		dst.Recordings = append(dst.Recordings, step.simulation.recording)
	}
	return o, nil
}

// record returns an input whose steps are also recorded.
func (t *Simulation) record(r *Rollout, in simulate.Input) simulate.Input {
	t.recording = newRecording(r.Hub, r.Fleet, in.From)
	watch := in.Watch
	in.Watch = func(step simulate.Step) {
		if t.recording.Watch(step); watch != nil {
			watch(step)
		}
	}
	return in
}

// catalogsAt returns copies of the catalogs, with their listed versions in the status.
func catalogsAt(objects *model.Snapshot, at time.Time) (all []*fleetv1.VersionCatalog) {
	for _, c := range objects.Catalogs {
		c = c.DeepCopy()
		c.Status.Versions, c.Status.Source = model.WithListed(c, nil, at), c.Spec.Source
		if c.Status.ReadAt != nil { // a forecast assumes that the source keeps its releases
			c.Status.ReadAt, c.Status.Conditions = nil, nil
		}
		all = append(all, c)
	}
	return all
}
