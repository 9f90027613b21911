// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/k8sd"
)

func pool(c build.ClusterSpec) build.ClusterSpec { return c.Pool("a", 3) }

var poolMachines = []string{"eu-a-0", "eu-a-1", "eu-a-2"}

var _ = Describe("a node group with a release annotation that the providers act on", func() {
	It("is upgraded with one refresh per machine, and no machine is reverted to the older release", func(ctx SpecContext) {
		s := given(ctx, func(c build.ClusterSpec) build.ClusterSpec { return c.ControlPlane(3).Pool("a", 2) })
		machines := []string{"eu-cp-0", "eu-cp-1", "eu-cp-2", "eu-a-0", "eu-a-1"}
		s.requestUpgrade(ctx, "eu-cp", "eu-a")
		s.awaitDone(ctx, "eu-cp", "eu-a")

		s.expectRetired(ctx, Default, "eu-cp", "eu-a")
		for _, m := range machines {
			Expect(s.refreshes(m)).To(Equal([]string{ourTarget}), m)
			Expect(testEnv.Sim().Version(s.Node(m))).To(Equal(ourVersion), m)
			proven := protocol.Annotations{Status: protocol.StatusDone, Release: ourTarget}
			Expect(s.marks(ctx, Default, ours, m)).To(Equal(proven), m)
			Expect(s.marks(ctx, Default, theirs, m).Release).To(Equal(ourTarget), "%s: what prepares machines reads this", m)
		}
		s.expectNoMoreRefreshes(ctx, machines...)
		s.expectUnlocked(ctx)
	})

	It("is left alone by the engine and the providers when it is canceled halfway", func(ctx SpecContext) {
		s := given(ctx, pool)
		unblock := s.blockRefresh(poolMachines...)
		s.requestUpgrade(ctx, "eu-a")
		first := s.inFlight(ctx, ours, poolMachines...)
		s.annotate(ctx, "eu-a", map[string]any{ours.To: nil, protocol.PlanKey: nil})
		unblock()

		Eventually(func(g Gomega) {
			g.Expect(s.marks(ctx, g, ours, first)).To(Equal(protocol.Annotations{Status: protocol.StatusDone, Release: ourTarget}))
			g.Expect(s.object(ctx, g, first).GetAnnotations()).NotTo(HaveKey(protocol.PlanKey))
			g.Expect(s.marks(ctx, g, ours, "eu-a").Status).To(BeEmpty())
		}).WithContext(ctx).Should(Succeed())
		s.expectNoMoreRefreshes(ctx, poolMachines...)
		s.expectRetired(ctx, Default, "eu-a")
		for _, m := range poolMachines {
			want := []string{}
			if m == first {
				want = []string{ourTarget}
			}
			Expect(s.refreshes(m)).To(Equal(want), m)
		}
	})

	It("is left alone by the engine and the providers when a machine has used up its attempts", func(ctx SpecContext) {
		s := given(ctx, pool)
		s.script("eu-a-1", k8sd.Error(0, "no space left on device"), k8sd.Undone(0))
		s.requestUpgrade(ctx, "eu-a")
		Eventually(func(g Gomega) {
			g.Expect(s.marks(ctx, g, ours, "eu-a").Status).To(Equal(protocol.StatusFailed))
			g.Expect(protocol.ParseWaiting(s.object(ctx, g, "eu-a").GetAnnotations()[protocol.WaitingKey])).To(
				HaveField("Reason", string(orchestrate.MachineQuarantined)))
		}).WithContext(ctx).Should(Succeed())

		s.expectNoMoreRefreshes(ctx, poolMachines...)
		s.expectRetired(ctx, Default, "eu-a")
		Expect(s.refreshes("eu-a-0")).To(Equal([]string{ourTarget}))
		Expect(s.refreshes("eu-a-1")).To(Equal([]string{ourTarget, ourTarget}), "as many attempts as the plan allows")
		Expect(s.refreshes("eu-a-2")).To(BeEmpty())
	})

	It("is left alone by the providers when a machine in progress is deleted", func(ctx SpecContext) {
		s := given(ctx, pool)
		s.script("eu-a-0", k8sd.Doing())
		s.requestUpgrade(ctx, "eu-a")
		Expect(s.inFlight(ctx, ours, poolMachines...)).To(Equal("eu-a-0"))
		Expect(testEnv.member.Client.Delete(ctx, s.object(ctx, Default, "eu-a-0"))).To(Succeed())

		Eventually(func(g Gomega) {
			for _, m := range []string{"eu-a-1", "eu-a-2"} {
				g.Expect(s.marks(ctx, g, ours, m)).To(Equal(protocol.Annotations{Status: protocol.StatusDone, Release: ourTarget}), m)
			}
		}).WithContext(ctx).Should(Succeed())
		s.expectNoMoreRefreshes(ctx, poolMachines...)
		s.expectRetired(ctx, Default, "eu-a")
		for _, m := range poolMachines {
			Expect(s.refreshes(m)).To(Equal([]string{ourTarget}), m)
		}
	})

	It("is not touched by the engine without a request to the engine", func(ctx SpecContext) {
		s := given(ctx, notYetUpgraded(pool))
		s.annotate(ctx, "eu-a", map[string]any{theirs.To: theirTarget})
		s.inFlight(ctx, theirs, poolMachines...)
		Consistently(func(g Gomega) { // The providers may never finish, if a refresh finds nothing to do.
			for _, m := range poolMachines {
				g.Expect(s.targets(m)).NotTo(ContainElement(Not(Equal(theirTarget))), m)
				marks := s.marks(ctx, g, ours, m)
				marks.Release = "" // The engine and the providers share this annotation.
				g.Expect(marks).To(Equal(protocol.Annotations{}), m)
			}
		}).WithContext(ctx).Should(Succeed())
	})
})

// expectUnlocked asserts that the control plane's lock is free.
func (s *fixture) expectUnlocked(ctx context.Context) {
	GinkgoHelper()
	key := types.NamespacedName{Namespace: s.Namespace, Name: protocol.LockName(s.Name)}
	Eventually(func() bool {
		return apierrors.IsNotFound(testEnv.member.Client.Get(ctx, key, &corev1.ConfigMap{}))
	}).WithContext(ctx).Should(BeTrue())
}
