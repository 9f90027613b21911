// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authenticationv1 "k8s.io/api/authentication/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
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
		Namespace: env.HubNamespace, GenerateName: of + "-",
		Spec: fleetv1.RolloutActionSpec{
			Rollout: newest(ctx, g, of).Name, Verb: verb, Clusters: clusters, Reason: "a story",
			By: caller.Status.UserInfo.Username,
		},
	}
	g.Expect(world.Hub.Create(ctx, a)).To(Succeed())
	return a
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
		for _, o := range of.Groups {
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
