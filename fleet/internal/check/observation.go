// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"cmp"
	"context"
	"errors"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// isObserved reports whether the clusters of a run's Rollout are still observed for the policies that follow.
func isObserved(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun) (bool, error) {
	if run.Spec.Rollout == nil {
		return false, nil
	}
	ro := &fleetv1.Rollout{}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.Rollout.Name}, ro); err != nil {
		return false, client.IgnoreNotFound(err)
	}
	policies, err := objects.List[fleetv1.RolloutPolicy](ctx, hub, client.InNamespace(run.Namespace), client.UnsafeDisableDeepCopy)
	name := ro.Spec.Policy.Name
	return observe.IsObserved(ro, observe.ByName(policies)[name], observe.Followers(name, policies)), err
}

// observationDemand is demandFor for a run that observes a cluster.
func observationDemand(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun) (demand, error) {
	if observed, err := isObserved(ctx, hub, run); !observed || run.Spec.Stopped {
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
