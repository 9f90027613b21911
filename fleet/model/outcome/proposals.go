// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"fmt"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// MergeWanted returns the event for an upgrade whose proposal is new since the previous status.commit. A repair has one too, since its
// broken cluster may have been reported long before.
func MergeWanted(before *fleetv1.CommitStatus, cu *fleetv1.ClusterUpgrade) (Event, bool) {
	p := cu.Status.AwaitedProposal()
	if p == nil {
		return Event{}, false
	}
	if before != nil && before.Proposal != nil && before.Proposal.Hash != "" && before.Proposal.Branch == p.Branch {
		return Event{}, false
	}
	message := fmt.Sprintf("the upgrade of %s to %s awaits a merge of branch %s in ClusterRepository %s",
		cu.Path(), cu.Spec.Owners[0].Version, p.Branch, cu.Spec.Repository.Name)
	return Event{Type: eventNormal, What: "MergeWanted", Action: "Proposing", Message: fleetv1.Bound(message)}, true
}

// isMergeable includes a proposal that the hub has withdrawn, until its branch is gone.
func isMergeable(s *fleetv1.ClusterUpgradeStatus) bool {
	p := s.UnmergedProposal()
	return p != nil && p.Hash != "" && p.DeletedAt == nil && !s.Settled
}

// OpenInGit describes the proposal or the commit with which Git can start a cluster whatever the hub does. It is empty if there is none.
func OpenInGit(cu *fleetv1.ClusterUpgrade) string {
	c, repo := cu.Status.Commit, cu.Spec.Repository
	switch {
	case c == nil, repo == nil, c.AppliedAt != nil, cu.Status.Phase == fleetv1.UpgradeRemoved:
		return ""
	case isMergeable(&cu.Status):
		return fmt.Sprintf("branch %s of ClusterRepository %s can still be merged, which upgrades the control plane", c.Proposal.Branch, repo.Name)
	case c.Hash == "":
		return ""
	case c.RevertedAt == nil && c.Proposal != nil: // A revert needs a review too, so it would follow the sync and downgrade the cluster.
		return fmt.Sprintf("branch %s of ClusterRepository %s was merged, so the control plane is upgraded", c.Proposal.Branch, repo.Name)
	case c.RevertedAt == nil && c.RevertHash() == "":
		return fmt.Sprintf("commit %.12s of ClusterRepository %s may still be applied, which upgrades the control plane; to prevent that, revert it", c.Hash, repo.Name)
	case !cu.Status.Settled:
		return fmt.Sprintf("commit %.12s of ClusterRepository %s was reverted, but the GitOps tool may have fetched it before", c.Hash, repo.Name)
	}
	return ""
}
