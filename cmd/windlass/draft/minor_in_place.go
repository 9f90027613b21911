// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
)

func (f *fleet) isInPlace() bool {
	return !model.Method(f.production().Spec.Target.ClusterAPI).Traits().WritesVersion
}

// addDrainSteps names the registrations for which clusters would wait, since Kubernetes requires a drain before a minor upgrade of a kubelet.
func (d *drafter) addDrainSteps(spec *fleetv1.RolloutPolicySpec, f *fleet) {
	drains := map[string]bool{}
	for _, s := range f.active() {
		for _, wc := range s.clusters {
			drains[wc.Spec.ManagementCluster] = drains[wc.Spec.ManagementCluster] || spec.DrainOf(wc, true) != nil
		}
	}
	for _, mc := range d.objects.ManagementClusters {
		if drains[mc.Name] && !model.CanDrain(mc) {
			flags := append([]string{"--member-context=…", "--drain"}, advice.NamespacesFlag(mc, d.objects.WorkloadClusters)...)
			step := advice.Step{Verb: "register", Args: []string{mc.Name}, Namespace: d.Namespace, Flags: flags}
			d.addStep("Kubernetes requires a drain before a minor upgrade of a kubelet, so clusters wait until the hub may drain their nodes", step.Command("", d.HubFlags))
		}
	}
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
