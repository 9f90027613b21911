// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// A write that ends with a timeout or a lost connection may or may not have taken effect, and so may one that a
// crash interrupts. If its result is missing later, another client has reverted it only if it was acknowledged or
// observed (invariant "Other clients are respected"). Repeating it is safe: both requests have the same
// resourceVersion, so at most one succeeds.

// markUnconfirmed finds the node groups whose upgrade request is not known to have taken effect.
func (s *clusterSnapshot) markUnconfirmed(known *uncached) {
	for i := range s.Observation.Owners {
		o := &s.Observation.Owners[i]
		observed := s.Progress(*o).Phase != fleetv1.UpgradePending || s.Observation.Reason == policy.ReasonChangedByOther
		if o.ID() == known.acknowledged && o.InProgress() {
			known.acknowledged = "" // from now on the status has the evidence
		}
		o.Unconfirmed = !o.GrantedAt.IsZero() && !observed && !o.InProgress() && o.ID() != known.acknowledged
	}
}

// recordWrite remembers the result of a step's write. before and after are the statuses around that step.
func (u *uncached) recordWrite(step cluster.Step, before, after fleetv1.ClusterUpgradeStatus, refused bool, err error) {
	switch {
	case refused, err != nil && step.Action == cluster.SetPermission && step.Rewrites: // its repetition is counted instead
		u.status = new(report.Refused(before, after))
	case step.Action != cluster.GrantOwner:
	case err != nil:
		u.acknowledged = ""
	default:
		u.acknowledged = step.Owner
	}
}
