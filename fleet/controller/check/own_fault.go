// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy/release"
)

// A cluster with a fault that no release has caused is upgraded against its present state, until it has recovered.

// ownFault returns the incident of such a fault, unless the run belongs to that incident.
func (s subject) ownFault() (release.Incident, bool) {
	for _, x := range model.Incidents(s.policy) {
		if x.OwnFault && x.Cluster == s.path() && x.Upgrade != s.run.Spec.ClusterUpgrade && x.Rollback != s.run.Spec.Rollout.Name {
			return x, true
		}
	}
	return release.Incident{}, false
}

// recordsOwnFault reports whether a run records the present state as the baseline. An upgrade that changes nothing has no run before it,
// so its first one does that.
func (s subject) recordsOwnFault(ctx context.Context, hub client.Reader) (bool, error) {
	if _, found := s.ownFault(); !found || s.spec.Builtin != fleetv1.BuiltinWorkloads {
		return false, nil
	}
	if s.run.Spec.RecordsBaseline || !stored.ChecksAfterUpgrade(s.run.Spec.At) {
		return s.run.Spec.RecordsBaseline, nil
	}
	own, err := s.ownBaseline(ctx, hub)
	return own == nil, err
}

// withoutOwnFault passes a check without a baseline that has kept failing since before the upgrade.
func (s subject) withoutOwnFault(ctx context.Context, hub client.Reader, result Result) (Result, error) {
	x, found := s.ownFault()
	if !found || result.Result != fleetv1.CheckFailed || s.spec.Builtin == fleetv1.BuiltinWorkloads || !stored.ChecksAfterUpgrade(s.run.Spec.At) {
		return result, nil
	}
	earlier, err := RunsOfUpgrade(ctx, hub, s.run.Namespace, x.Upgrade)
	keepsFailing := func(other *fleetv1.CheckRun) bool {
		return other.Spec.Observes && other.Spec.Check == s.run.Spec.Check && other.Status.Result == fleetv1.CheckFailed
	}
	if !slices.ContainsFunc(earlier, keepsFailing) {
		return result, err
	}
	return newResult(fleetv1.CheckPassed, "it fails as it did before the upgrade: %s", result.Message), nil
}
