// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import "github.com/windlass-dev/windlass/policy"

// ProviderOrders are the annotations of a node group that the Canonical Kubernetes providers act on. The providers refresh
// every machine to the requested target or, if there is none, to the group's release, even if that reverts the machine.
type ProviderOrders struct {
	// Group is the NodeGroup.ID of the node group.
	Group string
	// HasTo, Status and Release reflect the request, status and release annotations.
	HasTo           bool
	Status, Release string
	// Stale means that a machine lacks the release and would be reverted to it.
	Stale bool
	// Previous is the release that RetireOwner removed. CanReturn means that every machine of the node group is verified at that
	// release.
	Previous  string
	CanReturn bool
}

func (p ProviderOrders) present() bool { return p.HasTo || p.Status != "" || p.Release != "" }

func (p ProviderOrders) stale() bool { return p.Stale }

func (p ProviderOrders) returnable() bool { return p.CanReturn && p.Previous != "" && !p.present() }

// retire replaces the action of a step with the removal of these annotations.
func (p ProviderOrders) retire(step Step) Step {
	step.Action, step.Group = RetireOwner, p.Group
	if p.Stale && !Final(step.Phase) {
		step.Reason, step.Message = policy.ReasonStaleOwnerRelease, p.Group+" has release "+p.Release+
			", which one of its machines lacks: removing that annotation first"
	}
	return step
}
