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
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// addRecovery adds the facts that tell a local failure from one of the release.
func (r *Reconciler) addRecovery(ctx context.Context, s *clusterSnapshot, ro *fleetv1.Rollout) error {
	cu, o := s.Object, &s.Observation
	p := &fleetv1.RolloutPolicy{}
	key := client.ObjectKey{Namespace: cu.Namespace, Name: cu.Labels[model.PolicyLabel]}
	if err := r.Hub.Get(ctx, key, p, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
		return err
	}
	o.Recovery.Automatic = p.RecoversAutomatically(ro)
	s.podsChecked = o.NeedsNewPods(r.Clock.Now())
	inheritsAny, inheritsRevert := s.mayInheritFailure()
	if !s.podsChecked && !inheritsAny && !inheritsRevert {
		return nil
	}
	upgrades, err := kube.Shared[fleetv1.ClusterUpgrade](ctx, r.Hub, cu.Namespace)
	if err != nil {
		return err
	}
	if !s.podsChecked {
		if failure := inheritedFailure(cu, ro, upgrades); inheritsAny || isRevert(failure) {
			o.Recovery.Last = failure
		}
		return nil
	}
	o.Recovery.OtherPodsUnread = slices.ContainsFunc(upgrades, func(other *fleetv1.ClusterUpgrade) bool {
		return other.Spec.Rollout == cu.Spec.Rollout && other.UID != cu.UID && outcome.LocalFailure(other.Status.LocalFailure).PodsUnread
	})
	o.NewPods, err = r.pods().newPods(ctx, s, lastUndamaged(cu, upgrades).Status.UnreadyBefore)
	return err
}

// mayInheritFailure spares the clusters without any sign of an earlier failure a search through all upgrades. A revert leaves no sign,
// so it is searched for when the cluster is about to start.
func (s *clusterSnapshot) mayInheritFailure() (anyFailure, revert bool) {
	cu, o := s.Object, &s.Observation
	if !o.Recovery.Automatic || cu.Status.LocalFailure != nil || cu.Spec.Retries > 0 || cluster.Started(o.Groups) {
		return false, false
	}
	removes := o.Drain.Machine != "" || o.Deletion.Message != ""
	return cu.Spec.Repair || removes || cu.Status.FailedRequest != nil, o.Intent == policy.Run && o.StartedAt.IsZero()
}

// previousUpgrade returns the last earlier upgrade for which the cluster was eligible, or an empty one.
func previousUpgrade(cu *fleetv1.ClusterUpgrade, upgrades []*fleetv1.ClusterUpgrade) *fleetv1.ClusterUpgrade {
	previous := &fleetv1.ClusterUpgrade{}
	for _, other := range upgrades {
		earlier := other.Spec.WorkloadCluster == cu.Spec.WorkloadCluster && other.CreationTimestamp.Before(&cu.CreationTimestamp)
		if earlier && other.Spec.Ineligible == nil && previous.CreationTimestamp.Before(&other.CreationTimestamp) {
			previous = other
		}
	}
	return previous
}

// lastUndamaged returns the last upgrade of a cluster that is no repair. Later ones may have found Pods that a release has broken.
func lastUndamaged(cu *fleetv1.ClusterUpgrade, upgrades []*fleetv1.ClusterUpgrade) *fleetv1.ClusterUpgrade {
	for cu.Spec.Repair {
		cu = previousUpgrade(cu, upgrades)
	}
	return cu
}

// inheritedFailure returns the local failure with which the previous upgrade of a cluster has ended. If its Pods were unread and
// its artifact has failed elsewhere, the new release may be the fix. A revert ends with another artifact or a user's restart.
func inheritedFailure(cu *fleetv1.ClusterUpgrade, ro *fleetv1.Rollout, upgrades []*fleetv1.ClusterUpgrade) cluster.LocalFailure {
	previous := previousUpgrade(cu, upgrades)
	failure := outcome.LocalFailure(previous.Status.LocalFailure)
	repeats := previous.Spec.Artifact == cu.Spec.Artifact && ro.Spec.Action == ""
	if isRevert(failure) && !repeats {
		return cluster.LocalFailure{}
	}
	if failure.PodsUnread && slices.ContainsFunc(upgrades, func(other *fleetv1.ClusterUpgrade) bool {
		return other.Spec.Rollout == previous.Spec.Rollout && other.Spec.Artifact == previous.Spec.Artifact && other.Status.Phase == fleetv1.UpgradeFailed
	}) {
		return cluster.LocalFailure{}
	}
	failure.PodsUnread = false
	return failure
}

func isRevert(f cluster.LocalFailure) bool {
	return f.Reason == policy.ReasonWriteReverted || isOwnRevert(f.Reason)
}

// unlessDeferred drops the error of a read or a dry run once it defers the cluster, which would otherwise keep its slot.
func (s *clusterSnapshot) unlessDeferred(err error, now time.Time) error {
	if err != nil && cluster.Next(s.Observation, now).Reason == policy.ReasonWriteDenied {
		return nil
	}
	return err
}
