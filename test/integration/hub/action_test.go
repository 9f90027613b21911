// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// runAction creates an action for the newest rollout of a policy, and returns its result. It retries, because the hub refuses
// all actions while another scenario has removed the admission policies.
func runAction(ctx context.Context, g Gomega, of string, verb fleetv1.Verb, clusters ...string) fleetv1.RolloutActionStatus {
	GinkgoHelper()
	var answer fleetv1.RolloutActionStatus
	g.Eventually(func(g Gomega) {
		a := createAction(ctx, g, of, verb, clusters...)
		g.Eventually(func(g Gomega) {
			g.Expect(world.Hub.Get(ctx, key(a), a)).To(Succeed())
			g.Expect(a.Status.Result).NotTo(BeEmpty())
		}).WithContext(ctx).Should(Succeed())
		answer = a.Status
		g.Expect(answer.Message).NotTo(ContainSubstring("the author is not verified"))
	}).WithContext(ctx).WithPolling(time.Second).Should(Succeed())
	return answer
}

// createAction creates an action for the newest rollout of a policy.
func createAction(ctx context.Context, g Gomega, of string, verb fleetv1.Verb, clusters ...string) *fleetv1.RolloutAction {
	GinkgoHelper()
	caller := &authenticationv1.SelfSubjectReview{}
	g.Expect(world.Hub.Create(ctx, caller)).To(Succeed())
	a := &fleetv1.RolloutAction{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.HubNamespace, GenerateName: of + "-"},
		Spec: fleetv1.RolloutActionSpec{
			Rollout: newest(ctx, g, of).Name, Verb: verb, Clusters: clusters, Reason: "a story",
			By: caller.Status.UserInfo.Username,
		},
	}
	g.Expect(world.Hub.Create(ctx, a)).To(Succeed())
	return a
}

func expectHalted(ctx context.Context, g Gomega, of, reason string) {
	GinkgoHelper()
	ro := phase(ctx, g, of, fleetv1.RolloutHalted)
	g.Expect(ro.Status.Waiting).To(HaveValue(HaveField("Reason", reason)))
	in, err := hubstate.Read(ctx, world.Hub, hubstate.Scope{Namespace: env.HubNamespace, With: hubstate.Rollouts})
	g.Expect(err).NotTo(HaveOccurred())
	status, err := report.Of(in, of, time.Now())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(status.Required).To(ContainElement(And(HaveField("Name", HavePrefix(of)), HaveField("Steps", ContainElement(HaveField("Verb", "cancel"))))))
}

// retriedCanary retries a failed canary after its machine was repaired.
func retriedCanary(ctx context.Context, g Gomega) {
	const name, canary, other, bad = "again", "north/again/eu-1", "south/again/us-1", "eu-1-cp-1"
	clusters(ctx, g, name, canary)
	smallClusters(ctx, g, name, other)
	failure := k8sd.Error(100*time.Millisecond, refused)
	script(g, canary, []string{bad}, failure, failure)
	p := policyFor(name)
	p.Spec.Canaries = fleetv1.Canaries{Names: []string{canary}}
	apply(ctx, g, p)
	expectHalted(ctx, g, name, policy.ReasonCanaryFailed)

	g.Expect(runAction(ctx, g, name, fleetv1.VerbRetry, other).Result).To(Equal(fleetv1.ActionRefused), "it has not failed")
	g.Expect(runAction(ctx, g, name, fleetv1.VerbRetry, canary)).To(HaveField("Result", fleetv1.ActionDone))
	phase(ctx, g, name, fleetv1.RolloutSucceeded)
	g.Expect(refreshes(ctx, g, canary)).To(Equal(map[string]int{"eu-1-cp-0": 1, bad: 3, "eu-1-cp-2": 1, "eu-1-a-0": 1}))
	expectAtTarget(ctx, g, nextTarget, nextVersion, canary)
	expectUpgradedOnce(ctx, g, nextTarget, nextVersion, other)
}

// skipAndResume runs a wave of three clusters. The first fails and is skipped. The second fails, and the rollout is
// resumed.
func skipAndResume(ctx context.Context, g Gomega) {
	const name, first, second, third = "resumed", "north/resumed/ap-1", "north/resumed/eu-1", "south/resumed/us-1"
	clusters(ctx, g, name, first, second)
	smallClusters(ctx, g, name, third)
	failure := k8sd.Error(100*time.Millisecond, refused)
	script(g, first, []string{"ap-1-cp-0", "ap-1-cp-1", "ap-1-cp-2"}, failure, failure)
	script(g, second, []string{"eu-1-cp-0", "eu-1-cp-1", "eu-1-cp-2"}, failure, failure)
	apply(ctx, g, policyFor(name))
	expectHalted(ctx, g, name, policy.ReasonFailureBudgetExceeded)
	g.Expect(runAction(ctx, g, name, fleetv1.VerbSkip, first)).To(HaveField("Result", fleetv1.ActionDone))
	g.Eventually(func(g Gomega) {
		g.Expect(upgrade(ctx, g, name, first).Status.Phase).To(Equal(fleetv1.UpgradeSkipped))
		g.Expect(upgrade(ctx, g, name, second).Status.Phase).To(Equal(fleetv1.UpgradeFailed))
	}).WithContext(ctx).Should(Succeed())
	expectHalted(ctx, g, name, policy.ReasonFailureBudgetExceeded)
	g.Expect(runAction(ctx, g, name, fleetv1.VerbResume)).To(HaveField("Result", fleetv1.ActionDone))
	ro := phase(ctx, g, name, fleetv1.RolloutCompletedWithFailures)
	g.Expect(ro.Status.Progress).To(Equal("1/3"))
	expectUpgradedOnce(ctx, g, nextTarget, nextVersion, third)
}

