// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The workloads of a real cluster follow its machines, whatever a test has set. Each cluster has the DaemonSet kube-system/network with a Pod
// on each Node, and the Deployment kube-system/dns, which also runs on the control plane. shop/web needs a worker if the cluster has a pool.

// clusterNodes is the state of the machines of a cluster, as its workloads depend on it.
type clusterNodes struct {
	all   []corev1.Node
	ready int32
	// worker names a worker. lacksWorkers means that the cluster has pools, and no worker.
	worker       string
	lacksWorkers bool
	// breaksWeb means that a worker runs an image with BreaksWorkloads.
	breaksWeb bool
}

func (c workloadClient) nodes() (nodes clusterNodes) {
	e := c.hooks.env
	if e.objects.get(c.cluster) == nil {
		return nodes
	}
	groups := e.groupsOf(c.cluster)
	for _, g := range groups {
		for _, m := range g.machines {
			n := g.nodeOf(m.GetName())
			if n.Status.NodeInfo.KubeletVersion == "" || g.isHosted() {
				continue
			}
			n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionFalse}}
			if g.ready(m) {
				n.Status.Conditions[0].Status = corev1.ConditionTrue
				nodes.ready++
			}
			nodes.all = append(nodes.all, *n)
			if !g.isControlPlane() {
				nodes.worker = n.Name
				nodes.breaksWeb = nodes.breaksWeb || e.images[e.nodes[n.Name].Image].BreaksWorkloads
			}
		}
	}
	nodes.lacksWorkers = len(groups) > 1 && nodes.worker == ""
	return nodes
}

func (n clusterNodes) network() appsv1.DaemonSet {
	return appsv1.DaemonSet{
		Namespace: metav1.NamespaceSystem, Name: "network", Spec: appsv1.DaemonSetSpec{Selector: podSelector("network")},
		Status: appsv1.DaemonSetStatus{DesiredNumberScheduled: int32(len(n.all)), NumberAvailable: n.ready},
	}
}

func (n clusterNodes) dns() appsv1.Deployment {
	return appsv1.Deployment{
		Namespace: metav1.NamespaceSystem, Name: "dns", Spec: appsv1.DeploymentSpec{Selector: podSelector("dns")},
		Status: appsv1.DeploymentStatus{AvailableReplicas: 1},
	}
}

// addLife completes a list from the store of a workload cluster.
func (c workloadClient) addLife(into client.ObjectList, opts *client.ListOptions) {
	switch list := into.(type) {
	case *corev1.NodeList:
		list.Items = append(list.Items, c.nodes().all...)
	case *appsv1.DaemonSetList:
		if isInScope(opts, metav1.NamespaceSystem, "network") {
			list.Items = append(list.Items, c.nodes().network())
		}
	case *appsv1.DeploymentList:
		nodes := c.nodes()
		if i := slices.IndexFunc(list.Items, func(d appsv1.Deployment) bool { return d.Name == "web" }); i >= 0 && (nodes.lacksWorkers || nodes.breaksWeb) {
			list.Items[i].Status.AvailableReplicas = 0
		}
		if isInScope(opts, metav1.NamespaceSystem, "dns") {
			list.Items = append(list.Items, nodes.dns())
		}
	case *corev1.PodList:
		nodes := c.nodes()
		isBroken := nodes.breaksWeb || c.hooks.env.workloadsOn(c.hooks.server) == WorkloadsBroken
		if isBroken && nodes.worker != "" && isInScope(opts, "shop", "web") {
			list.Items = append(list.Items, corev1.Pod{Namespace: "shop", Name: "web-0", Labels: podSelector("web").MatchLabels, Spec: corev1.PodSpec{NodeName: nodes.worker}})
		}
	}
}

// isInScope reports whether a list includes the objects of an application.
func isInScope(opts *client.ListOptions, namespace, app string) bool {
	inNamespace := opts.Namespace == "" || opts.Namespace == namespace
	return inNamespace && (opts.LabelSelector == nil || opts.LabelSelector.Matches(labels.Set{"app": app}))
}
