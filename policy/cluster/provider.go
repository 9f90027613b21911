// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import "github.com/windlass-dev/windlass/policy"

// ProviderOrders are the annotations of an owner that the existing controllers obey: its `to` and, without one, its
// release. They take every machine that lacks it back to it.
type ProviderOrders struct {
	// Owner that has them, as Owner.ID.
	Owner string
	// HasTo, Status and Release are what it has.
	HasTo           bool
	Status, Release string
	// Stale: one of its machines lacks the release, and would be taken back to it.
	Stale bool
	// Previous is the release that RetireOwner took off. CanReturn: each machine of the owner is proven at that release.
	Previous  string
	CanReturn bool
}

func (p ProviderOrders) present() bool { return p.HasTo || p.Status != "" || p.Release != "" }

func (p ProviderOrders) stale() bool { return p.Stale }

func (p ProviderOrders) returnable() bool { return p.CanReturn && p.Previous != "" && !p.present() }

// retire takes these orders off their owner, instead of what step would do.
func (p ProviderOrders) retire(step Step) Step {
	step.Action, step.Owner = RetireOwner, p.Owner
	if p.Stale && !Final(step.Phase) {
		step.Reason, step.Message = policy.ReasonStaleOwnerRelease, p.Owner+" has release "+p.Release+
			", which one of its machines lacks: removing that annotation first"
	}
	return step
}
