// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package freeze writes the status of Freezes: whether they are in force, until when, and how many clusters they cover.
// It stops nothing: rollouts read Freezes themselves.
package freeze

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/ratelimit"
	"github.com/windlass-dev/windlass/fleet/report"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=freezes;rollouts;clusterupgrades;workloadclusters,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=freezes/status,verbs=patch

// Reconciler writes the status of Freezes.
type Reconciler struct {
	// Hub reads from the cache.
	Hub   client.Client
	Clock clock.PassiveClock
	// RateLimit of status writes.
	RateLimit *ratelimit.Limiter[types.UID]
	// HubNamespace is the namespace of the hub, in which a Freeze covers clusters of all namespaces. If it is empty,
	// no Freeze does.
	HubNamespace string
}

// Reconcile updates the status, and does so again when the Freeze begins or ends.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	fz := &fleetv1.Freeze{}
	if err := r.Hub.Get(ctx, req.NamespacedName, fz); err != nil || !fz.DeletionTimestamp.IsZero() {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if wait := r.RateLimit.Wait(fz.UID); wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	count, err := r.countClusters(ctx, fz)
	if err != nil {
		return reconcile.Result{}, err
	}
	from, until := observe.FreezeSpan(&fz.Spec)
	now := r.Clock.Now()
	status, next := report.Freeze(fz, report.ObservedFreeze{
		From: from, Until: until, Unreadable: observe.FreezeUnreadable(&fz.Spec), Clusters: count,
	}, now)
	wrote, err := objects.WriteStatus(ctx, r.Hub, fz, &fz.Status, status)
	if err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if wrote {
		r.RateLimit.Wrote(fz.UID)
	}
	return reconcile.Result{RequeueAfter: ratelimit.RequeueAt(next, now)}, nil
}

// countClusters returns how many clusters a Freeze covers.
func (r *Reconciler) countClusters(ctx context.Context, fz *fleetv1.Freeze) (int, error) {
	namespace := fz.Namespace
	if namespace == r.HubNamespace {
		namespace = metav1.NamespaceAll
	}
	clusters, err := objects.Shared[fleetv1.WorkloadCluster](ctx, r.Hub, namespace)
	if err != nil {
		return 0, err
	}
	var byPolicy map[string]map[types.UID]bool
	if len(fz.Spec.Scope.Policies) > 0 {
		if byPolicy, err = r.clustersByPolicy(ctx, namespace); err != nil {
			return 0, err
		}
	}
	return observe.Frozen(&fz.Spec, clusters, byPolicy), nil
}

// clustersByPolicy returns the clusters of rollouts that have not ended, by the name of their policy.
func (r *Reconciler) clustersByPolicy(ctx context.Context, namespace string) (map[string]map[types.UID]bool, error) {
	rollouts, err := objects.Shared[fleetv1.Rollout](ctx, r.Hub, namespace)
	if err != nil {
		return nil, err
	}
	policies := map[types.UID]string{}
	for _, ro := range rollouts {
		if !report.Ended(ro.Status.Phase) {
			policies[ro.UID] = ro.Spec.Policy.Name
		}
	}
	upgrades, err := objects.Shared[fleetv1.ClusterUpgrade](ctx, r.Hub, namespace)
	if err != nil {
		return nil, err
	}
	clusters := map[string]map[types.UID]bool{}
	for _, cu := range upgrades {
		policy, found := policies[cu.Spec.Rollout.UID]
		if !found || cu.Spec.Ineligible != nil {
			continue
		}
		if clusters[policy] == nil {
			clusters[policy] = map[types.UID]bool{}
		}
		clusters[policy][cu.Spec.WorkloadCluster.UID] = true
	}
	return clusters, nil
}
