// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"github.com/windlass-dev/windlass/policy"
)

// TemplateRelease is a pending change of the release annotation in the machine template of a pool. That annotation selects the snap of
// new machines, and takes precedence over the version.
type TemplateRelease struct {
	// Group is the NodeGroup.ID of the pool.
	Group string
	// Release is set when the cluster is verified and checked. If it is empty, the annotation is removed before the pool starts.
	Release string
}

// setTemplateReleases is the last step before the cleanup, so that a release which has failed reaches no new machine.
func (s *clusterSnapshot) setTemplateReleases() (Step, bool) {
	if len(s.TemplateReleases) == 0 {
		return Step{}, false
	}
	next := s.TemplateReleases[0]
	return s.underClaim(Step{
		Action: SetTemplateRelease, Group: next.Group, Release: next.Release, AllVerified: true,
		Phase: policy.Verifying, Reason: policy.ReasonCleaningUp, Message: "verified; updating the release of new machines in " + next.Group,
	}), true
}
