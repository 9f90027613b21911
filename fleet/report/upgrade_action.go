// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// TriedAgain is the status of a ClusterUpgrade that failed, when it begins anew: without attempts and errors. What is known of its
// owners stays, since a release that was taken off them may have to be returned.
func TriedAgain(cu *fleetv1.ClusterUpgrade, now time.Time) fleetv1.ClusterUpgradeStatus {
	was := *cu.Status.DeepCopy()
	for i := range was.Owners {
		was.Owners[i].Written = false
		if was.Reason == policy.ReasonChangedByOther { // the operator has seen that change, and wants it overwritten
			was.Owners[i].GrantedAt = nil
		}
	}
	s := fleetv1.ClusterUpgradeStatus{
		Phase: fleetv1.UpgradePending, Reason: policy.ReasonWaiting, Message: "retried: " + cu.Spec.Action,
		Retries: cu.Spec.Retries, Starts: was.Starts, Owners: was.Owners, Windows: was.Windows,
		MaxAttempts: was.MaxAttempts, Conditions: was.Conditions,
	}
	return decidedByPerson(cu, s, now)
}

// LeftOut is the status of a ClusterUpgrade that failed, when a person leaves the cluster out.
func LeftOut(cu *fleetv1.ClusterUpgrade, now time.Time) fleetv1.ClusterUpgradeStatus {
	s := *cu.Status.DeepCopy()
	s.Phase, s.Reason, s.Message = fleetv1.UpgradeSkipped, policy.ReasonSkipped, skippedBy(cu)+", after it had failed"
	return decidedByPerson(cu, s, now)
}

// skipped is a step that names the action which left the cluster out, if one has.
func skipped(cu *fleetv1.ClusterUpgrade, step cluster.Step) cluster.Step {
	if cu.Spec.Skip && step.Phase == policy.Skipped {
		step.Reason, step.Message = policy.ReasonSkipped, skippedBy(cu)
	}
	return step
}

// skippedBy says which action left a cluster out.
func skippedBy(cu *fleetv1.ClusterUpgrade) string {
	return "skipped by RolloutAction " + cu.Spec.Action
}

func decidedByPerson(cu *fleetv1.ClusterUpgrade, s fleetv1.ClusterUpgradeStatus, now time.Time) fleetv1.ClusterUpgradeStatus {
	at := metav1.NewTime(now.Truncate(time.Second))
	s.ObservedGeneration, s.Since, s.Until = cu.Generation, &at, ""
	setSummary(cu, &s)
	setConditions(&s.Conditions, metav1.Condition{
		Reason: s.Reason, Message: s.Message, ObservedGeneration: cu.Generation, LastTransitionTime: at,
	}, false, false, false)
	return s
}
