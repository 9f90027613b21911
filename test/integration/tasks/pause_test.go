// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
	"github.com/windlass-dev/windlass/test/k8sd"
)

func pauseEverything(ctx SpecContext) {
	page := readPage("tasks/pause-or-exempt.md", "Pause everything")
	const version = "v1.35.8"
	start := time.Now()

	By("waiting until the first machine of the canary is being refreshed")
	frozen := make(chan struct{})
	for _, machine := range []string{"eu-1-cp-0", "eu-1-cp-1", "eu-1-cp-2"} {
		node, err := fleet.Node(sandbox.PathOf("eu-1"), machine)
		Expect(err).NotTo(HaveOccurred())
		Expect(fleet.World.Sim().Script(node, k8sd.Done(0).Until(frozen))).To(Succeed())
	}
	startSmallRollout(ctx, "paused", version, time.Second)
	oneMachine := Equal(map[string]int{"eu-1": 1})
	Eventually(ctx, refreshesSince).WithArguments(start).Should(oneMachine)

	By("freezing: that machine finishes, and no other starts")
	freeze := generatedName.FindString(page.next("windlass freeze").run(ctx))
	close(frozen)
	page.next("windlass status").await(ctx)
	awaitStatus(ctx, "eu-1 Deferred 1 of 4 machines upgraded")
	Consistently(ctx, refreshesSince, 10*time.Second, time.Second).WithArguments(start).Should(oneMachine)

	By("continuing")
	thaw := page.next("windlass thaw")
	thaw.command = generatedName.ReplaceAllString(thaw.command, freeze)
	thaw.run(ctx)
	run(ctx, "windlass watch paused --until-done")
	Expect(fleet.Running(version)).To(Equal(smallFleet))
	Expect(refreshesSince(start)).To(Equal(oneUpgradeOf(smallFleet...)))
}
