// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy/plan"
)

// behindInterval is how often the clusters that are behind are counted. Counting on every cluster change would be too
// expensive.
const behindInterval = time.Minute

// behind returns the clusters that the newest Rollout of a policy leaves behind, or nil while it has no plan.
func (r *PolicyReconciler) behind(ctx context.Context, p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) (*fleetv1.ClustersBehind, error) {
	if ro.Status.Plan == nil {
		return nil, nil //nolint:nilnil // not known yet
	}
	inv, err := inventory(ctx, r.Hub, p.Namespace)
	h := observe.Hub{Rollout: ro, Policy: p}
	if err := cmp.Or(err, readAll(ctx, r.Hub, p.Namespace, &h.Upgrades)); err != nil {
		return nil, err
	}
	paths, err := observe.Behind(h, inv)
	return &fleetv1.ClustersBehind{Count: int32(len(paths)), Clusters: paths[:min(len(paths), 10)]}, err
}

// upgradeBehind creates the next Rollout for clusters that are behind, if the policy enables that and its newest
// Rollout has succeeded. It returns the newest Rollout.
func (r *PolicyReconciler) upgradeBehind(
	ctx context.Context, p *fleetv1.RolloutPolicy, last *fleetv1.Rollout,
) (*fleetv1.Rollout, error) {
	if !r.mayUpgradeBehind(p, last) {
		return last, nil
	}
	next := newRollout(p, last.Spec.Target, last.Spec.Number+1)
	next.Spec.Behind = true
	if needed, err := r.hasClustersBehind(ctx, p, next); err != nil || !needed {
		return last, err
	}
	live, err := r.readLive(ctx, p)
	if err != nil || numberOf(live) != last.Spec.Number {
		return last, client.IgnoreNotFound(err) // The newest Rollout is not in the cache yet.
	}
	return next, objects.Create(ctx, r.Hub, next)
}

func (r *PolicyReconciler) mayUpgradeBehind(p *fleetv1.RolloutPolicy, last *fleetv1.Rollout) bool {
	enabled := p.Spec.CatchUp != nil && p.Spec.CatchUp.Behind == fleetv1.BehindUpgrade && !p.Spec.Paused
	phase, ended := last.Status.Phase, last.Status.EndedAt
	succeeded := phase == fleetv1.RolloutSucceeded || phase == fleetv1.RolloutCompletedWithFailures
	return enabled && succeeded && ended != nil && r.Clock.Now().Sub(ended.Time) >= observe.BehindPause
}

// hasClustersBehind reports whether a Rollout for clusters that are behind would upgrade one.
func (r *PolicyReconciler) hasClustersBehind(ctx context.Context, p *fleetv1.RolloutPolicy, next *fleetv1.Rollout) (bool, error) {
	inv, err := inventory(ctx, r.Hub, p.Namespace)
	h := observe.Hub{Rollout: next, Policy: p}
	if err := cmp.Or(err, readAll(ctx, r.Hub, p.Namespace, &h.Upgrades), readAll(ctx, r.Hub, p.Namespace, &h.Rollouts)); err != nil {
		return false, err
	}
	in, err := observe.BehindInput(h, inv)
	if err != nil {
		return false, err
	}
	made, err := plan.Make(in)
	if _, is := errors.AsType[*plan.Error](err); is {
		return false, nil // No cluster can be planned at the moment.
	}
	return made.Patch+made.Minor > 0, err
}
