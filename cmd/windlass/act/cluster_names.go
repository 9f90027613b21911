// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import "github.com/windlass-dev/windlass/cmd/windlass/findings"

// warnOfUnmatchedNames tells an approver of the names and excepted labels in the policy that match no cluster. The list of a wave does not
// show that one of its clusters was meant to stay behind.
func (r review) warnOfUnmatchedNames() {
	p, ro, s := r.commands, r.rollout, r.state
	if ro.IsRollback() { // It has one cluster, whatever the policy selects.
		return
	}
	owner := s.Policy(ro.Namespace, ro.Spec.Policy.Name)
	if owner == nil {
		return
	}
	warnings := findings.OfNames(s, owner)
	for _, warning := range warnings {
		p.printf("Warning: %s.", warning)
	}
	if len(warnings) > 0 {
		p.printf("A correction of the policy applies from its next rollout. To keep a cluster out of this one, skip it before you approve.")
	}
}
