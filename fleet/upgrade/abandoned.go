// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/workload"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// markAbandoned marks a hosted control plane or a MachinePool as stalled if it has not reached the version of an earlier upgrade. Some
// providers report a refused version exactly like an upgrade in progress. The earlier upgrade must have ended: even if it is
// cancelled, it waits for the provider until its deadline.
func (s *clusterSnapshot) markAbandoned(ctx context.Context, hub client.Reader) error {
	for i, o := range s.Observation.Owners {
		if !movesToOtherVersion(o) {
			continue
		}
		upgrades, err := objects.Shared[fleetv1.ClusterUpgrade](ctx, hub, s.Object.Namespace)
		if err != nil {
			return err
		}
		g, _ := s.State.Group(o.ID())
		if slices.ContainsFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool {
			return cu.Spec.WorkloadCluster == s.Object.Spec.WorkloadCluster && isFinished(cu) && leftUnfinished(cu, g)
		}) {
			s.Observation.Owners[i].Replacement.Stalled = true
		}
	}
	return nil
}

// awaitsProvider reports whether a step waits for a rollout that may be abandoned later, which causes no event for this upgrade.
func (s *clusterSnapshot) awaitsProvider(step cluster.Step) bool {
	return step.Reason == policy.ReasonForeignUpgrade && slices.ContainsFunc(s.Observation.Owners, movesToOtherVersion)
}

func movesToOtherVersion(o cluster.Owner) bool {
	return o.Summary != nil && o.Replacement.RollsOut && !o.HasVersion
}

// leftUnfinished reports whether an upgrade wrote the version that a node group has in its spec, and did not verify it.
func leftUnfinished(cu *fleetv1.ClusterUpgrade, g workload.NodeGroup) bool {
	unfinished := func(p fleetv1.OwnerProgress) bool {
		return p.Kind == g.GVK.Kind && p.Name == g.Name && p.GrantedAt != nil && p.Phase != fleetv1.UpgradeSucceeded
	}
	return len(cu.Spec.Owners) > 0 && version.Same(cu.Spec.Owners[0].Version, g.Version) && slices.ContainsFunc(cu.Status.Owners, unfinished)
}
