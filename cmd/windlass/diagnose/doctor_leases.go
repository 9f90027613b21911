// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// unreadLeases suggests workload access where the engine would otherwise take a dead control plane node for a healthy one.
func (d *Diagnosis) unreadLeases(s *hubstate.State, hubFlags string) {
	for _, mc := range s.ManagementClusters {
		delegates := mc.Spec.Engine != fleetv1.EngineAgent && mc.Spec.Refresh != fleetv1.RefreshK8sd
		if mc.Spec.Access != fleetv1.AccessUpgrade || !delegates || mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead) {
			continue
		}
		var paths []string
		for _, wc := range s.WorkloadClusters {
			if wc.Namespace != mc.Namespace || wc.Spec.ManagementCluster != mc.Name {
				continue
			}
			if cp := wc.Status.ControlPlane; cp != nil && cp.Snap != nil && cp.Replicas > 1 {
				paths = append(paths, wc.Path())
			}
		}
		if len(paths) == 0 {
			continue
		}
		step := advice.Step{Verb: "register", Args: []string{mc.Name}, Namespace: mc.Namespace, Flags: []string{"--member-context=…", "--workload-access=Read"}}
		step.Flags = append(step.Flags, advice.NamespacesFlag(mc, s.WorkloadClusters)...)
		d.Suggestions = append(d.Suggestions, Finding{
			Message: "management cluster " + mc.Name + ": a control plane node that has just died still looks ready, so an upgrade in place could " +
				"take a second one down in " + policy.JoinNames(paths) + ". To let the hub check the Leases of those nodes first, run",
			Command: step.Command("", hubFlags),
		})
	}
}
