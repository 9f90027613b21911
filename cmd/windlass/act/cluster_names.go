// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"

	"github.com/windlass-dev/windlass/fleet/advice"
	"github.com/windlass-dev/windlass/fleet/hubstate"
)

// warnOfUnmatchedNames tells an approver of the names and excepted labels in the policy that match no cluster. The list of a wave does not
// show that one of its clusters was meant to stay behind.
func (r review) warnOfUnmatchedNames(ctx context.Context) {
	p, ro := r.commands, r.rollout
	if ro.IsRollback() { // It has one cluster, whatever the policy selects.
		return
	}
	s, err := p.readState(ctx, hubstate.Rollouts)
	if err != nil {
		p.printf("Warning: the cluster names in policy %s were not checked: %v.", ro.Spec.Policy.Name, err)
		return
	}
	owner := s.Policy(ro.Namespace, ro.Spec.Policy.Name)
	if owner == nil {
		return
	}
	warnings := advice.NameWarnings(s.Series(owner))
	for _, warning := range warnings {
		p.printf("Warning: %s.", warning)
	}
	if len(warnings) > 0 {
		p.printf("A correction of the policy applies from its next rollout. To keep a cluster out of this one, skip it before you approve.")
	}
}
