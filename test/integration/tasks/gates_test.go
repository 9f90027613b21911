// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// applyPair applies the policy patches for the canary eu-3 and for us-3, with further fields of its spec.
func applyPair(ctx context.Context, version, soak, fields string) {
	GinkgoHelper()
	resetCatalog(ctx, version)
	run(ctx, `kubectl apply -f - <<'EOF'
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patches}
spec:
  target: {follow: {catalog: snap, minAge: 2s}, channel: "${minor}-classic/stable", snapsHeld: true}
  clusters: {names: [mgmt-eu/shop/eu-3, mgmt-us/shop/us-3]}
  canaries: {names: [mgmt-eu/shop/eu-3], soakDuration: `+soak+`}
  upgrade: {machine: {expected: 5s}}
  anyTime: true
`+fields+"EOF")
}

// checkApproveAndReport does three tasks with one rollout.
func checkApproveAndReport(ctx SpecContext) {
	checks, approvals := readPage("tasks/checks.md", "Wait for the workloads"), readPage("tasks/approvals.md", "Require and give an approval")
	start := time.Now()
	run(ctx, "kubectl apply -f - <<'EOF'\n"+checks.manifests[0]+"EOF")
	checks.next("windlass check run").run(ctx)
	applyPair(ctx, "v1.35.11", "2s", checks.manifests[1]+approvals.manifests[0])

	approvals.next("windlass status").await(ctx)
	machines := fleet.Refreshes("eu-3", start)
	for i := 1; i < len(machines); i++ {
		Expect(machines[i]).To(BeTemporally(">", machines[i-1].Add(10*time.Second)), "each machine waits for the check")
	}
	approvals.next("windlass approve").run(ctx)
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf("eu-3")))
	approvals.next("windlass approve").run(ctx)
	run(ctx, "windlass watch patches --until-done")
	expectOrder(start, "eu-3", "us-3")

	By("reporting")
	for _, heading := range []string{"Report on a period", "Show the history of one cluster", "List the clusters that lack a fix", "Use kubectl"} {
		for page := readPage("tasks/reports.md", heading); len(page.examples) > 0; {
			page.next("").await(ctx)
		}
	}
	Eventually(ctx, output).WithArguments("windlass report --since 30d --objective 14d -o csv").Should(MatchRegexp(`us-3.*v1\.35\.11.*Met`))
}
