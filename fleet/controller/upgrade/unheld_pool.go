// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// warnOfUnheldPool requires action while a commit is on its way to a MachinePool that nothing can hold: without a ClusterClass there
// is no deferral, and a pause does not stop its provider. The hub refuses such a commit, but the pool may be added after the push.
func warnOfUnheldPool(step cluster.Step, state *workload.ClusterState, c *cluster.Commit) cluster.Step {
	if c == nil || state.Cluster.Class != "" || cluster.Final(step.Phase) {
		return step
	}
	var pools []string
	for _, g := range slices.Concat(state.Groups, state.Excluded) {
		if g.GVK.Kind == capi.MachinePoolKind && !g.Deleting {
			pools = append(pools, g.ID())
		}
	}
	prevention := preventionOf(c)
	if len(pools) == 0 || prevention == "" {
		return step
	}
	// The warning comes first, because a long message is truncated.
	step.Message = fmt.Sprintf("%s cannot be held without a ClusterClass, so the commit may upgrade workers together with the control plane. "+
		"To prevent that, delete the pool, or %s; %s", policy.JoinNames(pools), prevention, step.Message)
	step.RequiresAction = true
	return step
}

// preventionOf returns how a user can keep a commit from its cluster; empty if that is too late or unnecessary.
func preventionOf(c *cluster.Commit) string {
	switch {
	case c.Proposal.State == cluster.ProposalOpen && !c.Proposal.Arrived:
		return "do not merge the proposal"
	case c.Phase == cluster.CommitPushed && c.Missing != "" && c.Reverted == "" && c.Own.Arrived == "":
		return "suspend the GitOps tool and revert the commit"
	}
	return ""
}
