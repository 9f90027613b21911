// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

func (f *fleet) isInPlace() bool {
	return !model.Method(f.production().Spec.Target.ClusterAPI).Traits().WritesVersion
}

// addDrainSteps names the registrations for which clusters would wait, since Kubernetes requires a drain before a minor upgrade of a kubelet.
func (d *drafter) addDrainSteps(spec *fleetv1.RolloutPolicySpec, f *fleet) {
	var clusters []*fleetv1.WorkloadCluster
	for _, s := range f.active() {
		clusters = append(clusters, s.clusters...)
	}
	needsNoDrain := func(wc *fleetv1.WorkloadCluster) bool { return spec.DrainOf(wc, true) == nil }
	for _, args := range d.drainAccess(slices.DeleteFunc(clusters, needsNoDrain)) {
		d.addStep("Kubernetes requires a drain before a minor upgrade of a kubelet, so clusters wait until the hub may drain their nodes",
			term.ForHub("windlass register", d.HubFlags)+" "+args+" -n "+d.Namespace)
	}
}

// drainAccess returns the arguments of windlass register for each management cluster in which the hub may not drain one of some clusters.
func (d *drafter) drainAccess(clusters []*fleetv1.WorkloadCluster) (all []string) {
	for _, mc := range d.objects.ManagementClusters {
		isElsewhere := func(wc *fleetv1.WorkloadCluster) bool { return wc.Spec.ManagementCluster != mc.Name }
		canDrain := mc.Spec.Engine == fleetv1.EngineAgent || ptr.Deref(mc.Status.Engine, fleetv1.EngineStatus{}).Drain
		if canDrain || len(slices.DeleteFunc(slices.Clone(clusters), isElsewhere)) == 0 {
			continue
		}
		args := mc.Name + " --member-context=… --drain"
		if len(mc.Spec.Namespaces) == 0 { // register grants access to Secrets only with this flag.
			namespaces := map[string]bool{}
			for _, wc := range slices.DeleteFunc(slices.Clone(d.objects.WorkloadClusters), isElsewhere) {
				namespaces[wc.Spec.Cluster.Namespace] = true
			}
			args += " --namespaces=" + strings.Join(slices.Sorted(maps.Keys(namespaces)), ",")
		}
		all = append(all, args)
	}
	return all
}

// setSingleControlPlane keeps a value of upgrade.singleControlPlane only if all stages have it, so that one of them relaxes nothing for
// the others. Otherwise the default applies: the clusters that their own policy allows need their annotation, and those that it refuses
// stay behind.
func (d *drafter) setSingleControlPlane(spec *fleetv1.RolloutPolicySpec, f *fleet) {
	differs := func(s *minorStage) bool {
		return s.Spec.Settings().SingleControlPlane != spec.Settings().SingleControlPlane
	}
	if !slices.ContainsFunc(f.stages, differs) {
		return
	}
	if spec.Upgrade != nil {
		spec.Upgrade.SingleControlPlane = ""
	}
	for _, s := range f.stages {
		switch s.Spec.Settings().SingleControlPlane {
		case fleetv1.SingleControlPlaneAllow:
			d.result.Steps = append(d.result.Steps, allowDowntime(s.clusters)...)
		case fleetv1.SingleControlPlaneRefuse:
			for _, c := range s.plan.Ineligible {
				if c.Reason == policy.ReasonSingleControlPlane {
					f.omitted = append(f.omitted, c.Path)
				}
			}
		case fleetv1.SingleControlPlaneAllowMarked:
		}
	}
}
