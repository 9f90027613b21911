// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

func useRegionalWindows(ctx SpecContext) {
	page := readPage("tasks/regional-windows.md", "A window for each region")
	start := time.Now()
	Expect(fleet.WritePolicy(sandbox.Times{Soak: time.Hour, MachineTimeout: 15 * time.Minute, LateWindow: start.Add(3 * time.Hour)})).To(Succeed())

	By("mistyping a label")
	page.next("kubectl label").run(ctx)
	Eventually(ctx, output).WithArguments("kubectl get workloadclusters -l region=usa").Should(ContainSubstring("us-3"))
	run(ctx, "windlass catalog add snap v1.35.7")
	run(ctx, `sed -i -e 's|clusters: {all: true}|clusters: {names: [mgmt-eu/shop/eu-3, mgmt-us/shop/us-3, mgmt-ap/shop/ap-3]}|' `+
		`-e 's|canaries: .*|canaries: {none: true}|' -e '/name: early/d' -e 's|, approval: {count: 1}||' policy.yaml`)
	run(ctx, "kubectl apply -f policy.yaml")
	page.next("windlass status").await(ctx)
	awaitStatus(ctx, "1 of 3 upgraded")
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf("eu-3")))

	By("correcting it, while one region stays closed")
	page.next("kubectl label").run(ctx)
	awaitStatus(ctx, "No action required.", "2 of 3 upgraded")
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf("eu-3", "us-3")))
}
