// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package rollout_test runs one whole rollout of each upgrade method with the real binaries on real API servers, and with the
// controllers of Cluster API. It is the part of make test that shows that the programs work together.
package rollout_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/suite"
)

const before, after, channel = "v1.33.4", "v1.33.9", "1.33-classic/stable"

// Each management cluster has a policy of the same name.
const inPlace, replacement = "in-place", "replacement"

// These are set once, before the first spec.
var (
	hub   *fleet.Fleet
	stack *capistack.Stack
	cli   string
)

func TestRollout(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Rollout")
}

var _ = BeforeSuite(func(ctx SpecContext) {
	ctrl.SetLogger(GinkgoLogr)
	SetDefaultEventuallyPollingInterval(500 * time.Millisecond)
	var err error
	hub, err = fleet.Start(ctx, GinkgoWriter, fleet.Member{
		Name: inPlace, Engine: fleetv1.EngineAgent, Refresh: fleetv1.RefreshK8sd, WorkloadAccess: fleetv1.WorkloadAccessRead,
		Clusters: []build.ClusterSpec{
			build.Cluster("shop", "canary").ControlPlane(3).Pool("a", 1).At(before), build.Cluster("shop", "another").ControlPlane(3).At(before),
		},
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(hub.Close)
	hub.World.Sim().Default(k8sd.Done(100 * time.Millisecond))
	hub.World.Sim().Release("channel="+channel, after)

	stack, err = capistack.Start(ctx, hub.World, replacement)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stack.Close)
	Expect(hub.Register(ctx, stack.Server, fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true}, nil)).To(Succeed())
	Expect(hub.StartHub()).To(Succeed())
	cli, err = hub.World.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
}, NodeTimeout(time.Hour)) // the binaries may have to be built

var _ = It("upgrades a canary and then a wave in place, with one refresh for each machine", func(ctx SpecContext) {
	paths := []string{inPlace + "/shop/canary", inPlace + "/shop/another"}
	witness, err := hub.Watch(ctx, fleet.Rules{Limits: map[string]int{"canaries": 1, "rest": 1}, Policies: []string{inPlace}})
	Expect(err).NotTo(HaveOccurred())

	rollOut(ctx, inPlace, fleetv1.Target{Channel: new(channel), Version: after}, paths...)

	Expect(witness.Broken()).To(BeEmpty())
	Expect(witness.Began()).To(Equal(paths))
	Expect(hub.World.Sim().Log()).To(HaveLen(7))
	for _, refresh := range hub.World.Sim().Log() {
		Expect(hub.World.Sim().Refreshes(refresh.Node)).To(Equal(1))
		Expect(hub.World.Sim().Version(refresh.Node)).To(Equal(after))
	}
}, SpecTimeout(5*time.Minute))

var _ = It("has Cluster API replace each machine of a cluster", func(ctx SpecContext) {
	Expect(stack.Cluster(ctx, capistack.ClusterSpec{
		Namespace: "shop", Name: "canary", Version: before, ClusterClass: true, ControlPlane: 1, Workers: 1,
	})).To(Succeed())

	rollOut(ctx, replacement, fleetv1.Target{ClusterAPI: &fleetv1.ClusterAPITarget{}, Version: after}, replacement+"/shop/canary")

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
	Eventually(ctx, func() string { return windlass(ctx, "status", "-o", "json") }).Should(ContainSubstring(`"clusterAPIRelease": "v1.12.7"`))
	p := &fleetv1.RolloutPolicy{Namespace: env.HubNamespace, Name: replacement}
	Expect(hub.Hub.Patch(ctx, p, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"target": {"version": "v1.33.12"}}}`)))).To(Succeed())
	Eventually(ctx, func() string { return windlass(ctx, "status", replacement, "--all") }).Should(ContainSubstring("KnownObstacle"))
	Expect(windlass(ctx, "plan", replacement)).To(ContainSubstring("this canary runs management cluster " + replacement))
}, SpecTimeout(10*time.Minute))

// rollOut applies a policy whose canary is the first cluster, and returns when the CLI reports its success. Only its soak is not the default.
func rollOut(ctx context.Context, name string, target fleetv1.Target, clusters ...string) {
	GinkgoHelper()
	Expect(hub.Hub.Create(ctx, &fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.RolloutPolicySpec{
			Target: target, Clusters: fleetv1.ClusterSelection{Names: clusters}, AnyTime: new(true),
			Canaries: fleetv1.Canaries{Names: clusters[:1], SoakDuration: &metav1.Duration{Duration: time.Second}},
		},
	})).To(Succeed())
	Eventually(ctx, func() ([]fleetv1.Rollout, error) {
		var all fleetv1.RolloutList
		err := hub.Hub.List(ctx, &all, client.MatchingLabels{model.PolicyLabel: name})
		return all.Items, err
	}).Should(ConsistOf(HaveField("Status.EndedAt", Not(BeNil()))))

	Expect(windlass(ctx, "status", name)).To(ContainSubstring("Succeeded"))
}

// windlass runs a command that must succeed, and returns its output in one line.
func windlass(ctx context.Context, args ...string) string {
	GinkgoHelper()
	kubeconfig := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(os.WriteFile(kubeconfig, hub.Server.Kubeconfig(), 0o600)).To(Succeed())
	out, err := exec.CommandContext(ctx, cli, append(args, "--kubeconfig", kubeconfig, "-n", env.HubNamespace)...).CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), "%s", out)
	return strings.Join(strings.Fields(string(out)), " ")
}
