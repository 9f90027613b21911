// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// checksBetweenMachines names the AfterMachine checks that apply to a cluster.
func checksBetweenMachines(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, now time.Time) (names []string) {
	for _, rule := range ro.Status.Checks {
		if rule.At == fleetv1.AfterMachine && rule.Gates(cu) && !model.Bypasses(cu, fleetv1.BypassChecks, now) {
			names = append(names, rule.Name)
		}
	}
	return names
}

// impossibleChecks blocks the first machine for each of those checks that could not hold the second.
func impossibleChecks(s *clusterSnapshot, names []string) (blocking []policy.Check) {
	for _, name := range names {
		check := policy.Check{Name: name, At: policy.BeforeCluster, Cluster: s.Object.Path(), Result: policy.CheckUnknown, Overdue: true}
		switch spec := s.checks.Specs[name]; {
		case spec == nil:
			check.Message = "Check " + name + " does not exist"
		case !spec.IsReadOnly():
			check.Message = "a Job or a webhook cannot run at AfterMachine; use AfterCluster"
		default:
			continue
		}
		blocking = append(blocking, check)
	}
	return blocking
}

// refreshedMachines describes the machines that have the target. It ignores their health, or a Node that becomes unready would bring back
// the result from before its refresh.
func refreshedMachines(o *cluster.Observation) string {
	var all []string
	for _, m := range o.UpgradedMachines() {
		all = append(all, m.Name+"="+m.Kubelet)
	}
	slices.Sort(all)
	return strings.Join(all, ",")
}
