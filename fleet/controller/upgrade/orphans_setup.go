// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// Setup adds the controller to the manager.
func (o *Orphans) Setup(mgr mcmanager.Manager) error {
	c, err := member.NewController(mgr, "orphan", "cluster", o, 2, time.Second, time.Minute)
	if err != nil {
		return err
	}
	return c.WatchAll(mgr.GetLocalManager().GetCache(), o.Upgrades.Members, o.Watches())
}

// Watches returns the watches of the controller. It runs when a ClusterUpgrade is deleted, when a ManagementCluster changes (it may be
// reachable again), and when an object of a management cluster names an upgrade that the cache does not contain.
func (o *Orphans) Watches() member.Watches {
	deleted := predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		UpdateFunc: func(event.UpdateEvent) bool { return false },
	}
	return member.Watches{
		Members: o.requestsForObject,
		Hub: []kube.Watch[mcreconcile.Request]{
			{Kind: &fleetv1.ClusterUpgrade{}, Requests: kube.Map(clusterOfDeleted), Only: deleted},
			member.Changes(kube.Map(o.clustersOfMember)),
		},
	}
}

// clusterOfDeleted returns a request for the cluster of a deleted upgrade.
func clusterOfDeleted(_ context.Context, cu *fleetv1.ClusterUpgrade) []mcreconcile.Request {
	return []mcreconcile.Request{member.RequestFor(cu)}
}

// requestsForObject returns a request for the cluster of an object if it names an unknown upgrade, or is being cleaned up.
func (o *Orphans) requestsForObject(
	ctx context.Context, name multicluster.ClusterName, object *unstructured.Unstructured,
) []mcreconcile.Request {
	req := member.Request(name, member.ClusterKey(object))
	if req.Name == "" { // Cluster API has not adopted the control plane yet.
		return nil
	}
	copied := protocol.CopiedClaim(object.GetAnnotations(), string(object.GetUID()))
	if o.isClearing(req) || workload.HasHold(object) || copied || object.GetAnnotations()[workload.PreviousTemplateKey] != "" ||
		hasRecord(object.GetAnnotations()) || o.namesUnknownUpgrade(ctx, object) {
		return []mcreconcile.Request{req}
	}
	return nil
}

// namesUnknownUpgrade reports whether an object names an upgrade of this hub that no longer writes anything itself.
func (o *Orphans) namesUnknownUpgrade(ctx context.Context, object client.Object) bool {
	return slices.ContainsFunc(upgradesNamedBy(o.Upgrades.HubID, object), func(uid types.UID) bool {
		alive, _, err := o.isAlive(ctx, uid, "")
		return !alive && err == nil
	})
}

// clustersOfMember returns requests for the clusters of a management cluster that must be cleaned up.
func (o *Orphans) clustersOfMember(ctx context.Context, mc *fleetv1.ManagementCluster) []mcreconcile.Request {
	name := member.Name(mc.Namespace, mc.Name)
	m, engaged := o.Upgrades.Members.Member(name)
	if !engaged {
		return nil
	}
	var requests []mcreconcile.Request
	for _, kind := range m.Kinds.All() {
		list := capi.List(kind)
		if err := m.Cluster.GetCache().List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
			continue // its cache has stopped; the next status of the management cluster triggers another try
		}
		for i := range list.Items {
			requests = append(requests, o.requestsForObject(ctx, name, &list.Items[i])...)
		}
	}
	return requests
}
