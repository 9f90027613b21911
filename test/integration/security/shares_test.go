// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/lenient"
)

var _ = It("does not continue after a canary whose upgrade was forged in its management cluster", func(ctx SpecContext) {
	const name, target = "forged", "channel=1.33-classic/stable"
	for _, of := range []string{"canary", "other"} {
		cluster(ctx, build.Cluster("shop", of).ControlPlane(3).Label("story", name))
	}
	p := lenient.Policy(&fleetv1.RolloutPolicy{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.RolloutPolicySpec{
			Target:   fleetv1.Target{Channel: new("1.33-classic/stable")}, // Without a version, the kubelets provide no evidence.
			Clusters: fleetv1.ClusterSelection{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"story": name}}},
			Canaries: fleetv1.Canaries{Names: []string{bank + "/shop/canary"}},
			AnyTime:  new(true), Paused: true,
		},
	})
	Expect(testEnv.Hub.Create(ctx, p)).To(Succeed())
	rollout := func(g Gomega, ctx context.Context) fleetv1.RolloutStatus {
		key := client.ObjectKeyFromObject(p)
		g.Expect(testEnv.Hub.Get(ctx, key, p)).To(Succeed())
		ro := &fleetv1.Rollout{}
		key.Name = p.Status.Rollout
		g.Expect(testEnv.Hub.Get(ctx, key, ro)).To(Succeed())
		return ro.Status
	}
	Eventually(rollout).WithContext(ctx).Should(And(HaveField("Phase", fleetv1.RolloutPaused), HaveField("Total", BeEquivalentTo(2))))

	By("forging the annotations of an upgrade")
	objects, err := testEnv.Objects(ctx, bank+"/shop/canary")
	Expect(err).NotTo(HaveOccurred())
	for _, m := range objects.Machines {
		before := m.DeepCopy()
		m.SetAnnotations(map[string]string{build.Release: target, protocol.InstalledKey: protocol.Installed{Target: target}.Format()})
		Expect(testEnv.Members[bank].Client.Patch(ctx, m, client.MergeFrom(before))).To(Succeed())
	}
	before := p.DeepCopy()
	p.Spec.Paused = false
	Expect(testEnv.Hub.Patch(ctx, p, client.MergeFrom(before))).To(Succeed())

	Eventually(rollout).WithContext(ctx).Should(HaveField("Phase", fleetv1.RolloutHalted))
	Expect(rollout(Default, ctx)).To(And(
		HaveField("Waiting.Reason", policy.ReasonNothingProven), HaveField("Proven", BeEmpty()),
		HaveField("Done", BeEquivalentTo(1)), HaveField("Active", BeZero())))
})
