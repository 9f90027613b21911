// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"

	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// The guard recognizes the hub's own writes by their field manager. A commit arrives through a GitOps tool, so it needs a record.

// hasVerifiedCommit is false with a ClusterClass, for which Cluster API refuses a lower version.
func hasVerifiedCommit(wc *fleetv1.WorkloadCluster) bool {
	return wc.Status.Verified != nil && wc.Status.Verified.Committed && wc.Status.ClusterClass == ""
}

// guardedClusters lets a new guard cover the commits and variables that were verified before it.
func (f *FailureRecorder) guardedClusters(ctx context.Context, mc *fleetv1.ManagementCluster) []mcreconcile.Request {
	if !mc.Spec.GuardVersions {
		return nil
	}
	clusters, _ := kube.Shared[fleetv1.WorkloadCluster](ctx, f.Upgrades.Hub, mc.Namespace) // A cached read fails only when the hub stops.
	clusters = slices.DeleteFunc(clusters, func(wc *fleetv1.WorkloadCluster) bool { return wc.Spec.ManagementCluster != mc.Name })
	return append(failureRequests(&fleetv1.RolloutPolicy{}, clusters...), f.variableRequests(ctx, clusters...)...)
}

// recordVerified annotates each verified node group. One that has gone back to an earlier version loses its record.
func recordVerified(ctx context.Context, writer drive.Member, cluster capi.Cluster, verified *fleetv1.VerifiedUpgrade) error {
	state, err := workload.Read(ctx, writer.Client, writer.Kinds, cluster)
	if err != nil {
		return err
	}
	for _, o := range verified.Objects {
		g, found := state.Group(o.Kind + "/" + o.Name)
		if !found || g.UID != o.UID {
			continue
		}
		if o.ReturnedWith != "" && o.ReturnedWith != o.Version {
			o.Version = ""
		}
		if err := drive.RecordVersion(ctx, writer, drive.NodeGroup{Meta: g.Meta, GVK: g.GVK}, fleetv1.VerifiedVersionAnnotation, o.Version); err != nil {
			return err
		}
	}
	return nil
}
