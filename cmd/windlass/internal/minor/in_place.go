// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package minor

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

func (f *fleet) isInPlace() bool {
	return !observe.Method(f.production().Spec.Target.ClusterAPI).Traits().WritesVersion
}

// setUpgrade adapts the settings of production to a minor upgrade in place.
func (d *drafter) setUpgrade(spec *fleetv1.RolloutPolicySpec, f *fleet) {
	if !f.isInPlace() {
		return
	}
	upgrade := cmp.Or(spec.Upgrade, &fleetv1.PolicyUpgrade{})
	d.setDrain(upgrade, f)
	d.allowSingleControlPlanes(upgrade, f)
	if *upgrade != (fleetv1.PolicyUpgrade{}) {
		spec.Upgrade = upgrade
	}
}

// setDrain adds the drain that Kubernetes requires before a minor upgrade of a kubelet, unless that would make clusters ineligible.
func (d *drafter) setDrain(upgrade *fleetv1.PolicyUpgrade, f *fleet) {
	var clusters []*fleetv1.WorkloadCluster
	for _, s := range f.active() {
		clusters = append(clusters, s.clusters...)
	}
	if steps := d.drainAccess(clusters); len(steps) > 0 && upgrade.Drain == nil {
		d.warn("the draft does not drain nodes, because the inventory does not show that the hub may. " +
			"Kubernetes requires a drain before a minor upgrade of a kubelet")
		for _, args := range steps {
			d.addStep("Let the hub drain nodes, and then draft again",
				hint.ForHub("windlass register", d.HubFlags)+" "+args+" -n "+d.Namespace)
		}
		return
	}
	upgrade.Drain = cmp.Or(upgrade.Drain, &fleetv1.Drain{})
	if single := slices.DeleteFunc(clusters, hasSeveralNodes); len(single) > 0 {
		d.warn(policy.JoinNames(pathsOf(single)) + ": with only one node, the drain stops all workloads, and a PodDisruptionBudget can block it for good. " +
			"Add a node, or remove such budgets for the upgrade")
	}
}

func hasSeveralNodes(wc *fleetv1.WorkloadCluster) bool {
	var nodes int32
	for _, group := range observe.OwnersOf(wc, policy.ControlPlaneFirst) {
		nodes += group.Replicas
	}
	return nodes > 1
}

// drainAccess returns the arguments of windlass register for each management cluster in which the hub may not drain one of some clusters.
func (d *drafter) drainAccess(clusters []*fleetv1.WorkloadCluster) (all []string) {
	for _, mc := range d.objects.Members {
		isElsewhere := func(wc *fleetv1.WorkloadCluster) bool { return wc.Spec.ManagementCluster != mc.Name }
		canDrain := mc.Spec.Engine == fleetv1.EngineAgent || ptr.Deref(mc.Status.Engine, fleetv1.EngineStatus{}).Drain
		if canDrain || len(slices.DeleteFunc(slices.Clone(clusters), isElsewhere)) == 0 {
			continue
		}
		args := mc.Name + " --member-context=… --drain"
		if len(mc.Spec.Namespaces) == 0 { // register grants access to Secrets only with this flag.
			namespaces := map[string]bool{}
			for _, wc := range slices.DeleteFunc(slices.Clone(d.objects.Clusters), isElsewhere) {
				namespaces[wc.Spec.Cluster.Namespace] = true
			}
			args += " --namespaces=" + strings.Join(slices.Sorted(maps.Keys(namespaces)), ",")
		}
		all = append(all, args)
	}
	return all
}

// allowSingleControlPlanes keeps a small staging cluster eligible where production refuses those. The clusters that their own policy
// refuses stay behind.
func (d *drafter) allowSingleControlPlanes(upgrade *fleetv1.PolicyUpgrade, f *fleet) {
	laxity := []fleetv1.SingleControlPlane{fleetv1.SingleControlPlaneAllowMarked, fleetv1.SingleControlPlaneAllow}
	for _, s := range f.active() {
		if own := s.Spec.Upgrade.Settings().SingleControlPlane; slices.Index(laxity, own) > slices.Index(laxity, upgrade.SingleControlPlane) {
			upgrade.SingleControlPlane = own
			d.warn("the draft has upgrade.singleControlPlane: " + string(own) + " from policy " + s.Name + ". That also applies to new clusters of the other policies")
		}
	}
	for _, s := range f.stages {
		isStricter := s.Spec.Upgrade.Settings().SingleControlPlane != upgrade.Settings().SingleControlPlane
		for _, c := range s.plan.Ineligible {
			if isStricter && c.Reason == policy.ReasonSingleControlPlane {
				f.omitted = append(f.omitted, c.Path)
			}
		}
	}
}
