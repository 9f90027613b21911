// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package freeze

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

// Setup adds the controller to the manager of the hub.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	return kube.NewController(mgr, "freeze", "freeze", 1, r.Watches()).Complete(process.Track("freeze", r))
}

// Watches returns the watches of the controller: Freezes, and the clusters and upgrades that they may cover.
func (r *Reconciler) Watches() []kube.Watch[reconcile.Request] {
	return []kube.Watch[reconcile.Request]{
		{Kind: &fleetv1.Freeze{}, Requests: kube.Itself, Only: predicate.GenerationChangedPredicate{}},
		{Kind: &fleetv1.WorkloadCluster{}, Requests: r.freezesFor, Only: predicate.LabelChangedPredicate{}},
		{Kind: &fleetv1.Rollout{}, Requests: r.freezesFor, Only: kube.Changed(clustersChanged)},
		{Kind: &fleetv1.ClusterUpgrade{}, Requests: r.freezesFor, Only: stoppedChanged()},
	}
}

// clustersChanged reports whether a Rollout has other clusters than before, or has ended.
func clustersChanged(before, after *fleetv1.Rollout) bool {
	return before.Status.Total != after.Status.Total ||
		outcome.Ended(before.Status.Phase) != outcome.Ended(after.Status.Phase)
}

// freezesFor returns the Freezes that may cover a cluster or a rollout.
func (r *Reconciler) freezesFor(ctx context.Context, o client.Object) []reconcile.Request {
	every := func(*fleetv1.Freeze) bool { return true }
	requests := kube.Requests(ctx, r.Hub, o.GetNamespace(), every)
	if r.HubNamespace != "" && r.HubNamespace != o.GetNamespace() {
		requests = append(requests, kube.Requests(ctx, r.Hub, r.HubNamespace, every)...)
	}
	return requests
}

// stoppedChanged passes updates of upgrades that are no longer known to be stopped, or whose state in Git has changed.
func stoppedChanged() predicate.Predicate {
	return predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false }, DeleteFunc: func(event.DeleteEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool {
			before, is := e.ObjectOld.(*fleetv1.ClusterUpgrade)
			after, too := e.ObjectNew.(*fleetv1.ClusterUpgrade)
			if !is || !too {
				return false
			}
			return before.Status.Stopped && !after.Status.Stopped || outcome.OpenInGit(before) != outcome.OpenInGit(after)
		},
	}
}
