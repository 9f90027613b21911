// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
)

// Setup adds the controller of policies to the hub's manager.
func (r *PolicyReconciler) Setup(mgr ctrl.Manager) error {
	return kube.NewController(mgr, "rolloutpolicy", "policy", 4, r.Watches()).Complete(process.Track("rolloutpolicy", r))
}

// Watches returns the watches of the controller of policies. Each of its reconciles scans the whole fleet, so it does not watch
// clusters, and only some changes of Rollouts and catalogs.
func (r *PolicyReconciler) Watches() []kube.Watch[reconcile.Request] {
	edited := predicate.GenerationChangedPredicate{}
	return []kube.Watch[reconcile.Request]{
		// Annotations dismiss a fault, accept a release, and mark a restore.
		{Kind: &fleetv1.RolloutPolicy{}, Requests: kube.Itself, Only: predicate.Or[client.Object](edited, predicate.AnnotationChangedPredicate{})},
		{Kind: &fleetv1.RolloutPolicy{}, Requests: r.followers},
		{
			Kind: &fleetv1.Rollout{}, Requests: referenced(func(ro *fleetv1.Rollout) string { return ro.Spec.Policy.Name }),
			Only: kube.Changed(outcome.AffectsPolicy),
		},
		{Kind: &fleetv1.RolloutAction{}, Requests: referenced(func(a *fleetv1.RolloutAction) string { return a.Spec.Policy })},
		{Kind: &fleetv1.MaintenanceCalendar{}, Requests: r.policiesOfCalendar, Only: edited},
		{Kind: &fleetv1.VersionCatalog{}, Requests: r.followers, Only: kube.Changed(changedBeyondReadTime)},
		{Kind: &fleetv1.VersionCatalog{}, Requests: r.policiesAwaitingRead},
		{Kind: &fleetv1.CheckRun{}, Requests: kube.Map(policyOfRun), Only: kube.Changed(check.RunChanged)},
	}
}

// changedBeyondReadTime is false for a read of a catalog's source that has found nothing new.
func changedBeyondReadTime(before, after *fleetv1.VersionCatalog) bool {
	if before.Generation != after.Generation || !maps.Equal(before.Annotations, after.Annotations) || before.Status.ReadAt == nil {
		return true
	}
	reread := before.Status
	reread.ReadAt = after.Status.ReadAt
	reread.NextReadAt = after.Status.NextReadAt
	return !equality.Semantic.DeepEqual(&reread, &after.Status)
}

// policiesAwaitingRead returns requests for the followers of a catalog that start a release once its source has confirmed it.
func (r *PolicyReconciler) policiesAwaitingRead(ctx context.Context, catalog client.Object) []reconcile.Request {
	return kube.Requests(ctx, r.Hub, catalog.GetNamespace(), func(p *fleetv1.RolloutPolicy) bool {
		return p.Spec.Target.Catalog() == catalog.GetName() &&
			slices.ContainsFunc(p.Status.Steps, func(s fleetv1.PolicyStep) bool { return s.Reason == policy.ReasonVersionNotConfirmed })
	})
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
	return kube.NewController(mgr, "rollout", "rollout", 1, r.Watches()).Complete(process.Track("rollout", r))
}

// Watches returns the watches of the controller of rollouts: all inputs of its decisions.
func (r *Reconciler) Watches() []kube.Watch[reconcile.Request] {
	in, edited := r.inputs(), predicate.GenerationChangedPredicate{}
	return []kube.Watch[reconcile.Request]{
		{Kind: &fleetv1.Rollout{}, Requests: kube.Itself},
		{Kind: &fleetv1.RolloutPolicy{}, Requests: in.openRollouts},
		member.Changes(in.openRollouts),
		{Kind: &fleetv1.MaintenanceCalendar{}, Requests: in.openRollouts, Only: edited},
		{Kind: &fleetv1.VersionCatalog{}, Requests: in.openRollouts, Only: kube.Changed(catalogAffectsRollouts)},
		{Kind: &fleetv1.Check{}, Requests: in.openRollouts, Only: edited},
		{Kind: &fleetv1.CheckRun{}, Requests: kube.Map(rolloutOfRun), Only: kube.Changed(check.RunChanged)},
		{Kind: &fleetv1.Freeze{}, Requests: in.rolloutsOfFreeze, Only: edited},
		{Kind: &fleetv1.Approval{}, Requests: referenced(func(a *fleetv1.Approval) string { return a.Spec.Rollout })},
		{Kind: &fleetv1.RolloutAction{}, Requests: referenced(rolloutOfAction)},
		{Kind: &fleetv1.ClusterRepository{}, Requests: in.unplannedRollouts, Only: edited},
		{Kind: &fleetv1.WorkloadCluster{}, Requests: in.unplannedRollouts},
		{Kind: &fleetv1.WorkloadCluster{}, Requests: in.openRollouts, Only: kube.Changed(model.AffectsRollout)},
		{Kind: &fleetv1.ClusterUpgrade{}, Requests: kube.Map(in.rolloutsOfUpgrade)},
	}
}

// catalogAffectsRollouts is true for each read of the snap store, since that extends the time in which machines may install a channel.
func catalogAffectsRollouts(before, after *fleetv1.VersionCatalog) bool {
	return after.Spec.Source == fleetv1.SourceSnap || changedBeyondReadTime(before, after)
}

// referenced maps an object to the one with the given name in the same namespace, unless the name is empty.
func referenced[T client.Object](name func(T) string) func(context.Context, client.Object) []reconcile.Request {
	return kube.Map(func(_ context.Context, from T) []reconcile.Request {
		if name(from) == "" {
			return nil
		}
		return []reconcile.Request{request(from.GetNamespace(), name(from))}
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
func (in inputs) rolloutsOfUpgrade(ctx context.Context, cu *fleetv1.ClusterUpgrade) []reconcile.Request {
	own := request(cu.Namespace, cu.Spec.Rollout.Name)
	if cu.Status.Phase == "" && model.NotStarted(cu) {
		return []reconcile.Request{own} // It is only planned, so it frees no slot.
	}
	return append(in.openRollouts(ctx, cu), own)
}

func request(namespace, name string) reconcile.Request {
	return reconcile.Request{Namespace: namespace, Name: name}
}
