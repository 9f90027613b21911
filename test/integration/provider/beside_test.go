// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

var _ = Describe("refresh: K8sd alongside the providers", func() {
	It("uses its own keys, removes the providers' annotations from node groups, and refreshes each machine once", func(ctx SpecContext) {
		const name = "beside"
		path := clusterFor(ctx, name, beside)
		w := watch(ctx, beside, name)
		mc := &fleetv1.ManagementCluster{}
		Expect(testEnv.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: beside}, mc)).To(Succeed())
		Expect(mc.Status.Engine).To(Equal(&fleetv1.EngineStatus{ProviderPresent: true, Drain: true}))

		Expect(testEnv.Hub.Create(ctx, policyFor(name))).To(Succeed())
		phase(ctx, name, fleetv1.RolloutSucceeded)
		done := func(g Gomega) {
			g.Expect(posts(ctx, g, path)).To(HaveEach(1))
			expectUpgraded(ctx, g, path)
			expectCleanedUp(ctx, g, path)
			machines, _ := releases(ctx, g, path, ownKeys)
			g.Expect(machines).To(HaveEach(nextTarget))
			g.Expect(w.times()).To(BeEmpty(), "machines that were asked under the keys of the controllers")
			w.expectNoViolations(g)
		}
		Eventually(done).WithContext(ctx).Should(Succeed())
		for _, o := range upgradeOf(ctx, Default, name).Status.Owners {
			Expect(o.PreviousRelease).To(Equal(oldTarget), o.Name)
		}
		Consistently(done).WithContext(ctx).WithTimeout(quietPeriod).Should(Succeed())
	}, SpecTimeout(5*time.Minute))
})
