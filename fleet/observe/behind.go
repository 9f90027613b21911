// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// Behind returns the paths of the clusters that a rollout leaves behind: its policy selects them, they are eligible for
// the target, a machine is not at the target, and the rollout will not upgrade them. A cluster that was selected after
// the plan was committed never joins it (invariant "Fixed membership").
func Behind(h Hub, inv Inventory) ([]string, error) {
	match, err := newMatcher(&h.Policy.Spec)
	if err != nil {
		return nil, err
	}
	inv.Clusters = match.selected(inv) // Each policy counts every minute, and may select a small part of the fleet.
	upgrades := map[fleetv1.LocalRef]*fleetv1.ClusterUpgrade{}
	for _, cu := range OwnUpgrades(h) {
		upgrades[cu.Spec.WorkloadCluster] = cu
	}
	left, repos := Inventory{Members: inv.Members, Repositories: inv.Repositories}, indexRepositories(inv.Repositories)
	for _, wc := range h.withVerifiedPools(inv).Clusters {
		if cu := upgrades[fleetv1.LocalRef{Name: wc.Name, UID: wc.UID}]; !h.willUpgrade(wc, cu) && needsUpgrade(wc, repos.of(wc) != nil, cu, h) {
			left.Clusters = append(left.Clusters, wc)
		}
	}
	in, err := h.PlanInput(left)
	if err != nil {
		return nil, err
	}
	in.Candidates = slices.DeleteFunc(in.Candidates, func(c plan.Candidate) bool { return !c.Known || lacksValues(c) })
	in.NoCanaries, in.AbsentCanaries, in.AbsentNames = true, nil, nil
	in.Waves = []plan.WaveSpec{{Name: fleetv1.WaveCatchUp, Rest: true}}
	p, err := plan.Make(in)
	if _, is := errors.AsType[*plan.Error](err); is {
		return nil, nil // No cluster can be planned at the moment.
	}
	var paths []string
	for _, w := range p.Waves {
		for _, c := range w.Clusters {
			paths = append(paths, c.Path)
		}
	}
	return paths, err
}

// lacksValues reports whether only a Rollout with other values can upgrade a cluster. Its policy reports that as ValueMissing.
func lacksValues(c plan.Candidate) bool { return len(c.MissingValues) > 0 }

// Input returns the planner's input for the Rollout.
func (h Hub) Input(inv Inventory) (plan.Input, error) {
	if h.Rollout.IsRollback() {
		return h.rollbackInput(inv)
	}
	if h.Rollout.Spec.Behind {
		inv.Upgrades = nil
		return BehindInput(h, inv)
	}
	inv.Upgrades = h.Upgrades
	in, err := h.PlanInput(inv)
	h.applyEvidence(&in, inv)
	h.putRepairsFirst(&in)
	h.addLags(&in)
	return in, err
}

// BehindInput returns the planner's input for a rollout of clusters that are behind. All selected clusters are placed
// in the policy's last wave. Clusters that failed or were skipped in the previous rollout of this target are excluded.
func BehindInput(h Hub, inv Inventory) (plan.Input, error) {
	in, err := h.behindInput(h.withVerifiedPools(inv))
	if err != nil {
		return in, err
	}
	// A rollout that is needed anyway verifies all pools without versions again. Otherwise historyLimit would delete their last
	// upgrades, and each catch-up would cause another one.
	if p, err := plan.Make(in); err == nil && p.Patch+p.Minor > 0 {
		return h.behindInput(inv)
	}
	return in, nil
}

func (h Hub) behindInput(inv Inventory) (plan.Input, error) {
	in, err := h.PlanInput(inv)
	if err != nil {
		return in, err
	}
	in.NoCanaries, in.AbsentCanaries, in.AbsentNames = true, nil, nil
	last := in.Waves[len(in.Waves)-1]
	last.Percent, last.Rest = 0, true
	in.Waves = []plan.WaveSpec{last}
	in.Candidates = slices.DeleteFunc(in.Candidates, lacksValues)
	h.applyEvidence(&in, inv)
	failed := h.failedBefore()
	for i := range in.Candidates {
		in.Candidates[i].FailedBefore = failed[in.Candidates[i].ID]
		in.Candidates[i].Unchecked = false // Otherwise each catch-up would repeat a check that an operator has overridden.
	}
	return in, nil
}

