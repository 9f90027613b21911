// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
)

// outage makes a management cluster unreachable while one of its machines is in progress
// (invariant "Isolated outages"). Its API server is frozen rather than stopped, so connections stay open without a
// response. A pause during the outage must take effect as soon as it is reachable again, although the cluster still has
// the permission to start machines (invariant "Every stop counts").
func outage(ctx context.Context, g Gomega) {
	const name, unreachable, well = "silence", "east/silence/ea-1", "north/silence/eu-1"
	clusters(ctx, g, name, unreachable)
	smallClusters(ctx, g, name, well)
	open := blockRefreshes(ctx, g, unreachable, "ea-1-cp-0", "ea-1-cp-1", "ea-1-cp-2")
	defer open()
	p := policyFor(name)
	p.Spec.Waves = []fleetv1.Wave{rest(2)}
	apply(ctx, g, p)
	startedMachine, err := world.AwaitMachine(ctx, unreachable, inFlight)
	g.Expect(err).NotTo(HaveOccurred())
	left := startUpgradeToOrphan(ctx, g)
	defer left.open()
	g.Expect(world.Members[east].Freeze()).To(Succeed())
	open() // The node continues unobserved.

	g.Eventually(func(g Gomega) {
		mc := &fleetv1.ManagementCluster{Namespace: env.HubNamespace, Name: east}
		g.Expect(world.Hub.Get(ctx, key(mc), mc)).To(Succeed())
		g.Expect(meta.IsStatusConditionFalse(mc.Status.Conditions, fleetv1.ReachableCondition)).To(BeTrue())
		g.Expect(upgrade(ctx, g, name, well).Status.Phase).To(Equal(fleetv1.UpgradeSucceeded))
		unseen := upgrade(ctx, g, name, unreachable).Status
		g.Expect(unseen.Phase).To(Equal(fleetv1.UpgradeHolding))
		g.Expect(unseen.EndedAt).To(BeNil())
		g.Expect(unseen.Message).To(ContainSubstring(east))
	}).WithContext(ctx).Should(Succeed())
	ro := newest(ctx, g, name)
	g.Expect(ro.Status.Phase).To(Equal(fleetv1.RolloutProgressing))
	g.Expect(ro.Status.Failed).To(BeZero())

	left.deleteRollout(ctx, g)
	edit(ctx, g, p, func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
	g.Eventually(func(g Gomega) { // The hub has recorded the pending write.
		cu := upgrade(ctx, g, name, unreachable)
		g.Expect(cu.Spec.Hold).To(HaveField("Reason", Equal(policy.ReasonPaused)))
		g.Expect(cu.Status.ObservedGeneration).To(Equal(cu.Generation))
	}).WithContext(ctx).Should(Succeed())

	g.Expect(world.Members[east].Thaw()).To(Succeed())
	left.expectCleanup(ctx, g)
	expectStopAfter(ctx, g, name, unreachable, startedMachine.Name, open)
	edit(ctx, g, p, func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
	phase(ctx, g, name, fleetv1.RolloutSucceeded)
	expectUpgradedOnce(ctx, g, nextTarget, nextVersion, unreachable, well)
}
