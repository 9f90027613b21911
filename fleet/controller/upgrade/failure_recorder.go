// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
)

// recordRetryInterval is how often a record is retried while its management cluster is unreachable or read-only, or denies it.
const recordRetryInterval = 10 * time.Minute

// FailureRecorder keeps fleetv1.FailedArtifactsAnnotation, fleetv1.MinorUpgradeAnnotation and the records for the guard current. No upgrade or
// rollback waits for it. Its requests name a WorkloadCluster.
type FailureRecorder struct {
	// Upgrades has the clients.
	Upgrades *Reconciler
}

// Setup adds the controller to the manager.
func (f *FailureRecorder) Setup(mgr mcmanager.Manager) error {
	c, err := member.NewController(mgr, "failurerecord", "workloadCluster", f, 1, time.Second, time.Minute)
	if err != nil {
		return err
	}
	return c.WatchAll(mgr.GetLocalManager().GetCache(), f.Upgrades.Members, f.Watches())
}

// Watches returns the watches of the controller: the objects of the hub that may affect the records of a cluster. An update is mapped
// before and after, so that a cluster which loses its last record is included.
func (f *FailureRecorder) Watches() member.Watches {
	return member.Watches{Hub: []kube.Watch[mcreconcile.Request]{
		member.Changes(kube.Map(f.guardedClusters)),
		{Kind: &fleetv1.ClusterUpgrade{}, Requests: kube.Map(f.clusterInMinorUpgrade)},
		{Kind: &fleetv1.ClusterUpgrade{}, Requests: kube.Map(f.clusterWithNewVariables)},
		{Kind: &fleetv1.RolloutPolicy{}, Requests: kube.Map(f.clustersOfPolicy)},
		{Kind: &fleetv1.WorkloadCluster{}, Requests: kube.Map(clusterWithRecords)},
		{Kind: &fleetv1.WorkloadCluster{}, Requests: kube.Map(f.clusterWithVariables)},
	}}
}

// clustersOfPolicy omits the clusters that only have a verified commit, as each in Git does, since no policy changes that.
func (f *FailureRecorder) clustersOfPolicy(ctx context.Context, p *fleetv1.RolloutPolicy) []mcreconcile.Request {
	clusters, _ := kube.Shared[fleetv1.WorkloadCluster](ctx, f.Upgrades.Hub, p.Namespace) // A cached read fails only when the hub stops.
	return failureRequests(p, slices.DeleteFunc(clusters, func(wc *fleetv1.WorkloadCluster) bool { return !dependsOn(p, wc) })...)
}

func (f *FailureRecorder) clusterWithVariables(ctx context.Context, wc *fleetv1.WorkloadCluster) []mcreconcile.Request {
	return f.variableRequests(ctx, wc)
}

func clusterWithRecords(_ context.Context, wc *fleetv1.WorkloadCluster) []mcreconcile.Request {
	return failureRequests(&fleetv1.RolloutPolicy{}, wc)
}

// clusterInMinorUpgrade returns a request for the cluster of an upgrade if that records a minor upgrade, which its result may end.
func (f *FailureRecorder) clusterInMinorUpgrade(ctx context.Context, cu *fleetv1.ClusterUpgrade) []mcreconcile.Request {
	if cu.Status.EndedAt == nil && cu.Status.Reason != policy.ReasonChecking {
		return nil
	}
	wc := &fleetv1.WorkloadCluster{}
	err := f.Upgrades.Hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, wc)
	if err != nil || wc.Status.MinorUpgrade == (fleetv1.MinorUpgradeRecord{}) {
		return nil
	}
	return failureRequests(&fleetv1.RolloutPolicy{}, wc)
}

// failureRequests returns requests for the clusters that have a record, a verified commit, or an incident in a policy.
func failureRequests(p *fleetv1.RolloutPolicy, clusters ...*fleetv1.WorkloadCluster) (requests []mcreconcile.Request) {
	for _, wc := range clusters {
		if dependsOn(p, wc) || hasVerifiedCommit(wc) {
			requests = append(requests, member.Request(member.Name(wc.Namespace, wc.Spec.ManagementCluster), client.ObjectKeyFromObject(wc)))
		}
	}
	return requests
}

