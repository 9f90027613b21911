// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package approval writes the status of Approvals: whether they count, and if not, why. It also checks for rollouts
// whether the author of an Approval is verified.
package approval

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy/plan"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=approvals;rollouts;rolloutpolicies,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=approvals/status,verbs=patch

// Reconciler writes the status of Approvals.
type Reconciler struct {
	// Hub reads from the cache.
	Hub     client.Client
	Clock   clock.PassiveClock
	Authors *Authors
	// RateLimit limits status writes.
	RateLimit *kube.WriteLimiter[types.UID]

	mu sync.Mutex
	// approved are the settings that each Approval was given for, if this process has seen them.
	approved map[types.NamespacedName]settings
}

// settings pairs the text of a plan's settings with the digest of that plan.
type settings struct{ digest, text string }

// Reconcile updates the status, and requeues for when the Approval expires.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	a := &fleetv1.Approval{}
	err := r.Hub.Get(ctx, req.NamespacedName, a)
	if apierrors.IsNotFound(err) {
		r.forget(req.NamespacedName)
	}
	if err != nil || !a.DeletionTimestamp.IsZero() {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if wait := r.RateLimit.Wait(a.UID); wait > 0 {
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	g, err := r.gate(ctx, a)
	if err != nil {
		return reconcile.Result{}, err
	}
	now := r.Clock.Now()
	status, next := outcome.Approval(a, g, now)
	before := validCondition(a)
	// The lock keeps a stale cache from logging a decision twice.
	wrote, err := kube.WriteStatus(ctx, r.Hub, a, &a.Status, status, client.MergeFromWithOptimisticLock{})
	if apierrors.IsConflict(err) {
		return reconcile.Result{RequeueAfter: time.Second}, nil // No watch reports a change of the status.
	}
	if err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if wrote {
		r.RateLimit.Wrote(a.UID)
		logResult(ctx, before, a)
	}
	return reconcile.Result{RequeueAfter: kube.RequeueAt(next, now)}, nil
}

// gate reads everything that decides whether an Approval counts.
func (r *Reconciler) gate(ctx context.Context, a *fleetv1.Approval) (outcome.Gate, error) {
	g := outcome.Gate{ExpiresAt: model.ApprovalExpiry(&a.Spec)}
	ro := &fleetv1.Rollout{}
	key := client.ObjectKey{Namespace: a.Namespace, Name: a.Spec.Rollout}
	switch err := r.Hub.Get(ctx, key, ro); {
	case err == nil:
		g.Rollout = ro
		g.Approved = r.approvedSettings(a, ro)
		p, err := r.policy(ctx, ro)
		if err != nil {
			return g, err
		}
		if p != nil && p.Spec.Change != nil {
			g.RequestedBy = p.Spec.Change.RequestedBy
		}
		g.RequesterUnknown = p != nil && g.RequestedBy == "" && !plan.IsFormat1Digest(ro.Status.Digest)
	case !apierrors.IsNotFound(err):
		return g, fmt.Errorf("reading Rollout %s: %w", key.Name, err)
	}
	var err error
	if g.Others, err = r.approvals(ctx, a.Namespace, a.Spec.Rollout); err != nil {
		return g, err
	}
	g.Unverified, err = r.Authors.Unverified(ctx, append(g.Others, a))
	return g, err
}

// approvals returns the Approvals of a Rollout.
func (r *Reconciler) approvals(ctx context.Context, namespace, rollout string) ([]*fleetv1.Approval, error) {
	all, err := kube.List[fleetv1.Approval](ctx, r.Hub, client.InNamespace(namespace))
	return slices.DeleteFunc(all, func(a *fleetv1.Approval) bool { return a.Spec.Rollout != rollout }), err
}

// policy returns the policy of a Rollout, or nil if it is gone.
func (r *Reconciler) policy(ctx context.Context, ro *fleetv1.Rollout) (*fleetv1.RolloutPolicy, error) {
	p := &fleetv1.RolloutPolicy{}
	key := client.ObjectKey{Namespace: ro.Namespace, Name: ro.Spec.Policy.Name}
	if err := r.Hub.Get(ctx, key, p); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading RolloutPolicy %s: %w", key.Name, err)
	}
	if p.UID != ro.Spec.Policy.UID || !p.DeletionTimestamp.IsZero() { // The UID is empty if it was not found.
		return nil, nil //nolint:nilnil // it is gone
	}
	return p, nil
}

// approvedSettings returns the settings that an Approval was given for, or an empty string if they are not known. They
// are cached while the Rollout has them, so that the status can list later changes.
func (r *Reconciler) approvedSettings(a *fleetv1.Approval, ro *fleetv1.Rollout) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	key, digest := client.ObjectKeyFromObject(a), a.Spec.PlanDigest
	if digest == ro.Status.Digest {
		if r.approved == nil {
			r.approved = map[types.NamespacedName]settings{}
		}
		r.approved[key] = settings{digest: digest, text: ro.Status.Settings}
	}
	if s := r.approved[key]; s.digest == digest {
		return s.text
	}
	return ""
}

func (r *Reconciler) forget(key types.NamespacedName) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.approved, key)
	r.Authors.Forget(key)
}
