// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
)

// withRecoveryPeriod returns the next status of a run, in which a failure is not final while automatic recovery waits for it to end.
// The checks of a rollback are its result, so they end at their timeout.
func (s subject) withRecoveryPeriod(ro *fleetv1.Rollout, next fleetv1.CheckRunStatus) fleetv1.CheckRunStatus {
	hasWaited := s.run.Status.FinalAt != nil || s.run.Status.InGrace()
	startsToWait := next.Overdue && next.Result == fleetv1.CheckFailed && s.isPartOfSequence(ro) && !ro.IsRollback()
	if next.Result == fleetv1.CheckPassed || s.run.Spec.Observes || !hasWaited && !startsToWait {
		return next
	}
	if finalAt := policy.Later(next.StartedAt.Time, next.Since.Time).Add(policy.RecoveryPeriod); next.ObservedAt.Time.Before(finalAt) {
		next.FinalAt = fleetv1.WholeSeconds(finalAt)
		next.Done = false
		next.Overdue = false
	}
	return next
}

// isPartOfSequence reports whether an incident of the policy follows a failure of the run, and decides whether that requires action.
func (s subject) isPartOfSequence(ro *fleetv1.Rollout) bool {
	judgesUpgrade := stored.ChecksAfterUpgrade(s.run.Spec.At) && !s.run.Spec.RecordsBaseline
	return ro != nil && s.policy.RecoversAutomatically(ro) && s.spec.IsReadOnly() && judgesUpgrade
}

// policyOf returns the Rollout of a run and its policy. Each is nil if it does not exist, and must not be modified.
func policyOf(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun) (*fleetv1.Rollout, *fleetv1.RolloutPolicy, error) {
	if run.Spec.Rollout == nil {
		return nil, nil, nil
	}
	ro, p := &fleetv1.Rollout{}, &fleetv1.RolloutPolicy{}
	err := hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.Rollout.Name}, ro, client.UnsafeDisableDeepCopy)
	if err != nil || ro.UID != run.Spec.Rollout.UID {
		return nil, nil, client.IgnoreNotFound(err)
	}
	err = hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: ro.Spec.Policy.Name}, p, client.UnsafeDisableDeepCopy)
	if err != nil || p.UID != ro.Spec.Policy.UID {
		return ro, nil, client.IgnoreNotFound(err)
	}
	return ro, p, nil
}
