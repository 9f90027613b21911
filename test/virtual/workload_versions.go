// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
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
	return &corev1.Node{Name: name, Status: corev1.NodeStatus{NodeInfo: corev1.NodeSystemInfo{KubeletVersion: kubelet}}}
}

// connectVersions implements upgrade.Reconciler.Connect.
func (h *Hub) connectVersions(cu *fleetv1.ClusterUpgrade) (*check.Cluster, error) {
	return h.env.connect(h.Process, cu.Spec.ManagementCluster, cu.Spec.Cluster.Name)
}

// ConnectWorkload returns a user's connection to a workload cluster, with its Upgrades and the Nodes that it has at this instant.
func (e *Env) ConnectWorkload(managementCluster, cluster string) (*check.Cluster, error) {
	return e.connect(nil, managementCluster, cluster)
}

// nodeOf returns the Node of a machine.
func (g *group) nodeOf(name string) *corev1.Node {
	host := g.env.nodes[name]
	state := host.shownAt(g.env.Clock.Now(), g.env.RestartTime)
	n := nodeObject(name, state.Kubelet)
	n.Spec.Unschedulable = host.Cordoned
	if g.isMachinePool() && !flag(g.object, "spec", "reportsNoVersions") { // A pool without versions has nodeRefs instead.
		n.Annotations = map[string]string{"cluster.x-k8s.io/owner-kind": "MachinePool", "cluster.x-k8s.io/owner-name": g.object.GetName()}
	}
	if !host.hasSnap() {
		return n
	}
	n.Status.NodeInfo.Architecture = host.Architecture
	n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionFalse}}
	if state.Ready {
		n.Status.Conditions[0].Status = corev1.ConditionTrue
	}
	metav1.SetMetaDataAnnotation(&n.ObjectMeta, "cluster.x-k8s.io/machine", name)
	if !g.snap().HidesRevisions {
		info := fmt.Sprintf(`{"revision":%q,"kubernetesVersion":%q}`, host.reported.number, strings.TrimPrefix(host.reported.version, "v"))
		metav1.SetMetaDataAnnotation(&n.ObjectMeta, "k8sd.io/version", info)
	}
	return n
}

// connect reaches the API server of the oldest control plane machine that has booted.
func (e *Env) connect(p *Process, managementCluster, name string) (*check.Cluster, error) {
	cluster := key{managementCluster, "Cluster", ClusterNamespace, name}
	server := cluster.server + "/" + cluster.name
	if e.workloadsOn(server) == WorkloadsUnreachable {
		return nil, errors.New("the workload cluster is unreachable")
	}
	nodes := nodeLister{Client: newClient(hooks{env: e, server: server, process: p}), workloads: e.workloadsOn(server)}
	apiServer := ""
	for _, g := range e.groupsOf(cluster) {
		for _, m := range g.machines {
			n := g.nodeOf(m.GetName())
			if g.isControlPlane() && apiServer == "" {
				apiServer = n.Status.NodeInfo.KubeletVersion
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
	nodes.otherPods = e.unreadyPod(cluster, nodes.items)
	if e.snapClusters[name] != nil && e.objects.get(cluster) != nil {
		nodes.lease = k8sdModel{e, cluster}.lease
	}
	return &check.Cluster{Client: nodes, Version: func(context.Context) (string, error) { return apiServer, nil }, Close: func() {}}, nil
}

// nodeLister adds lists of Nodes and their Pods to the client of a workload cluster.
type nodeLister struct {
	client.Client

	items     []corev1.Node
	workloads Workloads
	otherPods []corev1.Pod
	// lease returns the leader election Lease of k8sd. It is nil without a Snap.
	lease func() *coordinationv1.Lease
}

// Get implements client.Reader.
func (l nodeLister) Get(ctx context.Context, name client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	if lease, is := into.(*coordinationv1.Lease); is && l.lease != nil && client.ObjectKeyFromObject(l.lease()) == name {
		*lease = *l.lease()
		return nil
	}
	return l.Client.Get(ctx, name, into, opts...)
}

// List implements client.Reader.
func (l nodeLister) List(ctx context.Context, into client.ObjectList, opts ...client.ListOption) error {
	switch list := into.(type) {
	case *corev1.PodList:
		list.Items = append(podsOn(l.items, l.workloads), l.otherPods...)
	case *corev1.NodeList:
		list.Items = l.items
	case *metav1.PartialObjectMetadataList:
		for _, n := range l.items {
			list.Items = append(list.Items, metav1.PartialObjectMetadata{ObjectMeta: n.ObjectMeta})
		}
	default:
		return l.Client.List(ctx, into, opts...)
	}
	return nil
}
