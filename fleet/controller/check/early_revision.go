// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// A new machine or snapd can install a revision from the channel before its rollout starts. A baseline from after that would include
// the damage, and the revision would pass. A cluster that tries revisions therefore keeps its last baseline.

// baselineBeforeRevision returns the cluster's last baseline if the run records the next one, and a node already has the revision
// that the cluster is about to try. Otherwise it returns nil.
func (s subject) baselineBeforeRevision(ctx context.Context, hub client.Reader) (*fleetv1.Baseline, error) {
	if !s.run.Spec.RecordsBaseline || s.cluster == nil || s.unchecked() {
		return nil, nil //nolint:nilnil // there is none
	}
	target, err := triedRevisions(ctx, hub, s.run)
	if !anyNodeHas(s.cluster, target) {
		return nil, err
	}
	last, err := lastBaselineRun(ctx, hub, s.run)
	return last.Status.Baseline, err
}

// servesNextRevision reports whether a run has the baseline that baselineBeforeRevision would return.
func servesNextRevision(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun) (bool, error) {
	if target, err := triedRevisions(ctx, hub, run); target == nil {
		return false, err
	}
	last, err := lastBaselineRun(ctx, hub, run)
	return last.Name == run.Name, err
}

// triedRevisions returns the revisions of a run's upgrade if that is a canary or a trial, and otherwise nil.
func triedRevisions(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun) (*fleetv1.SnapTarget, error) {
	cu := &fleetv1.ClusterUpgrade{}
	err := hub.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.ClusterUpgrade}, cu)
	if cu.Spec.Canary || cu.Spec.Trial {
		return cu.Spec.Snap, nil
	}
	return nil, client.IgnoreNotFound(err)
}

func anyNodeHas(wc *fleetv1.WorkloadCluster, target *fleetv1.SnapTarget) bool {
	for _, group := range model.NodeGroupsOf(wc, "") {
		if group.Snap == nil {
			continue
		}
		for _, count := range group.Snap.Revisions {
			if protocol.RevisionAtLeast(count.Revision, target.RevisionFor(count.Architecture)) {
				return true
			}
		}
	}
	return false
}

// lastBaselineRun returns the last run with a baseline of the same cluster, or an empty one. It must not be modified.
func lastBaselineRun(ctx context.Context, hub client.Reader, run *fleetv1.CheckRun) (*fleetv1.CheckRun, error) {
	all, err := kube.List[fleetv1.CheckRun](ctx, hub, client.InNamespace(run.Namespace), client.UnsafeDisableDeepCopy)
	last := &fleetv1.CheckRun{}
	for _, other := range all {
		later := fleetv1.Instant(other.Status.ObservedAt).After(fleetv1.Instant(last.Status.ObservedAt))
		if later && other.Status.Baseline != nil && other.Spec.WorkloadCluster == run.Spec.WorkloadCluster {
			last = other
		}
	}
	return last, err
}
