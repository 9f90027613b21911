// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// maxRewrites is how often an in-place upgrade repeats writes that another client has reverted.
const maxRewrites = 3

// MayRewrite reports whether another reverted write may be repeated.
func (o Observation) MayRewrite() bool { return o.Rewrites < o.rules().maxRewrites() }

// limitRewrites stops repeating a write that another client keeps reverting, and reports that client
// (invariant "Other clients are respected").
func (s *clusterSnapshot) limitRewrites(step Step) Step {
	if !s.hasSlot() || Final(step.Phase) || !s.rewrites(step) {
		return step
	}
	if s.MayRewrite() {
		step.Rewrites = true
		return step
	}
	return s.wait(waiting(policy.ReasonChangedByOther,
		"the hub's changes to %s were reverted %s: %s", cmp.Or(step.Group, "the Cluster"),
		text.Times(s.Rewrites+1), cmp.Or(s.ChangedBy, "its managed fields do not identify the client")))
}

// rewrites reports whether the action of a step repeats a write that was reverted.
func (s *clusterSnapshot) rewrites(step Step) bool {
	requested := func(o NodeGroup) bool { return !o.GrantedAt.IsZero() && !o.GrantedAt.Before(s.StartedAt) }
	switch step.Action {
	case TakeClaim:
		return s.Claimed || s.Reason == policy.ReasonChangedByOther
	case SetPermission: // The permission is written before the first request, and again after the claim.
		return s.StartBefore.IsZero() && s.Claim.Since.Add(Quiet).Before(s.now) && slices.ContainsFunc(s.all, requested)
	case GrantOwner:
		o, found := find(s.all, func(o NodeGroup) bool { return o.ID() == step.Group })
		return found && requested(o) && o.WriteState().Confirmed() && !o.showsRequest()
	case None, ReleaseClaim, WithdrawOwner, ClearReleases, RetireOwner, ReturnRelease, Settle, RefillPool, DisownPools, DeleteMachine,
		AnnounceCommit, PushCommit, ProposeCommit, RevertCommit, RecordValues, CompleteK8sdUpgrade, DeleteK8sdUpgrade, SetTemplateRelease:
	}
	return false
}

// showsRequest reports whether a node group has the request of this upgrade, or its result.
func (o NodeGroup) showsRequest() bool { return o.Ours && (o.hasTarget() || o.Finished) }
