// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// The hub watches no objects of GitOps tools. It reads them periodically, so that plan and doctor can report a setting before a rollout
// meets it, and so that a policy selects a cluster whose tool ignores its version.

// toolReading is the last read of the tool of a cluster.
type toolReading struct {
	context toolContext
	status  *fleetv1.GitOpsStatus
	poll    poll
	// stamps are set while the status has a warning, and are compared at compareAt.
	stamps    map[workload.StampedObject]workload.Stamp
	compareAt time.Time
}

// comparesStamps reports whether a comparison is due before the next complete read.
func (t toolReading) comparesStamps(now time.Time) bool {
	return len(t.stamps) > 0 && !now.Before(t.compareAt) && now.Before(t.poll.next)
}

// toolContext is the state for which a tool was read. Any change makes that read obsolete.
type toolContext struct {
	ref workload.ToolRef
	// declared means that a ClusterRepository declares the cluster.
	declared bool
	// version is spec.topology.version.
	version string
	// claimed means that an upgrade is in progress, whose commit may change what the tool reports.
	claimed bool
}

// readTool returns the tool of a cluster. An error must not stop the inventory, so the tool then counts as unread.
func (r *Reconciler) readTool(ctx context.Context, last toolReading, d drive.Member, mc *fleetv1.ManagementCluster, w *workload.ClusterState) toolReading {
	c, now := w.Cluster, r.Clock.Now()
	ref := workload.ToolRefOf(c.Labels, c.Annotations)
	if ref == (workload.ToolRef{}) {
		return toolReading{}
	}
	repositories, err := kube.Shared[fleetv1.ClusterRepository](ctx, r.Hub, mc.Namespace)
	repo := model.RepositoryOf(repositories, newWorkloadCluster(mc, c))
	_, claimed, _ := drive.ClaimOf(c)
	current := toolContext{ref: ref, declared: repo != nil, version: c.TopologyVersion, claimed: claimed}
	if last.context != current {
		last = toolReading{}
	}
	if last.comparesStamps(now) {
		last.compareAt = now.Add(shortPollInterval)
		if r.stamps.changed(ctx, d.Config, mc.UID, last.stamps, now) {
			last.poll.next = now
		}
	}
	switch {
	case err != nil, !mc.Spec.ClusterAPI:
		return toolReading{status: workload.Tool{}.Status(c.Meta)}
	case now.Before(last.poll.next):
		return last
	case repo != nil:
		return r.readDeclaredTool(ctx, toolReading{context: current, poll: last.poll}, d, repo, w)
	}
	status, err := workload.ReadUndeclaredTool(ctx, d.Config, c.Meta, writtenFields(w))
	failed := err != nil || status.ForbiddenKind != ""
	if stored := r.stored(ctx, mc, c).GitOps; failed && stored != nil && stored.Object == status.Object {
		status.IgnoresVersion = stored.IgnoresVersion // Policies select by it.
	}
	result := pollResult{urgent: failed || status.VersionRejected || status.RefusedByGuard, missing: awaitsRejection(c, status)}
	return toolReading{context: current, status: status, poll: last.poll.after(now, result)}
}

// readDeclaredTool completes the reading of a cluster that a ClusterRepository declares.
func (r *Reconciler) readDeclaredTool(ctx context.Context, reading toolReading, d drive.Member, repo *fleetv1.ClusterRepository, w *workload.ClusterState) toolReading {
	c, now := w.Cluster, r.Clock.Now()
	tool, err := workload.ReadTool(ctx, d.Config, c, r.Hub, client.ObjectKeyFromObject(repo))
	if err == nil {
		tool, err = tool.WithTemplates(ctx, d.Config, c, workload.PoolTemplates(w.Groups))
	}
	reading.status = tool.Status(c.Meta)
	tool.AddGuardRefusal(reading.status, c.Namespace, writtenFields(w))
	reading.poll = reading.poll.after(now, pollResult{urgent: err != nil || awaitsUser(reading.status)})
	if stamps := tool.Stamps(); reading.status.Warning != "" && len(stamps) > 0 {
		reading.stamps = stamps
		reading.compareAt = now.Add(shortPollInterval)
	}
	return reading
}

// awaitsUser reports whether a user has to change a setting, a permission or Git.
func awaitsUser(tool *fleetv1.GitOpsStatus) bool {
	return tool.Refusal != "" || tool.ForbiddenKind != "" || tool.VersionRejected || tool.RefusedByGuard
}

// awaitsRejection reports whether the hub has changed the version of a topology, so that the next sync of the tool fails.
func awaitsRejection(c capi.Cluster, tool *fleetv1.GitOpsStatus) bool {
	return c.Class != "" && c.Clients.Declarer.Continuous && !tool.IgnoresVersion && c.GitOpsManager == ""
}

// writtenFields returns the versions and the template references that a direct upgrade changes.
func writtenFields(w *workload.ClusterState) (fields []workload.ToolField) {
	if c := w.Cluster; c.Class != "" {
		return []workload.ToolField{{Group: capi.Group, Kind: "Cluster", Name: c.Name, Path: capi.VersionField("Cluster")}}
	}
	for _, g := range w.Groups {
		ref := capi.Ref{Group: g.GVK.Group, Kind: g.GVK.Kind, Name: g.Name}
		fields = append(fields, workload.ToolField{Ref: ref, Path: capi.VersionField(ref.Kind)})
		if g.Template.Name != "" {
			fields = append(fields, workload.ToolField{Ref: ref, Path: append(slices.Clip(g.Template.Field), "name")})
		}
	}
	return fields
}

// stored returns the last recorded status of a cluster, which is empty for a new one.
func (r *Reconciler) stored(ctx context.Context, mc *fleetv1.ManagementCluster, c capi.Cluster) fleetv1.WorkloadClusterStatus {
	wc := &fleetv1.WorkloadCluster{}
	_ = r.Hub.Get(ctx, client.ObjectKeyFromObject(newWorkloadCluster(mc, c)), wc) // Otherwise a cached read fails only when the hub stops.
	return wc.Status
}

// clustersOfRepository returns the clusters of a ClusterRepository whose tool has not been read.
func (r *Reconciler) clustersOfRepository(ctx context.Context, repo *fleetv1.ClusterRepository) (requests []mcreconcile.Request) {
	all, _ := kube.Shared[fleetv1.WorkloadCluster](ctx, r.Hub, repo.Namespace) // A cached read fails only when the hub stops.
	for _, wc := range all {
		if wc.Status.GitOps != nil && !wc.Status.GitOps.Read && model.RepositoryOf([]*fleetv1.ClusterRepository{repo}, wc) != nil {
			requests = append(requests, clusterOfRecord(ctx, wc)...)
		}
	}
	return requests
}
