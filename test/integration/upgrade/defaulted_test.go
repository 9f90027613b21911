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

// finishDefaultSoak expects a Rollout to keep the default soak, check and wave that its release has given it, and so its digest.
func (in installation) finishDefaultSoak(ctx context.Context, recorded fleetv1.Rollout) {
	Expect(recorded.Spec.Defaults).To(BeTrue())
	Expect(recorded.Status.Checks).To(And(Not(BeEmpty()), HaveEach(HaveField("Default", true))))
	Expect(recorded.Status.ApprovalCounts).To(ContainElement(fleetv1.ApprovalCount{Wave: fleetv1.WaveCanaries, Count: 1}))

	rollout := func() fleetv1.Rollout { return in.Rollout(ctx, released.Defaulted) }
	Eventually(ctx, rollout).Should(HaveField("Status.Waiting", And(Not(BeNil()), HaveField("Reason", policy.ReasonSoaking))))
	Eventually(ctx, func() time.Duration { return soakLength(rollout(), fleetv1.WaveCanaries) }).Should(Equal(4 * time.Hour))
	Expect(in.refreshes(released.K8sd, released.DefaultedRest)).To(HaveEach(0))

	Expect(in.windlass(ctx, "promote", released.Defaulted, "--reason=seen enough")).Error().NotTo(HaveOccurred())
	Eventually(ctx, rollout).Should(HaveField("Status.Phase", fleetv1.RolloutSucceeded))
	Expect(rollout()).To(And(
		HaveField("UID", recorded.UID), HaveField("Status.Digest", recorded.Status.Digest),
		HaveField("Status.Settings", MatchJSON(recorded.Status.Settings)), HaveField("Status.Checks", recorded.Status.Checks),
		HaveField("Status.ApprovalCounts", recorded.Status.ApprovalCounts)))
	for _, cluster := range []string{released.DefaultedCanary, released.DefaultedRest} {
		Expect(in.refreshes(released.K8sd, cluster)).To(HaveEach(1), cluster)
	}
	Expect(in.checkRuns(ctx)).To(ContainElement(And(
		HaveField("Spec.WorkloadCluster", ContainSubstring(released.DefaultedRest)), HaveField("Spec.RecordsBaseline", true),
		HaveField("Spec.Builtin", fleetv1.BuiltinWorkloads), HaveField("Status.Result", fleetv1.CheckPassed))), "the last wave lacks the default check")
}

// expectDeferral expects the recorded clock of a deferral, under the same key of its cluster.
func (in installation) expectDeferral(ctx context.Context, recorded []fleetv1.DeferralGroup) {
	Expect(recorded).To(HaveLen(1))
	Expect(in.Deferrals(ctx, released.Deferred)).To(Equal(recorded))
	Expect(in.refreshes(released.K8sd, released.Deferred)).To(HaveEach(0))
}
