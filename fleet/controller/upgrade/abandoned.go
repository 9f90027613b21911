// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// markAbandoned marks a node group as stalled if it is still in a rollout that an earlier upgrade has started and given up. Only that
// record shows it: a MachineHealthCheck rebuilds a machine before it looks stuck, and some providers report a refused version exactly
// like an upgrade in progress. The earlier upgrade must have ended: even if it is cancelled, it waits until its deadline.
func (s *clusterSnapshot) markAbandoned(ctx context.Context, hub client.Reader) error {
	groups := s.Observation.Groups
	if cluster.Started(groups) || !slices.ContainsFunc(groups, rollsOut) {
		return nil
	}
	upgrades, err := kube.Shared[fleetv1.ClusterUpgrade](ctx, hub, s.Object.Namespace)
	if err != nil {
		return err
	}
	var earlier []*fleetv1.ClusterUpgrade
	var succeededAt time.Time
	for _, cu := range upgrades {
		switch {
		case cu.Spec.WorkloadCluster != s.Object.Spec.WorkloadCluster, !isFinished(cu):
		case cu.Status.Phase == fleetv1.UpgradeSucceeded:
			succeededAt = policy.Later(succeededAt, cu.CreationTimestamp.Time)
		default:
			earlier = append(earlier, cu)
		}
	}
	for i, o := range groups {
		g, _ := s.State.Group(o.ID())
		abandoned := func(cu *fleetv1.ClusterUpgrade) bool {
			return !succeededAt.After(cu.CreationTimestamp.Time) && leftUnfinished(cu, g)
		}
		if rollsOut(o) && slices.ContainsFunc(earlier, abandoned) {
			groups[i].Replacement.Stalled = true
		}
	}
	return nil
}

// awaitsProvider reports whether a step waits for a rollout that may be abandoned later, which causes no event for this upgrade.
func (s *clusterSnapshot) awaitsProvider(step cluster.Step) bool {
	return step.Reason == policy.ReasonForeignUpgrade && slices.ContainsFunc(s.Observation.Groups, rollsOut)
}

func rollsOut(o cluster.NodeGroup) bool { return o.Replacement.RollsOut }

// failedTemplates returns status.failedTemplates after a step.
func (s *clusterSnapshot) failedTemplates(step cluster.Step) string {
	switch stored := s.Object.Status.FailedTemplates; {
	case step.Phase != policy.Failed:
		return ""
	case stored != "", s.State.Cluster.Class == "":
		return stored
	}
	return model.TemplatesID(new(inventory.Status("", s.State)))
}

// leftUnfinished reports whether an upgrade wrote the version that a node group has in its spec, and did not verify it.
func leftUnfinished(cu *fleetv1.ClusterUpgrade, g workload.NodeGroup) bool {
	unfinished := func(p fleetv1.OwnerProgress) bool {
		return p.Kind == g.GVK.Kind && p.Name == g.Name && p.GrantedAt != nil && p.Phase != fleetv1.UpgradeSucceeded
	}
	return len(cu.Spec.Owners) > 0 && version.Same(cu.Spec.Owners[0].Version, g.Version) && slices.ContainsFunc(cu.Status.Owners, unfinished)
}
