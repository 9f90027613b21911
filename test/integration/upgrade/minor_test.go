// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"context"
	"time"

	. "github.com/onsi/gomega"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/released"
)

// finishMinor ends the soak of the drafted minor upgrade, and expects its recorded Rollout to finish without another approval.
func (in installation) finishMinor(ctx context.Context, recorded fleetv1.Rollout) {
	const name = released.MinorPrefix + released.Kept
	rollout := func() fleetv1.Rollout { return in.Rollout(ctx, name) }
	Eventually(ctx, rollout).Should(HaveField("Status.Waiting", And(Not(BeNil()), HaveField("Reason", policy.ReasonSoaking))))
	Expect(in.refreshes(released.K8sd, released.KeptRest)).To(HaveEach(0))

	Expect(in.windlass(ctx, "promote", name, "--reason=seen enough")).Error().NotTo(HaveOccurred())
	Eventually(ctx, rollout).Should(HaveField("Status.Phase", fleetv1.RolloutSucceeded))
	Expect(rollout()).To(And(HaveField("UID", recorded.UID), HaveField("Status.Digest", recorded.Status.Digest)))
	for _, cluster := range []string{released.KeptCanary, released.KeptRest} {
		Expect(in.refreshes(released.K8sd, cluster)).To(HaveEach(1), cluster)
		Eventually(ctx, in.leftovers).WithArguments(released.K8sd, cluster).Should(BeEmpty(), cluster)
	}
}

// cancelMinor cancels the minor upgrade of released.Stopped, and waits until its ClusterUpgrade no longer lets machines start.
func (in installation) cancelMinor(ctx context.Context) {
	Expect(in.windlass(ctx, "cancel", released.MinorPrefix+released.Stopped, "--reason=an operator breaks")).Error().NotTo(HaveOccurred())
	Eventually(ctx, func() ([]fleetv1.ClusterUpgrade, error) {
		var all fleetv1.ClusterUpgradeList
		err := in.Hub.Client.List(ctx, &all)
		return all.Items, err
	}).ShouldNot(ContainElement(And(HaveField("Spec.Cluster.Name", released.Stopped), HaveField("Spec.Intent", fleetv1.IntentRun))))
}

// expectCanceledMinorToHold expects the worker of released.Stopped to keep its version. Releases before 6d3def26 have not recorded on
// the Cluster which policy owns that upgrade.
func (in installation) expectCanceledMinorToHold(ctx context.Context) {
	Eventually(ctx, in.Rollout).WithArguments(released.MinorPrefix + released.Stopped).Should(HaveField("Status.EndedAt", Not(BeNil())))
	Consistently(ctx, func(g Gomega) {
		g.Expect(in.refreshes(released.K8sd, released.Stopped)).To(Equal([]int{1, 1, 1, 0}))
		g.Expect(in.Rollout(ctx, released.Stopped).Name).To(BeEmpty(), "the patch policy has planned the cluster")
	}, 2*time.Second, 250*time.Millisecond).Should(Succeed())
}
