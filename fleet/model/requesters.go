// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import "slices"

// requesters returns the users who may not approve a rollout, besides the current requester of its policy. They include those of
// earlier rollouts of the policy with that target, so that an edit by another user does not allow them to approve.
func (h approvalInputs) requesters() (all []string) {
	add := func(users ...string) {
		for _, by := range users {
			if by != "" && !slices.Contains(all, by) {
				all = append(all, by)
			}
		}
	}
	own := h.Rollout
	add(own.Status.RequestedBy...)
	for _, ro := range h.Rollouts {
		if h.Siblings[ro.UID] && sameExceptValues(ro.Spec.Target, own.Spec.Target) {
			add(ro.Status.RequestedBy...)
		}
	}
	// The author is stored with the first digest. A rollback that has a digest without it keeps the approvals that it has.
	if own.IsRollback() && own.Spec.Action != "" && own.Status.Digest == "" {
		add(own.Spec.Rollback.By)
	}
	_, editors := h.inheritedCalendars()
	add(editors...)
	return all
}
