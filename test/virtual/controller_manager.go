// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/fakeapi"
)

// kube-controller-manager restarts with the snap of a control plane node. Until it leads again, its Lease and the status of all
// workloads stay as they were, while kubelets keep the conditions of Pods current. The model assumes that each such node is the leader.

// The faults of kube-controller-manager and its Lease.
const (
	// NoLeaderElection means that it runs without a Lease, as in k3s with one server.
	NoLeaderElection Fault = "NoLeaderElection"
	// LeaseForbidden and LeaseUnreadable make the requests for that Lease, and for those of nodes, fail with 403 and 500.
	LeaseForbidden  Fault = "LeaseForbidden"
	LeaseUnreadable Fault = "LeaseUnreadable"
)

// leaseRenewal is how often a leader renews its Lease.
const leaseRenewal = 2 * time.Second

// leaderOutage is a period in which kube-controller-manager has no leader, with the workloads at its start.
type leaderOutage struct {
	from, until time.Time
	workloads   store
}

// loseLeader is called when a node starts a change.
func (e *Env) loseLeader(name string, n Node, c snapChange) {
	if groupOf(name) != n.cluster.name+"-cp" || c.inDownload {
		return
	}
	server, now := n.cluster.server+"/"+n.cluster.name, e.Clock.Now()
	outage := e.leaderOutages[server]
	if !now.Before(outage.until) {
		outage = leaderOutage{from: now, workloads: store{server: maps.Clone(e.objects[server])}}
	}
	outage.until = c.endsAt.Add(e.RestartTime + e.LeaderTime)
	e.leaderOutages[server] = outage
	for otherName, other := range e.nodes {
		if other.cluster == n.cluster && otherName != name {
			other.awaitLeader(outage)
			e.nodes[otherName] = other
		}
	}
}

// workloadClient is the connection of a check to a workload cluster.
type workloadClient struct {
	client.Client

	hooks   hooks
	cluster key
}

func (c workloadClient) outage() (leaderOutage, bool) {
	outage := c.hooks.env.leaderOutages[c.hooks.server]
	return outage, c.hooks.env.Clock.Now().Before(outage.until)
}

// Get implements client.Reader.
func (c workloadClient) Get(ctx context.Context, name client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	lease, is := into.(*coordinationv1.Lease)
	if !is || name != (client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: "kube-controller-manager"}) {
		return c.Client.Get(ctx, name, into, opts...)
	}
	e, leases := c.hooks.env, coordinationv1.Resource("leases")
	switch {
	case e.hasFault(c.cluster, NoLeaderElection):
		return apierrors.NewNotFound(leases, name.Name)
	case e.hasFault(c.cluster, LeaseForbidden):
		return apierrors.NewForbidden(leases, name.Name, errors.New("the user cannot get it"))
	case e.hasFault(c.cluster, LeaseUnreadable):
		return apierrors.NewInternalError(errors.New("etcdserver: request timed out"))
	}
	renewed := e.Clock.Now()
	if outage, active := c.outage(); active {
		renewed = outage.from
	}
	lease.ResourceVersion = strconv.FormatInt(renewed.Truncate(leaseRenewal).Unix(), 10)
	lease.Spec.HolderIdentity = new(c.cluster.name + "-cp")
	return nil
}

// List implements client.Reader.
func (c workloadClient) List(ctx context.Context, into client.ObjectList, opts ...client.ListOption) error {
	if pods, is := into.(*corev1.PodList); is && (&client.ListOptions{}).ApplyOptions(opts).Namespace == "" {
		pods.Items = c.readyPods()
		return nil
	}
	kind, reader := fakeapi.KindOf(into), c.Client
	isWorkload := kind == "DeploymentList" || kind == "DaemonSetList"
	if outage, active := c.outage(); active && isWorkload {
		frozen := c.hooks
		frozen.cache = outage.workloads
		reader = newClient(frozen)
	}
	if err := reader.List(ctx, into, opts...); err != nil {
		return err
	}
	c.addLife(into, (&client.ListOptions{}).ApplyOptions(opts))
	return nil
}

// readyPods returns the Pods that the test has given to the workloads, whether or not their status shows that yet.
func (c workloadClient) readyPods() (all []corev1.Pod) {
	add := func(workload client.Object, count int32) {
		for i := range count {
			all = append(all, corev1.Pod{
				Namespace: workload.GetNamespace(), Name: fmt.Sprint(workload.GetName(), "-", i), Labels: podSelector(workload.GetName()).MatchLabels,
				Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}},
			})
		}
	}
	objects := c.hooks.env.objects[c.hooks.server]
	for _, o := range objects["Deployment"] {
		add(o, o.(*appsv1.Deployment).Status.AvailableReplicas)
	}
	for _, o := range objects["DaemonSet"] {
		add(o, o.(*appsv1.DaemonSet).Status.NumberAvailable)
	}
	nodes := c.nodes()
	network, dns := nodes.network(), nodes.dns()
	add(&network, network.Status.NumberAvailable)
	add(&dns, dns.Status.AvailableReplicas)
	return all
}

func podSelector(workload string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{"app": workload}}
}
