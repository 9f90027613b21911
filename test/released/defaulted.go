// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// A scenario with the policy Defaulted is that of a release with safe defaults. The clusters of these policies are in K8sd.
const (
	// Defaulted writes no waves, soak or checks. It has upgraded DefaultedCanary with an approval, which is now in the default soak
	// under the default check. DefaultedRest is in the default wave.
	Defaulted       = "defaulted"
	DefaultedCanary = "defaulted-canary"
	DefaultedRest   = "defaulted-rest"
	// Deferred has a cluster of its name, whose owner holds the upgrade. Its status has the clock of that deferral.
	Deferred = WaitPrefix + "deferred"
)

// createForDefaulted creates the clusters of Defaulted and Deferred.
func (f *Fleet) createForDefaulted(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Defaulted) {
		return nil
	}
	m := f.Members[K8sd]
	_, canaryErr := m.Cluster(ctx, clusterSpec(DefaultedCanary))
	_, restErr := m.Cluster(ctx, clusterSpec(DefaultedRest))
	_, deferredErr := m.Cluster(ctx, clusterSpec(Deferred).Annotate(fleetv1.HoldAnnotation, "stocktaking"))
	return errors.Join(canaryErr, restErr, deferredErr)
}

// startDefaultSoak approves the canary of Defaulted, and waits until it soaks.
func (f *Fleet) startDefaultSoak(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Defaulted) {
		return nil
	}
	if err := f.decide(ctx, Defaulted, fleetv1.WaveCanaries, "approver", fleetv1.DecisionApproved); err != nil {
		return err
	}
	return f.awaitSoak(ctx, Defaulted)
}

// awaitDeferral waits until a policy has recorded the deferral of its cluster.
func (f *Fleet) awaitDeferral(ctx context.Context, name string) error {
	if err := poll(ctx, func() bool { return len(f.Deferrals(ctx, name)) > 0 }); err != nil {
		return fmt.Errorf("waiting for status.deferrals: %w", err)
	}
	return nil
}

// Deferrals returns status.deferrals of a policy. It is empty if the policy cannot be read.
func (f *Fleet) Deferrals(ctx context.Context, name string) []fleetv1.DeferralGroup {
	var p fleetv1.RolloutPolicy
	if err := f.Hub.Client.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: name}, &p); err != nil {
		return nil
	}
	return p.Status.Deferrals
}
