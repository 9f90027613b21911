// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// Recovered reports whether a cluster whose upgrade did not succeed is healthy at the target now, or at a newer version.
func (s *State) Recovered(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	if cu.Status.Phase == fleetv1.UpgradeSucceeded || cu.Contradicted() || model.PendingCommit(cu) && ro.Status.EndedAt == nil {
		return false
	}
	wc := s.ClusterOf(cu)
	if wc == nil || !s.IsReachable(wc) {
		return false
	}
	if cu.Status.Phase == fleetv1.UpgradeFailed && s.hasMovedPast(ro, wc) {
		return true
	}
	return inventoryDecides(ro, cu, wc) && !hasUndoneVersion(cu, wc) &&
		meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition) && model.Completed(ro.Spec.Target, cu, wc)
}

// hasUndoneVersion reports whether a node group still has the patch that a rollback undoes. That is newer than its target.
func hasUndoneVersion(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		i := slices.IndexFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool { return o.Kind == group.Kind && o.Name == group.Name })
		if i >= 0 && cu.Spec.Owners[i].Undoes != "" && (group.Version != cu.Spec.Owners[i].Version || group.Outdated > 0) {
			return true
		}
	}
	return false
}

// inventoryDecides reports whether the versions in the inventory can show that nothing is left to do for a cluster. They show neither the
// time of a refresh, nor the result of a check, nor a new machine template with the same version.
func inventoryDecides(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	checked := slices.ContainsFunc(ro.Status.Checks, func(c fleetv1.PolicyCheck) bool { return c.RunsAt(fleetv1.AfterCluster) && c.Gates(cu) })
	sameVersion := model.Traits(cu).WritesVersion && slices.Contains(cu.Spec.From, ro.Spec.Target.Version)
	switch {
	case ro.Spec.Target.RefreshedAfter != nil, cu.Status.Reason == policy.ReasonCheckFailed:
		return false
	case checked && cu.Status.Phase == fleetv1.UpgradeVerifying && ro.Status.EndedAt == nil: // The rollout waits for its checks.
		return false
	case cu.Status.StartedAt == nil && cu.Status.Starts == 0: // An earlier rollout may have upgraded it, and left its checks to this one.
		return !checked || !metav1.HasAnnotation(wc.ObjectMeta, fleetv1.UncheckedAnnotation)
	}
	return !checked && !sameVersion
}

// Kubelets returns the distinct versions in the node groups that an order includes.
func Kubelets(wc *fleetv1.WorkloadCluster, order policy.Order) (all []string) {
	for _, o := range model.NodeGroupsOf(wc, order) {
		for _, v := range o.ByKubelet {
			all = append(all, v.Name)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// IsReachable reports whether the hub can read a cluster.
func (s *State) IsReachable(wc *fleetv1.WorkloadCluster) bool {
	return model.IsReachable(wc, s.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster))
}
