// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/drive"
	"github.com/windlass-dev/windlass/fleet/internal/gitops"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// The hub watches no objects of GitOps tools. It reads them for the clusters that a ClusterRepository declares, so that plan and doctor
// can report a setting before a rollout meets it.

// toolReading is the last read of the tool of a cluster.
type toolReading struct {
	ref    gitops.Ref
	status *fleetv1.GitOpsStatus
	next   time.Time
	// declared means that the cluster had a ClusterRepository.
	declared bool
}

// readTool returns the tool of a cluster. An error must not stop the inventory, so the tool then counts as unread.
func (r *Reconciler) readTool(ctx context.Context, last toolReading, d drive.Member, mc *fleetv1.ManagementCluster, c capi.Cluster) toolReading {
	ref, now := gitops.RefOf(c.Labels, c.Annotations), r.Clock.Now()
	if ref == (gitops.Ref{}) {
		return toolReading{}
	}
	repositories, err := objects.Shared[fleetv1.ClusterRepository](ctx, r.Hub, mc.Namespace)
	repo := observe.RepositoryOf(repositories, newWorkloadCluster(mc, c))
	if err != nil || !mc.Spec.ClusterAPI || repo == nil && c.Class == "" {
		return toolReading{status: gitops.Tool{}.Status(c.Meta)}
	}
	if last.ref == ref && last.declared == (repo != nil) && now.Before(last.next) {
		return last
	}
	if repo == nil { // With a ClusterClass, its syncs fail after a direct write.
		status, err := gitops.ReadRejection(ctx, d.Config, c.Meta)
		return toolReading{ref: ref, status: status, next: nextRead(now, err != nil || status.VersionRejected)}
	}
	tool, err := gitops.Read(ctx, d.Config, c, r.Hub, client.ObjectKeyFromObject(repo))
	status := tool.Status(c.Meta)
	return toolReading{ref: ref, status: status, next: nextRead(now, err != nil || status.Refusal != "" || status.VersionRejected), declared: true}
}

// clustersOfRepository returns the clusters of a ClusterRepository whose tool may not have been read for it.
func (r *Reconciler) clustersOfRepository(ctx context.Context, repo *fleetv1.ClusterRepository) (requests []mcreconcile.Request) {
	all, _ := objects.Shared[fleetv1.WorkloadCluster](ctx, r.Hub, repo.Namespace) // A cached read fails only when the hub stops.
	for _, wc := range all {
		unread := wc.Status.GitOps != nil && (!wc.Status.GitOps.Read || wc.Status.ClusterClass != "")
		if unread && observe.RepositoryOf([]*fleetv1.ClusterRepository{repo}, wc) != nil {
			requests = append(requests, clusterOfRecord(ctx, wc)...)
		}
	}
	return requests
}
