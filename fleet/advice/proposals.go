// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"math"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// waitingText states the problem of some clusters that wait for the same reason.
func (s subject) waitingText(reason string, clusters []*fleetv1.ClusterUpgrade) string {
	switch {
	case reason == policy.ReasonReviewTimedOut && s.ownRollout().IsRollback():
		return "the repair of " + clusters[0].Path() + " awaits its merge, in rollout " + s.label()
	case reason == policy.ReasonUnexpectedMerge:
		return s.clustersText(clusters) + " started by a merge that was not allowed"
	}
	return s.clustersText(clusters) + " cannot continue"
}

// proposal returns the one that the subject's first cluster awaits, or nil.
func (s subject) proposal() *fleetv1.Proposal {
	if len(s.clusters) == 0 {
		return nil
	}
	return s.clusters[0].Status.AwaitedProposal()
}

func mergeProposal(s subject) []Step {
	p := s.proposal()
	if p == nil {
		return nil
	}
	when := "merge the pull request of branch " + p.Branch + ", and it continues. See the result"
	return []Step{{When: when, Verb: "explain", Args: []string{s.clusters[0].Path()}, ReadOnly: true}}
}

func declineProposal(s subject) []Step {
	_, repo := s.repository()
	if s.proposal() == nil || repo == nil {
		return nil
	}
	when := "decline it, which defers the cluster until you retry it"
	return []Step{{When: when, Tool: Git, Verb: "push", Args: []string{repo.Spec.URL}, Flags: []string{"--delete", s.proposal().Branch}}}
}

var (
	skipProposal = onClusters(1, "skip the cluster, and the hub deletes the branch", "skip")
	proposeAgain = onClusters(math.MaxInt, "check with the user who deleted the branch, then propose the upgrade again", "retry")
)

// proposeInstead is for a protected branch. The hub reads the ClusterRepository again before each push.
func proposeInstead(s subject) []Step {
	name, repo := s.repository()
	if repo == nil || repo.Spec.PushBranch != "" {
		return nil
	}
	prefix := "windlass"
	if strings.HasPrefix(repo.Spec.Branch+"/", prefix+"/") {
		prefix = "proposals"
	}
	return kubectl("if the branch requires pull requests, let the hub propose its commits from the next attempt on (docs/guides/pull-requests.md)",
		"patch", []string{"clusterrepository", name}, "--type=merge", "-p", `{"spec":{"pushBranch":"`+prefix+`"}}`)
}

var (
	continueAfterMerge = onClusters(math.MaxInt, "accept the merge, and continue with its pools when that is allowed", "retry")
	inspectMerged      = inManagementCluster("Its control plane cannot be stopped. See its state", "describe")
)
