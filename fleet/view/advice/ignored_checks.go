// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// IgnoredChecks returns a warning for each AfterMachine check that holds no machine in some of the clusters, because it has not passed
// since before their upgrade.
func IgnoredChecks(s *hubstate.State, clusters []*fleetv1.WorkloadCluster) (warnings []string) {
	samples := map[string][]*fleetv1.CheckRun{}
	for _, run := range s.CheckRuns {
		if run.Spec.RecordsBaseline && run.Status.Baseline == nil {
			samples[run.Spec.ClusterUpgrade] = append(samples[run.Spec.ClusterUpgrade], run)
		}
	}
	if len(samples) == 0 {
		return nil
	}
	pathsByCheck := map[string][]string{}
	for _, wc := range clusters {
		for _, cu := range s.UpgradesOf(wc.Namespace, wc.Path()) {
			ro := s.Rollout(cu.Namespace, cu.Spec.Rollout.Name)
			if ro == nil || len(samples[cu.Name]) == 0 {
				continue
			}
			for _, check := range model.NewChecks(ro, ro.Status.Checks, nil, samples[cu.Name]).IgnoredBetweenMachines(cu) {
				pathsByCheck[check] = append(pathsByCheck[check], wc.Path())
			}
		}
	}
	for _, check := range slices.Sorted(maps.Keys(pathsByCheck)) {
		warnings = append(warnings, fmt.Sprintf("check %s is ignored between the machines of %s, because it has failed since before the "+
			"upgrade. It applies again from its first pass, and after the last machine. To make a cluster wait for it instead, also run it "+
			"at BeforeCluster", check, policy.JoinNames(pathsByCheck[check])))
	}
	return warnings
}
