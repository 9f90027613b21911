// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// withNodes observes a cluster again with its Nodes, if a MachinePool reports no versions, the target has snap revisions, or k8sd's
// Upgrades are watched. The only error is errBusy.
func (r *Reconciler) withNodes(ctx context.Context, s *clusterSnapshot) (*clusterSnapshot, error) {
	needed := s.needsRevisions() || s.guardsControlPlane() || slices.ContainsFunc(s.State.Groups, workload.NodeGroup.NeedsNodes)
	if !s.reach.WorkloadAccess || !needed {
		return s, nil
	}
	step := cluster.Next(s.Observation, r.Clock.Now())
	if stops := step.Action == cluster.WithdrawOwner || step.Action == cluster.SetPermission; stops && step.Phase == policy.Holding {
		return s, nil // a stop does not wait for the workload cluster
	}
	w, err := r.workloadOf(ctx, s)
	if errors.Is(err, errBusy) {
		return nil, err
	}
	s.nodes = workloadResult{workload: w, err: err}
	s = s.observeAgain(s.whole)
	s.workloadRead = true
	return s, nil
}

// refuseUnreadPools keeps all node groups from starting while the guard lacks the versions of a pool's Nodes. Instances that have not
// joined do not count, since the target may be their fix.
func (s *clusterSnapshot) refuseUnreadPools() {
	why := "not all Nodes in its status.nodeRefs were found in the workload cluster"
	if !s.reach.WorkloadAccess {
		why = s.reach.whyNoWorkloadAccess()
	} else if s.nodes.err != nil {
		why = unreadable(s.nodes.err)
	}
	for _, g := range s.State.Groups {
		if g.UnreadNodes() > 0 && !g.Deleting && (g.Health.Good() || s.nodes.workload == nil && len(g.Summary.Nodes) > 0) {
			s.Observation.Refused = cmp.Or(s.Observation.Refused, g.ID()+" reports no kubelet versions, and "+why)
		}
	}
}

// awaitsPoolNodes reports whether the Nodes of a pool are unknown or behind its spec. No event announces their change.
func (s *clusterSnapshot) awaitsPoolNodes() bool {
	return slices.ContainsFunc(s.State.Groups, func(g workload.NodeGroup) bool {
		return g.UnreadNodes() > 0 || s.nodesAreBehind(g)
	})
}

func (s *clusterSnapshot) nodesAreBehind(g workload.NodeGroup) bool {
	return g.NeedsNodes() && s.State.Behind(g) > 0
}
