// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"github.com/windlass-dev/windlass/policy"
)

// The engine waits for a node that does not renew its Lease, so the hub removes its requests and defers the cluster. Nothing shows the
// cause after that, and the hub retries each hour. This file keeps the cause across those attempts, so that their messages have one
// source, and so that a required action does not vanish during each of them.

// BlockedAttempt is why an attempt was deferred. The zero value means that none was, or that a machine has started since.
type BlockedAttempt struct {
	Reason, Message string
	// RequiresAction is set by the caller once a wait with that reason has required action.
	RequiresAction bool
}

// messageFor returns the cause of a deferral. A status of an earlier release has only the reason.
func (b BlockedAttempt) messageFor(reason string) string {
	if b.Reason != reason {
		return policy.LookupReason(reason).Phrase
	}
	return b.Message
}

// carryInto returns a step with the attempt that the caller stores.
func (b BlockedAttempt) carryInto(step Step, s *clusterSnapshot) Step {
	isWorking := s.all.refreshing() || s.commitPending() || s.proposalPending()
	hasOtherCause := step.Phase == policy.Deferred && step.Reason != b.Reason
	switch {
	case step.BlockedAttempt.Reason != "": // It is being deferred again.
		step.BlockedAttempt.RequiresAction = b.RequiresAction && policy.ReasonIs(step.Reason, policy.ShowsAtWork)
	case isWorking, hasOtherCause, step.AllVerified, Final(step.Phase), !policy.ReasonIs(b.Reason, policy.ShowsAtWork):
	default:
		step.BlockedAttempt = b
	}
	if step.BlockedAttempt.RequiresAction && step.BlockedAttempt.Reason == step.Reason {
		step.RequiresAction = true
	}
	return step
}

// refreshing reports whether a machine of this upgrade is in progress.
func (all nodeGroups) refreshing() bool {
	_, found := all.findInRequestedGroups(Machine.inFlight)
	return found
}
