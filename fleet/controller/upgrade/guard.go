// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// A cluster can change after it was planned. The plan takes eu-1 from v1.35.4 to v1.35.9, and its owner installs v1.35.10 just before its
// turn. The cache may not show that yet, so the hub reads the cluster again directly before each node group gets its target, and repeats
// the version checks and the search for obstacles.

// applyGuarded is apply, unless the step gives a node group its target and the current versions no longer allow that.
func (r *Reconciler) applyGuarded(ctx context.Context, step cluster.Step, s *clusterSnapshot) (result reconcile.Result, refused bool, err error) {
	if step.Action != cluster.GrantOwner {
		return r.apply(ctx, step, s)
	}
	state, err := s.readUncached(ctx)
	if err != nil {
		return reconcile.Result{}, true, err
	}
	current := s.observeAgain(state)
	if err := current.findObstacle(ctx, r.Hub, r.Clock.Now()); err != nil {
		return reconcile.Result{}, true, err
	}
	if why := current.Observation.Guard(step.Group, r.Clock.Now()); why != "" {
		log.FromContext(ctx).Info("the cluster has changed since the decision", "change", why)
		return reconcile.Result{RequeueAfter: retryDelay}, true, nil
	}
	return r.apply(ctx, step, s)
}

// readUncached reads the cluster as it is now. The resourceVersion of a write covers only the object that is written, not its
// machines or the other node groups.
func (s *clusterSnapshot) readUncached(ctx context.Context) (workload.ClusterState, error) {
	key, object := s.State.Cluster.Key(), capi.Object(s.Writer.Kinds.Cluster)
	if err := s.Writer.Live.Get(ctx, key, object); err != nil {
		return workload.ClusterState{}, fmt.Errorf("reading cluster %s: %w", key, err)
	}
	state, err := workload.Read(ctx, s.Writer.Live, s.Writer.Kinds, capi.ParseCluster(object))
	if err != nil {
		return workload.ClusterState{}, err
	}
	state.MachinePoolsUnread = s.State.MachinePoolsUnread
	return state, nil
}

// awaitIntent returns a delay if a step would start a node group with an intent that may be older than a stop. After a restart, that
// includes all stops from while the hub was down.
func awaitIntent(ctx context.Context, hub client.Reader, current func(context.Context, client.ObjectKey) bool, cu *fleetv1.ClusterUpgrade, step cluster.Step) time.Duration {
	if step.Action != cluster.GrantOwner || current == nil {
		return 0
	}
	latest := &fleetv1.ClusterUpgrade{}
	if current(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.Rollout.Name}) &&
		hub.Get(ctx, client.ObjectKeyFromObject(cu), latest) == nil && latest.Spec.Intent == cu.Spec.Intent {
		return 0
	}
	return retryDelay
}
