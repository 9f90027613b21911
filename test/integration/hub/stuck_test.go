// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	restclient "k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/diagnose"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/env"
)

func restartHub(flags ...string) {
	GinkgoHelper()
	world.KillHub()
	Expect(world.StartHub(flags...)).To(Succeed())
}

var _ = Describe("a hub with faults around it", Ordered, ContinueOnFailure, func() {
	var hang atomic.Bool
	var metrics string

	BeforeAll(func(ctx SpecContext) {
		undecodableRollout(ctx)
		metrics = freeAddress()
		restartHub("--kubeconfig="+hangingProxy(&hang), "--metrics-bind-address="+metrics)
		DeferCleanup(func() { restartHub() })
		addControlPlaneProvider(ctx)
	}, NodeTimeout(5*time.Minute))

	It("starts no machine after a Freeze while its writes hang, and recovers without a restart", func(ctx SpecContext) {
		const name, path = "hanging", "north/hanging/eu-1"
		clusters(ctx, Default, name, path)
		open := blockRefreshes(ctx, Default, path, "eu-1-cp-0", "eu-1-cp-1", "eu-1-cp-2")
		apply(ctx, Default, policyFor(name))
		Expect(world.AwaitMachine(ctx, path, inFlight)).Error().NotTo(HaveOccurred())
		hang.Store(true)
		freeze := &fleetv1.Freeze{Namespace: env.HubNamespace, Name: name, Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{Policies: []string{name}}, By: "windlass-test", Reason: "test",
		}}
		Expect(world.Hub.Create(ctx, freeze)).To(Succeed())
		holding := func() ([]metav1.Condition, error) {
			err := world.Hub.Get(ctx, client.ObjectKeyFromObject(freeze), freeze)
			return freeze.Status.Conditions, err
		}
		Eventually(ctx, holding).Should(ContainElement(HaveField("Reason", fleetv1.StoppingReason)))
		open()
		started := func() (n int) {
			for _, count := range refreshes(ctx, Default, path) {
				n += count
			}
			return n
		}
		Consistently(ctx, started).WithTimeout(6 * time.Second).WithPolling(time.Second).Should(Equal(1))
		hang.Store(false) // Requests that already hang never get a response.
		Eventually(ctx, holding).Should(ContainElement(HaveField("Reason", fleetv1.StoppedReason)))
		Expect(started()).To(Equal(1))
		Expect(world.Hub.Delete(ctx, freeze)).To(Succeed())
		phase(ctx, Default, name, fleetv1.RolloutSucceeded)
	}, NodeTimeout(5*time.Minute))

	It("has worked beside a Rollout that cannot be decoded, which doctor names", func(ctx SpecContext) {
		seen, err := diagnose.Collect(ctx, world.Hub, "default")
		Expect(err).NotTo(HaveOccurred())
		const problem = "Rollout bad in namespace default cannot be decoded: status.resumedAt"
		Expect(advice.Undecodable(seen.Fleet)).To(ConsistOf(HaveField("What", HavePrefix(problem))))
	})

	It("serves metrics with which each query of the dashboard and of the alerts works in Prometheus", func(ctx SpecContext) {
		checkQueries(ctx, metrics)
	}, NodeTimeout(3*time.Minute))

	It("discovers a control plane provider that was installed later", func(ctx SpecContext) {
		Eventually(ctx, lateCluster).WithTimeout(2 * time.Minute).Should(HaveField("ControlPlane", HaveValue(HaveField("Kind", "LateControlPlane"))))
	})

	It("reports a management cluster as not ready while a kind cannot be watched, and reconnects", func(ctx SpecContext) {
		ready := func() (bool, error) {
			mc := &fleetv1.ManagementCluster{}
			err := world.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: east}, mc)
			return meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReadyCondition), err
		}
		crd := &apiextensionsv1.CustomResourceDefinition{}
		member := world.Members[east].Client
		Expect(member.Get(ctx, client.ObjectKey{Name: "machinesets.cluster.x-k8s.io"}, crd)).To(Succeed())
		served, unserved := crd.DeepCopy(), crd.DeepCopy()
		for i := range unserved.Spec.Versions {
			unserved.Spec.Versions[i].Served = false
		}
		Expect(ready()).To(BeTrue())
		Expect(member.Patch(ctx, unserved.DeepCopy(), client.MergeFrom(served))).To(Succeed())
		Eventually(ctx, ready).WithTimeout(2 * time.Minute).Should(BeFalse())
		Expect(member.Patch(ctx, served, client.MergeFrom(unserved))).To(Succeed())
		Eventually(ctx, ready).WithTimeout(2 * time.Minute).Should(BeTrue())
	})
})

