// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gitea_test

import (
	"context"
	"net/http"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/test/gitea"
	"github.com/windlass-dev/windlass/test/gitserver"
)

// proposer has the methods that the hub uses with pushBranch.
type proposer interface {
	git.Branch
	Tips(prefix string) map[string]string
	Propose(ctx context.Context, branch, tip string, c git.Commit) (string, error)
	Delete(ctx context.Context, branch, tip string) error
}

func beRefused(pattern string) OmegaMatcher {
	return And(BeAssignableToTypeOf(&git.RefusedError{}), MatchError(MatchRegexp(pattern)))
}

var _ = Describe("Gitea", Ordered, func() {
	var g *gitea.Server
	BeforeAll(func(ctx SpecContext) { g = gitea.Start(ctx, GinkgoTB()) })

	DescribeTable("accepts only a signed commit of an exempt credential, and explains each refusal", func(ctx SpecContext, scheme string) {
		repository := "/repos/" + gitea.Account + "/" + scheme
		g.API(http.MethodPost, "/user/repos", `{"name":"`+scheme+`","private":true,"auto_init":true,"readme":"Default","default_branch":"main"}`)
		g.API(http.MethodPost, repository+"/branch_protections", `{"rule_name":"main","require_signed_commits":true}`)
		endpoint := g.HTTPS
		if scheme == "ssh" {
			endpoint = g.SSH
		}
		reader, writer := endpoint(scheme, gitea.Read), endpoint(scheme, gitea.Write)
		signer := writer.With("signingKey", g.AddSigningKey())
		branch := git.Open(writer.URL, "main", gitserver.Rules())
		push := func(as gitserver.Endpoint) (string, error) {
			Expect(branch.Fetch(ctx, as.Secret)).NotTo(BeEmpty())
			Expect(branch.CheckPush(ctx)).To(Succeed())
			return branch.Push(ctx, git.Commit{
				Files: []git.File{{Path: "README.md", Data: []byte("new")}}, Message: "Upgrade\n\nWindlass-Upgrade: 1", Name: gitea.Account, Email: gitea.Email, Time: time.Now(),
			})
		}

		By("naming a repository that does not exist")
		misspelled := git.Open(strings.Replace(writer.URL, ".git", "x.git", 1), "main", gitserver.Rules())
		Expect(misspelled.Fetch(ctx, writer.Secret)).Error().To(beRefused("the server reports: .*(not found|Cannot find repository)"))

		By("using a read-only credential")
		base := must(branch.Fetch(ctx, reader.Secret))
		Expect(branch.CheckPush(ctx)).To(beRefused("can fetch, but not push: .*(403|not authorized to write)"))

		By("pushing to the protected branch")
		Expect(push(signer)).Error().To(beRefused("Not allowed to push to protected branch"))
		g.API(http.MethodPatch, repository+"/branch_protections/main",
			`{"enable_push":true,"enable_push_whitelist":true,"push_whitelist_deploy_keys":true,"push_whitelist_usernames":["`+gitea.Account+`"]}`)
		Expect(push(writer)).Error().To(beRefused("unverified commit"))
		hash := must(push(signer))
		Expect(g.API(http.MethodGet, repository+"/git/commits/"+hash, "")).To(And(ContainSubstring(`"verified":true`), ContainSubstring(`author `+gitea.Account+` `)))
		Expect(g.API(http.MethodGet, repository+"/raw/README.md", "")).To(Equal("new"))

		By("finding the signed commit after a restart")
		branch = git.Open(writer.URL, "main", gitserver.Rules())
		Expect(branch.Fetch(ctx, reader.Secret)).To(Equal(hash))
		Expect(branch.Find(ctx, base, "Windlass-Upgrade: 1")).To(Equal(hash))
	}, Entry("over HTTPS", "https"), Entry("over SSH", "ssh"))

	DescribeTable("accepts the proposals of a credential that may not push to the main branch", func(ctx SpecContext, scheme string) {
		const name, other = "windlass/mgmt/shop/eu-1/v1.36.7-0a1b2c", "windlass/mgmt/shop/eu-2/v1.36.7-3d4e5f"
		repository := g.AddReviewedRepository("reviewed-"+scheme, map[string]string{"values.yaml": "old"})
		endpoint := g.HTTPS
		if scheme == "ssh" {
			endpoint = g.SSH
		}
		hub := endpoint("reviewed-"+scheme, gitea.Write).With("signingKey", g.AddSigningKey())
		branch := git.Open(hub.URL, "main", gitserver.Rules()).(proposer)
		change := func(content string) git.Commit {
			return git.Commit{Files: []git.File{{Path: "values.yaml", Data: []byte(content)}}, Message: "Upgrade", Email: gitea.Email, Time: time.Now()}
		}
		base := must(branch.Fetch(ctx, hub.Secret))
		Expect(branch.CheckPush(ctx)).To(Succeed())
		Expect(branch.Push(ctx, change("new"))).Error().To(beRefused("Not allowed to push to protected branch"))

		By("proposing below an existing branch")
		blocking := must(branch.Propose(ctx, "windlass", "", change("blocking")))
		Expect(branch.Propose(ctx, name, "", change("new"))).Error().To(beRefused("the existing branch windlass prevents"))
		Expect(branch.Delete(ctx, "windlass", blocking)).To(Succeed())

		By("replacing a signed proposal, which dismisses its approval")
		first := must(branch.Propose(ctx, name, "", change("first")))
		Expect(g.API(http.MethodGet, "/repos/"+gitea.Account+"/reviewed-"+scheme+"/git/commits/"+first, "")).To(ContainSubstring(`"verified":true`))
		request := repository.Open(name)
		Eventually(ctx, request.TrySquash).Should(MatchError(ContainSubstring("approvals")))
		request.Approve()
		Expect(request.Status().Approved).To(BeTrue())
		Expect(branch.Propose(ctx, name, base, change("new"))).Error().To(MatchError(git.ErrMoved))
		second := must(branch.Propose(ctx, name, first, change("new")))
		Eventually(ctx, request.Status).Should(And(HaveField("State", "open"), HaveField("Approved", false)))

		By("deleting a proposal, which closes its pull request")
		withdrawn := must(branch.Propose(ctx, other, "", change("other")))
		obsolete := repository.Open(other)
		Expect(branch.Fetch(ctx, hub.Secret)).To(Equal(base))
		Expect(branch.Tips("windlass")).To(Equal(map[string]string{name: second, other: withdrawn}))
		Expect(branch.Delete(ctx, other, second)).To(MatchError(git.ErrMoved))
		Expect(branch.Delete(ctx, other, withdrawn)).To(Succeed())
		Eventually(ctx, obsolete.Status).Should(And(HaveField("State", "closed"), HaveField("Merged", false)))

		By("fetching a squashed merge")
		request.Approve()
		request.Squash()
		Expect(branch.Fetch(ctx, hub.Secret)).To(Equal(repository.Tip("main").Hash))
		Expect(branch.Read("values.yaml")).To(Equal(change("new").Files))
		Expect(branch.Tips("windlass")).To(BeEmpty())
		Expect(branch.Delete(ctx, name, second)).To(Succeed())
	}, Entry("over HTTPS", "https"), Entry("over SSH", "ssh"))
})
