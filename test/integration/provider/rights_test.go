// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/rights"
)

// refreshBy sets spec.refresh of a ManagementCluster, and returns its Ready condition once that has the given
// reason.
func refreshBy(ctx context.Context, member string, who fleetv1.Refresh, reason string) *metav1.Condition {
	GinkgoHelper()
	mc := &fleetv1.ManagementCluster{Namespace: env.HubNamespace, Name: member}
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"refresh":%q}}`, who))
	Expect(testEnv.Hub.Patch(ctx, mc, patch)).To(Succeed())
	var ready *metav1.Condition
	Eventually(func(g Gomega) {
		g.Expect(testEnv.Hub.Get(ctx, client.ObjectKeyFromObject(mc), mc)).To(Succeed())
		ready = meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition)
		g.Expect(ready).To(And(HaveField("ObservedGeneration", mc.Generation), HaveField("Reason", reason)))
	}).WithContext(ctx).Should(Succeed())
	return ready
}

var _ = Describe("a hub that lacks permissions in a management cluster", func() {
	It("names them, reads the clusters there, and starts no upgrade", func(ctx SpecContext) {
		const name = "rights"
		// The hub's user has only the permissions for refresh: K8sd there.
		DeferCleanup(func(ctx SpecContext) { refreshBy(ctx, beside, fleetv1.RefreshK8sd, fleetv1.AvailableReason) })
		ready := refreshBy(ctx, beside, fleetv1.RefreshProvider, fleetv1.UpgradeNotPermittedReason)
		Expect(ready.Status).To(Equal(metav1.ConditionTrue))
		Expect(ready.Message).To(Equal(`the hub's ServiceAccount may not list events; register the management cluster again`))

		clusterFor(ctx, name, beside)
		p := policyFor(name)
		Expect(testEnv.Hub.Create(ctx, p)).To(Succeed())
		Eventually(func(g Gomega) {
			g.Expect(rolloutOf(ctx, g, name).Status.Waiting).To(HaveField("Reason", policy.ReasonAccessReadOnly))
		}).WithContext(ctx).Should(Succeed())
		Expect(testEnv.Hub.Delete(ctx, p)).To(Succeed())
	}, SpecTimeout(2*time.Minute))
})

// allow grants the hub's user its permissions in the management cluster "through", as windlass register does with
// or without --drain.
func allow(ctx context.Context, drain bool) {
	GinkgoHelper()
	spec := fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade}
	member := setup.Member{Client: testEnv.Members[through].Client}
	Expect(member.Allow(ctx, setup.Registration{Name: through, Spec: spec, Drain: drain})).To(Succeed())
}

// comparePermissions compares the permissions of the hub's user in the management cluster "through" with its
// requests.
func comparePermissions(ctx context.Context) rights.Difference {
	GinkgoHelper()
	user := "system:serviceaccount:windlass-system:windlass-member"
	d, err := rights.Check(ctx, testEnv.Members[through].Server, user, "kube-system")
	Expect(err).NotTo(HaveOccurred())
	return d
}

var _ = It("drains nodes where it was registered with --drain, for which it reads Secrets", func(ctx SpecContext) {
	const name = "drain"
	DeferCleanup(func(ctx SpecContext) { allow(ctx, false) })
	allow(ctx, true)
	Eventually(func(g Gomega) {
		mc := &fleetv1.ManagementCluster{}
		g.Expect(testEnv.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: through}, mc)).To(Succeed())
		g.Expect(mc.Status.Engine).To(HaveValue(HaveField("Drain", true)))
	}).WithContext(ctx).Should(Succeed())
	Expect(comparePermissions(ctx).Unused).To(ContainElement("get secrets"))
	create(ctx, build.Cluster(name, "eu-1").Label(forSpec, name), through)
	p := policyFor(name)
	p.Spec.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllow
	p.Spec.Upgrade.Drain = &fleetv1.Drain{}
	Expect(testEnv.Hub.Create(ctx, p)).To(Succeed())
	phase(ctx, name, fleetv1.RolloutSucceeded)
	Expect(comparePermissions(ctx).Unused).NotTo(ContainElement("get secrets"))
}, SpecTimeout(2*time.Minute))

// This spec evaluates the requests of all other specs, so it runs last.
var _ = It("has used each permission that it was granted for refresh: Provider, and needed no other", SpecPriority(-1), func(ctx SpecContext) {
	Expect(comparePermissions(ctx)).To(BeZero())
})
