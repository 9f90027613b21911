// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/capistack"
)

// The settings of the Applications. That of ignoresTheVersion follows "Upgrade without commits" in docs/reference/gitops.md.
const (
	retryOnce         = `retry: {limit: 1, backoff: {duration: 1s}}`
	syncsCommits      = `syncPolicy: {automated: {}, ` + retryOnce + `}`
	healsServerSide   = `syncPolicy: {automated: {prune: true, selfHeal: true}, syncOptions: [ServerSideApply=true], ` + retryOnce + `}`
	healsForEver      = `syncPolicy: {automated: {prune: true, selfHeal: true}, retry: {limit: -1, backoff: {duration: 2s, maxDuration: 5s}}}`
	ignoresTheVersion = `ignoreDifferences:
- {group: cluster.x-k8s.io, kind: Cluster, jsonPointers: [/spec/topology/version, /spec/topology/classRef]}
syncPolicy: {automated: {selfHeal: true}, syncOptions: [RespectIgnoreDifferences=true, ServerSideApply=true]}`
)

// The order is fixed, because the draft of the first container would include the clusters of the second, and the last one
// stops the hub.
var _ = Describe("A fleet", Ordered, ContinueOnFailure, func() {
	Context("with other writers", withOtherWriters)
	Context("with reviews and sync windows", withLateCommits)
	Context("with an unmarked repository", withAnUnmarkedRepository)
	Context("from its registration to the loss of its hub", withANewRegistration)
})

func withOtherWriters() {
	// These have a ClusterRepository.
	frozen := newCluster(capistack.ClusterSpec{Name: "frozen", ClusterClass: true, Workers: 1, MoreWorkers: 1})
	imaged := newCluster(capistack.ClusterSpec{Name: "imaged", Workers: 1, Image: "jan"})
	// Argo CD applies these too, but they have none.
	classy := newCluster(capistack.ClusterSpec{Name: "classy", ClusterClass: true, Workers: 1})
	ignoring := newCluster(capistack.ClusterSpec{Name: "ignoring", ClusterClass: true})
	healed := newCluster(capistack.ClusterSpec{Name: "healed", Workers: 1})
	polled := newCluster(capistack.ClusterSpec{Name: "polled", Workers: 1})
	// Their owners apply these.
	manual := newCluster(capistack.ClusterSpec{Name: "manual", Workers: 1})
	charted := newCluster(capistack.ClusterSpec{Name: "charted", Workers: 1})

	byKubectl := writer{manual, "kubectl", manual.kubectlApply}
	byHelm := writer{charted, "(?i)helm", charted.helmAddWorker}
	byArgoCD := writer{polled, "(?i)argo ?cd", polled.syncReadme}

	BeforeAll(func(ctx SpecContext) {
		applications := map[*cluster]string{
			frozen: healsServerSide, imaged: healsForEver, classy: healsServerSide, ignoring: ignoresTheVersion, healed: healsForEver, polled: syncsCommits,
		}
		for c, settings := range applications {
			c.createWithArgoCD(ctx, settings)
		}
		createNamespace(ctx, manual.Name)
		Expect(manual.kubectlApply(ctx)).To(Succeed())
		createNamespace(ctx, charted.Name)
		charted.helmInstall(ctx)
		for c := range applications {
			c.awaitSync(ctx)
		}
		for _, c := range []*cluster{frozen, imaged, classy, ignoring, healed, polled, manual, charted} {
			Expect(stack.Await(ctx, c.ClusterSpec)).To(Succeed())
		}
		frozen.addRepository(ctx)
		imaged.addRepository(ctx)
		register(ctx)
	}, NodeTimeout(20*time.Minute))

	It("gets a draft without the clusters whose upgrades Argo CD would undo", func(ctx SpecContext) {
		Eventually(ctx, plannedByADraft).WithPolling(5 * time.Second).WithTimeout(3 * time.Minute).Should(
			ConsistOf(frozen.path(), imaged.path(), ignoring.path(), manual.path(), charted.path()))
	}, SpecTimeout(10*time.Minute))

	It("is upgraded by commits and directly, and gets no downgrade past the guard but an action without it", func(ctx SpecContext) {
		originalFiles := func(ctx context.Context) {
			together(ctx, byKubectl.isStoppedByTheGuard, byHelm.isStoppedByTheGuard, byArgoCD.isStoppedByTheGuard)
			register(ctx, "--guard-versions=false")
			together(ctx, byKubectl.isReported, byHelm.isReported, byArgoCD.isReported, healed.healsADirectUpgrade)
		}
		together(ctx, frozen.freezeBetweenTwoPools, imaged.rollBackAnImage, classy.failsItsSyncs, ignoring.keepsADirectUpgrade, originalFiles)
	}, SpecTimeout(25*time.Minute))
}

// plannedByADraft returns the clusters in the schedule that windlass plan prints for the output of windlass policy new.
func plannedByADraft(ctx context.Context) (paths []string) {
	GinkgoHelper()
	draft := filepath.Join(hub.World.Dir(), "draft.yaml")
	Expect(os.WriteFile(draft, must(windlassCommand(ctx, "policy", "new", "--version="+after).Output()), 0o600)).To(Succeed())
	for _, row := range regexp.MustCompile(`\d+ (\S+) cp 1`).FindAllStringSubmatch(windlass(ctx, "plan", "--filename="+draft), -1) {
		paths = append(paths, row[1])
	}
	return paths
}
