// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
)

// A scenario with the policy Recovered has two rollouts to GoodPatch in Provider, whose plans automatic recovery has changed. Only a
// release that plans the wave "recovery" and stand-ins for canaries can record it.
const (
	// Recovered has a superseded rollout, in which Broken has failed. Its successor has all approvals, and has started the control
	// plane of Broken in the wave "recovery". Canary and Production follow in their own waves.
	Recovered  = "recovered"
	Broken     = "broken"
	Canary     = "canary"
	Production = "production"

	// Substituted has StandIn in place of a missing canary. That wave waits for its approval, and the wave of Trailing is approved.
	Substituted = "substituted"
	StandIn     = "stand-in"
	Trailing    = "trailing"

	// GoodPatch is of the next minor version, because the Canonical provider replaces no machine for a patch alone.
	GoodPatch = "v1.34.2"
	badPatch  = "v1.34.1"
)

// createForRecovery creates the clusters of Recovered and Substituted.
func (f *Fleet) createForRecovery(ctx context.Context) error {
	for _, cluster := range []string{Broken, Canary, Production, StandIn, Trailing} {
		if err := f.createReplaceable(ctx, cluster); err != nil {
			return err
		}
	}
	return nil
}

// startRecovery brings the rollouts of Recovered and Substituted to the state that is recorded.
func (f *Fleet) startRecovery(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Recovered) {
		return nil
	}
	if err := f.decide(ctx, Substituted, "rest", "approver", fleetv1.DecisionApproved); err != nil {
		return err
	}
	if err := f.revertVersion(ctx, Recovered, Broken, badPatch); err != nil {
		return err
	}
	if err := f.publishGoodPatch(ctx); err != nil {
		return err
	}
	for _, wave := range []string{"recovery", "rest"} {
		if err := f.decide(ctx, Recovered, wave, "approver", fleetv1.DecisionApproved); err != nil {
			return err
		}
	}
	return f.awaitControlPlane(ctx, Broken, GoodPatch)
}

// revertVersion reverts the new version of a cluster as its cluster owner, and waits until that failure has halted the rollout.
func (f *Fleet) revertVersion(ctx context.Context, policy, cluster, version string) error {
	if err := f.awaitControlPlane(ctx, cluster, version); err != nil {
		return err
	}
	// The guard of a registration refuses a lower version without this annotation.
	const revert = `{"metadata":{"annotations":{"` + fleetv1.AllowVersionAnnotation + `":%[1]q}},"spec":{"version":%[1]q}}`
	if err := f.patch(ctx, build.ControlPlaneGVK(), cluster+"-cp", revert, clusterSpec(cluster).Version()); err != nil {
		return err
	}
	if err := poll(ctx, func() bool { return f.Rollout(ctx, policy).Status.Phase == fleetv1.RolloutHalted }); err != nil {
		return fmt.Errorf("waiting for the rollout of %s to halt: %w", policy, err)
	}
	return nil
}

// publishGoodPatch adds GoodPatch to the catalog of Recovered, and waits for its Rollout.
func (f *Fleet) publishGoodPatch(ctx context.Context) error {
	if err := f.publish(ctx, "patches", fleetv1.ListedVersion{Version: GoodPatch}); err != nil {
		return err
	}
	if err := poll(ctx, func() bool { return f.Rollout(ctx, Recovered).Spec.Target.Version == GoodPatch }); err != nil {
		return fmt.Errorf("waiting for the rollout of %s: %w", GoodPatch, err)
	}
	return nil
}
