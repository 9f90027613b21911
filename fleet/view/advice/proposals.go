// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"math"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// waitingText states the problem of some clusters that wait for the same reason.
func (s subject) waitingText(reason string, clusters []*fleetv1.ClusterUpgrade) string {
	switch {
	case s.awaitsRepair(reason, clusters):
		return "the repair of " + clusters[0].Path() + " awaits its merge, in rollout " + s.label()
	case reason == policy.ReasonUnexpectedMerge:
		return s.clustersText(clusters) + " started by an unexpected merge"
	}
	return s.clustersText(clusters) + " cannot continue"
}

// awaitsRepair reports whether a wait is for the merge of one repair.
func (s subject) awaitsRepair(reason string, clusters []*fleetv1.ClusterUpgrade) bool {
	return reason == policy.ReasonReviewTimedOut && len(clusters) == 1 && (s.ownRollout().IsRollback() || clusters[0].Spec.Repair)
}

// proposal returns the proposed commit of the subject's first cluster unless it was merged, or else nil.
func (s subject) proposal() *fleetv1.Proposal {
	if len(s.clusters) == 0 {
		return nil
	}
	return s.clusters[0].Status.UnmergedProposal()
}

func mergeProposal(s subject) []Step {
	if p := s.proposal(); p != nil {
		return explain("merge the pull request of branch " + p.Branch + ", and it continues. See the result")(s)
	}
	return nil
}

// hurryWorkers is offered with the merge of a repair, which would otherwise leave the cluster broken until its next window.
func hurryWorkers(s subject) []Step {
	if !s.awaitsRepair(policy.ReasonReviewTimedOut, s.clusters) || s.clusters[0].Spec.Urgent != nil {
		return nil
	}
	hasWindows := slices.ContainsFunc(s.Fleet(s.ownRollout()).Clusters, func(c policy.Cluster) bool {
		return c.ID == s.clusters[0].Name && len(c.Calendars) > 0
	})
	return stepsIf(hasWindows, bypass("calendar", "And let its workers follow the merge, even outside its maintenance windows")(s)...)
}

func deleteBranch(when string) remedy {
	return func(s subject) []Step {
		_, repo := s.repository()
		if s.proposal() == nil || repo == nil {
			return nil
		}
		return []Step{{When: when, Tool: Git, Verb: "push", Args: []string{repo.Spec.URL}, Flags: []string{"--delete", s.proposal().Branch}}}
	}
}

var (
	declineProposal = deleteBranch("decline it, which defers the cluster until you retry it")
	deleteWithdrawn = deleteBranch("delete the branch with your own credentials")
	skipProposal    = onClusters(1, "skip the cluster, and the hub deletes the branch", "skip")
	proposeAgain    = onClusters(math.MaxInt, "check with the user who deleted the branch, then propose the upgrade again", "retry")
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
	return kubectl("if the branch requires pull requests, let the hub propose its commits from the next attempt on (docs/platforms/pull-requests.md)",
		"patch", []string{"clusterrepository", name}, "--type=merge", "-p", `{"spec":{"pushBranch":"`+prefix+`"}}`)
}

var (
	inspectMerged      = inManagementCluster("do not revert the merge, which would downgrade the control plane. See the state of the cluster", "describe")
	continueAfterMerge = onClusters(math.MaxInt, "To upgrade its pools, retry it", "retry")
)

// liftStop ends what holds the pools after a merge. A halt has an item of its own.
func liftStop(s subject) (steps []Step) {
	switch {
	case len(s.clusters) == 0 || s.clusters[0].Spec.Hold == nil:
	case s.clusters[0].Spec.Hold.Reason == policy.ReasonFrozen:
		steps = bypass("freeze", "Its pools continue after the Freeze. To upgrade them now")(s)
	case s.ownPolicy().Spec.Paused:
		steps = unpause(s)
		steps[0].When = "To upgrade its pools, unpause the policy"
	}
	return steps
}
