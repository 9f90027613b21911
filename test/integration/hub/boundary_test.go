// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
)

// expectStopAfter asserts that the machine in progress finishes, no other machine starts, and the cluster holds
// (invariant "Stop between machines"). It calls open, which lets that machine finish, only after the permission to
// start machines has been revoked.
func expectStopAfter(ctx context.Context, g Gomega, policy, path, startedMachine string, open func()) {
	GinkgoHelper()
	g.Eventually(func(g Gomega) {
		of, err := world.Objects(ctx, path)
		g.Expect(err).NotTo(HaveOccurred())
		until, err := protocol.ParseStartBefore(of.Cluster.GetAnnotations()[protocol.StartBeforeKey])
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(until).NotTo(BeTemporally(">", time.Now()))
	}).WithContext(ctx).Should(Succeed())
	open()
	alone := func(g Gomega) {
		of, err := world.Objects(ctx, path)
		g.Expect(err).NotTo(HaveOccurred())
		machines := map[string]int{}
		for _, m := range of.Machines {
			machines[m.GetName()] = 0
			if m.GetName() == startedMachine {
				g.Expect(m.GetAnnotations()).To(HaveKeyWithValue(build.Release, nextTarget))
			}
		}
		machines[startedMachine] = 1
		g.Expect(refreshes(ctx, g, path)).To(Equal(machines))
		cu := upgrade(ctx, g, policy, path)
		g.Expect(cu.Spec.Intent).To(Equal(fleetv1.IntentHold))
		g.Expect(cu.Status.Phase).To(Equal(fleetv1.UpgradeHolding))
		g.Expect(cu.Status.Reason).To(And(Equal(cu.Spec.Hold.Reason), Not(Equal("OnHold")))) // kubectl get cu shows the specific reason.
	}
	g.Eventually(alone).WithContext(ctx).Should(Succeed())
	g.Consistently(alone).WithContext(ctx).Should(Succeed())
}
