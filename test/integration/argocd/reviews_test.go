// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"context"
	"encoding/json"
	"path"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/argocd"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/gitea"
	"github.com/windlass-dev/windlass/test/gitserver"
)

// hubRead is how long a state of a proposal must last for the hub to have read the repository again.
const hubRead = time.Minute + quiet

// reviewed is a cluster in a repository whose main branch changes only through approved pull requests. All of them share it.
type reviewed struct {
	*cluster

	repository *gitea.Repository
}

// withLateCommits has the commits that arrive long after their push, or never.
func withLateCommits() {
	pioneer := &reviewed{cluster: newCluster(capistack.ClusterSpec{Name: "pioneer", Workers: 1})}
	settler := &reviewed{cluster: newCluster(capistack.ClusterSpec{Name: "settler"})}
	unwanted := &reviewed{cluster: newCluster(capistack.ClusterSpec{Name: "unwanted"})}
	hasty := &reviewed{cluster: newCluster(capistack.ClusterSpec{Name: "hasty", Workers: 1})}
	rushed := &reviewed{cluster: newCluster(capistack.ClusterSpec{Name: "rushed", ClusterClass: true, Workers: 1})}
	windowed := newCluster(capistack.ClusterSpec{Name: "windowed"})

	BeforeAll(func(ctx SpecContext) {
		windowed.createWithAProject(ctx)
		hasty.project = hasty.Name
		Expect(argo.SetProject(ctx, hasty.project, "")).To(Succeed())
		hubAccess := createInGitea(ctx, pioneer, settler, unwanted, hasty, rushed)
		for _, c := range []*cluster{pioneer.cluster, settler.cluster, unwanted.cluster, hasty.cluster, rushed.cluster, windowed} {
			Eventually(ctx, c.application).Should(HaveField("Sync.Status", "Synced"), c.Name)
			Expect(stack.Await(ctx, c.ClusterSpec)).To(Succeed())
		}
		for _, c := range []*reviewed{pioneer, unwanted, hasty, rushed} {
			Expect(hub.AddRepository(ctx, c.Name, hubAccess, "clusters/${cluster.name}", map[string]string{"name": c.Name})).To(Succeed())
		}
		pioneer.edit(ctx, &fleetv1.ClusterRepository{}, `{"pushBranch":"windlass",
			"clusters":{"matchLabels":null,"matchExpressions":[{"key":"name","operator":"In","values":["pioneer","settler"]}]}}`)
		hasty.edit(ctx, &fleetv1.ClusterRepository{}, `{"pushBranch":"windlass"}`)
		rushed.edit(ctx, &fleetv1.ClusterRepository{}, `{"pushBranch":"windlass"}`)
		windowed.addRepository(ctx)
		register(ctx, "--guard-versions")
	}, NodeTimeout(20*time.Minute))

	It("is upgraded by squashed pull requests, and by no commit that was rejected or taken back", func(ctx SpecContext) {
		inOrder := func(ctx context.Context) { pioneer.isMergedBefore(ctx, settler) }
		together(ctx, inOrder, unwanted.isRejected, hasty.isMergedDuringAFreeze, rushed.isMergedDuringAFreeze, windowed.missesItsSyncWindow)
	}, SpecTimeout(25*time.Minute))
}

// createInGitea returns the credential of the hub.
func createInGitea(ctx context.Context, clusters ...*reviewed) gitserver.Endpoint {
	GinkgoHelper()
	const name = "clusters"
	files := map[string]string{}
	for _, c := range clusters {
		files[c.file()] = c.manifest()
	}
	forge := gitea.Start(ctx, GinkgoTB())
	repository, reader := forge.AddReviewedRepository(name, files), forge.HTTPS(name, gitea.Read)
	Expect(argo.AddRepository(ctx, reader)).To(Succeed())
	for _, c := range clusters {
		c.repository = repository
		createNamespace(ctx, c.Name)
		app := argocd.Application{Name: c.Name, Project: c.project, RepoURL: reader.URL, Path: path.Dir(c.file()), Settings: healsForEver}
		if c.ClusterClass {
			app.Settings = healsServerSide
		}
		Expect(argo.AddApplication(ctx, app)).To(Succeed())
	}
	return forge.HTTPS(name, gitea.Write)
}

func (c *reviewed) file() string { return "clusters/" + c.Name + "/cluster.yaml" }

// branches returns the proposal branches of the hub for this cluster.
func (c *reviewed) branches() []string { return c.repository.Branches("windlass/" + c.path() + "/") }

// awaitProposal returns the branch that awaits a merge, and its new pull request.
func (c *reviewed) awaitProposal(ctx context.Context) (string, *gitea.PullRequest) {
	GinkgoHelper()
	c.awaitReason(ctx, policy.ReasonWaitingForMerge)
	Eventually(ctx, c.branches).Should(ConsistOf(ContainSubstring("/" + after + "-")))
	branch := c.branches()[0]
	Expect(windlass(ctx, "explain", c.Name)).To(ContainSubstring(branch))
	Expect(c.pausedPools(ctx)).To(BeEmpty())
	Expect(c.kubelets(ctx)).To(HaveEach(before))
	return branch, c.repository.Open(branch)
}

func (c *cluster) awaitReason(ctx context.Context, reason string) {
	GinkgoHelper()
	Eventually(ctx, c.upgrades).Should(ConsistOf(ContainSubstring(" "+reason+": ")), c.Name)
}

