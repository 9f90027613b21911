// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
	"github.com/windlass-dev/windlass/test/k8sd"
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
	shortenPatches(ctx)
	cancelAndRestart(ctx, page.next("kubectl patch"))
	awaitStatus(ctx, soaking)
	page.next("windlass promote").run(ctx)
	page.next("windlass status").await(ctx)
	Expect(fleet.Running("v1.36.2")).To(ConsistOf("eu-1"))
	expectOrder(start, "eu-1")

	By("patching the clusters that wait")
	start = time.Now()
	run(ctx, "windlass catalog add snap v1.35.11")
	Eventually(ctx, fleet.Running).WithArguments("v1.35.11").Should(ConsistOf("eu-2", "us-1", "us-2"))
	expectOrder(start, "eu-2", "us-1", "us-2")

	By("approving production")
	start = time.Now()
	page.next("windlass approve").run(ctx)
	Eventually(ctx, output).WithArguments("windlass status --all").Should(MatchRegexp(`Soaking:\s+wave\s+production-canaries`))
	page.next("windlass promote").run(ctx)
	page.next("windlass watch").run(ctx)
	Expect(fleet.Running("v1.36.2")).To(ConsistOf(stagedFleet))
	expectOrder(start, "us-1", "us-2", "eu-2")
	page.next("kubectl delete").run(ctx)
	Eventually(ctx, output).WithArguments("windlass status --all").Should(And(HavePrefix("No action required"), Not(MatchRegexp("Next[:,] |No next release"))))
}

// shortenPatches removes the waits of days and hours from staging and production.
func shortenPatches(ctx context.Context) {
	for _, stage := range []string{"staging", "production"} {
		run(ctx, "kubectl patch rolloutpolicy "+stage+
			` --type merge -p '{"spec": {"target": {"follow": {"minAge": "2s"}}, "canaries": {"soakDuration": "1s"}}}'`)
	}
}

// cancelAndRestart starts the minor upgrade, and cancels it between the control plane and the worker of its canary. A patch policy
// could then take that worker for one that only lacks a patch of v1.36.
func cancelAndRestart(ctx context.Context, startUpgrade example) {
	page := readPage("tasks/minor-upgrade.md", "Cancel and restart")
	start := time.Now()
	onlyControlPlane := Equal(map[string]int{sandbox.Canary: sandbox.MachinesPerCluster - 1})
	lastNode, err := fleet.Node(sandbox.PathOf(sandbox.Canary), sandbox.Canary+"-cp-2")
	Expect(err).NotTo(HaveOccurred())
	finish := make(chan struct{})
	Expect(fleet.World.Sim().Script(lastNode, k8sd.Done(0).Until(finish))).To(Succeed())
	startUpgrade.run(ctx)
	Eventually(ctx, refreshesSince).WithArguments(start).Should(onlyControlPlane)

	By("canceling")
	page.next("windlass cancel").run(ctx)
	Eventually(ctx, output).WithArguments("kubectl get clusterupgrades -l fleet.windlass.dev/policy=minor-1-36 -o jsonpath={..spec.intent}").
		ShouldNot(ContainSubstring("Run"))
	close(finish)
	Eventually(ctx, output).WithArguments("windlass status").Should(And(
		HavePrefix("1 action required"), ContainSubstring("MinorUpgradeUnfinished"), ContainSubstring("windlass restart minor-1-36")))
	Consistently(ctx, refreshesSince, 5*time.Second).WithArguments(start).Should(onlyControlPlane)
	Expect(run(ctx, "kubectl get rollouts -o jsonpath={.items[*].spec.policy.name}")).To(Equal("minor-1-36"))

	By("restarting")
	page.next("windlass restart").run(ctx)
}
