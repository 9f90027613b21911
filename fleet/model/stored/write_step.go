// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// TargetWrite returns the state to store for the target of a node group before a step is executed (invariant "Intent before effect").
// together has the meaning of cluster.Observation.Together.
func TargetWrite(o cluster.NodeGroup, step cluster.Step, together bool) cluster.WriteState {
	state, inPlace := o.WriteState(), o.Replacement.Spec == 0
	sends := step.Action == cluster.GrantOwner || step.Action == cluster.PushCommit
	reaches := together || step.Group == o.ID()
	switch {
	case o.Gone && !o.Present: // A new pool of its name starts from the beginning.
		return NextWrite(state, WriteReset)
	case sends && reaches && !o.Gone:
		return NextWrite(state, WriteSend)
	case step.Action == cluster.ReleaseClaim && !state.Confirmed() && o.Replacement.Spec == cluster.SpecOutdated:
		return NextWrite(state, WriteReset)
	case inPlace && state == reverted && step.Reason != policy.ReasonChangedByOther:
		return NextWrite(state, WriteAbandon) // The hub has removed the request itself, or does not repeat it now.
	}
	return state
}

// HoldWrite is TargetWrite for the hold of a pool. The cluster itself records a hold, even across upgrades, so no stored state is needed.
func HoldWrite(o cluster.NodeGroup, step cluster.Step) cluster.WriteState {
	switch {
	case o.Held:
		return NextWrite(due, WritePresent)
	case o.Released:
		return NextWrite(due, WriteOverwritten)
	case step.Action == cluster.WithdrawOwner && step.Group == o.ID() && o.Replacement.Spec != 0:
		return NextWrite(due, WriteSend)
	}
	return due
}
