// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

func exemptACluster(ctx SpecContext) {
	page := readPage("tasks/pause-or-exempt.md", "Exempt a cluster")
	const version, soak = "v1.35.9", time.Hour
	start := time.Now()

	By("seeing when the cluster is due, although it has no calendar")
	startSmallRollout(ctx, "exempting", version, soak)
	awaitStatus(ctx, soaking)
	expectForecast(ctx, "us-2", time.Now().Add(soak))

	By("putting it on hold, while the others are upgraded")
	page.next("kubectl annotate").run(ctx)
	page.next("windlass explain").await(ctx)
	Eventually(ctx, output).WithArguments("windlass explain us-2").Should(MatchRegexp(`its\s+owner\s+to\s+remove\s+the\s+hold`))
	run(ctx, "windlass promote exempting --reason test")
	awaitStatus(ctx, "No action required.", "2 of 3 upgraded; the rest is deferred by its cluster owner", "us-2 Deferred")
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf("eu-1", "ap-1")))

	By("ending the hold")
	page.next("kubectl annotate").run(ctx)
	Eventually(ctx, output).WithArguments("windlass clusters").ShouldNot(MatchRegexp(`us-2 .*Deferred`))
	Expect(run(ctx, "windlass watch exempting --release "+version)).To(MatchRegexp(`catch-up +1/1 `))
	Expect(fleet.Running(version)).To(Equal(smallFleet))
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf(smallFleet...)))
}
