// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// hubView is the hub at one instant. It is never modified.
type hubView struct {
	*hubstate.State
	status *status.Fleet
	report show.Report
	// hub reads the kinds that only some pages need, from memory.
	hub client.Reader
	// fleet is computed when a page first needs it.
	fleet func() *fleet
	// simulated has the inputs of the decisions by rollout. It is nil for a real hub.
	simulated map[string]policy.Fleet
}

func newHubView(state *hubstate.State, hub client.Reader, now time.Time) *hubView {
	s := &hubView{State: state, status: status.Of(state, now), hub: hub}
	s.report, _ = show.ReportFrom(s.status, "") // it fails only for a named policy
	s.fleet = sync.OnceValue(func() *fleet { return newFleet(s) })
	return s
}

// rollout also finds one that is no longer the newest of its policy.
func (s *hubView) rollout(namespace, name string) (*show.Rollout, error) {
	ro := s.Rollout(namespace, name)
	if ro == nil {
		return nil, notFound("There is no rollout %s in namespace %s. If it has ended, see its record.", name, namespace)
	}
	if i := slices.IndexFunc(s.report.Rollouts, func(r show.Rollout) bool { return r.Object == ro }); i >= 0 {
		return &s.report.Rollouts[i], nil
	}
	return new(show.RolloutFrom(s.status, ro)), nil
}

// accepted filters steps in a namespace, and keeps only what the hub would carry out.
func (s *hubView) accepted(namespace string, steps ...advice.Step) (all []advice.Step) {
	for _, step := range steps {
		if step.Namespace = namespace; advice.Accepts(s.State, step, s.report.Time.Time) && !s.repeatsFreeze(step) {
			all = append(all, step)
		}
	}
	return all
}
