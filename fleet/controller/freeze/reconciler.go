// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package freeze writes the status of Freezes: whether they are in force, until when, and how many clusters they cover.
// It announces their changes with events. It stops nothing: rollouts read Freezes themselves.
package freeze

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=freezes;rollouts;clusterupgrades;workloadclusters,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=freezes/status,verbs=patch

// Reconciler writes the status of Freezes.
type Reconciler struct {
	// Hub reads from the cache.
	Hub   client.Client
	Clock clock.PassiveClock
	// RateLimit limits status writes.
	RateLimit *kube.WriteLimiter[types.UID]
	// HubNamespace is the namespace of the hub, in which a Freeze covers clusters of all namespaces. If it is empty,
	// no Freeze does.
	HubNamespace string
	// Current reports whether a Rollout has reacted to all Freezes. If it is nil, every Rollout counts as current.
	Current func(context.Context, types.NamespacedName) bool
	// Events may be nil.
	Events events.EventRecorder

	// announced has each Freeze as of its last reconcile. It needs no lock, since the controller has one worker.
	announced map[types.NamespacedName]*fleetv1.Freeze
}

// Reconcile updates the status, and requeues for when the Freeze starts or ends.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	fz := &fleetv1.Freeze{}
	err := r.Hub.Get(ctx, req.NamespacedName, fz)
	if apierrors.IsNotFound(err) {
		r.announceDeletion(ctx, req.NamespacedName)
	}
	if err != nil || !fz.DeletionTimestamp.IsZero() {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if wait := r.RateLimit.Wait(fz.UID); wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	count, err := r.countClusters(ctx, fz, r.namespaceOf(fz))
	if err != nil {
		return reconcile.Result{}, err
	}
	from, until := model.FreezeSpan(&fz.Spec)
	now := r.Clock.Now()
	o := outcome.ObservedFreeze{From: from, Until: until, Unreadable: model.FreezeUnreadable(&fz.Spec), Clusters: count}
	if !now.Before(from) && (until.IsZero() || now.Before(until)) {
		if o.NotHolding, o.Undecided, err = r.notHolding(ctx, fz); err != nil {
			return reconcile.Result{}, err
		}
	}
	status, next := outcome.Freeze(fz, o, now)
	switch {
	case o.Undecided, slices.ContainsFunc(o.NotHolding, isStopping):
		next = now.Add(kube.WriteInterval)
	case len(o.NotHolding) > 0:
		next = policy.Earlier(next, now.Add(gitInterval))
	}
	if err := r.store(ctx, fz, status); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	return reconcile.Result{RequeueAfter: kube.RequeueAt(next, now)}, nil
}

// store writes the status, and then announces what has changed.
func (r *Reconciler) store(ctx context.Context, fz *fleetv1.Freeze, status fleetv1.FreezeStatus) error {
	before := fz.DeepCopy()
	wrote, err := kube.WriteStatus(ctx, r.Hub, fz, &fz.Status, status)
	if err != nil {
		return err
	}
	if wrote {
		r.RateLimit.Wrote(fz.UID)
	}
	r.announce(ctx, before, fz)
	return nil
}

// notHolding returns the upgrades that a Freeze has not stopped, and whether a rollout has not reacted to it yet.
func (r *Reconciler) notHolding(ctx context.Context, fz *fleetv1.Freeze) (upgrades []*fleetv1.ClusterUpgrade, undecided bool, err error) {
	if fz.Spec.Effect == fleetv1.FreezeNoNewClusters {
		return nil, false, nil
	}
	s, err := load.Snapshot(ctx, r.Hub, r.namespaceOf(fz), "", model.KindRollout)
	if err != nil {
		return nil, false, err
	}
	// Check this before reading the upgrades, so that they include every start that was decided without the Freeze.
	confirmed := meta.FindStatusCondition(fz.Status.Conditions, fleetv1.HoldingCondition)
	if r.Current != nil && (confirmed == nil || confirmed.Status != metav1.ConditionTrue || confirmed.ObservedGeneration != fz.Generation) {
		undecided = slices.ContainsFunc(s.Rollouts, func(ro *fleetv1.Rollout) bool {
			return model.IsRunning(ro) && !r.Current(ctx, client.ObjectKeyFromObject(ro))
		})
	}
	err = load.Into(ctx, r.Hub, &s, model.KindClusterUpgrade|model.KindWorkloadCluster)
	return withOpenInGit(s.NotHolding(&fz.Spec), &fz.Spec, s), undecided, err
}

// namespaceOf returns the namespace whose clusters a Freeze may cover; empty for all.
func (r *Reconciler) namespaceOf(fz *fleetv1.Freeze) string {
	if fz.Namespace == r.HubNamespace {
		return metav1.NamespaceAll
	}
	return fz.Namespace
}

// countClusters returns how many clusters a Freeze covers in a namespace, which is empty for all.
func (r *Reconciler) countClusters(ctx context.Context, fz *fleetv1.Freeze, namespace string) (int, error) {
	kinds := model.KindWorkloadCluster
	if len(fz.Spec.Scope.Policies) > 0 {
		kinds |= model.KindRollout | model.KindClusterUpgrade
	}
	s, err := load.Snapshot(ctx, r.Hub, namespace, "", kinds)
	if err != nil {
		return 0, err
	}
	return model.Frozen(&fz.Spec, s.WorkloadClusters, clustersByPolicy(s)), nil
}

// clustersByPolicy returns the clusters of rollouts that have not ended, by the name of their policy.
func clustersByPolicy(s model.Snapshot) map[string]map[types.UID]bool {
	policies := map[types.UID]string{}
	for _, ro := range s.Rollouts {
		if !outcome.Ended(ro.Status.Phase) {
			policies[ro.UID] = ro.Spec.Policy.Name
		}
	}
	clusters := map[string]map[types.UID]bool{}
	for _, cu := range s.ClusterUpgrades {
		name, found := policies[cu.Spec.Rollout.UID]
		if !found || cu.Spec.Ineligible != nil {
			continue
		}
		if clusters[name] == nil {
			clusters[name] = map[types.UID]bool{}
		}
		clusters[name][cu.Spec.WorkloadCluster.UID] = true
	}
	return clusters
}
