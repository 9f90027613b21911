// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// sealHidden seals the hidden values in the next status of a cluster. It returns the stored status in the same form, so that the two can
// be compared even if an earlier release has written it.
func (r *Reconciler) sealHidden(
	ctx context.Context, mc *fleetv1.ManagementCluster, wc *fleetv1.WorkloadCluster, next *fleetv1.WorkloadClusterStatus, upgrades []*fleetv1.ClusterUpgrade,
) (*fleetv1.WorkloadClusterStatus, error) {
	if !nodeimage.NeedsKey(next) && !nodeimage.NeedsKey(&wc.Status) {
		return &wc.Status, nil
	}
	key, err := member.EnsureHashKey(ctx, cmp.Or[client.Reader](r.Live, r.Hub), r.Hub, mc)
	if err != nil {
		return nil, err
	}
	sealer, stored := nodeimage.NewSealer(key, wc.Status.Verified, upgrades...), wc.Status.DeepCopy()
	sealer.SealStatus(wc.Spec.Cluster.Name, next)
	sealer.SealStatus(wc.Spec.Cluster.Name, stored)
	return stored, nil
}
