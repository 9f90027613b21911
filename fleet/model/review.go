// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
)

// The hub proposes the upgrade of eu-1 on a branch, and its pull request stays open for two weeks. The hub does not choose when that is
// merged, so no maintenance window applies to the proposal. And a baseline of its workloads would be two weeks old by then, so that is
// recorded again meanwhile. This file derives the state of a review. policy/review.go decides what follows from it.

// baselineInterval is how often the baseline of checks is recorded again during a review.
const baselineInterval = 6 * time.Hour

// reviewPeriod returns a suffix that gives the run for the baseline a new name as a review goes on. It is empty at first.
func reviewPeriod(cu *fleetv1.ClusterUpgrade, now time.Time) string {
	p := cu.Status.AwaitedProposal()
	if p == nil || now.Sub(p.Since.Time) < baselineInterval {
		return ""
	}
	return fmt.Sprintf(" %d", now.Sub(p.Since.Time)/baselineInterval)
}

// PrecedesMerge reports whether the intent of an upgrade is decided without its maintenance windows, because it has or needs a proposal.
func PrecedesMerge(h Hub, cu *fleetv1.ClusterUpgrade) bool {
	review := reviewOf(h.Repositories, cu, func() bool { return nextRole(h, cu) == fleetv1.RoleControlPlane })
	return review == policy.ReviewDue || review == policy.ReviewOpen
}

// isDeclined reports whether a user has deleted the branch of an upgrade since its last retry.
func isDeclined(s *fleetv1.ClusterUpgradeStatus) bool {
	p := value(value(s.Commit).Proposal)
	return p.DeletedAt != nil && p.WithdrawnAt == nil
}

// reviewOf goes by the ClusterRepository as it is now until the upgrade has stored a commit.
func reviewOf(repos []*fleetv1.ClusterRepository, cu *fleetv1.ClusterUpgrade, startsControlPlane func() bool) policy.Review {
	if cu.Spec.Repository == nil {
		return policy.ReviewNone
	}
	switch c := cu.Status.Commit; {
	case c == nil:
	case c.Proposal == nil:
		return policy.ReviewNone
	case c.Hash != "":
		return policy.ReviewMerged
	case !isDeclined(&cu.Status):
		return policy.ReviewOpen
	}
	proposes := slices.ContainsFunc(repos, func(r *fleetv1.ClusterRepository) bool {
		return r.Name == cu.Spec.Repository.Name && r.Spec.PushBranch != ""
	})
	if proposes && startsControlPlane() && !stored.FirstWrite(&cu.Status).Started() {
		return policy.ReviewDue
	}
	return policy.ReviewNone
}
