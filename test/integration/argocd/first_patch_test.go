// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"context"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/argocd"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/gitserver"
)

// withAnUnmarkedRepository follows the commands at the start of the GitOps guide. The cluster has no node image, and so needs no catalog.
func withAnUnmarkedRepository() {
	c := newCluster(capistack.ClusterSpec{Name: "connected", Workers: 1})

	BeforeAll(func(ctx SpecContext) {
		_, _ = tryWindlass(ctx, memberArgs("unregister", member, "--force")...) // It is not registered if only this container runs.
		createNamespace(ctx, c.Name)
		c.git = gitserver.Start(GinkgoTB(), map[string]string{file: regexp.MustCompile(` # windlass: .*`).ReplaceAllString(c.manifest(), "")})
		Expect(argo.AddRepository(ctx, c.git.HTTPS)).To(Succeed())
		Expect(argo.AddApplication(ctx, argocd.Application{Name: c.Name, RepoURL: c.git.HTTPS.URL, Path: path.Dir(file), Settings: syncsCommits})).To(Succeed())
		c.awaitSync(ctx)
		Expect(stack.Await(ctx, c.ClusterSpec)).To(Succeed())
	}, NodeTimeout(20*time.Minute))

	It("gets its first patch without an edit by hand", func(ctx SpecContext) {
		dir := GinkgoT().TempDir()
		clone, repository, policy := filepath.Join(dir, "clone"), filepath.Join(dir, "repository.yaml"), filepath.Join(dir, "policy.yaml")
		runGit(ctx, dir, "clone", c.git.Dir, clone)
		runGit(ctx, clone, "remote", "set-url", "origin", c.git.HTTPS.URL)
		runGit(ctx, clone, "remote", "set-url", "--push", "origin", c.git.Dir)
		var keys []string
		for key, value := range c.git.HTTPS.Secret {
			Expect(os.WriteFile(filepath.Join(dir, key), value, 0o600)).To(Succeed())
			keys = append(keys, key+"="+filepath.Join(dir, key))
		}
		onHub := "--kubeconfig=" + kubeconfig(hub.Server)

		inMember(ctx, "register", member, "--preset=patches", "--namespaces="+c.Name, "--gitops-namespaces="+argocd.Namespace,
			"--member-server="+stack.Config.Host, noWorkloadAccess, "--timeout=5m")
		Eventually(ctx, inventory).Should(ConsistOf(c.Name))
		save(ctx, repository, memberArgs("repository", "new", "--checkout="+clone, "--secret-from-file="+strings.Join(keys, ","))...)
		runGit(ctx, clone, "commit", "--all", "--message=Mark the versions")
		runGit(ctx, clone, "push")
		Expect(kubectl(ctx, "", "apply", "--filename="+repository, onHub)).Error().NotTo(HaveOccurred())
		save(ctx, policy, "policy", "new", c.Name, "--version="+after)
		Expect(kubectl(ctx, "", "apply", "--filename="+policy, onHub)).Error().NotTo(HaveOccurred())

		c.awaitSuccess(ctx, after)
		Expect(c.git.Read(file)).To(Equal(strings.ReplaceAll(c.manifest(), before, after)))
		Expect(windlass(ctx, "plan", c.Name)).NotTo(ContainSubstring("forbidden"))
		// The draft would select the clusters of the next container.
		Expect(kubectl(ctx, "", "delete", "--filename="+policy, "--filename="+repository, "--wait=false", onHub)).Error().NotTo(HaveOccurred())
	}, SpecTimeout(15*time.Minute))
}

// save writes the standard output of windlass to a file.
func save(ctx context.Context, file string, args ...string) {
	GinkgoHelper()
	command := windlassCommand(ctx, args...)
	command.Stderr = GinkgoWriter
	Expect(os.WriteFile(file, must(command.Output()), 0o600)).To(Succeed())
}

func runGit(ctx context.Context, dir string, args ...string) {
	GinkgoHelper()
	command := exec.CommandContext(ctx, "git", append([]string{"-C", dir, "-c", "user.name=Alex", "-c", "user.email=alex@example.com"}, args...)...)
	command.Env = []string{"PATH=" + os.Getenv("PATH"), "GIT_CONFIG_NOSYSTEM=1"}
	Expect(logged(command)).Error().NotTo(HaveOccurred())
}
