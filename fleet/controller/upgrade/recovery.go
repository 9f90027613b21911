// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// hasRetryLeft reports whether the hub retries a failed upgrade once its late machine has joined. Without that retry, the machine would
// make the cluster count as upgraded by another client.
func hasRetryLeft(ctx context.Context, hub client.Reader, cu *fleetv1.ClusterUpgrade) (bool, error) {
	if !mayRecover(cu) {
		return false, nil
	}
	p, ro := &fleetv1.RolloutPolicy{}, &fleetv1.Rollout{}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.Rollout.Name}, ro); client.IgnoreNotFound(err) != nil {
		return false, err
	}
	err := hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Labels[model.PolicyLabel]}, p)
	return err == nil && model.HasRetryLeft(p, ro, cu), client.IgnoreNotFound(err)
}

// reportLateMachine writes only which machines have joined. The rest of the status keeps the state at the failure.
func (w statusWriter) reportLateMachine(ctx context.Context, stored *fleetv1.ClusterUpgrade, s *clusterSnapshot) (reconcile.Result, error) {
	status := s.Object.Status
	status.FailedRequest = nil
	if s.reach.Ready {
		status.JoinedLate = hasJoined(&status, s.Observation.Groups) && !s.hasLaterRevision()
		status.Owners = withJoined(status.Owners, s.Observation.Groups)
	}
	return reconcile.Result{RequeueAfter: kube.MaxRequeue}, w.write(ctx, stored, status) // An edit of the policy causes no event.
}

// hasLaterRevision reports whether a Node runs a later snap revision than the target, as after a repair by hand. Its machine counts as
// upgraded, but does not show that the target works.
func (s *clusterSnapshot) hasLaterRevision() bool {
	if s.Object.Spec.Snap == nil {
		return false
	}
	for _, target := range s.Object.Spec.Snap.Revisions {
		for _, m := range s.State.Machines {
			runs := s.NodeRevisions[m.Name]
			if m.Architecture == target.Architecture && runs != target.Revision && protocol.RevisionAtLeast(runs, target.Revision) {
				return true
			}
		}
	}
	return false
}

func withJoined(stored []fleetv1.OwnerProgress, groups []cluster.NodeGroup) []fleetv1.OwnerProgress {
	all := slices.Clone(stored)
	for i := range all {
		p := &all[i]
		p.Joined = p.Joined || slices.ContainsFunc(groups, func(g cluster.NodeGroup) bool { return g.ID() == p.Kind+"/"+p.Name && g.Replacement.Joined })
	}
	return all
}

// hasJoined reports whether a machine with the target has joined since a failure, or the failure has left none to wait for. A cluster
// can also become healthy because its stuck machine was deleted or its spec was reverted.
func hasJoined(failed *fleetv1.ClusterUpgradeStatus, groups []cluster.NodeGroup) bool {
	started, awaited := false, false
	for _, g := range groups {
		i := slices.IndexFunc(failed.Owners, func(p fleetv1.OwnerProgress) bool { return p.Kind == g.Kind && p.Name == g.Name })
		if i < 0 || g.Gone {
			continue
		}
		before, verified := failed.Owners[i], min(g.Verified(), g.Replicas)
		if verified > int(before.Done) {
			return true
		}
		stuck := func(m fleetv1.MachineProgress) bool {
			return m.Owner == g.Name && m.Release == g.Target && m.EndedAt == nil
		}
		if before.GrantedAt != nil && g.Replicas > 0 {
			started = true
			awaited = awaited || verified == 0 || slices.ContainsFunc(failed.Machines, stuck)
		}
	}
	return started && !awaited
}
