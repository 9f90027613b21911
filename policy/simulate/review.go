// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// defaultReviewTimeout matches the default of a ClusterRepository.
const defaultReviewTimeout = 72 * time.Hour

// precedesMerge reports whether only a merge can start the control plane.
func (rc *rolloutCluster) precedesMerge() bool {
	return rc.review == policy.ReviewDue || rc.review == policy.ReviewOpen
}

// restoreReview undoes the assumption that a cluster in progress has started its machines.
func (rc *rolloutCluster) restoreReview(c policy.Cluster) {
	rc.review = c.Review
	if !rc.precedesMerge() {
		return
	}
	rc.granted, rc.upgrading = 0, false
	if c.Review == policy.ReviewOpen && !c.Settled {
		rc.holder = rc
		rc.stored.StartedAt = rc.now
		rc.proposedAt = cmp.Or(rc.in.Details[c.ID].Proposal.Since, rc.now)
	} else {
		rc.review = policy.ReviewDue
	}
}

// observeReview adds the proposal to an observation. After the merge, the sync is part of the work of the control plane.
func (rc *rolloutCluster) observeReview(o *cluster.Observation) {
	if !rc.precedesMerge() {
		return
	}
	d, c := rc.in.Details[rc.result.ID], &rc.fleet.Clusters[rc.index]
	p := d.Proposal
	p.State, p.Since = cluster.ProposalDue, rc.proposedAt
	p.ReviewTimeout = cmp.Or(p.ReviewTimeout, defaultReviewTimeout)
	p.Trial = c.Trial || c.Wave >= 0 && rc.fleet.Waves[c.Wave].Canary
	if rc.review == policy.ReviewOpen {
		p.State = cluster.ProposalOpen
	}
	o.Together = true
	o.Replacement.Commit = &cluster.Commit{Repository: d.Repository, Phase: cluster.CommitDue, ReadAt: rc.now, Announced: true, Proposal: p}
}

func (rc *rolloutCluster) propose() {
	rc.review, rc.proposedAt = policy.ReviewOpen, rc.now
	rc.addEntry(ClusterEntry, rc.path, "awaits the merge of its proposal")
}

// followReview withdraws or merges an open proposal when that is due. The reviewer waits while the hub asks not to merge.
func (rc *rolloutCluster) followReview() {
	if rc.review != policy.ReviewOpen {
		return
	}
	mergeAt := rc.proposedAt.Add(cmp.Or(rc.reviewTime, rc.in.ReviewTime))
	switch read := rc.read; {
	case read.intent == policy.Withdraw, read.hold.Reason == policy.ReasonProposalWithdrawn, rc.deleted:
		rc.review = policy.ReviewDue
	case read.intent == policy.Hold, read.hold.Reason != "":
	case !rc.now.Before(mergeAt):
		rc.review = policy.ReviewMerged
		rc.granted, rc.upgrading = 1, true
		rc.addEntry(ClusterEntry, rc.path, "has its proposal merged")
	case !mergeAt.Equal(rc.mergeAt):
		rc.mergeAt = mergeAt
		rc.queue.schedule(mergeAt, rc.reconcile)
	}
}
