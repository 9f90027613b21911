// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=clusterrepositories,verbs=patch

// keepForCommits gives a ClusterRepository a finalizer while a pushed commit waits for the GitOps tool. A tool that prunes a policy usually
// prunes its repository too, without which the hub could not revert that commit.
func (b Branches) keepForCommits(ctx context.Context, stored *fleetv1.ClusterRepository) (isKept bool, err error) {
	upgrades, err := kube.Shared[fleetv1.ClusterUpgrade](ctx, b.Upgrades.Hub, stored.Namespace)
	if err != nil {
		return false, err
	}
	isKept = slices.ContainsFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Repository != nil && cu.Spec.Repository.Name == stored.Name && model.PendingCommit(cu)
	})
	repo, changed := stored.DeepCopy(), false
	if !isKept {
		changed = controllerutil.RemoveFinalizer(repo, fleetv1.RolloutFinalizer)
	} else if repo.DeletionTimestamp == nil {
		changed = controllerutil.AddFinalizer(repo, fleetv1.RolloutFinalizer)
	}
	if changed {
		err = b.Upgrades.Hub.Patch(ctx, repo, client.MergeFromWithOptions(stored, client.MergeFromWithOptimisticLock{}))
	}
	return isKept, client.IgnoreNotFound(err)
}
