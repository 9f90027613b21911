// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// stagedFleet are the clusters of applyStages, in the order of a patch.
var stagedFleet = []string{"eu-1", "eu-2", "us-1", "us-2"}

// applyStages applies the policies staging and production, and leaves only some versions in their catalog.
func applyStages(ctx context.Context, minAge, soak string, versions ...string) {
	GinkgoHelper()
	const manifest = `---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: %s}
spec:
  target: {follow: {catalog: snap, minAge: %s%s}, channel: "${minor}-classic/stable", snapsHeld: true}
  clusters: {names: [%s-1, %[4]s-2]}
  canaries: {names: [%[4]s-1], soakDuration: %s}
  waves: [{name: rest, rest: true}]
  upgrade: {machine: {expected: 5s}}
  recovery: Automatic
  anyTime: true
`
	policies := fmt.Appendf(nil, manifest, "staging", minAge, "", "mgmt-eu/shop/eu", soak)
	policies = fmt.Appendf(policies, manifest, "production", minAge, ", after: staging", "mgmt-us/shop/us", soak)
	Expect(os.WriteFile(fleet.Dir+"/stages.yaml", policies, 0o600)).To(Succeed())
	run(ctx, `kubectl patch versioncatalog snap --type merge -p '{"spec": {"versions": [{"version": "`+strings.Join(versions, `"}, {"version": "`)+`"}]}}'`)
	run(ctx, "kubectl apply -f stages.yaml")
}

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
	applyStages(ctx, "72h", "4h", "v1.35.10")
	awaitStatus(ctx, "minAge")

	By("lacking the role")
	_, err := output(ctx, "windlass expedite v1.35.10 --reason CVE --context approver")
	Expect(err).To(MatchError(ContainSubstring("windlass-emergency")))

	By("expediting")
	page.next("windlass expedite").run(ctx)
	page.next("windlass status").await(ctx)
	Expect(dashboardPage(ctx, Default, "/")).To(ContainSubstring("v1.35.10 is expedited by operator@example.com"))
	Eventually(ctx, fleet.Running).WithArguments("v1.35.10").Should(ConsistOf(stagedFleet))
	expectOrder(start, stagedFleet...)
	Expect(fleet.Refreshes("us-2", start)[0]).To(BeTemporally(">", fleet.Refreshes("us-1", start)[3].Add(10*time.Second)), "the canary soaks")
	rollout := run(ctx, "kubectl get rolloutpolicy staging -o jsonpath={.status.rollout}")
	Expect(normalize(run(ctx, "windlass report "+rollout))).To(ContainSubstring("operator@example.com, Expedite (expedite-staging): CVE-2027-1234"))
	awaitStatus(ctx, "No action required. No cluster is being upgraded")
}
