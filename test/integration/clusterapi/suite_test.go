// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package clusterapi_test verifies that a policy with target.clusterAPI upgrades clusters by replacing their
// machines, with the real controllers of Cluster API, both with and without a ClusterClass.
package clusterapi_test

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/format"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apitypes "k8s.io/apimachinery/pkg/types"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/suite"
)

const (
	member        = "mgmt"
	before, after = "v1.33.4", "v1.34.3"
	// Each cluster is in a namespace of the same name.
	classy   = "classy"   // has a ClusterClass
	second   = "second"   // has a ClusterClass and two pools
	listed   = "listed"   // has a ClusterClass that allows only the versions before and after
	plain    = "plain"    // has no ClusterClass
	synced   = "synced"   // has no ClusterClass, and a GitOps tool writes its version
	edge     = "edge"     // has no ClusterClass, and is upgraded in place
	climbing = "climbing" // is two minor versions behind
	// These get a fault each.
	frozen    = "frozen"
	badImage  = "bad-image"
	hooked    = "hooked"
	reclassed = "reclassed"
	stuck     = "stuck"
	// Their owners change these during their upgrades.
	skipping  = "skipping"
	surgeless = "surgeless"
)

// The hub and the management cluster are shared by all specs, and are set once.
var (
	hub   *fleet.Fleet
	stack *capistack.Stack
)

func TestClusterAPI(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Cluster API replaces machines")
}

// neededClusters returns the clusters of the specs that run.
func neededClusters() []capistack.ClusterSpec {
	always := []capistack.ClusterSpec{
		{Name: pooled, PoolWorkers: 2},
		{Name: pooledClass, ClusterClass: true, PoolWorkers: 2},
		{Name: classy, ClusterClass: true, Workers: 3},
		{Name: listed, ClusterClass: true, Workers: 1, ClassVersions: []string{before, after}},
		{Name: plain, Workers: 1},
		{Name: synced},
		{Name: edge},
		{Name: second, ClusterClass: true, Workers: 1, MoreWorkers: 1},
	}
	if !suite.RunsSlowSpecs() {
		return always
	}
	return slices.Concat(canaries(), modeledClusters(), always, []capistack.ClusterSpec{
		{Name: climbing, Workers: 1, Version: "v1.32.3"},
		{Name: frozen, Workers: 3},
		{Name: badImage},
		{Name: skipping, ClusterClass: true, Workers: 1},
		{Name: surgeless, Workers: 2},
		{Name: hooked, ClusterClass: true, Workers: 1},
		{Name: stuck, ClusterClass: true, Image: "base"},
		{Name: restored, ClusterClass: true, Workers: 1, Image: "base"},
		{Name: reclassed, ClusterClass: true},
	})
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	format.TruncatedDiff = false
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(10 * time.Minute) // nine scenarios share the machine with three other suites
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	SetDefaultConsistentlyPollingInterval(250 * time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), time.Hour) // the binaries may have to be built
	defer cancel()
	var err error
	hub, err = fleet.Start(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return hub.Close() })
	stack, err = capistack.Start(ctx, hub.World, member)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return stack.Close() })
	var creations errgroup.Group
	creations.SetLimit(5) // all at once make requests to the API server time out
	for _, c := range neededClusters() {
		c.Namespace, c.Version, c.ControlPlane = c.Name, cmp.Or(c.Version, before), cmp.Or(c.ControlPlane, 1)
		creations.Go(func() error { return stack.Cluster(ctx, c) })
	}
	Expect(creations.Wait()).To(Succeed())
	spec := fleetv1.ManagementClusterSpec{
		Access: fleetv1.AccessUpgrade, ClusterAPI: true, Engine: fleetv1.EngineAgent, Refresh: fleetv1.RefreshK8sd,
		Variables: []string{"node.image"}, CopyTemplates: []string{devTemplateKind.Kind}, RollbackPatches: true,
	}
	Expect(hub.Register(ctx, stack.Server, spec, nil)).To(Succeed())
	startScripted(ctx)
	Expect(hub.Register(ctx, scripted.Server, fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true}, nil)).To(Succeed())
	Expect(hub.StartHub()).To(Succeed())
})

// The hub's output is needed to diagnose a failure.
var _ = JustAfterEach(func(ctx SpecContext) {
	if !CurrentSpecReport().Failed() {
		return
	}
	members, policies, clusters := &fleetv1.ManagementClusterList{}, &fleetv1.RolloutPolicyList{}, &fleetv1.ClusterUpgradeList{}
	_, _, _ = hub.Hub.List(ctx, members), hub.Hub.List(ctx, policies), hub.Hub.List(ctx, clusters)
	for _, m := range members.Items {
		AddReportEntry(m.Name, m.Status.Conditions)
	}
	for _, p := range policies.Items {
		AddReportEntry(p.Name, p.Status.Conditions)
	}
	for _, cu := range clusters.Items {
		AddReportEntry(cu.Name, cu.Status.Conditions)
	}
}, NodeTimeout(time.Minute))

// machines returns the spec versions of a cluster's machines, whether they are ready or not.
func machines(ctx context.Context, name string) ([]string, error) {
	list := &clusterv1.MachineList{}
	err := stack.Client.List(ctx, list, client.InNamespace(name))
	var all []string
	for i := range list.Items {
		all = append(all, list.Items[i].Spec.Version)
	}
	return all, err
}

// together runs scenarios at the same time, since they mostly wait for Cluster API.
func together(ctx context.Context, scenarios ...func(context.Context)) {
	var all sync.WaitGroup
	for _, run := range scenarios {
		all.Go(func() {
			defer GinkgoRecover()
			run(ctx)
		})
	}
	all.Wait()
}

// patch merges JSON into a Cluster API object.
func patch(ctx context.Context, c client.Client, kind schema.GroupVersionKind, namespace, name, merge string, opts ...client.PatchOption) {
	GinkgoHelper()
	o := capi.Object(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	Expect(c.Patch(ctx, o, client.RawPatch(apitypes.MergePatchType, []byte(merge)), opts...)).To(Succeed())
}

var (
	clusterKind      = clusterv1.GroupVersion.WithKind("Cluster")
	poolKind         = clusterv1.GroupVersion.WithKind("MachineDeployment")
	machineKind      = clusterv1.GroupVersion.WithKind("Machine")
	healthCheckKind  = clusterv1.GroupVersion.WithKind("MachineHealthCheck")
	controlPlaneKind = controlplanev1.GroupVersion.WithKind("KubeadmControlPlane")
	devTemplateKind  = schema.FromAPIVersionAndKind(capi.InfrastructureGroup+"/v1beta2", "DevMachineTemplate")
)
