// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"encoding/json"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// manualRecovery checks that a failed cluster counts as succeeded after it was upgraded manually.
func manualRecovery(ctx context.Context, g Gomega) {
	const name, path, bad = "mended", "north/mended/eu-1", "eu-1-cp-1"
	clusters(ctx, g, name, path)
	failure := k8sd.Error(100*time.Millisecond, refused)
	script(g, path, []string{bad}, failure, failure)
	apply(ctx, g, policyFor(name))
	expectHalted(ctx, g, name, policy.ReasonFailureBudgetExceeded)
	g.Eventually(func(g Gomega) {
		cu := upgrade(ctx, g, name, path).Status
		g.Expect(cu.Phase).To(Equal(fleetv1.UpgradeFailed))
		g.Expect(cu.Settled).To(BeTrue())
		g.Expect([]string{cu.CurrentMachine, cu.Until}).To(Equal([]string{bad, fleetv1.UntilAct}))
	}).WithContext(ctx).Should(Succeed())

	of, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	asked, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]any{
		protocol.Own.To: nextTarget,
	}}})
	g.Expect(err).NotTo(HaveOccurred())
	for _, owner := range of.Owners {
		g.Expect(world.Members[north].Client.Patch(ctx, owner, client.RawPatch(types.MergePatchType, asked))).To(Succeed())
	}
	g.Eventually(func(g Gomega) {
		cu := upgrade(ctx, g, name, path).Status
		g.Expect(cu.Phase).To(Equal(fleetv1.UpgradeSucceeded))
		g.Expect(cu.Message).To(ContainSubstring("reached the target after it had failed"))
	}).WithContext(ctx).Should(Succeed())
}
