// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	hubobserve "github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// addRecovery adds the facts that tell a local failure from one of the release.
func (r *Reconciler) addRecovery(ctx context.Context, s *clusterSnapshot) error {
	cu, o := s.Object, &s.Observation
	p := &fleetv1.RolloutPolicy{}
	key := client.ObjectKey{Namespace: cu.Namespace, Name: cu.Labels[hubobserve.PolicyLabel]}
	if err := r.Hub.Get(ctx, key, p, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
		return err
	}
	o.Recovery.Automatic = p.RecoversAutomatically()
	s.podsChecked = o.NeedsNewPods(r.Clock.Now())
	if !s.podsChecked && !s.mayInheritFailure() {
		return nil
	}
	upgrades, err := objects.Shared[fleetv1.ClusterUpgrade](ctx, r.Hub, cu.Namespace)
	if err != nil {
		return err
	}
	if !s.podsChecked {
		o.Recovery.Last = inheritedFailure(cu, upgrades)
		return nil
	}
	o.Recovery.OtherPodsUnread = slices.ContainsFunc(upgrades, func(other *fleetv1.ClusterUpgrade) bool {
		return other.Spec.Rollout == cu.Spec.Rollout && other.UID != cu.UID && report.LocalFailure(other.Status.LocalFailure).PodsUnread
	})
	o.NewPods, err = r.newPods(ctx, s)
	return err
}

// mayInheritFailure spares the clusters without any sign of an earlier failure a search through all upgrades.
func (s *clusterSnapshot) mayInheritFailure() bool {
	cu, o := s.Object, &s.Observation
	if !o.Recovery.Automatic || cu.Status.LocalFailure != nil || cu.Spec.Retries > 0 || cluster.Started(o.Owners) {
		return false
	}
	return cu.Spec.Repair || o.Drain.Machine != "" || cu.Status.FailedRequest != nil
}

// inheritedFailure returns the local failure with which the previous upgrade of a cluster has ended. If its Pods were unread and
// its artifact has failed elsewhere, the new release may be the fix.
func inheritedFailure(cu *fleetv1.ClusterUpgrade, upgrades []*fleetv1.ClusterUpgrade) cluster.LocalFailure {
	previous := &fleetv1.ClusterUpgrade{}
	for _, other := range upgrades {
		earlier := other.Spec.WorkloadCluster == cu.Spec.WorkloadCluster && other.CreationTimestamp.Before(&cu.CreationTimestamp)
		if earlier && other.Spec.Ineligible == nil && previous.CreationTimestamp.Before(&other.CreationTimestamp) {
			previous = other
		}
	}
	failure := report.LocalFailure(previous.Status.LocalFailure)
	if failure.PodsUnread && slices.ContainsFunc(upgrades, func(other *fleetv1.ClusterUpgrade) bool {
		return other.Spec.Rollout == previous.Spec.Rollout && other.Spec.Artifact == previous.Spec.Artifact && other.Status.Phase == fleetv1.UpgradeFailed
	}) {
		return cluster.LocalFailure{}
	}
	failure.PodsUnread = false
	return failure
}

// unlessDeferred drops the error of a read or a dry run once it defers the cluster, which would otherwise keep its slot.
func (s *clusterSnapshot) unlessDeferred(err error, now time.Time) error {
	if err != nil && cluster.Next(s.Observation, now).Reason == policy.ReasonWriteDenied {
		return nil
	}
	return err
}
