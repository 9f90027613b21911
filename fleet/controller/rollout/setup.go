// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"slices"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// Setup adds the controller of policies to the hub's manager.
func (r *PolicyReconciler) Setup(mgr ctrl.Manager) error {
	edited := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	return kube.NewController(mgr, "rolloutpolicy", "policy", 4).
		For(&fleetv1.RolloutPolicy{}, edited).
		Watches(&fleetv1.Rollout{}, enqueueReferenced(func(ro *fleetv1.Rollout) string { return ro.Spec.Policy.Name }), builder.WithPredicates(shownOnPolicy())).
		Watches(&fleetv1.RolloutAction{}, enqueueReferenced(func(a *fleetv1.RolloutAction) string { return a.Spec.Policy })).
		Watches(&fleetv1.MaintenanceCalendar{}, handler.EnqueueRequestsFromMapFunc(r.policiesOfCalendar), edited).
		Watches(&fleetv1.VersionCatalog{}, handler.EnqueueRequestsFromMapFunc(r.followers)).
		Watches(&fleetv1.RolloutPolicy{}, handler.EnqueueRequestsFromMapFunc(r.followers)).
		WatchesRawSource(source.Kind(mgr.GetCache(), &fleetv1.CheckRun{}, handler.TypedEnqueueRequestsFromMapFunc(policyOfRun), check.RunChanged())).
		Complete(process.Track("rolloutpolicy", r))
}

// policyOfRun returns the policy for which a run observes a cluster, once that has a result.
func policyOfRun(_ context.Context, run *fleetv1.CheckRun) []reconcile.Request {
	if !run.Spec.Observes || run.Status.Result == "" || run.Labels[model.PolicyLabel] == "" {
		return nil
	}
	return []reconcile.Request{request(run.Namespace, run.Labels[model.PolicyLabel])}
}

// Setup adds the controller of rollouts to the hub's manager. It has one worker, because rollouts share limits.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	open := handler.EnqueueRequestsFromMapFunc(r.inputs().openRollouts)
	edited := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	return kube.NewController(mgr, "rollout", "rollout", 1).
		For(&fleetv1.Rollout{}).
		Watches(&fleetv1.RolloutPolicy{}, open).
		WatchesRawSource(member.Changes(mgr.GetCache(), func(ctx context.Context, mc *fleetv1.ManagementCluster) []reconcile.Request {
			return r.inputs().openRollouts(ctx, mc)
		})).
		Watches(&fleetv1.MaintenanceCalendar{}, open, edited).
		Watches(&fleetv1.VersionCatalog{}, open).
		Watches(&fleetv1.Check{}, open, edited).
		WatchesRawSource(source.Kind(mgr.GetCache(), &fleetv1.CheckRun{}, handler.TypedEnqueueRequestsFromMapFunc(rolloutOfRun), check.RunChanged())).
		Watches(&fleetv1.Freeze{}, handler.EnqueueRequestsFromMapFunc(r.inputs().rolloutsOfFreeze), edited).
		Watches(&fleetv1.Approval{}, enqueueReferenced(func(a *fleetv1.Approval) string { return a.Spec.Rollout })).
		Watches(&fleetv1.RolloutAction{}, enqueueReferenced(rolloutOfAction)).
		Watches(&fleetv1.ClusterRepository{}, handler.EnqueueRequestsFromMapFunc(r.inputs().unplannedRollouts), edited).
		Watches(&fleetv1.WorkloadCluster{}, handler.EnqueueRequestsFromMapFunc(r.inputs().unplannedRollouts)).
		Watches(&fleetv1.WorkloadCluster{}, open,
			builder.WithPredicates(kube.Changed(model.AffectsRollout))).
		Watches(&fleetv1.ClusterUpgrade{}, handler.EnqueueRequestsFromMapFunc(r.inputs().rolloutsOfUpgrade)).
		Complete(process.Track("rollout", r))
}

// shownOnPolicy passes only the Rollout changes that affect the policy status, because each reconcile of a policy scans
// the whole fleet.
func shownOnPolicy() predicate.Predicate {
	return kube.Changed(outcome.AffectsPolicy)
}

// enqueueReferenced returns a handler that enqueues the object with the given name in the same namespace, unless the name is
// empty.
func enqueueReferenced[T client.Object](name func(T) string) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []reconcile.Request {
		if from, is := o.(T); is && name(from) != "" {
			return []reconcile.Request{request(o.GetNamespace(), name(from))}
		}
		return nil
	})
}

// rolloutOfAction returns the rollout that a RolloutAction names, until the action has a result.
func rolloutOfAction(a *fleetv1.RolloutAction) string {
	if a.Status.Result != "" {
		return ""
	}
	return a.Spec.Rollout
}

// policiesOfCalendar returns requests for the policies that name a calendar.
func (r *PolicyReconciler) policiesOfCalendar(ctx context.Context, o client.Object) []reconcile.Request {
	return kube.Requests(ctx, r.Hub, o.GetNamespace(), func(p *fleetv1.RolloutPolicy) bool {
		return slices.Contains(p.Spec.Calendars, o.GetName())
	})
}

// openRollouts returns requests for the rollouts of a namespace that have not ended.
func (in inputs) openRollouts(ctx context.Context, o client.Object) []reconcile.Request {
	return kube.Requests(ctx, in.hub, o.GetNamespace(), isOpen)
}

// isOpen reports whether a rollout has not ended.
func isOpen(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt == nil }

// rolloutsOfFreeze returns requests for the rollouts that a Freeze may stop: in the hub's own namespace it applies to
// every namespace.
func (in inputs) rolloutsOfFreeze(ctx context.Context, o client.Object) []reconcile.Request {
	if o.GetNamespace() != in.hubNamespace {
		return in.openRollouts(ctx, o)
	}
	return kube.Requests(ctx, in.hub, "", isOpen)
}

// unplannedRollouts returns requests for the rollouts without a plan, which depends on the inventory.
func (in inputs) unplannedRollouts(ctx context.Context, o client.Object) []reconcile.Request {
	return kube.Requests(ctx, in.hub, o.GetNamespace(), func(ro *fleetv1.Rollout) bool { return ro.Status.Plan == nil })
}

// rolloutsOfUpgrade returns requests for the rollout of a ClusterUpgrade, and for all that have not ended: they may
// use a slot that it frees.
func (in inputs) rolloutsOfUpgrade(ctx context.Context, o client.Object) []reconcile.Request {
	cu, ok := o.(*fleetv1.ClusterUpgrade)
	if !ok {
		return nil
	}
	own := request(cu.Namespace, cu.Spec.Rollout.Name)
	if cu.Status.Phase == "" && model.NotStarted(cu) {
		return []reconcile.Request{own} // It is only planned, so it frees no slot.
	}
	return append(in.openRollouts(ctx, o), own)
}

func request(namespace, name string) reconcile.Request {
	return reconcile.Request{Namespace: namespace, Name: name}
}
