// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/upgrade"
)

// APIServer is the name under which ReportInWorkload sets the result of /version.
const APIServer = "kube-apiserver"

// ReportInWorkload makes a Node or the API server of a workload cluster report a version, unnoticed by Cluster API. A Node
// that does not exist is added. An empty version removes the override.
func (e *Env) ReportInWorkload(managementCluster, cluster, name, version string) {
	k := key{managementCluster + "/" + cluster, "Node", "", name}
	switch {
	case version != "":
		e.put(k, nodeObject(name, version))
	case e.objects.get(k) != nil:
		e.put(k, nil)
	}
}

func nodeObject(name, kubelet string) *corev1.Node {
	return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}, Status: corev1.NodeStatus{NodeInfo: corev1.NodeSystemInfo{KubeletVersion: kubelet}}}
}

// connectVersions implements upgrade.Reconciler.Connect. The API server is the one of the oldest control plane machine that has booted.
func (h *Hub) connectVersions(cu *fleetv1.ClusterUpgrade) (*upgrade.CheckedCluster, error) {
	e, cluster := h.env, key{cu.Spec.ManagementCluster, "Cluster", ClusterNamespace, cu.Spec.Cluster.Name}
	server := cluster.server + "/" + cluster.name
	if e.workloadsOn(server) == WorkloadsUnreachable {
		return nil, errors.New("the workload cluster is unreachable")
	}
	nodes := nodeLister{workloads: e.workloadsOn(server)}
	apiServer := ""
	for _, g := range e.groupsOf(cluster) {
		for _, m := range g.machines {
			n := nodeObject(m.GetName(), e.NodeState(m.GetName()).Kubelet)
			if g.isControlPlane() && apiServer == "" {
				apiServer = n.Status.NodeInfo.KubeletVersion
			}
			if g.isMachinePool() && !flag(g.object, "spec", "reportsNoVersions") { // A pool without versions has nodeRefs instead.
				n.Annotations = map[string]string{"cluster.x-k8s.io/owner-kind": "MachinePool", "cluster.x-k8s.io/owner-name": g.object.GetName()}
			}
			if n.Status.NodeInfo.KubeletVersion != "" && !g.isHosted() && g.object.GetKind() != K0s {
				nodes.items = append(nodes.items, *n)
			}
		}
	}
	for _, o := range e.objects[server]["Node"] {
		reported := o.(*corev1.Node)
		switch i := slices.IndexFunc(nodes.items, func(n corev1.Node) bool { return n.Name == reported.Name }); {
		case reported.Name == APIServer:
			apiServer = reported.Status.NodeInfo.KubeletVersion
		case i >= 0:
			nodes.items[i].Status = reported.Status
		default:
			nodes.items = append(nodes.items, *reported)
		}
	}
	return &upgrade.CheckedCluster{Client: nodes, Version: func(context.Context) (string, error) { return apiServer, nil }, Close: func() {}}, nil
}

// nodeLister lists Nodes and their Pods, and implements nothing else.
type nodeLister struct {
	client.Client

	items     []corev1.Node
	workloads Workloads
}

// List implements client.Reader.
func (l nodeLister) List(_ context.Context, into client.ObjectList, _ ...client.ListOption) error {
	if pods, is := into.(*corev1.PodList); is {
		pods.Items = podsOn(l.items, l.workloads)
		return nil
	}
	into.(*corev1.NodeList).Items = l.items
	return nil
}
