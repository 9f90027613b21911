// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

// stagedFleet are the clusters of stages.yaml, in the order of a patch.
var stagedFleet = []string{"eu-1", "eu-2", "us-1", "us-2"}

// expectOrder requires that each cluster has started after the last machine of the one before it.
func expectOrder(since time.Time, clusters ...string) {
	GinkgoHelper()
	var all []time.Time
	for _, cluster := range clusters {
		all = append(all, fleet.Refreshes(cluster, since)...)
	}
	Expect(refreshesSince(since)).To(Equal(oneUpgradeOf(clusters...)))
	Expect(slices.IsSortedFunc(all, time.Time.Compare)).To(BeTrue(), "%v", all)
}

func expediteAPatch(ctx SpecContext) {
	page := readPage("tasks/urgent-patch.md", "Expedite the release")
	start := time.Now()
	resetCatalog(ctx, sandbox.FirstVersion)
	page.next("kubectl apply").run(ctx)
	page.next("windlass catalog add").run(ctx)
	awaitStatus(ctx, "staging v1.35.6 Next, from")

	By("lacking the role")
	_, err := output(ctx, "windlass expedite v1.35.6 --reason CVE --context approver")
	Expect(err).To(MatchError(ContainSubstring("windlass-emergency")))

	By("expediting")
	page.next("windlass expedite").run(ctx)
	page.next("windlass status").await(ctx)
	Expect(dashboardPage(ctx, Default, "/")).To(ContainSubstring("v1.35.6 is expedited by operator@example.com"))
	Eventually(ctx, fleet.Running).WithArguments("v1.35.6").Should(ConsistOf(stagedFleet))
	expectOrder(start, stagedFleet...)
	Expect(fleet.Refreshes("us-2", start)[0]).To(BeTemporally(">", fleet.Refreshes("us-1", start)[3].Add(10*time.Second)), "the canary soaks")
	rollout := run(ctx, "kubectl get rolloutpolicy staging -o jsonpath={.status.rollout}")
	Expect(normalize(run(ctx, "windlass report "+rollout))).To(ContainSubstring("operator@example.com, Expedite (expedite-staging): CVE-2027-1234"))
	awaitStatus(ctx, "No action required.", "production v1.35.6 2 of 2 upgraded; ended", "staging v1.35.6 2 of 2 upgraded; ended")
}
