// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package replacement_test runs one whole rollout in which the real controllers of Cluster API replace the machines.
package replacement_test

import (
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/integration/rollout"
	"github.com/windlass-dev/windlass/test/suite"
)

const before, after = "v1.33.4", "v1.33.9"

// replacement names the management cluster and the policy.
const replacement = "replacement"

// These are set once, before the first spec.
var (
	hub   *fleet.Fleet
	stack *capistack.Stack
)

func TestReplacement(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Replacement")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	ctrl.SetLogger(GinkgoLogr)
	SetDefaultEventuallyPollingInterval(500 * time.Millisecond)
	var err error
	hub, err = fleet.Start(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(hub.Close)
	stack, err = capistack.Start(ctx, hub.World, replacement)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stack.Close)
	Expect(hub.Register(ctx, stack.Server, fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true}, nil)).To(Succeed())
	Expect(hub.StartHub()).To(Succeed())
	Expect(hub.World.Build(ctx, "windlass")).Error().NotTo(HaveOccurred())
}, NodeTimeout(time.Hour)) // the binaries may have to be built

var _ = It("has Cluster API replace each machine of a cluster", func(ctx SpecContext) {
	Expect(stack.Cluster(ctx, capistack.ClusterSpec{
		Namespace: "shop", Name: "canary", Version: before, ClusterClass: true, ControlPlane: 1, Workers: 1,
	})).To(Succeed())

	rollout.Run(ctx, hub, replacement, fleetv1.Target{ClusterAPI: &fleetv1.ClusterAPITarget{}, Version: after}, replacement+"/shop/canary")

	Expect(stack.Kubelets(ctx, "shop")).To(ConsistOf(after, after))

	By("reading the release of Cluster API, and recognizing the cluster by a Node of the management cluster")
	machines := capi.List(schema.GroupVersionKind{Group: capi.Group, Version: "v1beta2", Kind: "Machine"})
	Expect(stack.Server.Client.List(ctx, machines, client.HasLabels{capi.ControlPlaneLabel})).To(Succeed())
	for _, manifest := range []string{
		`{apiVersion: v1, kind: Node, metadata: {name: own}, spec: {providerID: "` + capi.ParseMachine(&machines.Items[0]).ProviderID + `"}}`,
		`{apiVersion: apps/v1, kind: Deployment, metadata: {name: capi-controller-manager, namespace: shop}, spec: {selector: {matchLabels: {a: b}},
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: manager, image: "cluster-api-controller:v1.12.7"}]}}}}`,
	} {
		o := &unstructured.Unstructured{}
		Expect(yaml.Unmarshal([]byte(manifest), o)).To(Succeed())
		Expect(stack.Server.Client.Create(ctx, o)).To(Succeed())
	}
	Eventually(ctx, func() string { return rollout.Windlass(ctx, hub, "status", "-o", "json") }).Should(ContainSubstring(`"clusterAPIRelease": "v1.12.7"`))
	p := &fleetv1.RolloutPolicy{Namespace: env.HubNamespace, Name: replacement}
	Expect(hub.Hub.Patch(ctx, p, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"target": {"version": "v1.33.12"}}}`)))).To(Succeed())
	Eventually(ctx, func() string { return rollout.Windlass(ctx, hub, "status", replacement, "--all") }).Should(ContainSubstring("KnownObstacle"))
	Expect(rollout.Windlass(ctx, hub, "plan", replacement)).To(ContainSubstring("this canary runs management cluster " + replacement))
}, SpecTimeout(10*time.Minute))
