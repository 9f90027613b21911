// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/lenient"
)

var _ = Describe("a node image in a ClusterClass variable", Ordered, func() {
	var hub imageHub
	var log *machineLog
	inOrder := []string{"control-plane created", "control-plane deleted", "md created", "md deleted", "more created", "more deleted"}

	// The status only tells when to check: the cluster must be complete as soon as the hub reports success.
	expectRollout := func(ctx context.Context, number int, build string, events []string) {
		GinkgoHelper()
		Eventually(ctx, hub.upgrades).WithTimeout(6 * time.Minute).Should(ContainElements(slices.Repeat([]OmegaMatcher{HavePrefix("Succeeded")}, number)))
		Expect(describeMachines(ctx, imaged)).To(ConsistOf(
			"control-plane "+version+" small base-"+build, "md "+version+" small base-"+build, "more "+version+" large gpu-"+build))
		Eventually(log.events).Should(ContainElements(events))
		Expect(log.events()).To(Equal(events))
		expectNoHoldsOrAnnotations(ctx, imaged)
	}

	BeforeAll(func(ctx SpecContext) { hub = startImageHub(ctx, imaged) })
	BeforeEach(func() { log = logMachines(imaged) })
	JustAfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			hub.printRollouts(ctx)
		}
	})

	It("is the only part of the variable that the hub may change", func(ctx SpecContext) {
		cfg := rest.CopyConfig(stack.Config)
		cfg.Impersonate.UserName = "system:serviceaccount:windlass-system:windlass-member"
		user, err := client.New(cfg, client.Options{Scheme: stack.Client.Scheme()})
		Expect(err).NotTo(HaveOccurred())
		try := func(path string) error {
			change := client.RawPatch(types.JSONPatchType, fmt.Appendf(nil, `[{"op": "replace", "path": "/spec/topology/%s", "value": "other"}]`, path))
			return user.Patch(ctx, &clusterv1.Cluster{Namespace: imaged, Name: imaged}, change, client.DryRunAll)
		}
		for _, list := range []string{"variables", "workers/machineDeployments/0/variables/overrides"} {
			Expect(try(list + "/0/value/image")).To(Succeed())
			Expect(try(list + "/0/value/size")).To(MatchError(ContainSubstring("ValidatingAdmissionPolicy")))
		}
	})

	It("changes together with the version, so that each machine is replaced once", func(ctx SpecContext) {
		hub.publish(ctx, "feb")
		Expect(hub.Hub.Create(ctx, imagePolicy())).To(Succeed())
		expectRollout(ctx, 1, "feb", inOrder)
	})

	It("changes without the version in the same order, and stops between the pools for a Freeze", func(ctx SpecContext) {
		draining, unblock := blockDrain(ctx, imaged, "md")
		hub.publish(ctx, "mar")
		Eventually(ctx, draining).WithTimeout(6 * time.Minute).Should(BeTrue())

		By("freezing while the first pool drains its last machine")
		freeze := hub.freeze(ctx)
		Eventually(ctx, hub.upgrades).WithTimeout(3 * time.Minute).Should(ContainElement(HavePrefix("Holding " + policy.ReasonFrozen)))
		unblock()
		Eventually(log.events).Should(ContainElement("md deleted"))
		Consistently(log.events).WithTimeout(10 * time.Second).Should(Equal(inOrder[:4]))
		Expect(describeMachines(ctx, imaged)).To(ConsistOf(HaveSuffix("base-mar"), HaveSuffix("base-mar"), HaveSuffix("gpu-feb")))

		By("lifting the Freeze")
		Expect(hub.Hub.Delete(ctx, freeze)).To(Succeed())
		expectRollout(ctx, 2, "mar", inOrder)
	})

	It("goes back to the previous image from one that does not boot, which no worker gets, despite a dead worker", func(ctx SpecContext) {
		hub.publish(ctx, "broken")
		Eventually(log.events).Should(ContainElement("control-plane created"))
		var workers clusterv1.MachineList
		Expect(stack.Client.List(ctx, &workers, client.InNamespace(imaged),
			client.MatchingLabels{clusterv1.ClusterTopologyMachineDeploymentNameLabel: "md"})).To(Succeed())
		dead := &workers.Items[0]
		Expect(stack.SetReady(ctx, dead.Status.NodeRef.Name, false)).To(Succeed())
		Eventually(ctx, func() (bool, error) {
			err := stack.Client.Get(ctx, client.ObjectKeyFromObject(dead), dead)
			return meta.IsStatusConditionFalse(dead.Status.Conditions, clusterv1.MachineNodeReadyCondition), err
		}).Should(BeTrue())
		hub.publish(ctx, "mar")
		hub.cancel(ctx)
		expectRollout(ctx, 3, "mar", append([]string{"control-plane created", "control-plane deleted"}, inOrder...))
	})

	It("waits until an excluded pool is paused, since its deferral would not hold the image", func(ctx SpecContext) {
		var pools clusterv1.MachineDeploymentList
		Expect(stack.Client.List(ctx, &pools, client.InNamespace(imaged),
			client.MatchingLabels{clusterv1.ClusterTopologyMachineDeploymentNameLabel: "more"})).To(Succeed())
		annotate := func(key string) error {
			return stack.Client.Patch(ctx, &pools.Items[0], client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"true"}}}`, key)))
		}
		Expect(annotate(fleetv1.ExcludeAnnotation)).To(Succeed())
		Expect(stack.Client.Patch(ctx, &clusterv1.Cluster{Namespace: imaged, Name: imaged}, client.RawPatch(types.JSONPatchType,
			fmt.Appendf(nil, `[{"op":"add","path":"/spec/topology/workers/machineDeployments/0/metadata","value":{"annotations":{%q:""}}}]`,
				clusterv1.ClusterTopologyDeferUpgradeAnnotation)))).To(Succeed())
		hub.publish(ctx, "apr")
		Eventually(ctx, hub.upgrades).Should(ContainElement(MatchRegexp(policy.ReasonVersionRefused + ": .*which is excluded")))
		Expect(log.events()).To(BeEmpty())

		Expect(annotate(clusterv1.PausedAnnotation)).To(Succeed())
		Eventually(ctx, hub.upgrades).WithTimeout(6 * time.Minute).Should(ContainElement(MatchRegexp("^Succeeded.*excluded")))
		Expect(describeMachines(ctx, imaged)).To(ConsistOf(HaveSuffix("base-apr"), HaveSuffix("base-apr"), HaveSuffix("gpu-mar")))
		Expect(hub.upgrades(ctx)).NotTo(ContainElement(ContainSubstring("was not seen")))
	})
})

// imageHub is a hub that rolls out node images. Its catalog and its policy have the same name.
type imageHub struct {
	*fleet.Fleet
	cli string
}

func inHub() metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: env.HubNamespace, Name: "images"} }

// startImageHub returns when the admission policies of the registration are in force.
func startImageHub(ctx context.Context, namespaces ...string) imageHub {
	GinkgoHelper()
	hub, err := fleet.Start(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(hub.Close)
	Expect(hub.Register(ctx, stack.Server, fleetv1.ManagementClusterSpec{
		Access: fleetv1.AccessUpgrade, ClusterAPI: true, Namespaces: namespaces, Variables: []string{"node.image"},
		Engine: fleetv1.EngineAgent, Refresh: fleetv1.RefreshK8sd, // The suite hosts the engine.
	}, nil)).To(Succeed())
	Expect(hub.StartHub()).To(Succeed())
	Eventually(func(g Gomega) {
		mc := &fleetv1.ManagementCluster{}
		g.Expect(hub.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: stack.Name}, mc)).To(Succeed())
		g.Expect(meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.WriteConfinedCondition)).To(BeTrue(), "%v", mc.Status.Conditions)
	}).Should(Succeed())
	cli, err := hub.World.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
	return imageHub{hub, cli}
}

// windlass runs a command that must succeed, as the hub's administrator.
func (h imageHub) windlass(ctx context.Context, args ...string) string {
	GinkgoHelper()
	cmd := exec.CommandContext(ctx, h.cli, append(args, "--namespace", env.HubNamespace)...)
	cmd.Env = []string{"KUBECONFIG=" + kubeconfigFile(h.Server), "HOME=" + GinkgoT().TempDir()}
	out, err := cmd.CombinedOutput()
	GinkgoWriter.Printf("$ windlass %s\n%s", strings.Join(args, " "), out)
	Expect(err).NotTo(HaveOccurred())
	return string(out)
}

// publish sets the images of the catalog's only version.
func (h imageHub) publish(ctx context.Context, build string, overrides ...fleetv1.ReleaseValue) {
	GinkgoHelper()
	catalog := &fleetv1.VersionCatalog{ObjectMeta: inHub()}
	Expect(controllerutil.CreateOrPatch(ctx, h.Hub, catalog, func() error {
		values := []fleetv1.ReleaseValue{{Name: "image", Value: "base-" + build}, {Name: "gpuImage", Value: "gpu-" + build}}
		catalog.Spec.Versions = []fleetv1.ListedVersion{{Version: version, Values: append(overrides, values...)}}
		return nil
	})).Error().NotTo(HaveOccurred())
}

// imagePolicy follows the catalog with all clusters, in one wave.
func imagePolicy() *fleetv1.RolloutPolicy {
	variables := []fleetv1.ClusterVariable{
		{Name: "node", Path: "image", Value: "${values.image}"},
		{Name: "node", Path: "image", Pool: "more", Value: "${values.gpuImage}"},
	}
	return lenient.Policy(&fleetv1.RolloutPolicy{ObjectMeta: inHub(), Spec: fleetv1.RolloutPolicySpec{
		Target:   fleetv1.Target{Follow: &fleetv1.Follow{Catalog: inHub().Name}, ClusterAPI: &fleetv1.ClusterAPITarget{Variables: variables}},
		Clusters: fleetv1.ClusterSelection{All: new(true)}, Canaries: fleetv1.Canaries{None: new(true)},
		Waves: []fleetv1.Wave{{Name: "rest", Rest: new(true)}}, AnyTime: new(true),
	}})
}

// freeze creates a Freeze of the policy.
func (h imageHub) freeze(ctx context.Context) *fleetv1.Freeze {
	GinkgoHelper()
	freeze := &fleetv1.Freeze{Namespace: env.HubNamespace, GenerateName: "stop-", Spec: fleetv1.FreezeSpec{
		Scope: fleetv1.FreezeScope{Policies: []string{inHub().Name}}, By: "admin", Reason: "test", Reference: "CHG1",
	}}
	Expect(h.Hub.Create(ctx, freeze)).To(Succeed())
	return freeze
}

// cancel cancels the only Rollout that has not ended.
func (h imageHub) cancel(ctx context.Context) {
	GinkgoHelper()
	var list fleetv1.RolloutList
	Expect(h.Hub.List(ctx, &list)).To(Succeed())
	var open fleetv1.Rollout
	Expect(list.Items).To(ContainElement(HaveField("Status.EndedAt", BeNil()), &open))
	Expect(h.Hub.Create(ctx, &fleetv1.RolloutAction{ObjectMeta: inHub(), Spec: fleetv1.RolloutActionSpec{
		Rollout: open.Name, Verb: fleetv1.VerbCancel, By: "admin", Reason: "test", Reference: "CHG2",
	}})).To(Succeed())
}

// printRollouts shows why the policy has or has not started a rollout.
func (h imageHub) printRollouts(ctx context.Context) {
	GinkgoHelper()
	var rollouts fleetv1.RolloutList
	Expect(h.Hub.List(ctx, &rollouts)).To(Succeed())
	for _, ro := range rollouts.Items {
		GinkgoWriter.Printf("Rollout %s is %s: %+v\n", ro.Name, ro.Status.Phase, ro.Status.Conditions)
	}
	rp := &fleetv1.RolloutPolicy{ObjectMeta: inHub()}
	Expect(h.Hub.Get(ctx, client.ObjectKeyFromObject(rp), rp)).To(Succeed())
	GinkgoWriter.Printf("the steps of the policy: %+v\n", rp.Status.Steps)
}

// upgrades returns each ClusterUpgrade as "<phase> <reason>: <message>".
func (h imageHub) upgrades(ctx context.Context) (all []string, err error) {
	var list fleetv1.ClusterUpgradeList
	err = h.Hub.List(ctx, &list)
	for _, cu := range list.Items {
		all = append(all, fmt.Sprintf("%s %s: %s", cu.Status.Phase, cu.Status.Reason, cu.Status.Message))
	}
	return all, err
}
