// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package approval

import (
	"context"
	"slices"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/fields"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// CacheOptions limits the cache to the admission policy and binding that Authors reads, since the hub has no RBAC
// permission to read others.
func CacheOptions() map[client.Object]cache.ByObject {
	own := cache.ByObject{Field: fields.OneTermEqualSelector("metadata.name", AdmissionPolicy)}
	return map[client.Object]cache.ByObject{
		&admissionv1.ValidatingAdmissionPolicy{}:        own,
		&admissionv1.ValidatingAdmissionPolicyBinding{}: own,
	}
}

// Setup adds the controller to the manager of the hub.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	return kube.NewController(mgr, "approval", "approval", 1, r.Watches()).Complete(process.Track("approval", r))
}

// Watches returns the watches of the controller: Approvals, the plans that they are for, and what verifies their authors.
func (r *Reconciler) Watches() []kube.Watch[reconcile.Request] {
	edited := predicate.GenerationChangedPredicate{}
	return []kube.Watch[reconcile.Request]{
		{Kind: &fleetv1.Approval{}, Requests: kube.Itself, Only: edited},
		{Kind: &fleetv1.Approval{}, Requests: kube.Map(r.ofSameRollout), Only: edited},
		{Kind: &fleetv1.Rollout{}, Requests: r.ofRollout, Only: kube.Changed(planChanged)},
		{Kind: &fleetv1.RolloutPolicy{}, Requests: r.allInNamespace, Only: edited},
		{Kind: &admissionv1.ValidatingAdmissionPolicy{}, Requests: r.allInNamespace},
		{Kind: &admissionv1.ValidatingAdmissionPolicyBinding{}, Requests: r.allInNamespace},
	}
}

// planChanged reports whether a Rollout has another plan than before, or other requesters, rejections or waves that need approvals.
func planChanged(before, after *fleetv1.Rollout) bool {
	b, a := &before.Status, &after.Status
	return b.Digest != a.Digest || b.Settings != a.Settings || (b.Plan == nil) != (a.Plan == nil) ||
		!slices.Equal(b.RequestedBy, a.RequestedBy) ||
		!slices.EqualFunc(b.Waves, a.Waves, func(x, y fleetv1.WaveStatus) bool {
			return x.Name == y.Name && (x.Approvals == nil) == (y.Approvals == nil) && slices.Equal(x.Rejections, y.Rejections)
		})
}

func (r *Reconciler) ofRollout(ctx context.Context, o client.Object) []reconcile.Request {
	return r.requests(ctx, o.GetNamespace(), o.GetName())
}

// ofSameRollout returns the Approvals of the same Rollout, since creating or deleting one can change whether another is
// replaced.
func (r *Reconciler) ofSameRollout(ctx context.Context, a *fleetv1.Approval) []reconcile.Request {
	if a.Spec.Rollout == "" {
		return nil
	}
	return r.requests(ctx, a.Namespace, a.Spec.Rollout)
}

// allInNamespace returns the Approvals in the namespace of an object, or all Approvals if it has no namespace.
func (r *Reconciler) allInNamespace(ctx context.Context, o client.Object) []reconcile.Request {
	return r.requests(ctx, o.GetNamespace(), "")
}

func (r *Reconciler) requests(ctx context.Context, namespace, rollout string) []reconcile.Request {
	return kube.Requests(ctx, r.Hub, namespace, func(a *fleetv1.Approval) bool {
		return rollout == "" || a.Spec.Rollout == rollout
	})
}
