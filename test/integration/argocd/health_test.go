// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/google/cel-go/cel"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/windlass-dev/windlass/test/argocd"
)

var _ = DescribeTable("The documented health checks of a policy", func(ctx SpecContext, foundFor int, stalled bool, want string) {
	page, err := os.ReadFile("../../../docs/operations/keep-windlass-in-git.md")
	Expect(err).NotTo(HaveOccurred())
	status := "{}"
	if foundFor > 0 {
		kind := "UpToDate"
		if stalled {
			kind = "Stalled"
		}
		status = fmt.Sprintf(`{"actionRequired": {"reason": "CanaryFailed", "message": "halted", "observedGeneration": %d},
			"conditions": [{"type": %q, "status": "True", "message": "see this", "observedGeneration": %[1]d}]}`, foundFor, kind)
	}
	manifest := []byte(`{"apiVersion": "fleet.windlass.dev/v1alpha1", "kind": "RolloutPolicy", "metadata": {"name": "p", "generation": 2}, "status": ` + status + `}`)

	By("running the script in Argo CD")
	programs, err := argocd.FindPrograms(ctx)
	Expect(err).NotTo(HaveOccurred())
	command := exec.CommandContext(ctx, programs.ArgoCD, "admin", "settings", "resource-overrides", "health", "policy.json", "--argocd-cm-path", "cm.yaml")
	command.Dir = GinkgoT().TempDir()
	Expect(os.WriteFile(filepath.Join(command.Dir, "policy.json"), manifest, 0o600)).To(Succeed())
	Expect(os.WriteFile(filepath.Join(command.Dir, "cm.yaml"), regexp.MustCompile("apiVersion: v1\nkind: ConfigMap[^`]+").Find(page), 0o600)).To(Succeed())
	out, err := command.CombinedOutput()
	Expect(string(out)).To(ContainSubstring("STATUS: "+want), "error: %v", err)
	Expect(strings.Contains(string(out), "MESSAGE: see this")).To(Equal(foundFor == 2))

	By("evaluating the expression for Flux")
	object := &unstructured.Unstructured{}
	Expect(object.UnmarshalJSON(manifest)).To(Succeed())
	environment, err := cel.NewEnv()
	Expect(err).NotTo(HaveOccurred())
	parsed, issues := environment.Parse(string(regexp.MustCompile(`\n  failed: (.*)`).FindSubmatch(page)[1]))
	Expect(issues.Err()).NotTo(HaveOccurred())
	program, err := environment.Program(parsed)
	Expect(err).NotTo(HaveOccurred())
	failed, _, err := program.Eval(object.Object)
	Expect(err).NotTo(HaveOccurred())
	Expect(failed.Value()).To(Equal(foundFor == 2))
},
	Entry("pass without a required action", 0, false, "Healthy"),
	Entry("fail with a halt", 2, true, "Degraded"),
	Entry("fail with another action only in the expression for Flux", 2, false, "Healthy"),
	Entry("pass for the sync of a correction", 1, true, "Healthy"),
)