// awaitMergedSuccess also requires that the merge has changed only the versions, and that no branch is left.
func (c *reviewed) awaitMergedSuccess(ctx context.Context) {
	GinkgoHelper()
	c.awaitSuccess(ctx, after)
	Expect(c.repository.Read(c.file())).To(Equal(strings.ReplaceAll(c.manifest(), before, after)))
	Expect(c.branches()).To(BeEmpty())
}

// isMergedBefore upgrades a canary and a further cluster.
func (c *reviewed) isMergedBefore(ctx context.Context, next *reviewed) {
	c.follow(ctx, fleetv1.ListedVersion{Version: after}, next.path())
	branch, request := c.awaitProposal(ctx)
	proposed := c.repository.Tip(branch)
	Expect(proposed.Message).To(And(ContainSubstring(c.path()), ContainSubstring(before), ContainSubstring(after)))
	Expect(windlass(ctx, "status", c.Name)).To(And(HavePrefix("No action required"), ContainSubstring(branch)))
	request.Approve()

	c.repository.Add(map[string]string{path.Dir(c.file()) + "/README.md": "The canary.\n"})
	Consistently(ctx, func() gitea.Commit { return c.repository.Tip(branch) }).WithTimeout(hubRead).WithPolling(5 * time.Second).Should(Equal(proposed))
	Eventually(ctx, request.Status).Should(HaveField("Mergeable", true))
	Expect(request.Status().Approved).To(BeTrue())
	Expect(next.branches()).To(BeEmpty())
	request.Squash()
	c.awaitMergedSuccess(ctx)

	_, request = next.awaitProposal(ctx)
	request.Approve()
	request.Squash()
	next.awaitMergedSuccess(ctx)
}

// isRejected starts without pushBranch. Reviewers then close its pull request, and later delete the branch.
func (c *reviewed) isRejected(ctx context.Context) {
	machines := must(c.kubelets(ctx))
	c.follow(ctx, fleetv1.ListedVersion{Version: after})
	Eventually(ctx, c.upgrades).Should(ConsistOf(And(ContainSubstring(policy.ReasonPushRejected), ContainSubstring("protected branch"))))
	c.awaitAction(ctx, ContainSubstring("pushBranch"))

	c.edit(ctx, &fleetv1.ClusterRepository{}, `{"pushBranch":"windlass"}`)
	branch, request := c.awaitProposal(ctx)
	request.Close()
	c.edit(ctx, &fleetv1.ClusterRepository{}, `{"reviewTimeout":"1s"}`)
	c.awaitReason(ctx, policy.ReasonReviewTimedOut)
	c.awaitAction(ctx, ContainSubstring(branch))
	Expect(c.branches()).To(ConsistOf(branch))

	c.repository.DeleteBranch(branch)
	Eventually(ctx, c.upgrades).Should(ConsistOf(HavePrefix("Deferred " + policy.ReasonProposalDeleted)))
	c.awaitAction(ctx, ContainSubstring("retry"))
	Consistently(ctx, c.branches).Should(BeEmpty())

	c.edit(ctx, &fleetv1.ClusterRepository{}, `{"reviewTimeout":null}`)
	windlass(ctx, "retry", c.Name, c.Name, "--reason=test", "--timeout=5m")
	again, request := c.awaitProposal(ctx)
	Expect(again).NotTo(Equal(branch))

	windlass(ctx, "cancel", c.Name, "--reason=test", "--timeout=5m")
	Eventually(ctx, c.branches).Should(BeEmpty())
	Eventually(ctx, request.Status).Should(And(HaveField("State", "closed"), HaveField("Merged", false)))
	Expect(c.kubelets(ctx)).To(Equal(machines))
	Expect(c.repository.Read(c.file())).To(Equal(c.manifest()))
}

// isMergedDuringAFreeze gets a new control plane, but keeps its worker until the thaw.
func (c *reviewed) isMergedDuringAFreeze(ctx context.Context) {
	c.follow(ctx, fleetv1.ListedVersion{Version: after})
	branch, request := c.awaitProposal(ctx)
	request.Approve()
	resumeSync := c.delaySync(ctx)
	c.freeze(ctx)
	Eventually(ctx, c.freezeStatus).Should(ContainSubstring(branch))
	Consistently(ctx, c.branches).Should(ConsistOf(branch))

	request.Squash()
	c.awaitReason(ctx, policy.ReasonUnexpectedMerge)
	c.awaitAction(ctx, ContainSubstring("merge"))
	resumeSync()
	held := And(HaveKeyWithValue(ContainSubstring("-md-"), before), ConsistOf(after, before))
	Eventually(ctx, c.kubelets).Should(held)
	Consistently(ctx, c.kubelets).WithTimeout(2 * quiet).Should(held)

	windlass(ctx, "thaw", c.Name, "--reason=test", "--timeout=5m")
	c.awaitMergedSuccess(ctx)
}

// delaySync lets the hub see a merge before Argo CD applies it. Otherwise a pool without a ClusterClass gets the version at once,
// and one new machine despite its hold. With a ClusterClass, the pool waits for the control plane in either order.
func (c *reviewed) delaySync(ctx context.Context) (resume func()) {
	GinkgoHelper()
	if c.ClusterClass {
		return func() {}
	}
	Expect(argo.SetProject(ctx, c.project, closedWindow)).To(Succeed())
	return func() {
		GinkgoHelper()
		Eventually(ctx, c.pausedPools).Should(HaveLen(int(c.Workers)))
		Expect(argo.SetProject(ctx, c.project, "")).To(Succeed())
	}
}

func (c *cluster) freezeStatus(ctx context.Context) (string, error) {
	var freeze fleetv1.Freeze
	err := hub.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: c.Name}, &freeze)
	return string(must(json.Marshal(freeze.Status))), err
}
