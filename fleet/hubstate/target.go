// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hubstate

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Recovered reports whether a cluster whose upgrade did not succeed is healthy at the target now, or at a newer version.
func (s *State) Recovered(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	if cu.Status.Phase == fleetv1.UpgradeSucceeded || cu.Contradicted() || observe.PendingCommit(cu) && ro.Status.EndedAt == nil {
		return false
	}
	wc, mc := s.ClusterOf(cu), s.ManagementCluster(cu.Namespace, cu.Spec.ManagementCluster)
	return wc != nil && mc != nil && inventoryDecides(ro, cu, wc) && meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReachableCondition) &&
		meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition) && Reached(cu, wc) &&
		(!observe.Traits(cu).WritesVersion || hasBuild(cu, wc) && !hasOldImage(ro.Spec.Target, wc, cu.Spec.Repository != nil))
}

// hasOldImage reports whether a cluster lacks the variables, images or values of a target, and has not moved on to a newer version.
func hasOldImage(t fleetv1.Target, wc *fleetv1.WorkloadCluster, declared bool) bool {
	newer := wc.Status.ControlPlane != nil && version.CompareReleases(wc.Status.ControlPlane.Version, t.Version) > 0
	return len(t.Values)+len(t.ClusterAPI.VariableList())+len(t.ClusterAPI.ImageList()) > 0 && !newer && !observe.HasImages(t, wc, declared)
}

// inventoryDecides reports whether the versions in the inventory can show that nothing is left to do for a cluster. They show neither the
// time of a refresh, nor the result of a check, nor a new machine template with the same version.
func inventoryDecides(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	checked := slices.ContainsFunc(ro.Status.Checks, func(c fleetv1.PolicyCheck) bool { return c.At == fleetv1.AfterCluster && c.Gates(cu) })
	sameVersion := observe.Traits(cu).WritesVersion && slices.Contains(cu.Spec.From, ro.Spec.Target.Version)
	switch {
	case ro.Spec.Target.RefreshedAfter != nil, cu.Status.Reason == policy.ReasonCheckFailed:
		return false
	case cu.Status.StartedAt == nil && cu.Status.Starts == 0: // An earlier rollout may have upgraded it, and left its checks to this one.
		return !checked || !metav1.HasAnnotation(wc.ObjectMeta, fleetv1.UncheckedAnnotation)
	}
	return !checked && !sameVersion
}

// hasBuild reports whether no node group or machine lacks the build of the target, which the versions of kubelets do not show.
func hasBuild(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	return !slices.ContainsFunc(observe.OwnersOf(wc, policy.Order(cu.Spec.Upgrade.Order)), func(o fleetv1.OwnerStatus) bool {
		want := cu.Spec.Owners[0].Version
		return o.Outdated > 0 || version.Fits(o.Version, want) && !version.SpecFits(o.Version, want)
	})
}

// Reached reports whether the inventory has all machines of an upgrade at its target, or at a newer version.
func Reached(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) bool {
	for _, want := range cu.Spec.Owners {
		lags := func(o fleetv1.OwnerStatus) bool {
			return o.Kind == want.Kind && o.Name == want.Name && !groupReached(cu, o, want)
		}
		if cp := wc.Status.ControlPlane; cp != nil && lags(*cp) || slices.ContainsFunc(wc.Status.Pools, lags) {
			return false
		}
	}
	return len(cu.Spec.Owners) > 0
}

// groupReached accepts a kubelet version without the release where that is conclusive, because a manual refresh records no release.
func groupReached(cu *fleetv1.ClusterUpgrade, o fleetv1.OwnerStatus, want fleetv1.UpgradeOwner) bool {
	refreshed := !slices.ContainsFunc(o.ByRelease, func(release fleetv1.VersionCount) bool { return release.Name != want.Target })
	if observe.UnverifiedRevisions(cu.Spec.Snap, want.Version, o) > 0 {
		return false
	}
	refreshed = refreshed || cu.Spec.Snap != nil
	return !slices.ContainsFunc(o.ByKubelet, func(kubelet fleetv1.VersionCount) bool {
		atTarget := version.KubeletFits(kubelet.Name, want.Version) && (refreshed || versionIsConclusive(cu, want.Version))
		return !atTarget && !version.LaterMinor(kubelet.Name, want.Version)
	})
}

// versionIsConclusive reports whether having the target version shows that a machine was upgraded. With an in-place upgrade,
// it may have had that version before.
func versionIsConclusive(cu *fleetv1.ClusterUpgrade, target string) bool {
	older := func(kubelet string) bool { return !version.Fits(kubelet, target) }
	switch {
	case observe.Traits(cu).WritesVersion:
		return true
	case len(cu.Status.Machines) == 0:
		return !version.OnlyMinor(target)
	}
	return slices.ContainsFunc(cu.Spec.From, older) || slices.ContainsFunc(cu.Status.Machines, func(m fleetv1.MachineProgress) bool { return older(m.Kubelet) })
}

// Kubelets returns the distinct versions in the node groups that an order includes.
func Kubelets(wc *fleetv1.WorkloadCluster, order policy.Order) (all []string) {
	for _, o := range observe.OwnersOf(wc, order) {
		for _, v := range o.ByKubelet {
			all = append(all, v.Name)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
