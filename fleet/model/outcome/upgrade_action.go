// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// AfterRetry returns the status of a failed ClusterUpgrade that is retried, with its attempts and errors reset. The
// node groups are kept, because a release that was removed from them may have to be restored.
func AfterRetry(cu *fleetv1.ClusterUpgrade, now time.Time) fleetv1.ClusterUpgradeStatus {
	previous := *cu.Status.DeepCopy()
	switch {
	case IsReverted(&previous), previous.Commit.RevertHash() != "": // The operator has seen that change, and wants it overwritten.
		stored.WriteRecord(&previous, stored.WriteReset, now)
		previous.Commit = nil
	case cu.Spec.Repository != nil && cu.Spec.Repository.SinceRetry > previous.Retries: // Its direct writes have not reached Git.
		stored.WriteRecord(&previous, stored.WriteReset, now)
	case previous.Commit == nil:
		stored.WriteRecord(&previous, stored.WriteAbandon, now)
	}
	s := fleetv1.ClusterUpgradeStatus{
		Phase: fleetv1.UpgradePending, Reason: policy.ReasonWaiting, Message: "retried: " + cu.Spec.Action,
		Retries: cu.Spec.Retries, Starts: previous.Starts, Owners: previous.Owners, Windows: previous.Windows,
		MaxAttempts: previous.MaxAttempts, Conditions: previous.Conditions, Commit: previous.Commit, UnreadyBefore: previous.UnreadyBefore,
		EarlierStartedAt: earlierStart(&cu.Status),
	}
	return statusAfterAction(cu, s, now)
}

// AfterSkip returns the status of a failed ClusterUpgrade after a user has skipped the cluster.
func AfterSkip(cu *fleetv1.ClusterUpgrade, now time.Time) fleetv1.ClusterUpgradeStatus {
	s := *cu.Status.DeepCopy()
	s.Phase, s.Reason, s.Message = fleetv1.UpgradeSkipped, policy.ReasonSkipped, skippedBy(cu)+", after it had failed"
	return statusAfterAction(cu, s, now)
}

// skipped sets the reason and message of a step if an action has skipped the cluster.
func skipped(cu *fleetv1.ClusterUpgrade, step cluster.Step) cluster.Step {
	if cu.Spec.Skip && step.Phase == policy.Skipped {
		step.Reason, step.Message = policy.ReasonSkipped, skippedBy(cu)
	}
	return step
}

// skippedBy returns a message that names the action that skipped a cluster.
func skippedBy(cu *fleetv1.ClusterUpgrade) string {
	return "skipped by RolloutAction " + cu.Spec.Action
}

func statusAfterAction(cu *fleetv1.ClusterUpgrade, s fleetv1.ClusterUpgradeStatus, now time.Time) fleetv1.ClusterUpgradeStatus {
	at := metav1.NewTime(now.Truncate(time.Second))
	s.ObservedGeneration, s.Since, s.Until = cu.Generation, &at, ""
	setSummary(cu, &s)
	setConditions(&s.Conditions, metav1.Condition{
		Reason: s.Reason, Message: s.Message, ObservedGeneration: cu.Generation, LastTransitionTime: at,
	}, false, false, false)
	return s
}