// policyWaves returns the waves that the policy gives the clusters of a rollout for those that are behind, by the name of their
// WorkloadCluster. It returns nil for any other rollout.
func (h Hub) policyWaves(inv Inventory) map[string]string {
	if !h.Rollout.Spec.Behind {
		return nil
	}
	in, _ := h.PlanInput(inv) // The policy has been planned.
	return in.WaveNames()
}

// failedBefore returns the names of the WorkloadClusters to exclude: those that failed or were skipped in the previous
// rollout, and those that it had already excluded for this reason.
func (h Hub) failedBefore() map[string]bool {
	var last *fleetv1.Rollout
	for _, ro := range h.Rollouts {
		before := ro.Spec.Policy.UID == h.Rollout.Spec.Policy.UID && Supersedes(h.Rollout, ro)
		if before && (last == nil || ro.Spec.Number > last.Spec.Number) {
			last = ro
		}
	}
	failed := map[string]bool{}
	for _, cu := range h.Upgrades {
		if last == nil || cu.Spec.Rollout.UID != last.UID {
			continue
		}
		before := cu.Spec.Ineligible != nil && cu.Spec.Ineligible.Reason == policy.ReasonFailedBefore
		phase := cu.Status.Phase
		failed[cu.Spec.WorkloadCluster.Name] = before || phase == fleetv1.UpgradeFailed || phase == fleetv1.UpgradeSkipped
	}
	return failed
}

// willUpgrade reports whether the rollout will still upgrade a cluster, or has upgraded it since the inventory last observed
// it.
func (h Hub) willUpgrade(wc *fleetv1.WorkloadCluster, cu *fleetv1.ClusterUpgrade) bool {
	if cu == nil {
		return false
	}
	if cu.Status.Phase == fleetv1.UpgradeSucceeded {
		return !fleetv1.Instant(wc.Status.ObservedTime).After(fleetv1.Instant(cu.Status.EndedAt))
	}
	phase := policy.ClusterPhase(cu.Status.Phase)
	return h.Rollout.Status.EndedAt == nil && (!phase.Ended() || phase == policy.Deferred)
}

// needsUpgrade reports whether a machine is not at the target, or must be refreshed because of refreshedAfter. An
// unhealthy cluster does not need an upgrade for that alone.
func needsUpgrade(wc *fleetv1.WorkloadCluster, declared bool, cu *fleetv1.ClusterUpgrade, h Hub) bool {
	target := h.Rollout.Spec.Target
	t, order := Target(target), policy.Order(h.Policy.Spec.Upgrade.Settings().Order)
	succeeded := cu != nil && cu.Status.Phase == fleetv1.UpgradeSucceeded
	unfinished := cu != nil && !succeeded
	otherKubelet := func(o fleetv1.OwnerStatus) bool {
		return !all(o.ByKubelet, func(kubelet string) bool { return version.Fits(kubelet, target.Version) })
	}
	switch {
	case target.RefreshedAfter != nil && !succeeded:
		return true
	case t.Traits().InstallsSnap && !unfinished:
		groups := withoutJoining(OwnersOf(wc, order))
		return slices.ContainsFunc(groups, otherKubelet) || lacksSnap(target, groups)
	}
	return !HasImages(target, wc, declared) || mayLackRevisions(wc, target, order) ||
		slices.ContainsFunc(OwnersOf(wc, order), func(o fleetv1.OwnerStatus) bool { return !hasRelease(o, t) || otherKubelet(o) })
}

// withoutJoining removes the kubelet versions of Machines that have no Node yet from copies of node groups.
func withoutJoining(groups []fleetv1.OwnerStatus) []fleetv1.OwnerStatus {
	for i := range groups {
		groups[i].ByKubelet = slices.DeleteFunc(slices.Clone(groups[i].ByKubelet), isUnknown)
	}
	return groups
}

func isUnknown(v fleetv1.VersionCount) bool { return v.Name == unknown }

