// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// A forge can restore a deleted branch. An upgrade that has ended without a merge therefore watches its cluster for another
// reviewTimeout. After a merge it is no longer settled, and holds the pools as if it had been cancelled after a push.

// mayBeMergedLate reports whether an upgrade has a proposal that can still change its cluster.
func mayBeMergedLate(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.UnmergedProposal() != nil && cu.Status.Phase != fleetv1.UpgradeRemoved && cu.Status.Phase != fleetv1.UpgradeFailed
}

// settlesLateMerge reports whether an upgrade writes to its cluster even if its Rollout has ended.
func settlesLateMerge(cu *fleetv1.ClusterUpgrade) bool {
	s := &cu.Status
	return s.Phase == fleetv1.UpgradeSkipped && !s.Settled && s.Commit != nil && s.Commit.Proposal != nil && s.Commit.Proposal.Unexpected
}

// findLateMerge stores the merge of a proposal whose upgrade has ended.
func findLateMerge(ctx context.Context, r *Reconciler, stored *fleetv1.ClusterUpgrade, known *uncached) error {
	if watches, err := watchesProposal(ctx, r.Hub, stored, r.Clock.Now()); err != nil || !watches {
		r.commits().Forget(client.ObjectKeyFromObject(stored))
		return err
	}
	cu := stored.DeepCopy()
	s, err := r.readMember(ctx, cu)
	if err != nil || !isMerge(&stored.Status, &cu.Status) || s.Observation.Claim.State == cluster.ClaimOther {
		return err
	}
	status := cu.Status
	status.Commit.Proposal.Unexpected = true
	status.Phase, status.Reason, status.Settled = fleetv1.UpgradeSkipped, policy.ReasonWithdrawn, false
	status.Message = "branch " + status.Commit.Proposal.Branch + " was merged after the upgrade had ended, so the control plane is upgraded, " +
		"and the pools are held"
	if err := s.recordValues(ctx, r.Hub, cluster.Step{}, true); err != nil {
		return err
	}
	return r.statusWriter(known).write(ctx, stored, status)
}

// watchesProposal is false once a later upgrade has started in the cluster, since any change may then be that one's.
func watchesProposal(ctx context.Context, hub client.Reader, cu *fleetv1.ClusterUpgrade, now time.Time) (bool, error) {
	repo := &fleetv1.ClusterRepository{}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.Repository.Name}, repo); err != nil {
		return false, client.IgnoreNotFound(err)
	}
	if now.Sub(closedAt(cu.Status.UnmergedProposal())) > repo.Spec.TimeoutOfReview() {
		return false, nil
	}
	all, err := kube.Shared[fleetv1.ClusterUpgrade](ctx, hub, cu.Namespace)
	return !slices.ContainsFunc(all, func(other *fleetv1.ClusterUpgrade) bool {
		later := other.UID != cu.UID && other.Spec.WorkloadCluster == cu.Spec.WorkloadCluster && !other.CreationTimestamp.Before(&cu.CreationTimestamp)
		return later && (other.Status.StartedAt != nil || other.Status.Commit != nil)
	}), err
}
