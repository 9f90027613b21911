// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// Locate returns the name of the repository that declares a cluster, with the place of its files. It is empty if there is none.
func Locate(s *hubstate.State, wc *fleetv1.WorkloadCluster) string {
	switch d := model.Declarations(s.In(wc.Namespace).Repositories, []*fleetv1.WorkloadCluster{wc})[wc.Name]; {
	case d.Repository == nil:
		return ""
	case d.Problem != "":
		return d.Repository.Name + ": " + d.Problem
	default:
		return fmt.Sprintf("%s: %s on branch %s of %s", d.Repository.Name, d.Path, d.Repository.Spec.Branch, d.Repository.Spec.URL)
	}
}

// DescribeCommit returns the hash, the state and the warnings of the commit of an upgrade. It is empty until the push is confirmed.
func DescribeCommit(cu *fleetv1.ClusterUpgrade) string {
	text := cmp.Or(cu.Status.Commit, &fleetv1.CommitStatus{}).Hash
	if text == "" {
		return ""
	}
	if cu.Status.Commit.Adopted && cu.Status.Commit.Proposal == nil {
		text += " by another author"
	}
	switch {
	case cu.Status.Commit.AppliedAt != nil:
		text += ", applied"
	case cu.Status.Commit.RevertedAt != nil:
		text += ", reverted"
	case cu.Status.Commit.Proposal != nil:
		text += ", merged"
	default:
		text += ", pushed"
	}
	return withWarnings(text, cu.Status.Commit)
}

// ProposalBranch returns the branch of the proposal of an upgrade. It is empty until the push is confirmed.
func ProposalBranch(cu *fleetv1.ClusterUpgrade) string {
	if c := cu.Status.Commit; c != nil && c.Proposal != nil && c.Proposal.Hash != "" {
		return c.Proposal.Branch
	}
	return ""
}

// DescribeProposal returns Branch with its state.
func DescribeProposal(cu *fleetv1.ClusterUpgrade) string {
	c := cu.Status.Commit
	switch {
	case ProposalBranch(cu) == "":
		return ""
	case c.Hash != "":
		return c.Proposal.Branch
	case cu.Status.AwaitedProposal() != nil:
		return withWarnings(c.Proposal.Branch+", awaits its merge", c)
	}
	return c.Proposal.Branch + ", not merged"
}

func withWarnings(text string, c *fleetv1.CommitStatus) string {
	return strings.Join(append([]string{text}, c.Warnings...), ". Warning: ")
}