// isEmpty reports whether the plan of a proposed Rollout would change no machine. Outside a catch-up, that is known only in place,
// and a cluster may also be planned to repeat its checks.
func (h Hub) isEmpty(p plan.Plan, inv Inventory) bool {
	if h.Rollout.Spec.Behind {
		return !h.upgradesAny(p, inv)
	}
	if !Target(h.Rollout.Spec.Target).Traits().InstallsSnap || p.Patch+p.Minor == 0 {
		return false
	}
	clusters, contradicted := ByName(inv.Clusters), inv.contradicted(h.Rollout.Spec.Target.Version)
	for _, w := range p.Waves {
		for _, c := range w.Clusters {
			if wc := clusters[c.ID]; !isScaling(wc) || contradicted[c.ID] || unchecked(wc, h.Policy.Spec.Checks) {
				return false
			}
		}
	}
	return !h.upgradesAny(p, inv)
}

func isScaling(wc *fleetv1.WorkloadCluster) bool {
	lacks := slices.ContainsFunc(wc.Status.Pools, lacksMachines)
	return lacks || value(meta.FindStatusCondition(wc.Status.Conditions, fleetv1.StableCondition)).Reason == fleetv1.ScalingReason
}

// upgradesAny reports whether a plan has a cluster that lacks the release. A plan also has the clusters that are merely unhealthy,
// paused or scaling, since those cannot be verified to be at the target.
func (h Hub) upgradesAny(p plan.Plan, inv Inventory) bool {
	if p.Patch+p.Minor == 0 {
		return false
	}
	clusters, repos := ByName(h.withVerifiedPools(inv).Clusters), indexRepositories(inv.Repositories)
	for _, w := range p.Waves {
		for _, c := range w.Clusters {
			if wc := clusters[c.ID]; needsUpgrade(withoutTransientState(wc), repos.of(wc) != nil, nil, h) {
				return true
			}
		}
	}
	return false
}

// withoutTransientState returns a copy of a cluster without the kubelet versions of Machines that have no Node yet, and without the
// counts of outdated machines, which the inventory also raises for a node group that is not ready and for a paused Cluster.
func withoutTransientState(wc *fleetv1.WorkloadCluster) *fleetv1.WorkloadCluster {
	wc = wc.DeepCopy()
	omit := func(o *fleetv1.OwnerStatus) {
		if o != nil && !reportsNoVersions(*o) {
			o.Outdated = 0
			o.ByKubelet = slices.DeleteFunc(o.ByKubelet, isUnknown)
		}
	}
	omit(wc.Status.ControlPlane)
	for i := range wc.Status.Pools {
		omit(&wc.Status.Pools[i])
	}
	return wc
}

// AffectsRollout reports whether a change of a WorkloadCluster can change a decision. Most changes only update probes
// and times.
func AffectsRollout(before, after *fleetv1.WorkloadCluster) bool {
	a, b := &before.Status, &after.Status
	return !maps.Equal(before.Labels, after.Labels) || a.TimeZone != b.TimeZone || a.Unsupported != b.Unsupported ||
		a.ClusterClass != b.ClusterClass || !slices.Equal(a.Variables, b.Variables) ||
		!isSameHost(a, b) || (a.ObservedTime == nil) != (b.ObservedTime == nil) ||
		before.Annotations[fleetv1.CommittedValuesAnnotation] != after.Annotations[fleetv1.CommittedValuesAnnotation] ||
		healthOf(before) != healthOf(after) || a.ClaimedBy != "" && b.ClaimedBy == "" ||
		!equality.Semantic.DeepEqual(a.ControlPlane, b.ControlPlane) ||
		!equality.Semantic.DeepEqual(a.Pools, b.Pools) ||
		!equality.Semantic.DeepEqual(a.Durations, b.Durations) || !equality.Semantic.DeepEqual(a.Replacements, b.Replacements)
}

// healthOf returns the statuses of the conditions Healthy and Stable.
func healthOf(wc *fleetv1.WorkloadCluster) (both [2]metav1.ConditionStatus) {
	for i, kind := range [...]string{fleetv1.HealthyCondition, fleetv1.StableCondition} {
		both[i] = cmp.Or(value(meta.FindStatusCondition(wc.Status.Conditions, kind)).Status, metav1.ConditionUnknown)
	}
	return both
}
