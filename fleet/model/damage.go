// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// A refresh fails for lack of disk space. Its upgrade stays failed, and its incident keeps the release stopped, but the cluster works
// as before. A failure is thus no fault. This file finds what a failed upgrade has left in its cluster, from the present state of that.

// Damage is what is left of the failure of an upgrade.
type Damage int

// These are the kinds of Damage.
const (
	// NoDamage means that no fault is known, or none that the upgrade can have caused.
	NoDamage Damage = iota
	// UnhealthyMachines means that the cluster is unhealthy now, and that the upgrade may be the cause.
	UnhealthyMachines
	// FailedCheck means that a check has failed after the upgrade, and that its rollout may still run it again.
	FailedCheck
	// UnconfirmedCheck means that such a rollout has ended, so that nothing shows whether the check would still fail.
	UnconfirmedCheck
)

// Breaks reports whether the cluster counts as broken.
func (d Damage) Breaks() bool { return d == UnhealthyMachines || d == FailedCheck }

// DamageOf returns what an upgrade of a rollout has left in its cluster, after it or its soak has failed. It does not read the checks that
// keep observing a cluster: an incident follows those.
func DamageOf(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) Damage {
	if LeftUnhealthy(cu, wc) {
		return UnhealthyMachines
	}
	failedSoakCheck := cu.Status.Phase == fleetv1.UpgradeSucceeded && len(unpassedFailures(ro, cu)) > 0
	switch {
	case cu.Status.Reason != policy.ReasonCheckFailed && !failedSoakCheck:
		return NoDamage
	case ro.Status.EndedAt != nil:
		return UnconfirmedCheck
	}
	return FailedCheck
}

// LeftUnhealthy reports whether a cluster is unhealthy, and an upgrade may be the cause: the cluster has not been healthy since that
// ended, or it has a part of the target.
func LeftUnhealthy(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	healthy := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.HealthyCondition)
	// The condition is Unknown for a machine that has no Node, or whose kubelet has stopped. Those are faults too.
	if healthy == nil || healthy.Status == metav1.ConditionTrue || healthy.Reason == fleetv1.NamespaceForbiddenReason {
		return false
	}
	wasHealthyAfter := cu.Status.EndedAt != nil && healthy.LastTransitionTime.After(cu.Status.EndedAt.Time)
	return !wasHealthyAfter || hasPartOfTarget(cu, wc)
}

// hasPartOfTarget reports whether a spec has the target of an upgrade, or in place a kubelet its version.
func hasPartOfTarget(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	if Traits(cu).WritesVersion {
		return KeepsTarget(wc, cu)
	}
	for _, group := range NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		for _, kubelet := range group.ByKubelet {
			hasVersion := func(planned fleetv1.UpgradeOwner) bool {
				return planned.Name == group.Name && release.Target{Version: planned.Version}.IsMetBy(kubelet.Name)
			}
			if slices.ContainsFunc(cu.Spec.Owners, hasVersion) {
				return true
			}
		}
	}
	return false
}

// Breaks reports whether the fault of an incident still exists. ro, cu and wc are its rollout, upgrade and cluster, and may be nil.
func Breaks(x release.Incident, ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	switch {
	case !x.IsBroken():
		return false
	case x.Cause.IsObserved(), x.OwnFault: // The incident itself ends with the fault.
		return true
	case ro == nil, cu == nil, wc == nil:
		return false
	}
	return DamageOf(ro, cu, wc).Breaks()
}
