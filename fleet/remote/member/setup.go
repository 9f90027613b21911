// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// clusterIDField indexes ManagementClusters, to find those for the same cluster.
const clusterIDField = "status.clusterID"

// Setup adds the controller to the hub's manager. It has a worker for each management cluster, so that none waits
// for others that are unreachable.
func (r *Reconciler) Setup(ctx context.Context, mgr ctrl.Manager) error {
	const maxMembers = 1000
	err := kube.Index(ctx, mgr.GetFieldIndexer(), clusterIDField, func(mc *fleetv1.ManagementCluster) string { return mc.Status.ClusterID })
	if err != nil {
		return err
	}
	watches := []kube.Watch[reconcile.Request]{
		{Kind: &fleetv1.ManagementCluster{}, Requests: kube.Itself, Only: predicate.GenerationChangedPredicate{}},
	}
	return kube.NewController(mgr, "managementcluster", "member", maxMembers, watches).Complete(process.Track("managementcluster", r))
}
