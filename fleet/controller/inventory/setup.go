// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
)

// pathField indexes WorkloadClusters by their clusterPath.
const pathField = "place"

// memberField indexes WorkloadClusters by their management cluster.
const memberField = "member"

// clusterField indexes ClusterUpgrades by the name of their WorkloadCluster. The UID of a Cluster is unique only in its management cluster.
const clusterField = "cluster"

// clusterPath is the same for Clusters that had the same name one after another.
func clusterPath(managementCluster string, key types.NamespacedName) string {
	return managementCluster + "/" + key.String()
}

// IndexFields adds the indexes that the controller needs.
func IndexFields(ctx context.Context, indexer client.FieldIndexer) error {
	return kube.Join(
		kube.Index(ctx, indexer, pathField, func(wc *fleetv1.WorkloadCluster) string {
			return clusterPath(wc.Spec.ManagementCluster, wc.Spec.Cluster.Key())
		}),
		kube.Index(ctx, indexer, memberField, func(wc *fleetv1.WorkloadCluster) string { return wc.Spec.ManagementCluster }),
		kube.Index(ctx, indexer, clusterField, func(cu *fleetv1.ClusterUpgrade) string { return cu.Spec.WorkloadCluster.Name }),
	)
}

// Setup adds the controller to the manager.
func (r *Reconciler) Setup(mgr mcmanager.Manager) error {
	c, err := member.NewController(mgr, "inventory", "cluster", r, 4, time.Second, 2*time.Minute)
	if err != nil {
		return err
	}
	return c.WatchAll(mgr.GetLocalManager().GetCache(), r.Members, r.Watches())
}

// Watches returns the watches of the controller: the Cluster API objects of every management cluster, and what the hub knows about
// their clusters.
func (r *Reconciler) Watches() member.Watches {
	return member.Watches{
		Members: clusterOf,
		Hub: []kube.Watch[mcreconcile.Request]{
			{Kind: &fleetv1.WorkloadCluster{}, Requests: kube.Map(clusterOfRecord), Only: kube.Changed(r.isNotOwnWrite)},
			{Kind: &fleetv1.ClusterUpgrade{}, Requests: kube.Map(clusterOfUpgrade)},
			{Kind: &fleetv1.ClusterRepository{}, Requests: kube.Map(r.clustersOfRepository)},
			member.Changes(kube.Map(r.clustersOfMember)),
		},
	}
}

// isNotOwnWrite is false for the event of a status that was written just now. A later one counts: a reconcile may have read the old status.
func (r *Reconciler) isNotOwnWrite(before, after *fleetv1.WorkloadCluster) bool {
	return !maps.Equal(before.Labels, after.Labels) || r.RateLimit.Wait(requestOfRecord(after)) == 0
}

// clusterOf returns the cluster that an object of a management cluster belongs to. A new control plane names none until
// Cluster API has adopted it.
func clusterOf(_ context.Context, name multicluster.ClusterName, o *unstructured.Unstructured) []mcreconcile.Request {
	key := member.ClusterKey(o)
	if key.Name == "" {
		return nil
	}
	return []mcreconcile.Request{member.Request(name, key)}
}

// clusterOfRecord returns the cluster of a WorkloadCluster. This detects a Cluster that was deleted while the hub
// was down.
func clusterOfRecord(_ context.Context, wc *fleetv1.WorkloadCluster) []mcreconcile.Request {
	return []mcreconcile.Request{requestOfRecord(wc)}
}

func requestOfRecord(wc *fleetv1.WorkloadCluster) mcreconcile.Request {
	return member.Request(member.Name(wc.Namespace, wc.Spec.ManagementCluster), wc.Spec.Cluster.Key())
}

// clusterOfUpgrade returns the cluster of a ClusterUpgrade that has succeeded, or has the duration of a machine.
func clusterOfUpgrade(_ context.Context, cu *fleetv1.ClusterUpgrade) []mcreconcile.Request {
	ended := slices.ContainsFunc(cu.Status.Machines, func(m fleetv1.MachineProgress) bool {
		return m.StartedAt != nil && m.EndedAt != nil
	})
	if !ended && cu.Status.Reason != policy.ReasonProven {
		return nil
	}
	return []mcreconcile.Request{member.RequestFor(cu)}
}

// clustersOfMember returns all clusters of a changed ManagementCluster, since it may be reachable or accepted
// again. This includes clusters that only the hub knows: they may belong to an earlier registration with the same
// name.
func (r *Reconciler) clustersOfMember(ctx context.Context, mc *fleetv1.ManagementCluster) []mcreconcile.Request {
	name := member.Name(mc.Namespace, mc.Name)
	m, engaged := r.Members.Member(name)
	if !engaged {
		return nil
	}
	clusters := capi.List(m.Kinds.Cluster)
	if err := m.Cluster.GetCache().List(ctx, clusters, client.UnsafeDisableDeepCopy); err != nil {
		return nil // The cache has stopped. The next ManagementCluster update triggers a retry.
	}
	known, err := kube.List[fleetv1.WorkloadCluster](ctx, r.Hub, client.InNamespace(mc.Namespace),
		client.MatchingFields{memberField: mc.Name}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil // reading from the cache fails only when the hub stops
	}
	return allClusters(ctx, name, clusters.Items, known)
}

// allClusters returns requests for the Clusters of a management cluster and for its recorded WorkloadClusters.
func allClusters(
	ctx context.Context, name multicluster.ClusterName, has []unstructured.Unstructured,
	known []*fleetv1.WorkloadCluster,
) []mcreconcile.Request {
	requests := make([]mcreconcile.Request, 0, len(has)+len(known))
	for i := range has {
		requests = append(requests, member.Request(name, client.ObjectKeyFromObject(&has[i])))
	}
	for _, wc := range known {
		requests = append(requests, clusterOfRecord(ctx, wc)...)
	}
	return requests
}
