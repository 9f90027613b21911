// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/released"
)

// The policies of these specs have the defaults of b3db34d7, which later records write. Their Rollouts must keep that behavior.

// finishSoak expects the recorded soak to continue, ends it, and expects the next wave to start with the recorded approval.
func (in installation) finishSoak(ctx context.Context, recorded fleetv1.Rollout) {
	rollout := func() fleetv1.Rollout { return in.Rollout(ctx, released.Soaking) }
	Eventually(ctx, rollout).Should(HaveField("Status.Waiting", And(Not(BeNil()), HaveField("Reason", policy.ReasonSoaking))))
	Eventually(ctx, func() time.Duration { return soakLength(rollout(), "canaries") }).Should(Equal(24 * time.Hour))
	Expect(in.refreshes(released.K8sd, released.SoakingRest)).To(HaveEach(0))

	Expect(in.windlass(ctx, "promote", released.Soaking, "--reason=seen enough")).Error().NotTo(HaveOccurred())
	Eventually(ctx, rollout).Should(HaveField("Status.Phase", fleetv1.RolloutSucceeded))
	Expect(rollout()).To(And(
		HaveField("UID", recorded.UID), HaveField("Status.Digest", recorded.Status.Digest),
		HaveField("Status.Settings", MatchJSON(recorded.Status.Settings))))
	for _, cluster := range []string{released.SoakingCanary, released.SoakingRest} {
		Expect(in.refreshes(released.K8sd, cluster)).To(HaveEach(1), cluster)
	}
	Expect(in.checkRuns(ctx)).NotTo(ContainElement(HaveField("Name", HavePrefix(released.Soaking))), "it has got the default check")
}

// expectHalts expects the halted rollouts to require action, so that the hub will neither retry them nor roll them back.
func (in installation) expectHalts(ctx context.Context) {
	Consistently(ctx, func(g Gomega) {
		for _, name := range []string{released.Failed, released.NotRolledBack} {
			status := in.Rollout(ctx, name).Status
			g.Expect(status.Phase).To(Equal(fleetv1.RolloutHalted), name)
			g.Expect(status.Waiting).To(HaveField("Reason", policy.ReasonCanaryFailed), name)
			g.Expect(meta.IsStatusConditionTrue(status.Conditions, fleetv1.StalledCondition)).To(BeTrue(), name)
		}
		g.Expect(in.refreshes(released.K8sd, released.Failed)).To(HaveEach(0))
		g.Expect(in.Image(ctx, released.NotRolledBack)).To(Equal(released.NewImage))
	}, time.Second, 250*time.Millisecond).Should(Succeed())
}

// expectFinishedToRest expects the cluster that is behind to be only reported. Writing catchUp shows that nothing else holds it back.
func (in installation) expectFinishedToRest(ctx context.Context) {
	p := &fleetv1.RolloutPolicy{Namespace: config.FleetNamespace, Name: released.Finished}
	Expect(in.Hub.Client.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
	Expect(p.Status.Behind).To(HaveField("Clusters", ConsistOf(HaveSuffix(released.Latecomer))))
	Expect(in.Waits(ctx)).To(HaveKeyWithValue(released.Finished, []string{"v1.33.9 Succeeded, 1 started"}))
	Expect(in.refreshes(released.K8sd, released.Latecomer)).To(HaveEach(0))

	Expect(in.Hub.Client.Patch(ctx, p, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"catchUp":{"behind":"Upgrade"}}}`)))).To(Succeed())
	Eventually(ctx, in.Waits).Should(HaveKeyWithValue(released.Finished, HaveLen(2)))
}

func (in installation) checkRuns(ctx context.Context) []fleetv1.CheckRun {
	GinkgoHelper()
	var all fleetv1.CheckRunList
	Expect(in.Hub.Client.List(ctx, &all)).To(Succeed())
	return all.Items
}