// cancelled cancels a rollout while a machine is being upgraded, and restarts it later.
func cancelled(ctx context.Context, g Gomega) {
	const name, path = "cancelled", "north/cancelled/eu-1"
	clusters(ctx, g, name, path)
	open := blockRefreshes(ctx, g, path, "eu-1-cp-0", "eu-1-cp-1", "eu-1-cp-2")
	defer open()
	apply(ctx, g, policyFor(name))
	startedMachine, err := world.AwaitMachine(ctx, path, inFlight)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(runAction(ctx, g, name, fleetv1.VerbRestart).Result).To(Equal(fleetv1.ActionRefused), "it has not ended")
	g.Expect(runAction(ctx, g, name, fleetv1.VerbCancel)).To(HaveField("Result", fleetv1.ActionDone))
	g.Expect(phase(ctx, g, name, fleetv1.RolloutCancelled).Status.EndedAt).To(BeNil(), "a machine is in flight")
	g.Eventually(func(g Gomega) { // Until then, the engine may start the next machine.
		of, err := world.Objects(ctx, path)
		g.Expect(err).NotTo(HaveOccurred())
		for _, o := range of.Owners {
			g.Expect(o.GetAnnotations()).NotTo(HaveKey(protocol.Own.To))
		}
	}).WithContext(ctx).Should(Succeed())
	open()
	ended := awaitEnd(ctx, g, name)
	counts := refreshes(ctx, g, path)
	g.Expect(counts).To(HaveKeyWithValue(startedMachine.Name, 1))
	delete(counts, startedMachine.Name)
	g.Expect(counts).To(HaveEach(0), "no further machine starts")

	p := &fleetv1.RolloutPolicy{}
	g.Expect(world.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: name}, p)).To(Succeed())
	edit(ctx, g, p, func(s *fleetv1.RolloutPolicySpec) { s.Target.MinorUpgrade = fleetv1.MinorUpgradeRefuse }) // This is the default.
	g.Consistently(func(g Gomega) { g.Expect(rollouts(ctx, g, name)).To(HaveLen(1)) }).WithContext(ctx).Should(Succeed())
	g.Expect(runAction(ctx, g, name, fleetv1.VerbRestart)).To(HaveField("Result", fleetv1.ActionDone))
	phase(ctx, g, name, fleetv1.RolloutSucceeded)
	all := rollouts(ctx, g, name)
	g.Expect(all).To(HaveLen(2))
	g.Expect(all[0].ResourceVersion).To(Equal(ended.ResourceVersion), "what has ended is not written again")
	expectUpgradedOnce(ctx, g, nextTarget, nextVersion, path)
}

// upgradeNowAndPromote upgrades one cluster during a month-long soak, and then ends the soak with an action.
func upgradeNowAndPromote(ctx context.Context, g Gomega) {
	const name, canary, waits, urgent = "urgent", "north/urgent/eu-1", "north/urgent/ap-1", "south/urgent/us-1"
	smallClusters(ctx, g, name, canary, waits, urgent)
	p := policyFor(name)
	p.Spec.Canaries = fleetv1.Canaries{Names: []string{canary}, SoakDuration: &metav1.Duration{Duration: 720 * time.Hour}}
	apply(ctx, g, p)
	g.Eventually(func(g Gomega) {
		g.Expect(newest(ctx, g, name).Status.Waiting).To(HaveValue(HaveField("Reason", policy.ReasonSoaking)))
	}).WithContext(ctx).Should(Succeed())
	g.Expect(runAction(ctx, g, name, fleetv1.VerbUpgradeNow, urgent)).To(HaveField("Result", fleetv1.ActionDone))
	g.Eventually(func(g Gomega) {
		g.Expect(upgrade(ctx, g, name, urgent).Status.Phase).To(Equal(fleetv1.UpgradeSucceeded))
	}).WithContext(ctx).Should(Succeed())
	g.Expect(refreshes(ctx, g, waits)).To(HaveEach(0))
	g.Expect(newest(ctx, g, name).Status.Waiting).To(HaveValue(HaveField("Reason", policy.ReasonSoaking)))
	g.Expect(runAction(ctx, g, name, fleetv1.VerbPromote)).To(HaveField("Result", fleetv1.ActionDone))
	phase(ctx, g, name, fleetv1.RolloutSucceeded)
	expectUpgradedOnce(ctx, g, nextTarget, nextVersion, canary, waits, urgent)
}
