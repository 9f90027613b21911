// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// startRollbacks creates a Rollout for each cluster that returns to its previous image. One that a stale cache has caused ends
// before it has a plan.
func (r *PolicyReconciler) startRollbacks(ctx context.Context, p *fleetv1.RolloutPolicy, due []fleetv1.RolloutSpec) error {
	for _, spec := range due {
		if _, err := createRollout(ctx, r.Hub, p, spec); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	return nil
}

// markRolledBack ends the attempt of an upgrade before its rollback changes the cluster. Otherwise a retry or a soak could pass with
// the previous image. Until then, the cluster may still recover, and the rollback is no evidence.
func (w writer) markRolledBack(ctx context.Context, h model.Hub, d policy.Decision, now time.Time) error {
	undone := h.UndoneUpgrade()
	if undone == nil || undone.Spec.RolledBackBy == h.Rollout.Name {
		return nil
	}
	starts := func(cu *fleetv1.ClusterUpgrade) bool {
		return intentAfter(cu, d) == policy.Run && !awaitsChecksBefore(h, cu, now)
	}
	// An upgrade that has not ended keeps its claim until this write, so the rollback could not start first.
	holdsCluster := undone.Status.EndedAt == nil && undone.Status.Claimed && d.Phase == policy.PhaseProgressing
	if !holdsCluster && !slices.ContainsFunc(model.OwnUpgrades(h), starts) {
		return nil
	}
	spec := undone.Spec
	spec.RolledBackBy = h.Rollout.Name
	return w.writeSpecs(ctx, []desiredSpec{{undone, spec}})
}

func intentAfter(cu *fleetv1.ClusterUpgrade, d policy.Decision) policy.Intent {
	for _, change := range d.Intents {
		if change.ID == cu.Name {
			return change.Intent
		}
	}
	return policy.Intent(cu.Spec.Intent)
}

// awaitsChecksBefore reports whether a BeforeCluster check of the policy has not passed.
func awaitsChecksBefore(h model.Hub, cu *fleetv1.ClusterUpgrade, now time.Time) bool {
	checks := h.RolloutChecks()
	return slices.ContainsFunc(checks.OfUpgrade(cu, now), func(run *fleetv1.CheckRun) bool {
		return run.Spec.At == fleetv1.BeforeCluster && !run.Spec.RecordsBaseline && checks.State(run, cu.Path()).Result != policy.CheckPassed
	})
}
