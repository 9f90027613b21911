// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

func setUpAutomaticPatches(ctx SpecContext) {
	page := readPage("tasks/automatic-patches.md", "Draft the policies")
	start := time.Now()
	resetCatalog(ctx, sandbox.FirstVersion)
	page.next("kubectl label").run(ctx)
	page.next("kubectl label").run(ctx)
	Eventually(ctx, output).WithArguments("kubectl get workloadclusters -l tier -o name | wc -l").Should(ContainSubstring("6"))
	page.next("windlass policy new").run(ctx)
	page.next("kubectl apply").run(ctx)
	page.next("windlass catalog add").run(ctx)
	Expect(run(ctx, "windlass plan -f patches.yaml")).To(ContainSubstring("Sat 22:00–04:00"))
	page.next("windlass status").await(ctx)
	Eventually(ctx, output).WithArguments("windlass explain eu-2").Should(MatchRegexp(`Next upgrade: v1.35.6 on S(at|un) [^,]+, by policy staging`))
	Expect(refreshesSince(start)).To(BeEmpty())
}
