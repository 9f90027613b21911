// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/check/runs"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// readChecks reads Checks and CheckRuns if the rollout has checks.
func (r *Reconciler) readChecks(ctx context.Context, h *observe.Hub) (err error) {
	if len(h.CheckRules()) == 0 {
		return nil
	}
	if h.Checks, err = objects.Shared[fleetv1.Check](ctx, r.Hub, h.Rollout.Namespace); err != nil {
		return err
	}
	h.CheckRuns, err = objects.Shared[fleetv1.CheckRun](ctx, r.Hub, h.Rollout.Namespace)
	return err
}

// storeChecks copies the checks of the policy into the status, where the controller of upgrades reads them. That comes before any
// decision, so no cluster starts without them. It reports whether they had changed.
func (r *Reconciler) storeChecks(ctx context.Context, h observe.Hub) (bool, error) {
	if equality.Semantic.DeepEqual(h.CheckRules(), h.Rollout.Status.Checks) {
		return false, nil
	}
	status := *h.Rollout.Status.DeepCopy()
	status.Checks = h.CheckRules()
	return true, r.writeStatus(ctx, h.Rollout.DeepCopy(), status)
}

// requestChecks asks for the runs that a decision waits for, and stops the others.
func (r *Reconciler) requestChecks(ctx context.Context, h observe.Hub, d policy.Decision) error {
	existing := slices.DeleteFunc(slices.Clone(h.CheckRuns), func(run *fleetv1.CheckRun) bool {
		return run.Spec.Rollout == nil || run.Spec.Rollout.UID != h.Rollout.UID || runs.IsOfUpgrade(run)
	})
	return runs.Sync(ctx, r.Hub, observe.RequestedRuns(h, d), existing)
}

func rolloutOfRun(_ context.Context, run *fleetv1.CheckRun) []reconcile.Request {
	if run.Spec.Rollout == nil || runs.IsOfUpgrade(run) {
		return nil
	}
	return []reconcile.Request{request(run.Namespace, run.Spec.Rollout.Name)}
}
