// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/release"
)

// mayBeObserved reports whether the cluster of a run is observed after its upgrade, or would be if its artifact failed.
func (r *Reconciler) mayBeObserved(ctx context.Context, run *fleetv1.CheckRun) (bool, error) {
	ro, p, err := policyOf(ctx, r.Hub, run)
	if p == nil || ro.IsRollback() {
		return false, err
	}
	siblings, err := RunsOfUpgrade(ctx, r.Hub, run.Namespace, run.Spec.ClusterUpgrade)
	if err != nil || slices.ContainsFunc(siblings, func(other *fleetv1.CheckRun) bool { return other.Spec.Observes && !other.Spec.Stopped }) {
		return true, err
	}
	cu := &fleetv1.ClusterUpgrade{}
	if err := r.Hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.ClusterUpgrade}, cu, client.UnsafeDisableDeepCopy); err != nil {
		return false, client.IgnoreNotFound(err)
	}
	if r.Clock.Since(fleetv1.Instant(cu.Status.EndedAt)) < release.ObservationPeriod {
		return true, nil
	}
	s, err := load.Snapshot(ctx, r.Hub, run.Namespace, "", model.KindPolicy|model.KindCatalog)
	return s.IsObserved(ro, p), err
}

// observationDemand returns whether a run that observes a cluster is still needed. It is obsolete once it is stopped, its policy is gone,
// or its Rollout has no checks.
func observationDemand(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun) (demand, error) {
	ro, p, err := policyOf(ctx, hub, run)
	if p == nil || run.Spec.Stopped || len(ro.Status.Checks) == 0 {
		return obsolete, err
	}
	return needed, nil
}

// checkReadOnly refuses to observe with a Check that has been edited into one with effects.
func (s subject) checkReadOnly() error {
	if s.run.Spec.Observes && !s.spec.IsReadOnly() {
		return errors.New("a Job or a webhook cannot observe a cluster")
	}
	return nil
}

// asObservation corrects the next status of a run if it observes a cluster. It has no final result, and a restart of the hub is
// no recovery. A user's run has no Rollout, and always ends.
func asObservation(run *fleetv1.CheckRun, next fleetv1.CheckRunStatus) fleetv1.CheckRunStatus {
	if !run.Spec.Observes || run.Spec.Rollout == nil {
		return next
	}
	next.Done = false
	if run.Status.Result == next.Result {
		next.Since = cmp.Or(run.Status.Since, next.Since)
	}
	return next
}
