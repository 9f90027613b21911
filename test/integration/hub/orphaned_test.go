// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/test/build"
)

// orphanedUpgrade is a rollout that is deleted while a machine is in progress and its management cluster is unreachable
// (invariant "Bounded deletion"). Its annotations must be removed later.
type orphanedUpgrade struct {
	name, path string
	// startedMachine is the machine in progress, and open lets it finish.
	startedMachine string
	open           func()
}

// startUpgradeToOrphan starts a rollout, and returns when a machine is in progress.
func startUpgradeToOrphan(ctx context.Context, g Gomega) orphanedUpgrade {
	GinkgoHelper()
	d := orphanedUpgrade{name: "owed", path: "east/owed/ea-2"}
	clusters(ctx, g, d.name, d.path)
	d.open = blockRefreshes(ctx, g, d.path, "ea-2-cp-0", "ea-2-cp-1", "ea-2-cp-2")
	p := policyFor(d.name)
	p.Spec.Upgrade.Machine.Timeout = &metav1.Duration{Duration: time.Hour} // The machine stays in progress throughout the outage.
	apply(ctx, g, p)
	startedMachine, err := world.AwaitMachine(ctx, d.path, inFlight)
	g.Expect(err).NotTo(HaveOccurred())
	d.startedMachine = startedMachine.Name
	return d
}

// deleteRollout deletes the policy and its rollout. The deletion must finish although the management cluster is unreachable.
func (d orphanedUpgrade) deleteRollout(ctx context.Context, g Gomega) {
	GinkgoHelper()
	ro := newest(ctx, g, d.name)
	cu := upgrade(ctx, g, d.name, d.path)
	g.Expect(world.Hub.Delete(ctx, policyFor(d.name))).To(Succeed())
	g.Expect(world.Hub.Delete(ctx, &ro)).To(Succeed())
	g.Eventually(func(g Gomega) {
		g.Expect(world.Hub.Get(ctx, key(&ro), &ro)).To(Satisfy(apierrors.IsNotFound))
		g.Expect(world.Hub.Get(ctx, key(&cu), &cu)).To(Satisfy(apierrors.IsNotFound))
	}).WithContext(ctx).Should(Succeed())
}

// expectCleanup asserts that the annotations are removed once the management cluster is reachable. The request on the node
// group is revoked while the machine in progress continues, no other machine starts, and finally only the release
// annotation of that machine remains.
func (d orphanedUpgrade) expectCleanup(ctx context.Context, g Gomega) {
	GinkgoHelper()
	keys := protocol.OnMachine
	g.Eventually(func(g Gomega) {
		of, err := world.Objects(ctx, d.path)
		g.Expect(err).NotTo(HaveOccurred())
		for _, o := range of.Groups {
			g.Expect(o.GetAnnotations()).NotTo(Or(HaveKey(keys.To), HaveKey(protocol.HolderKey)))
		}
		g.Expect(of.Cluster.GetAnnotations()).To(HaveKey(drive.ClaimKey), "a machine is in flight")
	}).WithContext(ctx).Should(Succeed())
	d.open()
	asked := map[string]int{"ea-2-cp-0": 0, "ea-2-cp-1": 0, "ea-2-cp-2": 0, "ea-2-a-0": 0}
	asked[d.startedMachine] = 1
	gone := func(g Gomega) {
		of, err := world.Objects(ctx, d.path)
		g.Expect(err).NotTo(HaveOccurred())
		for _, o := range of.All() {
			expectClean(g, o)
			if o.GetName() == d.startedMachine {
				g.Expect(o.GetAnnotations()).To(HaveKeyWithValue(build.Release, nextTarget))
			}
		}
		g.Expect(refreshes(ctx, g, d.path)).To(Equal(asked))
	}
	g.Eventually(gone).WithContext(ctx).Should(Succeed())
	g.Consistently(gone).WithContext(ctx).Should(Succeed())
}
