// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
)

var _ = Describe("a machine that the providers are upgrading", func() {
	It("is waited for and not touched, and then upgraded once", func(ctx SpecContext) {
		s := given(ctx, notYetUpgraded(pool))
		unblock := s.blockRefresh("eu-a-1")
		s.annotate(ctx, "eu-a-1", map[string]any{theirs.To: theirTarget})
		s.inFlight(ctx, theirs, "eu-a-1")
		s.requestUpgrade(ctx, "eu-a")

		Eventually(func(g Gomega) {
			a := s.object(ctx, g, "eu-a").GetAnnotations()
			g.Expect(a).To(HaveKeyWithValue(protocol.WaitingKey, ContainSubstring("ForeignUpgrade")))
		}).WithContext(ctx).Should(Succeed())
		Expect(s.marks(ctx, Default, theirs, "eu-a-1").State()).To(Equal(protocol.InProgress), "it is still at work")
		Expect(s.refreshes("eu-a-0")).To(BeEmpty(), "it counts as at work")
		Expect(s.marks(ctx, Default, ours, "eu-a-1")).To(Equal(protocol.Annotations{}))
		unblock()
		s.awaitDone(ctx, "eu-a")

		Expect(s.refreshes("eu-a-0")).To(Equal([]string{ourTarget}))
		Expect(s.targets("eu-a-1")).To(Equal([]string{theirTarget, ourTarget}))
		Expect(s.refreshes("eu-a-2")).To(Equal([]string{ourTarget}))
		s.expectRetired(ctx, Default, "eu-a")
	})

	It("is waited for as long as it has their change-id, whether or not they continue", func(ctx SpecContext) {
		s := given(ctx, pool)
		s.annotate(ctx, "eu-a-1", map[string]any{theirs.ChangeID: "7", theirs.Status: protocol.StatusInProgress})
		before := s.object(ctx, Default, "eu-a-1").GetAnnotations()
		s.requestUpgrade(ctx, "eu-a")

		Consistently(func(g Gomega) {
			g.Expect(s.object(ctx, g, "eu-a-1").GetAnnotations()).To(Equal(before))
			for _, m := range poolMachines {
				g.Expect(s.refreshes(m)).To(BeEmpty(), m)
			}
		}).WithContext(ctx).Should(Succeed())
		s.annotate(ctx, "eu-a-1", map[string]any{theirs.ChangeID: nil, theirs.Status: nil})
		s.awaitDone(ctx, "eu-a")
		for _, m := range poolMachines {
			Expect(s.refreshes(m)).To(Equal([]string{ourTarget}), m)
		}
	})

	It("is the boundary at which the engine takes over a node group and its lock", func(ctx SpecContext) {
		s := given(ctx, notYetUpgraded(func(c build.ClusterSpec) build.ClusterSpec { return c.ControlPlane(3) }))
		machines := []string{"eu-cp-0", "eu-cp-1", "eu-cp-2"}
		unblock := s.blockRefresh(machines...)
		s.annotate(ctx, "eu-cp", map[string]any{theirs.To: theirTarget})
		first := s.inFlight(ctx, theirs, machines...)
		s.requestUpgrade(ctx, "eu-cp")
		Eventually(func(g Gomega) { s.expectRetired(ctx, g, "eu-cp") }).WithContext(ctx).Should(Succeed())
		unblock()
		s.awaitDone(ctx, "eu-cp")

		s.expectRetired(ctx, Default, "eu-cp")
		s.expectUnlocked(ctx)
		Expect(s.targets(first)).To(Equal([]string{theirTarget, ourTarget}))
		for _, m := range machines {
			Expect(s.targets(m)).To(Or(Equal([]string{ourTarget}), Equal([]string{theirTarget, ourTarget})), m)
			Expect(testEnv.Sim().Version(s.Node(m))).To(Equal(ourVersion), m)
		}
		Consistently(func(g Gomega) {
			for _, m := range machines {
				g.Expect(s.refreshes(m)).To(HaveEach(BeElementOf(theirTarget, ourTarget)), m)
				g.Expect(testEnv.Sim().Version(s.Node(m))).To(Equal(ourVersion), m)
			}
		}).WithContext(ctx).Should(Succeed())
	})
})
