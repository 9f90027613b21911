// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"reflect"
	"slices"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/process"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// Setup adds the controllers of Checks and CheckRuns to the hub's manager.
func (r *Reconciler) Setup(mgr ctrl.Manager) error {
	checks := []kube.Watch[reconcile.Request]{{Kind: &fleetv1.Check{}, Requests: kube.Itself}}
	if err := kube.NewController(mgr, "check", "check", 1, checks).Complete(process.Track("check", reconcile.Func(r.reportValidity))); err != nil {
		return err
	}
	logger := mgr.GetLogger().WithValues("controller", "checkrun")
	return kube.NewController(mgr, "checkrun", "checkRun", workers, r.Watches()).
		WithOptions(r.controllerOptions()).
		WithLogConstructor(func(req *reconcile.Request) logr.Logger {
			if req == nil {
				return logger
			}
			return kube.WithClusterLog(logger.WithValues("checkRun", req.String()), r.Hub, req.NamespacedName, &fleetv1.CheckRun{})
		}).
		Complete(process.Track("checkrun", r))
}

// Watches returns the watches of the controller of CheckRuns: the runs, and the Rollouts and policies that need them.
func (r *Reconciler) Watches() []kube.Watch[reconcile.Request] {
	return []kube.Watch[reconcile.Request]{
		{Kind: &fleetv1.CheckRun{}, Requests: kube.Itself, Only: kube.Changed(ChangedBeyondHeartbeat)},
		{Kind: &fleetv1.Rollout{}, Requests: r.runsOfRollout, Only: kube.Changed(needsOtherChecks)},
		// A sampled run would otherwise outlast its policy until it is due.
		{Kind: &fleetv1.RolloutPolicy{}, Requests: r.runsOfPolicy, Only: predicate.GenerationChangedPredicate{}},
	}
}

// ChangedBeyondHeartbeat is false for an evaluation that has only renewed the times of a run. The reconcile that wrote it has already
// scheduled the next one, unless that is due at once.
func ChangedBeyondHeartbeat(before, after *fleetv1.CheckRun) bool {
	if before.Generation != after.Generation || before.Status.ObservedAt.Equal(after.Status.ObservedAt) || dueAt(&after.Status).IsZero() {
		return true
	}
	renewed := before.Status
	renewed.StartedAt = after.Status.StartedAt
	renewed.ObservedAt = after.Status.ObservedAt
	return !reflect.DeepEqual(&renewed, &after.Status)
}

// RunChanged is false for an evaluation that changes no decision and no message.
func RunChanged(before, after *fleetv1.CheckRun) bool {
	previous, current := &before.Status, &after.Status
	sameResult := previous.Result == current.Result && previous.Since.Equal(current.Since) && previous.FinalAt.Equal(current.FinalAt)
	sameState := previous.Running == current.Running && previous.Overdue == current.Overdue && previous.Done == current.Done
	sameMessage := current.Result == fleetv1.CheckPassed || previous.Message == current.Message
	return before.Spec.Stopped != after.Spec.Stopped || !sameResult || !sameState || !sameMessage
}

// needsOtherChecks reports whether a Rollout has ended, or lists other checks than before.
func needsOtherChecks(before, after *fleetv1.Rollout) bool {
	previous, current := &before.Status, &after.Status
	sameName := func(a, b fleetv1.PolicyCheck) bool { return a.Name == b.Name }
	return !previous.EndedAt.Equal(current.EndedAt) || !slices.EqualFunc(previous.Checks, current.Checks, sameName)
}

func (r *Reconciler) runsOfRollout(ctx context.Context, ro client.Object) []reconcile.Request {
	return kube.Requests(ctx, r.Hub, ro.GetNamespace(), func(run *fleetv1.CheckRun) bool {
		return run.Spec.Rollout != nil && run.Spec.Rollout.Name == ro.GetName()
	})
}

func (r *Reconciler) runsOfPolicy(ctx context.Context, p client.Object) []reconcile.Request {
	return kube.Requests(ctx, r.Hub, p.GetNamespace(), func(run *fleetv1.CheckRun) bool { return run.Labels[model.PolicyLabel] == p.GetName() })
}
