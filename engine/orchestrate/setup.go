// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// Watches returns the watches of the reconciler: node groups, their machines and MachineSets, the pause and permission of
// their clusters, and requests to control planes, for which pools wait. An idle machine does not enqueue an idle node
// group: for a control plane that would read the lock from the API server.
func (r *Reconciler) Watches() []member.Watch[Request] {
	k := r.Member.Kinds
	watches := []member.Watch[Request]{
		{GVK: k.MachineDeployment, Requests: requestFor},
		{GVK: k.Machine, Requests: r.groupsOfMachine, Matters: member.NotIdle},
		{GVK: k.Machine, Requests: r.activeGroupsOfMachine},
		{GVK: k.Machine, Requests: r.finishedGroupsOfMachine, Matters: kubeletChanged},
		{GVK: k.MachineSet, Requests: r.poolOfSet, Matters: sizeChanged},
		{GVK: k.Cluster, Requests: r.groupsOfCluster, Matters: member.PermissionChanged},
	}
	for _, gvk := range k.ControlPlanes {
		watches = append(watches,
			member.Watch[Request]{GVK: gvk, Requests: requestFor},
			member.Watch[Request]{GVK: gvk, Requests: r.poolsOfControlPlane, Matters: r.requestChanged})
	}
	return watches
}

func requestFor(_ context.Context, o *unstructured.Unstructured) []Request {
	return []Request{{
		GroupKind: o.GroupVersionKind().GroupKind(),
		Namespace: o.GetNamespace(), Name: o.GetName(),
	}}
}

// groupsOfMachine returns the pool of a worker. For a control plane machine it returns all node groups of the cluster,
// because workers wait for it too.
func (r *Reconciler) groupsOfMachine(ctx context.Context, o *unstructured.Unstructured) []Request {
	m := capi.ParseMachine(o)
	if !m.ControlPlane {
		if m.Deployment == "" {
			return nil
		}
		return []Request{r.pool(m.Namespace, m.Deployment)}
	}
	key := types.NamespacedName{Namespace: m.Namespace, Name: m.Cluster}
	c, found, err := r.Member.Cluster(ctx, r.Member.Cache, key)
	if err != nil {
		log.FromContext(ctx).Error(err, "enqueuing the node groups of a changed machine failed", "machine", m.Key())
	}
	if !found {
		return nil
	}
	return r.groups(ctx, c)
}

// activeGroupsOfMachine returns the node groups that a change of a machine concerns, except idle ones. They may be waiting for its health.
func (r *Reconciler) activeGroupsOfMachine(ctx context.Context, o *unstructured.Unstructured) []Request {
	return r.without(ctx, r.groupsOfMachine(ctx, o), protocol.IsIdle)
}

// finishedGroupsOfMachine returns the node groups with a finished request, which warn of a machine that joins with an older version.
func (r *Reconciler) finishedGroupsOfMachine(ctx context.Context, o *unstructured.Unstructured) []Request {
	return r.without(ctx, r.groupsOfMachine(ctx, o), func(annotations map[string]string) bool {
		return !hasFinishedRequest(onOwner.Read(annotations))
	})
}

// without omits the node groups whose cached annotations match.
func (r *Reconciler) without(ctx context.Context, groups []Request, matches func(annotations map[string]string) bool) []Request {
	return slices.DeleteFunc(groups, func(req Request) bool {
		_, gvk, err := r.kind(req.GroupKind)
		owner := capi.Object(gvk)
		return err == nil && r.Member.Cache.Get(ctx, req.NamespacedName, owner, client.UnsafeDisableDeepCopy) == nil && matches(owner.GetAnnotations())
	})
}

func kubeletChanged(before, after *unstructured.Unstructured) bool {
	kubelet := func(m *unstructured.Unstructured) string {
		text, _, _ := unstructured.NestedString(m.Object, "status", "nodeInfo", "kubeletVersion")
		return text
	}
	return kubelet(before) != kubelet(after)
}

func (r *Reconciler) poolOfSet(_ context.Context, o *unstructured.Unstructured) []Request {
	s := capi.ParseMachineSet(o)
	if s.Deployment == "" {
		return nil
	}
	return []Request{r.pool(s.Namespace, s.Deployment)}
}

func (r *Reconciler) pool(namespace, name string) Request {
	return Request{
		GroupKind: r.Member.Kinds.MachineDeployment.GroupKind(),
		Namespace: namespace, Name: name,
	}
}

// sizeChanged reports whether a MachineSet has become empty or is not empty any more, which can start or end a
// rollout.
func sizeChanged(before, after *unstructured.Unstructured) bool {
	a, b := capi.ParseMachineSet(before), capi.ParseMachineSet(after)
	empty := func(s capi.MachineSet) bool {
		return s.StatusReplicas == 0 && (s.Replicas == nil || *s.Replicas == 0)
	}
	return empty(a) != empty(b)
}

// poolsOfControlPlane returns the pools that wait for a control plane.
func (r *Reconciler) poolsOfControlPlane(ctx context.Context, o *unstructured.Unstructured) []Request {
	return r.pools(ctx, types.NamespacedName{Namespace: o.GetNamespace(), Name: capi.ParseControlPlane(o).Cluster})
}

// requestChanged reports whether a control plane got a request to upgrade, or lost it.
func (r *Reconciler) requestChanged(before, after *unstructured.Unstructured) bool {
	return protocol.Own.Read(before.GetAnnotations()).HasTo != protocol.Own.Read(after.GetAnnotations()).HasTo
}

func (r *Reconciler) groupsOfCluster(ctx context.Context, o *unstructured.Unstructured) []Request {
	return r.groups(ctx, capi.ParseCluster(o))
}

func (r *Reconciler) groups(ctx context.Context, c capi.Cluster) []Request {
	var requests []Request
	if gvk, found := r.Member.Kinds.ControlPlane(c.ControlPlaneRef); found {
		requests = append(requests, Request{
			GroupKind: gvk.GroupKind(),
			Namespace: c.Namespace, Name: c.ControlPlaneRef.Name,
		})
	}
	return append(requests, r.pools(ctx, c.Key())...)
}

func (r *Reconciler) pools(ctx context.Context, cluster types.NamespacedName) []Request {
	var requests []Request
	list := capi.List(r.Member.Kinds.MachineDeployment)
	err := r.Member.Cache.List(ctx, list, client.InNamespace(cluster.Namespace),
		client.MatchingLabels{capi.ClusterNameLabel: cluster.Name})
	if err != nil {
		log.FromContext(ctx).Error(err, "enqueuing the pools of a changed cluster failed", "cluster", cluster)
	}
	for i := range list.Items {
		requests = append(requests, requestFor(ctx, &list.Items[i])...)
	}
	return requests
}
