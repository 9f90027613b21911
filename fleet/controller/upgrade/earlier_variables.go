// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// Cluster API refuses a lower version of a topology, but not an earlier image in its variables. The guard does, if the Cluster has a
// record of the values that upgrades have replaced.

// variableRequests returns requests for the clusters with a ClusterClass whose management cluster has the guard.
func (f *FailureRecorder) variableRequests(ctx context.Context, clusters ...*fleetv1.WorkloadCluster) (requests []mcreconcile.Request) {
	for _, wc := range clusters {
		if wc.Status.ClusterClass == "" || len(wc.Status.Variables) == 0 {
			continue
		}
		mc := &fleetv1.ManagementCluster{}
		err := f.Upgrades.Hub.Get(ctx, client.ObjectKey{Namespace: wc.Namespace, Name: wc.Spec.ManagementCluster}, mc)
		if err == nil && mc.Spec.GuardVersions {
			requests = append(requests, member.Request(member.Name(wc.Namespace, mc.Name), client.ObjectKeyFromObject(wc)))
		}
	}
	return requests
}

// clusterWithNewVariables returns a request for the cluster of an upgrade that may be changing its variables.
func (f *FailureRecorder) clusterWithNewVariables(ctx context.Context, cu *fleetv1.ClusterUpgrade) []mcreconcile.Request {
	writesVariables := cu.Status.StartedAt != nil && len(cu.Spec.Variables) > 0
	if !writesVariables && cu.Status.Commit == nil {
		return nil
	}
	wc := &fleetv1.WorkloadCluster{}
	if err := f.Upgrades.Hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, wc); err != nil {
		return nil
	}
	return f.variableRequests(ctx, wc)
}

// recordEarlierVariables updates the record of a Cluster. A hub that knows of no upgrade, as after a restore, leaves it.
func recordEarlierVariables(ctx context.Context, hub client.Reader, writer drive.Member, wc *fleetv1.WorkloadCluster, cluster capi.Cluster) error {
	upgrades, err := kube.Shared[fleetv1.ClusterUpgrade](ctx, hub, wc.Namespace)
	if err != nil {
		return err
	}
	upgrades = slices.DeleteFunc(slices.Clone(upgrades), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.WorkloadCluster.Name != wc.Name || cu.Spec.Cluster.UID != cluster.UID || !model.Traits(cu).WritesVersion
	})
	hasStarted := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.StartedAt != nil || cu.Status.Commit != nil }
	if wc.Status.Verified == nil && !slices.ContainsFunc(upgrades, hasStarted) {
		return nil
	}
	record := stored.ClusterObject(cluster, wc.Status.Variables).GuardRecord(wc.Status.Verified, upgrades)
	return drive.EarlierVariables(record).Record(ctx, writer, cluster)
}
