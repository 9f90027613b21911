// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// readValues reads the objects that the values of a policy depend on. For a policy without a catalog it reads nothing.
func readValues(ctx context.Context, hub client.Reader, p *fleetv1.RolloutPolicy) (observe.Series, error) {
	if p.Spec.Target.Catalog() == "" {
		return observe.Series{Policy: p}, nil
	}
	return readSeries(ctx, hub, p)
}

// keepsRollout reports whether the newest Rollout of a policy with one version stays its current one. New values wait for the end
// or the cancellation of a Rollout that has a plan, and until they can start.
func keepsRollout(s observe.Series, newest *fleetv1.Rollout) bool {
	if newest == nil || newest.Spec.Number < s.Policy.Status.Number || !observe.Wants(s.Policy, newest.Spec) {
		return false
	}
	continues := isOpen(newest) && newest.Status.Plan != nil && newest.Status.Phase != fleetv1.RolloutCancelled
	return continues || !s.ValuesChanged(newest.Spec.Target) || s.WhyWithheld(newest.Spec.Target.Version).Reason != ""
}

// withheld returns why the catalog keeps a policy with one version from starting a Rollout, or nil. An unfinished Rollout reports its own
// waits, and a new target supersedes it in any case.
func withheld(s observe.Series, newest *fleetv1.Rollout) *notReady {
	if newest != nil && isOpen(newest) {
		return nil
	}
	v := s.Policy.Spec.Target.Version
	if why := s.WhyWithheld(v); why.Reason == policy.ReasonValueMissing || why.Reason != "" && s.Needs(v) {
		return &notReady{why.Reason, why.Message}
	}
	return nil
}
