// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package clusterapi_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	apitypes "k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	// withoutManagedFields is a patch that leaves an object as a restore from a backup does.
	withoutManagedFields = `{"metadata":{"managedFields":[{}]}}`
	pausesDenied         = "pools must not be paused"
)

// denyPauses keeps everybody from pausing the pool of a cluster. It and allow return when the API server has noticed.
func denyPauses(ctx context.Context, name string) (allow func()) {
	GinkgoHelper()
	kind := registrationv1.SchemeGroupVersion.WithKind
	rule := createFrom(ctx, stack.Client, kind("ValidatingAdmissionPolicy"), "", name, fmt.Sprintf(`spec:
  matchConstraints:
    resourceRules: [{apiGroups: [cluster.x-k8s.io], apiVersions: ["*"], operations: [UPDATE], resources: [machinedeployments], resourceNames: [%s-md]}]
  validations: [{expression: "!object.metadata.?annotations[?'%s'].hasValue()", message: %s}]`, name, capi.PausedAnnotation, pausesDenied))
	binding := createFrom(ctx, stack.Client, kind("ValidatingAdmissionPolicyBinding"), "", name, "spec: {validationActions: [Deny], policyName: "+name+"}")
	pause := func() error {
		change := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:""}}}`, capi.PausedAnnotation)
		return stack.Client.Patch(ctx, capi.Named(poolKind, name, name+"-md"), client.RawPatch(apitypes.MergePatchType, change), client.DryRunAll)
	}
	Eventually(ctx, pause).Should(MatchError(ContainSubstring(pausesDenied)))
	return func() {
		Expect(stack.Client.Delete(ctx, binding)).To(Succeed())
		Expect(stack.Client.Delete(ctx, rule)).To(Succeed())
		Eventually(ctx, pause).Should(Succeed())
	}
}

// expectAnEmptyApplyToRelease tries the command that earlier releases print for the hold on a Cluster, as a dry run.
func expectAnEmptyApplyToRelease(ctx context.Context, name string) {
	GinkgoHelper()
	c := capi.Named(clusterKind, name, name)
	Expect(stack.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(c), client.FieldOwner(fleetv1.HoldFieldManager), client.DryRunAll)).To(Succeed())
	Expect(fmt.Sprint(c.Object["spec"])).To(And(ContainSubstring("machineDeployments"), Not(ContainSubstring(capi.DeferAnnotation))))
}

// releaseHold returns the output of windlass cleanup --hold.
func releaseHold(ctx context.Context, hold string) (string, error) {
	GinkgoHelper()
	cli, err := hub.World.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
	kubeconfig := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(os.WriteFile(kubeconfig, stack.Kubeconfig(), 0o600)).To(Succeed())
	out, err := exec.CommandContext(ctx, cli, "cleanup", "--kubeconfig="+kubeconfig, "--member-context="+member, "--hold="+hold).CombinedOutput()
	return strings.TrimSpace(string(out)), err
}
