// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

const readOnlyMessage = "the hub has read-only access to management cluster "

// missingAccess has the command for each management cluster whose registration lacks something that a policy needs.
type missingAccess map[*fleetv1.ManagementCluster]advice.Step

func findMissingAccess(s *hubstate.State) missingAccess {
	missing, seen := missingAccess{}, map[string]bool{}
	for _, p := range s.Policies {
		if seen[p.Namespace] {
			continue
		}
		seen[p.Namespace] = true
		for _, step := range advice.MissingAccess(s.In(p.Namespace)) {
			missing[s.ManagementCluster(p.Namespace, step.Args[0])] = step
		}
	}
	return missing
}

// reason returns why the registration keeps the policies of a cluster from upgrading it. The reason is empty if it does not.
func (m missingAccess) reason(s *hubstate.State, wc *fleetv1.WorkloadCluster, policies []*fleetv1.RolloutPolicy, hubFlags string) Clusters {
	mc := s.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster)
	step, found := m[mc]
	if !found {
		return Clusters{}
	}
	own := s.Snapshot
	own.Policies = policies
	own.ManagementClusters = []*fleetv1.ManagementCluster{mc}
	own.WorkloadClusters = []*fleetv1.WorkloadCluster{wc}
	if len(advice.MissingAccess(own.In(wc.Namespace))) == 0 {
		return Clusters{}
	}
	message := "management cluster " + mc.Name + ": " + step.When
	if mc.Spec.Access != fleetv1.AccessUpgrade {
		message = readOnlyMessage + mc.Name
	}
	return Clusters{Reason: policy.ReasonAccessReadOnly, Message: message, Command: step.Command("", hubFlags)}
}
