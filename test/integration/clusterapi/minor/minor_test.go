// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package minor_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

// These are results of releasesOf.
const (
	original = sandbox.FirstVersion + " " + sandbox.FirstImage
	patched  = "v1.35.5 ubuntu-feb"
	upgraded = "v1.36.2 ubuntu-apr"
	leaving  = " " + sandbox.FirstImage
)

// With this annotation, Cluster API does not finish deleting a worker of the canary, and so does not replace the next one.
const annotateWorkers = "kubectl annotate machines --context mgmt -l " + clusterv1.ClusterNameLabel + "=eu-1," +
	clusterv1.MachineDeploymentNameLabel + " " + clusterv1.PreTerminateDeleteHookAnnotationPrefix + "/test"

var _ = It("holds after a cancellation while a patch passes, and finishes after a restart and one approval", func(ctx SpecContext) {
	forbidReason(ctx, policy.ReasonCanaryIneligible)
	canary, others := releasesOf("eu-1"), releasesOf("eu-2", "us-1", "us-2")
	run(ctx, "kubectl apply -f stages.yaml")
	for _, stage := range []string{"staging", "production"} { // Beside other suites, a machine can take minutes.
		run(ctx, "kubectl patch rolloutpolicy "+stage+
			` --type merge -p '{"spec": {"canaries": {"soakDuration": "1s"}, "upgrade": {"machine": {"timeout": "10m"}}}}'`)
	}

	By("applying the unedited draft")
	run(ctx, "windlass catalog add images v1.36.2 --value image=ubuntu-apr")
	run(ctx, annotateWorkers+"=")
	run(ctx, "windlass policy new --minor v1.36 > minor.yaml")
	run(ctx, "kubectl apply -f minor.yaml")
	Eventually(ctx, canary).Should(ConsistOf(upgraded, upgraded, leaving, original))
	Expect(status(ctx)).To(HavePrefix("No action required"))

	By("canceling between the two workers of the canary")
	run(ctx, `windlass cancel minor-1-36 --reason "an operator breaks"`)
	Eventually(ctx, run).WithArguments("kubectl get machinedeployments --context mgmt -o jsonpath={..annotations} -l " +
		clusterv1.ClusterNameLabel + "=eu-1").Should(ContainSubstring(capi.PausedAnnotation))
	run(ctx, annotateWorkers+"-")
	unfinished := ConsistOf(upgraded, upgraded, original)
	asksForRestart := And(HavePrefix("1 action required"), ContainSubstring("eu-1"), ContainSubstring("windlass restart minor-1-36"))
	Eventually(ctx, canary).Should(unfinished)
	Eventually(ctx, status).Should(asksForRestart)

	By("patching the other clusters meanwhile")
	run(ctx, "windlass catalog add images v1.35.5 --value image=ubuntu-feb")
	Eventually(ctx, func(g Gomega) {
		Expect(canary(ctx)).To(unfinished)
		g.Expect(others(ctx)).To(HaveEach(patched))
	}).Should(Succeed())
	Expect(status(ctx)).To(asksForRestart)

	By("restarting")
	run(ctx, `windlass restart minor-1-36 --reason "the operator is fixed"`)
	Eventually(ctx, details).Should(MatchRegexp(`^No action required.* ROLLOUT minor-1-36-\w+: .*Soaking: wave canaries`))
	Expect(canary(ctx)).To(ConsistOf(upgraded, upgraded, upgraded))
	run(ctx, `windlass promote minor-1-36 --reason "seen enough"`)
	Eventually(ctx, status).Should(And(HavePrefix("1 action required"), ContainSubstring(policy.ReasonAwaitingApproval)))
	Expect(others(ctx)).To(HaveEach(patched))

	By("approving all waves at once")
	run(ctx, `windlass approve minor-1-36 --all --reason "staging works" --context approver`)
	Eventually(ctx, details).Should(MatchRegexp(`^No action required.*Soaking: wave production-canaries`))
	Expect(releasesOf("us-1")(ctx)).To(HaveEach(upgraded))
	Expect(releasesOf("eu-2", "us-2")(ctx)).To(HaveEach(patched))
	run(ctx, `windlass promote minor-1-36 --reason "seen enough"`)
	run(ctx, "windlass watch minor-1-36 --until-done")
	Expect(releasesOf("eu-1", "eu-2", "us-1", "us-2")(ctx)).To(And(HaveLen(sandbox.ReplacedMachines), HaveEach(upgraded)))
	Expect(status(ctx)).To(HavePrefix("No action required"))
}, SpecTimeout(20*time.Minute))
