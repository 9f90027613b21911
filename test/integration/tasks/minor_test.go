// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

func upgradeTheMinorVersion(ctx SpecContext) {
	page := readPage("tasks/minor-upgrade.md", "Add a temporary policy")
	start := time.Now()
	resetCatalog(ctx, sandbox.FirstVersion)
	page.next("kubectl apply").run(ctx)
	page.next("windlass catalog add").run(ctx)

	page.next("windlass policy new").run(ctx)
	page.next("cat minor.yaml").run(ctx)
	page.next("windlass preflight").run(ctx)
	Expect(run(ctx, "windlass plan -f minor.yaml")).NotTo(Or(ContainSubstring("both select"), ContainSubstring("selects it too")))
	page.next("kubectl apply").run(ctx)
	page.next("kubectl patch").run(ctx)
	awaitStatus(ctx, "Soaking")
	page.next("windlass promote").run(ctx)
	page.next("windlass status").await(ctx)
	Expect(fleet.Running("v1.36.2")).To(ConsistOf("eu-1"))

	page.next("windlass approve").run(ctx)
	Eventually(ctx, output).WithArguments("windlass status").Should(MatchRegexp(`Soaking:\s+wave\s+production-canaries`))
	page.next("windlass promote").run(ctx)
	page.next("windlass watch").run(ctx)
	Expect(fleet.Running("v1.36.2")).To(ConsistOf(stagedFleet))
	expectOrder(start, "eu-1", "us-1", "us-2", "eu-2")
	page.next("kubectl delete").run(ctx)
	Eventually(ctx, output).WithArguments("windlass status").Should(And(HavePrefix("No action required"), Not(ContainSubstring("NEXT VERSIONS"))))
}
