// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package host_test runs engine.Host in this process, against real API servers and with the permissions of the agent.
package host_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/go-cmp/cmp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/engine"
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/suite"
)

const (
	target            = "channel=1.34-classic/stable"
	version           = "v1.34.1"
	eventuallyTimeout = 30 * time.Second // on a busy machine
	often             = 100 * time.Millisecond
)

// keys are the keys with which node group upgrades are requested.
var keys = protocol.Own

func TestHost(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Host")
}

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	os.Exit(m.Run())
}

// startEnv starts one management cluster with the given workload clusters, in which target leads to version.
func startEnv(t testing.TB, options []env.ManagementOption, specs ...build.ClusterSpec) (*env.World, *env.Management) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 15*time.Minute) // the binaries may have to be built
	defer cancel()
	w, err := env.Start(ctx, env.Options{Log: os.Stderr})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := w.Close(); err != nil {
			t.Error(err)
		}
	})
	w.Sim().Release(target, version)
	w.Sim().Default(k8sd.Done(100 * time.Millisecond))
	m, err := w.Management(ctx, "mc", options...)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range specs {
		if _, err := m.Cluster(ctx, s); err != nil {
			t.Fatal(err)
		}
	}
	return w, m
}

// agent is the engine's user in a management cluster with clusters in namespace shop: it has the RBAC permissions of
// config/engine and no others, and config/member confines it.
func agent(t testing.TB, m *env.Management) *rest.Config {
	t.Helper()
	apply(t, m, "engine/role.yaml")
	apply(t, m, "engine/binding.yaml")
	apply(t, m, "member/writes.yaml")
	cfg := rest.CopyConfig(m.Config)
	cfg.Impersonate.UserName = "system:serviceaccount:windlass-system:windlass-engine"
	return cfg
}

