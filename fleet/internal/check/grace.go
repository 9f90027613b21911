// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/check/history"
	"github.com/windlass-dev/windlass/fleet/internal/check/runs"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// withGrace returns the next status of a run, in which a failure is not final while automatic recovery may forgive it.
func withGrace(ctx context.Context, hub client.Reader, s subject, next fleetv1.CheckRunStatus) (fleetv1.CheckRunStatus, error) {
	if !s.spec.IsReadOnly() || !history.AfterUpgrade(s.run.Spec.At) || s.run.Spec.Rollout == nil {
		return next, nil
	}
	next.GraceUntil = s.run.Status.GraceUntil
	next.ForgivenAt = s.run.Status.ForgivenAt
	if next.GraceUntil == nil && next.Done && next.Result == fleetv1.CheckFailed {
		until, err := graceFor(ctx, hub, s.run, next.Since)
		if err != nil {
			return next, err
		}
		next.GraceUntil = until
	}
	switch {
	case next.Result == fleetv1.CheckPassed && s.run.Status.InGrace():
		next.ForgivenAt = next.ObservedAt
	case next.InGrace():
		next.Done = false
		next.Overdue = false
	}
	return next, nil
}

// graceFor returns the end of the grace period for a run that has failed since a time, or nil if it gets none.
func graceFor(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun, since *metav1.Time) (*metav1.Time, error) {
	if forgives, err := mayForgive(ctx, hub, run, since); !forgives {
		return nil, client.IgnoreNotFound(err)
	}
	siblings, err := runs.OfUpgrade(ctx, hub, run.Namespace, run.Spec.ClusterUpgrade)
	return sharedGrace(siblings, since), err
}

// sharedGrace gives the runs of one upgrade a single period, because one outage may fail several checks.
func sharedGrace(siblings []*fleetv1.CheckRun, since *metav1.Time) *metav1.Time {
	until := since.Add(policy.CheckGrace)
	for _, other := range siblings {
		if other.Status.ForgivenAt.Before(since) {
			return nil
		}
		until = policy.Earlier(until, fleetv1.Instant(other.Status.GraceUntil))
	}
	return fleetv1.WholeSeconds(until)
}

// mayForgive reports whether recovery is automatic, and no Rollout of the policy has forgiven the cluster with its artifact before.
func mayForgive(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun, since *metav1.Time) (bool, error) {
	rollouts, err := objects.Shared[fleetv1.Rollout](ctx, hub, run.Namespace)
	own := observe.ByName(rollouts)[run.Spec.Rollout.Name]
	if own == nil {
		return false, err
	}
	p, cu := &fleetv1.RolloutPolicy{}, &fleetv1.ClusterUpgrade{}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: own.Spec.Policy.Name}, p); err != nil {
		return false, err
	}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.ClusterUpgrade}, cu); err != nil {
		return false, err
	}
	automatic := p.RecoversAutomatically() || run.Spec.Observes // Only followers with automatic recovery observe.
	return automatic && !slices.ContainsFunc(rollouts, func(ro *fleetv1.Rollout) bool {
		return ro.Spec.Policy == own.Spec.Policy && observe.ForgivenAt(ro, cu).Before(since)
	}), nil
}

// notifyForgiven reports a forgiven run that observes staging. Its Rollout may have ended, and then records nothing.
func (r *Reconciler) notifyForgiven(ctx context.Context, s subject) error {
	ro := &fleetv1.Rollout{}
	if err := r.Hub.Get(ctx, client.ObjectKey{Namespace: s.run.Namespace, Name: s.run.Spec.Rollout.Name}, ro); err != nil {
		return err
	}
	r.Events.Eventf(ro, nil, corev1.EventTypeNormal, "Recovered", "Checking", "%s", observe.ForgivenText(s.run, s.path()))
	return nil
}
