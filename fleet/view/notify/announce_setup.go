// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// settleTime lets the other controllers finish their reaction to a change, such as the plan and the predictions of a new Rollout.
const settleTime = 3 * time.Second

// Setup adds the controller to the hub's manager.
func (r *Announcer) Setup(mgr ctrl.Manager) error {
	return kube.NewController(mgr, "announcement", "fleet", 1, r.Watches()).Complete(process.Track("announcement", r))
}

// Watches returns the watches of the controller: everything that decides when a cluster is upgraded next.
func (r *Announcer) Watches() (watches []kube.Watch[reconcile.Request]) {
	for _, kind := range []client.Object{
		&fleetv1.RolloutPolicy{}, &fleetv1.Rollout{}, &fleetv1.ClusterUpgrade{}, &fleetv1.WorkloadCluster{}, &fleetv1.MaintenanceCalendar{}, &fleetv1.Freeze{},
	} {
		watches = append(watches, kube.Watch[reconcile.Request]{Kind: kind, Requests: r.affectedNamespaces, Delay: settleTime})
	}
	return watches
}

// affectedNamespaces returns a request for the namespace of an object. A Freeze of the hub's own namespace also reaches each one with a policy.
func (r *Announcer) affectedNamespaces(ctx context.Context, o client.Object) []reconcile.Request {
	requests := []reconcile.Request{{Namespace: o.GetNamespace()}}
	if _, isFreeze := o.(*fleetv1.Freeze); isFreeze && o.GetNamespace() == r.HubNamespace {
		policies, _ := kube.Shared[fleetv1.RolloutPolicy](ctx, r.Hub, "") // A cached read fails only when the hub stops.
		for _, p := range policies {
			requests = append(requests, reconcile.Request{Namespace: p.Namespace})
		}
	}
	return requests
}
