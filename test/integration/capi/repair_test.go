// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/suite"
)

// test/virtual/repair_test.go has these scenarios for the model.
var _ = Describe("a cluster that an image has broken", Ordered, suite.Slow(), func() {
	const newerPatch = "v1.35.2"
	var hub imageHub
	controlPlane := group{broken, true}

	release := func(version, image string) fleetv1.ListedVersion {
		return fleetv1.ListedVersion{Version: version, Values: []fleetv1.ReleaseValue{{Name: "image", Value: image}}}
	}
	publish := func(ctx context.Context, releases ...fleetv1.ListedVersion) {
		GinkgoHelper()
		catalog := &fleetv1.VersionCatalog{ObjectMeta: inHub()}
		Expect(controllerutil.CreateOrPatch(ctx, hub.Hub, catalog, func() error {
			catalog.Spec.Versions = releases
			return nil
		})).Error().NotTo(HaveOccurred())
	}

	BeforeAll(func(ctx SpecContext) {
		hub = startImageHub(ctx, broken)
		check := healthCheck(broken)
		check.Spec.Selector.MatchLabels = map[string]string{clusterv1.MachineControlPlaneLabel: ""}
		check.Spec.Checks = clusterv1.MachineHealthCheckChecks{NodeStartupTimeoutSeconds: new(int32(45))}
		Expect(stack.Client.Create(ctx, check)).To(Succeed())
	})

	It("fails although a MachineHealthCheck keeps rebuilding its machine", func(ctx SpecContext) {
		log := logMachines(broken)
		publish(ctx, release(version, "base-broken"))
		p := imagePolicy()
		p.Spec.Target.ClusterAPI.Variables = p.Spec.Target.ClusterAPI.VariableList()[:1]
		p.Spec.Recovery = fleetv1.RecoveryAutomatic
		timeout := &metav1.Duration{Duration: time.Minute}
		p.Spec.Upgrade = &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{Expected: timeout, Timeout: timeout}}
		Expect(hub.Hub.Create(ctx, p)).To(Succeed())
		Eventually(ctx, hub.upgrades).Should(ConsistOf(HavePrefix("Failed")))
		Eventually(log.events).Should(ContainElements("control-plane created", "control-plane deleted", "control-plane created"))

		// The repair may take longer on a busy machine.
		Expect(hub.Hub.Patch(ctx, p, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"upgrade":null}}`)))).To(Succeed())
	})

	It("finishes that version with a corrected image despite a NotReady Node, and then gets a newer patch", func(ctx SpecContext) {
		var member clusterv1.Machine
		Expect(machines(ctx, controlPlane)).To(ContainElement(HaveField("Spec.Version", oldVersion), &member))
		Expect(stack.SetReady(ctx, member.Status.NodeRef.Name, false)).To(Succeed())
		Eventually(func() []clusterv1.Machine { return machines(ctx, controlPlane) }).Should(ContainElement(HaveField("Status.Conditions", ContainElements(
			And(HaveField("Type", clusterv1.MachineNodeReadyCondition), HaveField("Status", metav1.ConditionFalse)),
			And(HaveField("Type", "EtcdMemberHealthy"), HaveField("Status", metav1.ConditionTrue))))))

		publish(ctx, release(version, "base-feb"), release(newerPatch, "base-mar"))
		Eventually(ctx, hub.upgrades).WithTimeout(6 * time.Minute).Should(ConsistOf(HavePrefix("Failed"), HavePrefix("Succeeded"), HavePrefix("Succeeded")))
		Expect(describeMachines(ctx, broken)).To(ConsistOf("control-plane "+newerPatch+" small base-mar", "md "+newerPatch+" small base-mar"))
		expectNoHoldsOrAnnotations(ctx, broken)
	})
})
