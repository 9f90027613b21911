// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"time"

	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// settleTime lets the other controllers finish their reaction to a change, such as the plan and the predictions of a new Rollout.
const settleTime = 3 * time.Second

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// Setup adds the controller to the hub's manager. A Freeze of the hub's own namespace reaches the others through their policies.
func (r *Announcer) Setup(mgr ctrl.Manager) error {
	enqueue := func(ctx context.Context, o client.Object, q queue) {
		namespaces := []string{o.GetNamespace()}
		if _, isFreeze := o.(*fleetv1.Freeze); isFreeze && o.GetNamespace() == r.HubNamespace {
			policies, _ := kube.Shared[fleetv1.RolloutPolicy](ctx, r.Hub, "") // A cached read fails only when the hub stops.
			for _, p := range policies {
				namespaces = append(namespaces, p.Namespace)
			}
		}
		for _, namespace := range namespaces {
			q.AddAfter(reconcile.Request{Namespace: namespace}, settleTime)
		}
	}
	later := handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q queue) { enqueue(ctx, e.Object, q) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) { enqueue(ctx, e.ObjectNew, q) },
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q queue) { enqueue(ctx, e.Object, q) },
	}
	b := kube.NewController(mgr, "announcement", "fleet", 1)
	for _, kind := range []client.Object{
		&fleetv1.RolloutPolicy{}, &fleetv1.Rollout{}, &fleetv1.ClusterUpgrade{}, &fleetv1.WorkloadCluster{}, &fleetv1.MaintenanceCalendar{}, &fleetv1.Freeze{},
	} {
		b = b.Watches(kind, later)
	}
	return b.Complete(process.Track("announcement", r))
}
