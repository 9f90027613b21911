// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gitea_test

import (
	"net/http"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/fleet/upgrade"
	"github.com/windlass-dev/windlass/test/gitea"
	"github.com/windlass-dev/windlass/test/gitserver"
)

func beRefused(pattern string) OmegaMatcher {
	return And(BeAssignableToTypeOf(&upgrade.RefusedError{}), MatchError(MatchRegexp(pattern)))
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
		branch := upgrade.OpenBranch(writer.URL, "main", gitserver.Rules())
		push := func(as gitserver.Endpoint) (string, error) {
			Expect(branch.Fetch(ctx, as.Secret)).NotTo(BeEmpty())
			Expect(upgrade.CheckPush(ctx, branch)).To(Succeed())
			return branch.Push(ctx, upgrade.Commit{
				Files: []upgrade.File{{Path: "README.md", Data: []byte("new")}}, Message: "Upgrade\n\nWindlass-Upgrade: 1", Name: gitea.Account, Email: gitea.Email, Time: time.Now(),
			})
		}

		By("naming a repository that does not exist")
		misspelled := upgrade.OpenBranch(strings.Replace(writer.URL, ".git", "x.git", 1), "main", gitserver.Rules())
		Expect(misspelled.Fetch(ctx, writer.Secret)).Error().To(beRefused("the server reports: .*(not found|Cannot find repository)"))

		By("using a read-only credential")
		base := must(branch.Fetch(ctx, reader.Secret))
		Expect(upgrade.CheckPush(ctx, branch)).To(beRefused("can fetch, but not push: .*(403|not authorized to write)"))

		By("pushing to the protected branch")
		Expect(push(signer)).Error().To(beRefused("Not allowed to push to protected branch"))
		g.API(http.MethodPatch, repository+"/branch_protections/main",
			`{"enable_push":true,"enable_push_whitelist":true,"push_whitelist_deploy_keys":true,"push_whitelist_usernames":["`+gitea.Account+`"]}`)
		Expect(push(writer)).Error().To(beRefused("unverified commit"))
		hash := must(push(signer))
		Expect(g.API(http.MethodGet, repository+"/git/commits/"+hash, "")).To(And(ContainSubstring(`"verified":true`), ContainSubstring(`author `+gitea.Account+` `)))
		Expect(g.API(http.MethodGet, repository+"/raw/README.md", "")).To(Equal("new"))

		By("finding the signed commit after a restart")
		branch = upgrade.OpenBranch(writer.URL, "main", gitserver.Rules())
		Expect(branch.Fetch(ctx, reader.Secret)).To(Equal(hash))
		Expect(branch.Find(ctx, base, "Windlass-Upgrade: 1")).To(Equal(hash))
	}, Entry("over HTTPS", "https"), Entry("over SSH", "ssh"))
})
