// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package calendar

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/watchdog"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
)

// Setup adds the controller to the manager of the hub.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	calendars := handler.EnqueueRequestsFromMapFunc(r.withClusterZones)
	return objects.NewController(mgr, "maintenancecalendar", "calendar", 1).
		For(&fleetv1.MaintenanceCalendar{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&fleetv1.WorkloadCluster{}, calendars, builder.WithPredicates(changed(zoneOfCluster))).
		Watches(&fleetv1.ManagementCluster{}, calendars, builder.WithPredicates(changed(zoneOfMember))).
		Complete(watchdog.Track("calendar", r))
}

// changed ignores updates that do not change the time zone.
func changed(zone func(client.Object) string) predicate.Predicate {
	return predicate.Funcs{
		UpdateFunc: func(e event.UpdateEvent) bool { return zone(e.ObjectOld) != zone(e.ObjectNew) },
	}
}

func zoneOfCluster(o client.Object) string {
	if wc, ok := o.(*fleetv1.WorkloadCluster); ok {
		return wc.Status.TimeZone
	}
	return ""
}

func zoneOfMember(o client.Object) string { return o.GetAnnotations()[fleetv1.TimeZoneAnnotation] }

// withClusterZones returns the calendars with timeZoneFrom: Cluster.
func (r *Reconciler) withClusterZones(ctx context.Context, o client.Object) []reconcile.Request {
	return objects.Requests(ctx, r.Hub, o.GetNamespace(), func(cal *fleetv1.MaintenanceCalendar) bool {
		return cal.Spec.TimeZoneFrom == fleetv1.TimeZoneFromCluster
	})
}