// hangingProxy returns a kubeconfig for the hub's API server. While hang is set, writes to ClusterUpgrades are never answered.
func hangingProxy(hang *atomic.Bool) string {
	GinkgoHelper()
	target, err := url.Parse(world.Server.Config.Host)
	Expect(err).NotTo(HaveOccurred())
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
	proxy.Transport, err = restclient.TransportFor(world.Server.Config)
	Expect(err).NotTo(HaveOccurred())
	ended := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if hang.Load() && r.Method == http.MethodPatch && strings.Contains(r.URL.Path, "/clusterupgrades/") {
			<-ended
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	DeferCleanup(func() { close(ended); server.Close() })
	path := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(os.WriteFile(path, []byte(`{"kind":"Config","apiVersion":"v1","current-context":"hub","clusters":[{"name":"hub","cluster":{"server":"`+
		server.URL+`"}}],"contexts":[{"name":"hub","context":{"cluster":"hub"}}]}`), 0o600)).To(Succeed())
	return path
}

func createJSON(ctx context.Context, c client.Client, text string) *unstructured.Unstructured {
	GinkgoHelper()
	o := &unstructured.Unstructured{}
	Expect(o.UnmarshalJSON([]byte(text))).To(Succeed())
	Eventually(ctx, func() error { return c.Create(ctx, o) }).WithTimeout(time.Minute).Should(Succeed()) // Its CRD may not be served yet.
	return o
}

// undecodableRollout has a time that the API server accepts, and Go does not.
func undecodableRollout(ctx context.Context) {
	GinkgoHelper()
	ro := createJSON(ctx, world.Hub, `{"apiVersion":"fleet.windlass.dev/v1alpha1","kind":"Rollout","metadata":{"namespace":"default","name":"bad"},
		"spec":{"policy":{"name":"gone","uid":"1"},"number":1,"target":{"channel":"1.33-classic/stable","version":"v1.33.9"}}}`)
	Expect(world.Hub.Status().Patch(ctx, ro, client.RawPatch(types.MergePatchType, []byte(`{"status":{"resumedAt":"2026-12-01t12:00:00z"}}`)))).To(Succeed())
}

// addControlPlaneProvider installs a kind, once the hub is connected without it, and a cluster that uses it.
func addControlPlaneProvider(ctx context.Context) {
	GinkgoHelper()
	member := world.Members[east].Client
	createJSON(ctx, member, `{"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"namespace":"default","name":"late"},
		"spec":{"controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"LateControlPlane","name":"late"}}}`)
	Eventually(ctx, lateCluster).WithTimeout(time.Minute).Should(HaveField("Unsupported", ContainSubstring("does not exist")))
	createJSON(ctx, member, `{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
		"metadata":{"name":"latecontrolplanes.controlplane.cluster.x-k8s.io"},
		"spec":{"group":"controlplane.cluster.x-k8s.io","scope":"Namespaced","names":{"kind":"LateControlPlane","plural":"latecontrolplanes"},
		"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}`)
	createJSON(ctx, member, `{"apiVersion":"controlplane.cluster.x-k8s.io/v1","kind":"LateControlPlane",
		"metadata":{"namespace":"default","name":"late","labels":{"cluster.x-k8s.io/cluster-name":"late"}},"spec":{"version":"v1.33.4","replicas":1}}`)
}

// lateCluster returns the WorkloadCluster status for the cluster of addControlPlaneProvider.
func lateCluster(ctx context.Context) (fleetv1.WorkloadClusterStatus, error) {
	var list fleetv1.WorkloadClusterList
	err := world.Hub.List(ctx, &list)
	for i := range list.Items {
		if list.Items[i].Path() == "east/default/late" {
			return list.Items[i].Status, nil
		}
	}
	return fleetv1.WorkloadClusterStatus{}, err
}

func freeAddress() string {
	GinkgoHelper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	Expect(err).NotTo(HaveOccurred())
	Expect(l.Close()).To(Succeed())
	return l.Addr().String()
}
