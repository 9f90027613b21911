// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"context"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/suite"
)

var _ = Describe("a node image in a machine template", Ordered, suite.Slow(), func() {
	var hub imageHub
	var log *machineLog
	const original = copied + " base-jan"
	copyWith := func(build string) OmegaMatcher { return MatchRegexp("^%s-wl-[0-9a-f]{10} base-%s$", copied, build) }

	expectRollout := func(ctx context.Context, number int, build string) {
		GinkgoHelper()
		Eventually(ctx, hub.upgrades).WithTimeout(6 * time.Minute).Should(ContainElements(slices.Repeat([]OmegaMatcher{HavePrefix("Succeeded")}, number)))
		Expect(describeMachines(ctx, copied)).To(ConsistOf("control-plane "+version+" small base-"+build, "md "+version+" small base-"+build))
		Eventually(log.events).Should(ContainElement("md deleted"))
		Expect(log.events()).To(HaveExactElements("control-plane created", "control-plane deleted", "md created", "md deleted"))
		expectNoHoldsOrAnnotations(ctx, copied)
	}

	BeforeAll(func(ctx SpecContext) { hub = startImageHub(ctx, copied) })
	BeforeEach(func() { log = logMachines(copied) })

	It("stops a version without an image, and an image without the permission to copy", func(ctx SpecContext) {
		hub.publish(ctx, "feb")
		p := imagePolicy()
		p.Spec.Target.ClusterAPI = &fleetv1.ClusterAPITarget{}
		Expect(hub.Hub.Create(ctx, p)).To(Succeed())
		Eventually(ctx, hub.upgrades).Should(ContainElement(MatchRegexp(policy.ReasonKnownObstacle + ": .*DevMachineTemplate/copied.*base-jan.*customImage")))
		Expect(hub.windlass(ctx, "status", "--all")).To(ContainSubstring("target.clusterAPI.images"))

		const images = `{"spec": {"target": {"clusterAPI": {"images": [{"value": "${values.image}"}]}}}}`
		Expect(hub.Hub.Patch(ctx, p, client.RawPatch(types.MergePatchType, []byte(images)))).To(Succeed())
		Eventually(ctx, hub.upgrades).Should(ContainElement(MatchRegexp(policy.ReasonVersionRefused + ": .*--copy-templates=DevMachineTemplate")))
		Expect(hub.windlass(ctx, "status", "--all")).To(ContainSubstring("--copy-templates"))
		Expect(log.events()).To(BeEmpty())
		Expect(describeTemplates(ctx, copied)).To(ConsistOf(original))
	})

	It("changes by a copy together with the version, so that each machine is replaced once", func(ctx SpecContext) {
		Expect(hub.windlass(ctx, "register", stack.Name, "--member-kubeconfig", kubeconfigFile(stack.Server), "--member-server", stack.Config.Host,
			"--copy-templates=devmachinetemplates")).To(ContainSubstring("DevMachineTemplate"))
		expectRollout(ctx, 1, "feb")
		Expect(describeTemplates(ctx, copied)).To(ConsistOf(original, copyWith("feb")))
	})

	It("changes without the version, and keeps the previous copy", func(ctx SpecContext) {
		hub.windlass(ctx, "catalog", "add", inHub().Name, version, "--value", "image=base-mar")
		expectRollout(ctx, 2, "mar")
		Expect(describeTemplates(ctx, copied)).To(ConsistOf(original, copyWith("feb"), copyWith("mar")))
	})

	It("goes back to the original template, and the copy before the previous one is deleted", func(ctx SpecContext) {
		hub.publish(ctx, "jan")
		expectRollout(ctx, 3, "jan")
		Expect(describeTemplates(ctx, copied)).To(ConsistOf(original, copyWith("mar")))
	})
})

// describeTemplates returns each machine template of a cluster as "<name> <image>", and requires that only its Cluster owns it.
func describeTemplates(ctx context.Context, cluster string) (all []string) {
	GinkgoHelper()
	list := capi.List(schema.FromAPIVersionAndKind(capi.InfrastructureGroup+"/v1beta2", "DevMachineTemplate"))
	Expect(stack.Client.List(ctx, list, client.InNamespace(cluster))).To(Succeed())
	for _, o := range list.Items {
		Expect(o.GetOwnerReferences()).To(ConsistOf(And(HaveField("Kind", "Cluster"), HaveField("Name", cluster))))
		image, _, _ := unstructured.NestedString(o.Object, "spec", "template", "spec", "backend", "docker", "customImage")
		all = append(all, o.GetName()+" "+image)
	}
	return all
}
