// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rolloutrecords,verbs=get;list;watch;delete
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rollouts,verbs=get;list;watch;delete
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rolloutpolicies,verbs=get;list;watch

// GarbageCollector deletes the Rollouts of a policy beyond its historyLimit, and old records. It needs only the metadata of records.
type GarbageCollector struct {
	// Hub is the hub's cached client.
	Hub   client.Client
	Clock clock.PassiveClock
	// KeepRecords is how long a record is kept.
	KeepRecords time.Duration
}

// Reconcile deletes the surplus Rollouts and expired records of all policies, current or deleted, with the requested
// name.
func (k *GarbageCollector) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	p := &fleetv1.RolloutPolicy{}
	if err := k.Hub.Get(ctx, req.NamespacedName, p); client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, err
	}
	limit := int(ptr.Deref(p.Spec.HistoryLimit, fleetv1.DefaultHistoryLimit))
	mine := []client.ListOption{client.InNamespace(req.Namespace), client.MatchingLabels{model.PolicyLabel: req.Name}}
	rollouts, err := kube.List[fleetv1.Rollout](ctx, k.Hub, mine...)
	if err != nil {
		return reconcile.Result{}, err
	}
	records := &metav1.PartialObjectMetadataList{}
	records.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("RolloutRecordList"))
	if err := k.Hub.List(ctx, records, mine...); err != nil {
		return reconcile.Result{}, fmt.Errorf("listing RolloutRecord objects: %w", err)
	}
	now := k.Clock.Now()
	expired, next := ExpiredRecords(records.Items, rollouts, k.KeepRecords, now)
	old := make([]*fleetv1.RolloutRecord, 0, len(expired))
	for _, r := range expired {
		old = append(old, &fleetv1.RolloutRecord{ObjectMeta: r.ObjectMeta})
	}
	err = kube.Join(
		kube.Delete(ctx, k.Hub, SurplusRollouts(rollouts, records.Items, limit)...),
		kube.Delete(ctx, k.Hub, old...),
	)
	return reconcile.Result{RequeueAfter: kube.RequeueAt(next, now)}, err
}

// Setup adds the controller to the hub's manager.
func (k *GarbageCollector) Setup(mgr ctrl.Manager) error {
	return kube.NewController(mgr, "record", "policy", 1, k.Watches()).Complete(k)
}

// Watches returns the watches of the controller: policies, their Rollouts that have ended, and the metadata of their records.
func (k *GarbageCollector) Watches() []kube.Watch[reconcile.Request] {
	ofPolicy := referenced(func(o client.Object) string { return o.GetLabels()[model.PolicyLabel] })
	ended := predicate.NewPredicateFuncs(func(o client.Object) bool { return !isOpen(o.(*fleetv1.Rollout)) })
	record := &metav1.PartialObjectMetadata{}
	record.SetGroupVersionKind(fleetv1.GroupVersion.WithKind("RolloutRecord"))
	return []kube.Watch[reconcile.Request]{
		{Kind: &fleetv1.RolloutPolicy{}, Requests: kube.Itself, Only: predicate.GenerationChangedPredicate{}},
		{Kind: &fleetv1.Rollout{}, Requests: ofPolicy, Only: ended},
		{Kind: record, Requests: ofPolicy},
	}
}
