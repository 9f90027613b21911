// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package calendar writes the status of MaintenanceCalendars: whether they are valid, whether they are open and when
// they open next. It decides nothing: rollouts read calendars themselves (invariant "Windows before each start").
package calendar

import (
	"cmp"
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy/window"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=maintenancecalendars,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=maintenancecalendars/status,verbs=patch

// Reconciler writes the status of MaintenanceCalendars.
type Reconciler struct {
	// Hub reads from the cache.
	Hub   client.Client
	Clock clock.PassiveClock
}

// Reconcile updates the status, and requeues for when the calendar opens or closes.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	cal := &fleetv1.MaintenanceCalendar{}
	if err := r.Hub.Get(ctx, req.NamespacedName, cal); err != nil || !cal.DeletionTimestamp.IsZero() {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	zones, err := r.timeZones(ctx, cal)
	if err != nil {
		return reconcile.Result{}, err
	}
	now := r.Clock.Now()
	status, next := outcome.Calendar(cal, compile(cal, zones), warnings(cal, zones), now)
	if _, err := kube.WriteStatus(ctx, r.Hub, cal, &cal.Status, status); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	return reconcile.Result{RequeueAfter: kube.ResyncUntil(r.Clock, next, now)}, nil
}

// timeZones returns the time zone of a calendar, or those of its clusters with timeZoneFrom: Cluster.
func (r *Reconciler) timeZones(ctx context.Context, cal *fleetv1.MaintenanceCalendar) ([]string, error) {
	if cal.Spec.TimeZoneFrom != fleetv1.TimeZoneFromCluster {
		return []string{cmp.Or(model.WindowSpec(&cal.Spec, "").TimeZone, time.UTC.String())}, nil
	}
	objects, err := load.Snapshot(ctx, r.Hub, cal.Namespace, "", model.KindWorkloadCluster|model.KindManagementCluster)
	if err != nil {
		return nil, err
	}
	byName := model.ByName(objects.ManagementClusters)
	selector := labels.Everything()
	if s, err := metav1.LabelSelectorAsSelector(cal.Spec.ClusterSelector); err == nil && cal.Spec.ClusterSelector != nil {
		selector = s
	}
	var zones []string
	for _, wc := range objects.WorkloadClusters {
		zone := model.Zone(wc, byName[wc.Spec.ManagementCluster])
		if zone != "" && selector.Matches(labels.Set(wc.Labels)) {
			zones = append(zones, zone)
		}
	}
	slices.Sort(zones)
	return slices.Compact(zones), nil
}

// compile compiles a calendar for each of its time zones.
func compile(cal *fleetv1.MaintenanceCalendar, zones []string) []outcome.Hours {
	var noCache *model.Calendars // The status is written too rarely to need a cache.
	list := make([]outcome.Hours, 0, len(zones))
	for _, zone := range zones {
		h := outcome.Hours{Zone: zone}
		h.Calendar, h.Err = noCache.Compile(cal, zone)
		list = append(list, h)
	}
	if len(zones) == 0 { // An invalid calendar is invalid in any time zone.
		if _, err := noCache.Compile(cal, time.UTC.String()); err != nil {
			list = append(list, outcome.Hours{Err: err})
		}
	}
	return list
}

// warnings returns the warnings about a valid calendar.
func warnings(cal *fleetv1.MaintenanceCalendar, zones []string) error {
	zone := time.UTC.String()
	if len(zones) > 0 {
		zone = zones[0]
	}
	_, found, err := window.Compile(model.WindowSpec(&cal.Spec, zone))
	if err != nil || len(found) == 0 {
		return nil //nolint:nilerr // compile returns the error
	}
	for i := range found {
		found[i].Field = "spec." + found[i].Field
	}
	return found
}
