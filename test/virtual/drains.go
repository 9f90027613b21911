// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// SetDrainTimeout sets the nodeDrainTimeoutSeconds of a Machine. The test must end the drain itself.
func (e *Env) SetDrainTimeout(managementCluster, name string, timeout time.Duration) {
	e.edit(key{managementCluster, "Machine", ClusterNamespace, name}, func(o *unstructured.Unstructured) {
		o.Object["spec"].(fields)["deletion"] = fields{"nodeDrainTimeoutSeconds": int64(timeout.Seconds())}
	})
}

// RevokeWorkloadAccess keeps the hub from reading the workload clusters of a management cluster.
func (e *Env) RevokeWorkloadAccess(managementCluster string) {
	e.Register(managementCluster, func(spec *fleetv1.ManagementClusterSpec) { spec.WorkloadAccess = fleetv1.WorkloadAccessNone })
}

func (e *Env) allowsWorkloadReads(managementCluster string) bool {
	mc, registered := e.objects.get(key{hubServer, "ManagementCluster", Namespace, managementCluster}).(*fleetv1.ManagementCluster)
	return registered && mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
}

// Register changes the registration of a management cluster.
func (e *Env) Register(managementCluster string, edit func(*fleetv1.ManagementClusterSpec)) {
	Edit(e, managementCluster, func(mc *fleetv1.ManagementCluster) { edit(&mc.Spec) })
	e.probe(managementCluster)
}

// drainer drains a node at once for the engine, unless it has a DisruptionBudget.
type drainer struct{ env *Env }

// Drain implements machine.Drainer.
func (d drainer) Drain(_ context.Context, node k8sd.Node, _ string) ([]machine.Pod, error) {
	if budget := d.env.budgetOf(node.NodeName); budget != "" {
		return []machine.Pod{{Name: "default/web", Reason: "the disruption budget " + budget + " allows no eviction"}}, nil
	}
	return nil, nil
}

// NodesWithProxy implements engine.Drainer.
func (d drainer) NodesWithProxy(context.Context, types.NamespacedName) (map[string]bool, error) {
	all := map[string]bool{}
	for name, n := range d.env.nodes {
		all[name] = !n.NoProxy
	}
	return all, nil
}

// Uncordon implements machine.Drainer.
func (drainer) Uncordon(context.Context, k8sd.Node, string) error { return nil }

// NodeRevision returns the revision that a Node reports to the engine; empty if none.
func (d drainer) NodeRevision(_ context.Context, node k8sd.Node) (string, error) {
	n := d.env.nodes[node.NodeName]
	if !n.hasSnap() || d.env.snapClusters[n.cluster.name].HidesRevisions {
		return "", nil
	}
	return n.reported.number, nil
}

// podsOn returns a Pod of the Deployment for each Node.
func podsOn(nodes []corev1.Node, state Workloads) (all []corev1.Pod) {
	for _, n := range nodes {
		pod := corev1.Pod{Namespace: "shop", Name: "web-" + n.Name, Spec: corev1.PodSpec{NodeName: n.Name}}
		if state != WorkloadsBroken {
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
		}
		all = append(all, pod)
	}
	return all
}

// unreadyPod returns the Pod of the fault UnreadyPod.
func (e *Env) unreadyPod(cluster key, nodes []corev1.Node) []corev1.Pod {
	if !e.hasFault(cluster, UnreadyPod) || len(nodes) == 0 {
		return nil
	}
	newest := slices.MaxFunc(nodes, func(a, b corev1.Node) int { return e.nodes[a.Name].bootedAt.Compare(e.nodes[b.Name].bootedAt) }).Name
	return []corev1.Pod{{
		Namespace: "shop", Name: "legacy-" + newest, OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", Name: "legacy", Controller: new(true)}},
		Spec: corev1.PodSpec{NodeName: newest},
	}}
}
