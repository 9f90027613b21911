// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// earlierDeferral returns since when the owner of a cluster has deferred its earlier upgrades. It is zero if the owner has not, or if
// the upgrade already has that time in its status.
func earlierDeferral(ctx context.Context, hub client.Reader, cu *fleetv1.ClusterUpgrade, now time.Time) (time.Time, error) {
	if cu.Status.DeferredSince != nil || deferralMax(cu) == 0 {
		return time.Time{}, nil
	}
	wc := &fleetv1.WorkloadCluster{}
	key := client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}
	if err := hub.Get(ctx, key, wc, client.UnsafeDisableDeepCopy); err != nil || !model.OwnerDefers(wc, now) {
		return time.Time{}, client.IgnoreNotFound(err)
	}
	policies, err := kube.Shared[fleetv1.RolloutPolicy](ctx, hub, cu.Namespace)
	if err != nil || model.DeferredSince(wc, policies, nil, now).IsZero() { // Only a recorded clock is worth reading all upgrades.
		return time.Time{}, err
	}
	upgrades, err := kube.Shared[fleetv1.ClusterUpgrade](ctx, hub, cu.Namespace)
	return model.DeferredSince(wc, policies, upgrades, now), err
}
