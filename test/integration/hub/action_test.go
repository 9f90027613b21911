// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authenticationv1 "k8s.io/api/authentication/v1"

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
