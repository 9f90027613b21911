// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// A release breaks a cluster, its repair awaits a merge, and the workers then await their window. That is one problem, so it has one
// item throughout: that of the broken cluster, whose steps change with the repair.

// awaitsMergeOfRepair reports whether an upgrade repairs its cluster, and waits for nothing but the merge.
func (a advisor) awaitsMergeOfRepair(cu *fleetv1.ClusterUpgrade) bool {
	ro := a.rolloutOf(cu)
	return ro != nil && a.rolloutSubject(ro).awaitsRepair(cu.Status.Reason, []*fleetv1.ClusterUpgrade{cu})
}

// isRepairedByReview reports whether the rollback of an incident has needed a merge, and has not finished. next is the last upgrade of
// the cluster. A correction counts from before its push. Any gap would make the item a new one when the workers await their window.
func (a advisor) isRepairedByReview(x release.Incident, next *fleetv1.ClusterUpgrade) bool {
	rollback := a.rolloutOf(next)
	if !x.IsOpen() || x.Result != "" || rollback == nil || rollback.Name != x.Rollback || rollback.Status.EndedAt != nil {
		return false
	}
	if c := next.Status.Commit; c != nil && c.Proposal != nil {
		return next.Status.EndedAt == nil
	}
	return rollback.Spec.Rollback.Correction && observe.PrecedesMerge(a.Hub(rollback), next)
}

// isLeftToIncident reports whether an item of the subject's Rollout is only about the merge of a repair, whose broken cluster has an item.
func (s subject) isLeftToIncident(item Item) bool {
	if item.Reason != policy.ReasonReviewTimedOut {
		return false
	}
	overdue := s.filter(s.ownRollout(), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Reason == item.Reason })
	return s.awaitsRepair(item.Reason, overdue) && slices.ContainsFunc(observe.Incidents(s.ownPolicy()), func(x release.Incident) bool {
		return x.Cluster == overdue[0].Path() && (x.RequiresAction || s.isRepairedByReview(x, overdue[0]))
	})
}

// repairReviewItem is the item of an incident while its repair, the subject's cluster, awaits a merge.
func (s subject) repairReviewItem(what string, x release.Incident) Item {
	why := action(clusterBroken, x.Summary()+"; "+s.clusters[0].Status.Message, &metav1.Time{Time: x.BrokeAt})
	item := s.item(policy.ReasonReviewTimedOut, what+", and its repair awaits its merge", Cause{x.Cluster, why})
	item.Reason = clusterBroken
	return item
}
