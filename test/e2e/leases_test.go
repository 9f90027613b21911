// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e_test

import (
	"context"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	crcluster "sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// Three real control plane nodes would take too much memory. The engine therefore gets Machines in memory that call the three Nodes of a
// cluster its control plane. They always look healthy, so only the real Leases can stop it.

// expectRefreshOnlyBesideLiveKubelets stops the kubelet of one peer for less time than makes its Node unready.
func (c *cluster) expectRefreshOnlyBesideLiveKubelets() {
	GinkgoHelper()
	now, err := c.sample(running)
	Expect(err).NotTo(HaveOccurred())
	Expect(now.Nodes).To(HaveLen(3))
	objects, stopped := []client.Object{fakeapi.Object(fakeapi.Kinds.Cluster, "eu")}, ""
	for _, n := range now.Nodes {
		objects = append(objects, healthyMember(n))
		if n.Worker {
			stopped = n.Name
		}
	}
	requested := types.NamespacedName{Namespace: fakeapi.Namespace, Name: now.Nodes[0].Name}
	Expect(requested.Name).NotTo(Equal(stopped))
	objects[1].SetAnnotations(map[string]string{protocol.Own.To: "localPath=/snaps/k8s.snap"})

	k8sd := &countingRefresher{}
	controllers := engine.NewControllers(engine.Site{Cluster: inMemory{client: fakeapi.New(GinkgoTB(), objects...).Client}, Kinds: fakeapi.Kinds}, engine.Options{
		Clock: clock.RealClock{}, SnapFolders: protocol.SnapFolders{"/snaps"},
		K8sd: func(client.Reader) machine.Refresher { return k8sd },
		Drain: func(client.Reader, func() error) engine.Drainer {
			return machine.NewDrainClient(machine.DrainOptions{Connect: func(context.Context, types.NamespacedName) (kubernetes.Interface, error) { return c.client, nil }})
		},
	})
	refreshes := func() (int32, error) {
		if k8sd.refreshes.Load() > 0 {
			return k8sd.refreshes.Load(), nil
		}
		_, err := controllers.Machines.Reconcile(running, reconcile.Request{NamespacedName: requested})
		return k8sd.refreshes.Load(), err
	}

	Expect(nodes.Kubelet(running, "stop", stopped)).To(Succeed())
	Consistently(refreshes, 14*time.Second, time.Second).Should(BeZero(), "the other peer has renewed its Lease by now")
	Expect(nodes.Kubelet(running, "start", stopped)).To(Succeed())
	Eventually(refreshes, time.Minute, time.Second).Should(BeEquivalentTo(1))
}

func healthyMember(n node) *unstructured.Unstructured {
	m := fakeapi.Machine(n.Name, n.Name, n.Version)
	m.SetLabels(map[string]string{capi.ClusterNameLabel: "eu", capi.ControlPlaneLabel: ""})
	Expect(unstructured.SetNestedSlice(m.Object, []any{
		map[string]any{"type": "NodeReady", "status": "True"}, map[string]any{"type": "NodeHealthy", "status": "True"},
	}, "status", "conditions")).To(Succeed())
	return m
}

// countingRefresher leaves the nodes as they are. The test ends before a second call.
type countingRefresher struct {
	machine.Refresher

	refreshes atomic.Int32
}

// Refresh implements machine.Refresher.
func (r *countingRefresher) Refresh(context.Context, capi.Machine, protocol.Target) (string, error) {
	r.refreshes.Add(1)
	return "1", nil
}

// inMemory implements the part of a management cluster that the engine's controllers use.
type inMemory struct {
	crcluster.Cluster

	client client.Client
}

// GetCache implements cluster.Cluster.
func (c inMemory) GetCache() cache.Cache { return readerCache{Reader: c.client} }

// GetAPIReader implements cluster.Cluster.
func (c inMemory) GetAPIReader() client.Reader { return c.client }

// GetClient implements cluster.Cluster.
func (c inMemory) GetClient() client.Client { return c.client }

type readerCache struct {
	client.Reader
	cache.Informers
}
