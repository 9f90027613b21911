// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// repairControlPlane has two steps, of which the second depends on the first.
func repairControlPlane(s subject) []Step {
	if len(s.clusters) == 0 {
		return nil
	}
	cu := s.clusters[0]
	when := "set a working node image in spec.topology, and keep its version"
	if cu.Spec.Repository != nil {
		when += "; commit the same change, or the GitOps tool reverts it"
	}
	return append(inManagementCluster(when, "edit")(s), Step{
		When: "Then delete the machine that has no Node", Tool: MemberKubectl, Verb: "delete",
		Args: []string{"machines.cluster.x-k8s.io/" + cu.Status.CurrentMachine}, Namespace: cu.Spec.Cluster.Namespace,
	})
}

// awaitsRetry reports whether a cluster has timed out so recently that the hub may still retry it by itself.
func (a advisor) awaitsRetry(cu *fleetv1.ClusterUpgrade) bool {
	ro := a.rolloutOf(cu)
	return ro != nil && ro.Status.EndedAt == nil && a.now.Before(model.RetryExpectedBy(a.Policy(ro.Namespace, ro.Spec.Policy.Name), ro, cu))
}

// isBrieflyUnhealthy reports whether a cluster that a rollout has upgraded may count as behind only because a machine is joining or not ready,
// or was at the last count.
func (s subject) isBrieflyUnhealthy(c Cause) bool {
	return slices.ContainsFunc(s.UpgradesOf(s.namespace, c.Cluster), func(cu *fleetv1.ClusterUpgrade) bool {
		wc := s.ClusterOf(cu)
		if cu.Spec.Rollout.Name != s.rollout || cu.Status.Phase != fleetv1.UpgradeSucceeded || wc == nil {
			return false
		}
		healthy := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.HealthyCondition)
		if healthy != nil && healthy.Status == metav1.ConditionTrue {
			return s.now.Sub(healthy.LastTransitionTime.Time) < recountDelay
		}
		return healthy != nil && !s.outlasted(policy.ReasonClusterUnhealthy, healthy.LastTransitionTime.Time)
	})
}

// recountDelay is how long a policy may still list a cluster that is no longer behind: it counts once a minute, from the inventory.
const recountDelay = 2 * time.Minute

// wasJustUpgraded reports whether another rollout may have upgraded a cluster since its policy counted it as behind.
func (s subject) wasJustUpgraded(c Cause) bool {
	return slices.ContainsFunc(s.UpgradesOf(s.namespace, c.Cluster), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Rollout.Name != s.rollout && cu.Status.Phase == fleetv1.UpgradeSucceeded && s.now.Sub(fleetv1.Instant(cu.Status.EndedAt)) < recountDelay
	})
}

// isBackInService reports whether a cluster has missed a rollout of a policy that recovers automatically, for a reason that has ended.
func (s subject) isBackInService(cu *fleetv1.ClusterUpgrade) bool {
	conditions := s.ClusterOf(cu).Status.Conditions
	healthy := meta.FindStatusCondition(conditions, fleetv1.HealthyCondition)
	if healthy == nil || healthy.Status != metav1.ConditionTrue && s.outlasted(policy.ReasonClusterUnhealthy, healthy.LastTransitionTime.Time) {
		return false
	}
	return recovers(s) && policy.ReasonIs(cu.Status.Reason, policy.Transient) && !meta.IsStatusConditionTrue(conditions, fleetv1.PausedCondition)
}