// dependsOn reports whether the status of a policy can change the records of a cluster.
func dependsOn(p *fleetv1.RolloutPolicy, wc *fleetv1.WorkloadCluster) bool {
	hasIncident := slices.ContainsFunc(p.Status.Incidents, func(x fleetv1.Incident) bool { return x.Cluster == wc.Status.Path })
	return hasIncident || len(wc.Status.FailedArtifacts) > 0 || model.MayHaveMinorUpgrade(wc)
}

// Reconcile updates the annotations of one cluster.
func (f *FailureRecorder) Reconcile(ctx context.Context, req mcreconcile.Request) (reconcile.Result, error) {
	r, wc, mc := f.Upgrades, &fleetv1.WorkloadCluster{}, &fleetv1.ManagementCluster{}
	if err := errors.Join(r.Hub.Get(ctx, req.NamespacedName, wc), r.Hub.Get(ctx, member.Key(req.ClusterName), mc)); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	m, engaged := r.Members.Member(req.ClusterName)
	if !engaged || r.Members.Health(req.ClusterName).State != member.Ready || mc.WhyReadOnly(nil) != "" {
		return reconcile.Result{RequeueAfter: recordRetryInterval}, nil
	}
	o := capi.Object(m.Kinds.Cluster)
	if err := m.Cluster.GetClient().Get(ctx, wc.Spec.Cluster.Key(), o); err != nil || o.GetUID() != wc.Spec.Cluster.UID {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	cluster := capi.ParseCluster(o)
	if cluster.IsPaused() || wc.HasOtherHub() {
		return reconcile.Result{RequeueAfter: recordRetryInterval}, nil
	}
	switch err := f.record(ctx, m, mc, wc, cluster); {
	case errors.Is(err, drive.ErrStale):
		return reconcile.Result{RequeueAfter: retryDelay}, nil
	case kube.IsDenied(err):
		log.FromContext(ctx).Info("a record of failed artifacts or of a verified version was denied, so a restored hub or the guard would lack it", "error", err.Error())
		return reconcile.Result{RequeueAfter: recordRetryInterval}, nil
	case err != nil:
		return reconcile.Result{}, fmt.Errorf("recording the results of upgrades: %w", err)
	}
	return reconcile.Result{}, nil
}

func (f *FailureRecorder) record(ctx context.Context, m member.Member, mc *fleetv1.ManagementCluster, wc *fleetv1.WorkloadCluster, cluster capi.Cluster) error {
	writer := drive.Member{Client: m.Cluster.GetClient(), Kinds: m.Kinds, MayWrite: f.Upgrades.MayWrite}
	stored := workload.FailedArtifacts(cluster)
	failed, err := failedArtifacts(ctx, f.Upgrades.Hub, wc, stored)
	if err == nil && !equality.Semantic.DeepEqual(failed, stored) {
		err = writer.RecordFailures(ctx, cluster, failed)
	}
	if err == nil {
		err = updateMinorRecord(ctx, f.Upgrades.Hub, writer, wc, cluster)
	}
	switch {
	case err != nil, !mc.Spec.GuardVersions:
		return err
	case cluster.Class != "":
		return recordEarlierVariables(ctx, f.Upgrades.Hub, writer, wc, cluster)
	case hasVerifiedCommit(wc):
		return recordVerified(ctx, writer, cluster, wc.Status.Verified)
	}
	return nil
}

// failedArtifacts returns the stored record of a cluster with what each policy has found since.
func failedArtifacts(ctx context.Context, hub client.Reader, wc *fleetv1.WorkloadCluster, stored []fleetv1.FailedArtifact) ([]fleetv1.FailedArtifact, error) {
	s, err := load.Snapshot(ctx, hub, wc.Namespace, "", model.KindPolicy|model.KindRollout|model.KindClusterUpgrade)
	if err != nil {
		return nil, err
	}
	return workload.LastFailures(s.FailedArtifacts(wc, stored)), nil
}
