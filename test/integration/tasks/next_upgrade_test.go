// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package tasks_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

func findTheNextUpgrade(ctx SpecContext) {
	page := readPage("tasks/application-teams.md", "Look it up")
	start := time.Now()
	opens := start.Add(3 * time.Hour).Truncate(time.Minute)
	Expect(fleet.WritePolicy(sandbox.Times{Soak: time.Minute, MachineTimeout: 15 * time.Minute, LateWindow: opens})).To(Succeed())
	const annotations = "kubectl get clusters.cluster.x-k8s.io ap-1 -n shop --context mgmt-ap -o jsonpath='{.metadata.annotations}'"

	By("publishing a patch that waits for minAge")
	resetCatalog(ctx, "v1.35.10")
	run(ctx, "sed -i 's/minAge: 2s/minAge: 1h/' policy.yaml")
	run(ctx, "kubectl apply -f policy.yaml")
	page.next("kubectl describe").await(ctx)
	page.next("windlass explain").await(ctx)
	Expect(run(ctx, annotations)).To(ContainSubstring(opens.UTC().Format(time.RFC3339)))
	expectForecast(ctx, "ap-1", opens)
	expectForecast(ctx, "eu-1", start.Add(time.Hour))
	Expect(run(ctx, "windlass status patches")).To(MatchRegexp(`mgmt-ap/shop/ap-1 .* v1.35.10 (at|on) `))
	Eventually(ctx, output).WithArguments("kubectl get events").Should(MatchRegexp(`UpgradeAnnounced .* v1.35.10 is expected on .* JST in mgmt-ap/shop/ap-1`))

	By("deleting the policy")
	run(ctx, "kubectl delete rolloutpolicy patches")
	Eventually(ctx, output).WithArguments(annotations).ShouldNot(ContainSubstring("next-upgrade"))
	Expect(refreshesSince(start)).To(BeEmpty())
}
