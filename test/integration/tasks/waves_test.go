// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

func rollOutInWaves(ctx SpecContext) {
	page := readPage("start/sandbox.md", "Roll out a patch in waves")
	start := time.Now()
	// None of these passes during the spec, however busy the machine is.
	times := sandbox.Times{Soak: 15 * time.Minute, MachineTimeout: 15 * time.Minute, LateWindow: start.Add(3 * time.Hour)}
	Expect(fleet.WritePolicy(times)).To(Succeed())

	page.next("windlass catalog add").run(ctx)
	Expect(page.next("windlass plan").run(ctx)).NotTo(ContainSubstring("WARNINGS"))
	page.next("kubectl apply").run(ctx)

	By("reading the forecast while the canary soaks")
	awaitStatus(ctx, soaking)
	soakEnd := time.Now().Add(times.Soak)
	page.next("windlass explain").await(ctx)
	for _, cluster := range []string{"eu-2", "eu-3", "us-1", "us-2", "us-3"} {
		expectForecast(ctx, cluster, soakEnd)
	}
	for _, cluster := range []string{"ap-1", "ap-2", "ap-3"} {
		expectForecast(ctx, cluster, times.LateWindow)
	}
	eta := run(ctx, "kubectl get rollouts -o jsonpath='{.items[0].status.eta}'")
	Expect(time.Parse(time.RFC3339, eta)).To(BeTemporally("~", times.LateWindow, 10*time.Minute))
	Eventually(ctx, output).WithArguments("kubectl get events").Should(MatchRegexp(`WaveBeginsSoon .* wave early starts in`))
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf("eu-1")))

	By("upgrading the first wave")
	page.next("windlass promote").run(ctx)
	awaitStatus(ctx, awaitingApproval)
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf("eu-1", "eu-2", "us-1")))

	By("approving the second wave, in which one region waits")
	approval := page.next("windlass approve")
	approval.run(ctx)
	page.next("windlass status").await(ctx)
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf("eu-1", "eu-2", "eu-3", "us-1", "us-2", "us-3")))

	By("opening its window")
	times.LateWindow = start
	Expect(fleet.WritePolicy(times)).To(Succeed())
	run(ctx, "kubectl apply -f policy.yaml")
	awaitStatus(ctx, awaitingApproval)
	approval.run(ctx)
	page.next("windlass watch").run(ctx)
	Expect(fleet.Running("v1.35.5")).To(Equal(sandbox.Clusters()))
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf(sandbox.Clusters()...)))
}
