// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/policy"
)

// snapshot is the hub at one instant. It is never modified.
type snapshot struct {
	input  report.Input
	report report.Report
	needs  []report.Need
	// hub reads the kinds that only some pages need, from memory.
	hub client.Reader
	// catalogs are empty if catalogError is set.
	catalogs     []*fleetv1.VersionCatalog
	catalogError error
	// fleet is computed when a page first needs it.
	fleet func() *fleet
	// simulated has the inputs of the decisions by rollout. It is nil for a real hub.
	simulated map[string]policy.Fleet
}

func newSnapshot(ctx context.Context, in report.Input, hub client.Reader, now time.Time) *snapshot {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second) // catalogs that arrive later cause another snapshot
	defer cancel()
	s := &snapshot{input: in, hub: hub}
	s.report, _ = report.Build(in, now) // it fails only for a policy that is asked for
	s.needs = s.report.Needs()
	s.catalogs, s.catalogError = objects.List[fleetv1.VersionCatalog](ctx, hub, client.InNamespace(in.Namespace))
	s.fleet = sync.OnceValue(func() *fleet { return newFleet(s, now) })
	return s
}

// findRollout returns nil if there is no such Rollout.
func (s *snapshot) findRollout(namespace, name string) *fleetv1.Rollout {
	for i := range s.input.Rollouts {
		if ro := &s.input.Rollouts[i]; ro.Namespace == namespace && ro.Name == name {
			return ro
		}
	}
	return nil
}

// rollout returns a Rollout and its report, also if it is no longer the newest of its policy.
func (s *snapshot) rollout(namespace, name string) (*fleetv1.Rollout, *report.Rollout, error) {
	ro := s.findRollout(namespace, name)
	if ro == nil {
		return nil, nil, notFound("There is no rollout %s in namespace %s. If it has ended, see its record.", name, namespace)
	}
	if i := slices.IndexFunc(s.report.Rollouts, func(r report.Rollout) bool { return r.Namespace == namespace && r.Name == name }); i >= 0 {
		return ro, &s.report.Rollouts[i], nil
	}
	in := s.input
	in.Rollouts, in.Policies, in.Policy = []fleetv1.Rollout{*ro}, nil, ro.Spec.Policy.Name
	r, err := report.Build(in, s.report.Time.Time)
	if err != nil {
		return nil, nil, err
	}
	r.Rollouts[0].Current = false // the only rollout of a deleted policy is always reported
	return ro, &r.Rollouts[0], nil
}

// qualify returns a name with its namespace if the dashboard shows all namespaces.
func (s *snapshot) qualify(namespace, name string) string {
	if s.input.Namespace == "" {
		return namespace + "/" + name
	}
	return name
}

// inNamespace returns pointers to the objects of a namespace, or of all if it is empty.
func inNamespace[T any, P interface {
	*T
	client.Object
}](items []T, namespace string) []P {
	found := make([]P, 0, len(items))
	for i := range items {
		if o := P(&items[i]); namespace == "" || o.GetNamespace() == namespace {
			found = append(found, o)
		}
	}
	return found
}