// apply creates the objects of a file below config/. The namespace defaults to shop.
func apply(t testing.TB, m *env.Management, file string) {
	t.Helper()
	f, err := os.Open("../../../config/" + file)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	documents := yaml.NewYAMLOrJSONDecoder(f, 4096)
	for {
		o := &unstructured.Unstructured{}
		if err := documents.Decode(o); errors.Is(err, io.EOF) {
			return
		} else if err != nil {
			t.Fatal(err)
		}
		if o.GetKind() == "" {
			continue
		}
		if o.GetKind() == "RoleBinding" && o.GetNamespace() == "" {
			o.SetNamespace("shop")
		}
		if err := m.Client.Create(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
}

// connected returns a started cluster.Cluster of a management cluster, as the hub or the agent has one.
func connected(t testing.TB, cfg *rest.Config) cluster.Cluster {
	t.Helper()
	cl, err := cluster.New(cfg, func(o *cluster.Options) {
		o.Cache = cache.Options{DefaultTransform: capi.Trim}
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- cl.Start(ctx) }()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	return cl
}

// hosted runs the engine until the returned function is called, which reports its error.
func hosted(t testing.TB, cl cluster.Cluster, o engine.Options) (stop func() error) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	o.Outbound = env.Outbound()
	go func() { ended <- engine.Host(ctx, cl, o) }()
	return func() error {
		cancel()
		err := <-ended
		ended <- nil // for a second call
		return err
	}
}

// quick returns options that acquire a free Lease quickly, and do not lose it on a busy host.
func quick() engine.Options {
	return engine.Options{LeaseDuration: 3 * time.Minute, RenewDeadline: 2 * time.Minute, RetryPeriod: 200 * time.Millisecond}
}

func annotate(t testing.TB, c client.Client, gvk schema.GroupVersionKind, name string, set map[string]string) {
	t.Helper()
	o := get(t, c, gvk, name)
	before := o.DeepCopy()
	annotations := o.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	maps.Copy(annotations, set)
	o.SetAnnotations(annotations)
	if err := c.Patch(t.Context(), o, client.MergeFrom(before)); err != nil {
		t.Fatal(err)
	}
}

func get(t testing.TB, c client.Client, gvk schema.GroupVersionKind, name string) *unstructured.Unstructured {
	t.Helper()
	o := capi.Object(gvk)
	if err := c.Get(t.Context(), types.NamespacedName{Namespace: "shop", Name: name}, o); err != nil {
		t.Fatal(err)
	}
	return o
}

// upgradeAnnotations are the annotations of an object that the protocol or Windlass knows.
func upgradeAnnotations(o *unstructured.Unstructured) map[string]string {
	found := map[string]string{}
	for k, v := range o.GetAnnotations() {
		if strings.HasPrefix(k, "v1beta2.k8sd.io/") || strings.HasPrefix(k, "windlass.dev/") {
			found[k] = v
		}
	}
	return found
}

// finished returns the annotations of an upgraded object.
func finished(k protocol.Keys) map[string]string {
	annotations := map[string]string{k.Status: protocol.StatusDone, k.Release: target}
	if k == protocol.OnMachine {
		annotations[protocol.InstalledKey] = protocol.Installed{Target: target, Version: version}.Format()
	}
	return annotations
}

var _ = DescribeTable("upgrades a control plane and a pool", func(options []env.ManagementOption) {
	t := GinkgoTB()
	w, m := startEnv(t, options, build.Cluster("shop", "eu").ControlPlane(3).Pool("a", 2).At("v1.33.4"))
	cl := connected(t, agent(t, m))
	stop := hosted(t, cl, quick())
	kinds, err := capi.Discover(cl.GetRESTMapper(), capi.DefaultControlPlanes())
	Expect(err).NotTo(HaveOccurred())
	cp, md := kinds.ControlPlanes[0], kinds.MachineDeployment
	annotate(t, m.Client, kinds.Cluster, "eu", map[string]string{
		protocol.StartBeforeKey: protocol.FormatStartBefore(time.Now().Add(time.Hour)),
	})
	plan := protocol.Plan{ExpectedVersion: version}.Format()
	annotate(t, m.Client, cp, "eu-cp", map[string]string{keys.To: target, protocol.PlanKey: plan})
	Eventually(func() map[string]string {
		return get(t, m.Client, cp, "eu-cp").GetAnnotations()
	}, eventuallyTimeout, often).Should(HaveKey(keys.Status), "the pool is refused until the engine has seen this request")
	annotate(t, m.Client, md, "eu-a", map[string]string{keys.To: target, protocol.PlanKey: plan})
	ended := map[string]string{
		keys.Status: protocol.StatusDone, keys.Release: target, protocol.PlanKey: plan,
	}

	Eventually(func(g Gomega) {
		g.Expect(cmp.Diff(ended, upgradeAnnotations(get(t, m.Client, cp, "eu-cp")))).To(BeEmpty())
		g.Expect(cmp.Diff(ended, upgradeAnnotations(get(t, m.Client, md, "eu-a")))).To(BeEmpty())
	}, eventuallyTimeout, often).Should(Succeed())
	if err := stop(); err != nil {
		t.Errorf("Host ended with %v", err)
	}

	for _, machine := range []string{"eu-cp-0", "eu-cp-1", "eu-cp-2", "eu-a-0", "eu-a-1"} {
		o := get(t, m.Client, kinds.Machine, machine)
		if diff := cmp.Diff(finished(protocol.OnMachine), upgradeAnnotations(o)); diff != "" {
			t.Errorf("machine %s (-want +got):\n%s", machine, diff)
		}
		if got := capi.ParseMachine(o).KubeletVersion; got != version {
			t.Errorf("machine %s runs %s, want %s", machine, got, version)
		}
	}
	for _, p := range w.Sim().Log() {
		if p.Target != target {
			t.Errorf("refresh of %s to %s", p.Node, p.Target)
		}
	}
	if got := len(w.Sim().Log()); got != 5 {
		t.Errorf("%d refreshes of 5 machines", got)
	}
	wantEvents(t, m.Client, "eu-cp-0", protocol.EventInProgress, protocol.EventDone)
	wantEvents(t, m.Client, "eu-a", protocol.EventInProgress, protocol.EventInProgress, protocol.EventInProgress,
		protocol.EventInProgress, protocol.EventDone)
},
	Entry("on a management cluster that serves v1beta2", nil),
	Entry("on a management cluster that serves v1beta1", []env.ManagementOption{env.ServingV1Beta1()}),
)

// wantEvents compares the reasons of the events about an object, in any order. It omits the events of waits, because
// their number depends on real time. test/virtual checks those.
func wantEvents(t testing.TB, c client.Client, about string, want ...string) {
	t.Helper()
	NewWithT(t).Eventually(func() string {
		var list eventsv1.EventList
		if err := c.List(t.Context(), &list); err != nil {
			return err.Error()
		}
		var got []string
		for _, e := range list.Items {
			if e.Regarding.Name == about && e.Reason != "InPlaceUpgradeWaiting" {
				got = append(got, e.Reason)
			}
		}
		slices.Sort(got)
		slices.Sort(want)
		return cmp.Diff(want, got)
	}, eventuallyTimeout, often).Should(BeEmpty(), "events about %s", about)
}

var _ = It("is active in only one of two instances", func() {
	t := GinkgoTB()
	_, m := startEnv(t, nil, build.Cluster("shop", "eu").Pool("a", 1).At("v1.34.0"))
	first, second := connected(t, m.Config), connected(t, m.Config)
	kinds, err := capi.Discover(first.GetRESTMapper(), capi.DefaultControlPlanes())
	Expect(err).NotTo(HaveOccurred())
	lost := errors.New("this process does not lead any more")
	refused := quick()
	refused.MayWrite = func() error { return lost }
	stopFirst := hosted(t, first, refused)
	Eventually(func() string { return holder(t, m) }, eventuallyTimeout, often).ShouldNot(BeEmpty())
	leader := holder(t, m)
	stopSecond := hosted(t, second, quick())
	annotate(t, m.Client, kinds.MachineDeployment, "eu-a", map[string]string{keys.To: target})

	Consistently(func() map[string]string {
		return upgradeAnnotations(get(t, m.Client, kinds.MachineDeployment, "eu-a"))
	}, 2*time.Second, often).Should(Equal(map[string]string{keys.To: target}), "the leader is refused every write")
	Expect(holder(t, m)).To(Equal(leader))
	Expect(stopFirst()).To(Succeed())
	Eventually(func() map[string]string {
		return upgradeAnnotations(get(t, m.Client, kinds.MachineDeployment, "eu-a"))
	}, eventuallyTimeout, often).Should(Equal(finished(keys)), "the other takes over")
	Expect(stopSecond()).To(Succeed())

	stopAgain := hosted(t, second, quick())
	Eventually(func() string { return holder(t, m) }, eventuallyTimeout, often).ShouldNot(BeEmpty())
	Expect(stopAgain()).To(Succeed(), "Host may be called again")
	Expect(holder(t, m)).To(BeEmpty(), "the lease is given back")
})

func holder(t testing.TB, m *env.Management) string {
	t.Helper()
	o := capi.Object(schema.GroupVersionKind{Group: "coordination.k8s.io", Version: "v1", Kind: "Lease"})
	err := m.Client.Get(t.Context(), types.NamespacedName{Namespace: "kube-system", Name: engine.LeaseName}, o)
	if client.IgnoreNotFound(err) != nil {
		t.Fatal(err)
	}
	name, _, err := unstructured.NestedString(o.Object, "spec", "holderIdentity")
	if err != nil {
		t.Fatal(fmt.Errorf("reading the lease: %w", err))
	}
	return name
}
