// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package calendar

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// Setup adds the controller to the manager of the hub.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	calendars := handler.EnqueueRequestsFromMapFunc(r.withClusterZones)
	return kube.NewController(mgr, "maintenancecalendar", "calendar", 1).
		For(&fleetv1.MaintenanceCalendar{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&fleetv1.WorkloadCluster{}, calendars, builder.WithPredicates(kube.Changed(clusterZoneChanged))).
		Watches(&fleetv1.ManagementCluster{}, calendars, builder.WithPredicates(kube.Changed(memberZoneChanged))).
		Complete(process.Track("calendar", r))
}

func clusterZoneChanged(before, after *fleetv1.WorkloadCluster) bool {
	return before.Status.TimeZone != after.Status.TimeZone
}

func memberZoneChanged(before, after *fleetv1.ManagementCluster) bool {
	return before.Annotations[fleetv1.TimeZoneAnnotation] != after.Annotations[fleetv1.TimeZoneAnnotation]
}

// withClusterZones returns the calendars with timeZoneFrom: Cluster.
func (r *Reconciler) withClusterZones(ctx context.Context, o client.Object) []reconcile.Request {
	return kube.Requests(ctx, r.Hub, o.GetNamespace(), func(cal *fleetv1.MaintenanceCalendar) bool {
		return cal.Spec.TimeZoneFrom == fleetv1.TimeZoneFromCluster
	})
}
