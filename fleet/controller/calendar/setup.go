// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package calendar

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// Setup adds the controller to the manager of the hub.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	return kube.NewController(mgr, "maintenancecalendar", "calendar", 1, r.Watches()).Complete(process.Track("calendar", r))
}

// Watches returns the watches of the controller: calendars, and the time zones of clusters.
func (r *Reconciler) Watches() []kube.Watch[reconcile.Request] {
	return []kube.Watch[reconcile.Request]{
		{Kind: &fleetv1.MaintenanceCalendar{}, Requests: kube.Itself, Only: predicate.GenerationChangedPredicate{}},
		{Kind: &fleetv1.WorkloadCluster{}, Requests: r.withClusterZones, Only: kube.Changed(clusterZoneChanged)},
		{Kind: &fleetv1.ManagementCluster{}, Requests: r.withClusterZones, Only: kube.Changed(memberZoneChanged)},
	}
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
