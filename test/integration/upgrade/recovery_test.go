// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/released"
)

// committedWave is a wave of one cluster, with the gates that the release has given it.
type committedWave struct {
	name      string
	cluster   string
	canary    bool
	approvals int32
	soak      time.Duration
}

// finishRecovery finishes the rollout that the release has left in its wave "recovery", with the recorded approvals.
func (in installation) finishRecovery(ctx context.Context, recorded fleetv1.Rollout) {
	Expect(recorded.Status.Wave).To(Equal("recovery"))
	Expect(recorded.Spec.Recovery).To(HaveField("First", ConsistOf("provider/shop/"+released.Broken)))
	in.finishWaves(ctx, recorded, []committedWave{
		{name: "recovery", cluster: released.Broken, canary: true, approvals: 1, soak: 2 * time.Hour},
		{name: "canaries", cluster: released.Canary, canary: true, soak: time.Hour},
		{name: "rest", cluster: released.Production, approvals: 1, soak: 2 * time.Hour},
	})
}

// finishWithStandIn approves the cluster that the release has chosen for a missing canary, and finishes its rollout.
func (in installation) finishWithStandIn(ctx context.Context, recorded fleetv1.Rollout) {
	Expect(recorded.Status.Plan).To(HaveField("StandIn", "provider/shop/"+released.StandIn))
	waves := []committedWave{
		{name: "canaries", cluster: released.StandIn, canary: true, approvals: 1, soak: time.Hour},
		{name: "rest", cluster: released.Trailing, approvals: 1, soak: 2 * time.Hour},
	}
	in.expectNotStarted(ctx, waves)
	Expect(in.Rollout(ctx, released.Substituted).Status.Waiting).To(HaveField("Reason", policy.ReasonAwaitingApproval))
	Expect(in.windlass(ctx, "approve", recorded.Name, "canaries", "--digest="+recorded.Status.Digest, "--reason=reviewed")).
		Error().NotTo(HaveOccurred())
	in.finishWaves(ctx, recorded, waves)
}

// finishWaves plays Cluster API for each wave in turn, and ends its soak once the hub has reported the length.
func (in installation) finishWaves(ctx context.Context, recorded fleetv1.Rollout, waves []committedWave) {
	current := func() fleetv1.Rollout { return in.Rollout(ctx, recorded.Spec.Policy.Name) }
	for i, wave := range waves {
		By("finishing the wave " + wave.name)
		expectCommittedPlan(current(), recorded, waves)
		in.replaceMachines(ctx, wave.cluster)
		Eventually(ctx, func() time.Duration { return soakLength(current(), wave.name) }).Should(Equal(wave.soak))
		in.expectNotStarted(ctx, waves[i+1:])
		Expect(in.windlass(ctx, "promote", recorded.Name, "--reason=healthy")).Error().NotTo(HaveOccurred())
	}
	Eventually(ctx, current).Should(HaveField("Status.Phase", fleetv1.RolloutSucceeded))
	expectCommittedPlan(current(), recorded, waves)
	for _, wave := range waves {
		Eventually(ctx, in.leftovers).WithArguments(released.Provider, wave.cluster).Should(BeEmpty(), wave.cluster)
	}
}

// expectCommittedPlan expects the recorded Rollout, readable and with all that the release has decided about it.
func expectCommittedPlan(got, recorded fleetv1.Rollout, waves []committedWave) {
	GinkgoHelper()
	Expect(got.UID).To(Equal(recorded.UID), "the Rollout was replaced")
	Expect(got.Spec.Unreadable).To(BeEmpty())
	Expect(got.Status.Unreadable).To(BeEmpty())
	Expect(got.Spec).To(Equal(recorded.Spec))
	migrated := *recorded.Status.Plan
	migrated.Migrated = true
	Expect(got.Status.Plan).To(Equal(&migrated))
	Expect(got.Status.Settings).To(MatchJSON(recorded.Status.Settings))
	Expect(got.Status.Digest).To(Equal(recorded.Status.Digest))
	Expect(got.Status.Actions).To(ContainElements(recorded.Status.Actions))
	Expect(got.Status.Waves).To(HaveLen(len(recorded.Status.Waves)))
	for i, want := range waves {
		wave := got.Status.Waves[i]
		Expect(wave.Name).To(Equal(want.name))
		Expect(wave.Canary).To(Equal(want.canary), want.name)
		if want.approvals == 0 {
			Expect(wave.Approvals).To(BeNil(), want.name)
		} else {
			Expect(wave.Approvals).To(HaveField("Needed", want.approvals), want.name)
		}
	}
}

// soakLength returns the whole length of a wave's soak; zero unless it is running.
func soakLength(ro fleetv1.Rollout, name string) time.Duration {
	for _, wave := range ro.Status.Waves {
		soak := wave.Soak
		if wave.Name != name || soak == nil || soak.Since == nil || soak.Until == nil {
			continue
		}
		return time.Duration(soak.ElapsedSeconds)*time.Second + soak.Until.Sub(soak.Since.Time)
	}
	return 0
}

func (in installation) expectNotStarted(ctx context.Context, waves []committedWave) {
	GinkgoHelper()
	for _, wave := range waves {
		Consistently(ctx, in.SpecVersions, time.Second, 250*time.Millisecond).WithArguments(wave.cluster).
			Should(Equal(released.Versions{ControlPlane: "v1.33.4", Workers: "v1.33.4"}), wave.cluster)
	}
}

// replaceMachines replaces the machines of each node group once the hub has given it GoodPatch.
func (in installation) replaceMachines(ctx context.Context, cluster string) {
	GinkgoHelper()
	Eventually(ctx, in.SpecVersions).WithArguments(cluster).Should(HaveField("ControlPlane", released.GoodPatch), cluster)
	for _, machine := range []string{"-cp-0", "-cp-1", "-cp-2"} {
		Expect(in.ReplaceMachine(ctx, cluster+machine, released.GoodPatch)).To(Succeed())
	}
	Eventually(ctx, in.SpecVersions).WithArguments(cluster).Should(HaveField("Workers", released.GoodPatch), cluster)
	Expect(in.ReplaceMachine(ctx, cluster+"-a-0", released.GoodPatch)).To(Succeed())
}
