// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package argocd_test

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
)

func withANewRegistration() {
	drafted := &reviewed{cluster: newCluster(capistack.ClusterSpec{Name: "drafted", Workers: 1})}
	doomed := newCluster(capistack.ClusterSpec{Name: "doomed", ClusterClass: true, Workers: 1})

	BeforeAll(func(ctx SpecContext) {
		Expect(hub.World.RunControllerManager(ctx, stack.Server, "namespace-controller")).Error().NotTo(HaveOccurred())
		inMember(ctx, "unregister", member, "--force")
		hubAccess := createInGitea(ctx, drafted)
		createNamespace(ctx, doomed.Name)
		Expect(doomed.kubectlApply(ctx)).To(Succeed())
		Eventually(ctx, drafted.application).Should(HaveField("Sync.Status", "Synced"))
		Expect(stack.Await(ctx, drafted.ClusterSpec)).To(Succeed())
		Expect(stack.Await(ctx, doomed.ClusterSpec)).To(Succeed())
		Expect(hub.AddRepository(ctx, drafted.Name, hubAccess, "clusters/${cluster.name}", map[string]string{"name": drafted.Name})).To(Succeed())
		drafted.edit(ctx, &fleetv1.ClusterRepository{}, `{"pushBranch":"windlass"}`)
		Expect(inMember(ctx, "register", member, "--preset=patches", "--namespaces="+drafted.Name, "--member-server="+stack.Config.Host,
			"--timeout=5m")).To(ContainSubstring("admin kubeconfigs"))
		inMember(ctx, "register", member, noWorkloadAccess, "--timeout=5m")
		Eventually(ctx, inventory).Should(ConsistOf(drafted.Name))
	}, NodeTimeout(20*time.Minute))

	It("gets a pull request from the unedited draft, whose revert the guard refuses", func(ctx SpecContext) {
		draft := filepath.Join(hub.World.Dir(), "unedited.yaml")
		Expect(os.WriteFile(draft, must(windlassCommand(ctx, "policy", "new", "--version="+after).Output()), 0o600)).To(Succeed())
		Expect(kubectl(ctx, "", "apply", "--filename="+draft, "--kubeconfig="+kubeconfig(hub.Server))).Error().NotTo(HaveOccurred())
		branch, request := drafted.awaitProposal(ctx)
		Expect(drafted.repository.Tip(branch).Message).To(ContainSubstring(fleetv1.AllowVersionAnnotation))
		request.Approve()
		request.Squash()
		drafted.awaitMergedSuccess(ctx)
		Eventually(ctx, func() string {
			out, _ := kubectl(ctx, drafted.manifest(), "apply", "--filename=-", "--dry-run=server")
			return out
		}).Should(And(ContainSubstring("Windlass has upgraded this KubeadmControlPlane"), ContainSubstring("Windlass has upgraded this MachineDeployment")))
	}, SpecTimeout(15*time.Minute))

	It("gains a namespace, loses it during an upgrade, and is removed without the hub", func(ctx SpecContext) {
		replaced := inMember(ctx, "register", member, "--namespaces="+doomed.Name, "--timeout=5m")
		Expect(replaced).To(ContainSubstring("removing namespace drafted from the registration. The hub forgets 1 cluster there: drafted."))
		Eventually(ctx, inventory).Should(ConsistOf(doomed.Name))
		inMember(ctx, "register", member, printedFlag(replaced, "--add-namespaces"), "--timeout=5m")
		Eventually(ctx, inventory).Should(ConsistOf(drafted.Name, doomed.Name))
		doomed.losesItsNamespace(ctx)
		Eventually(ctx, inventory).Should(ConsistOf(drafted.Name))
		isRemovedWithoutTheHub(ctx)
	}, SpecTimeout(15*time.Minute))
}

func (c *cluster) losesItsNamespace(ctx context.Context) {
	c.blockDrain(ctx, "md")
	c.follow(ctx, fleetv1.ListedVersion{Version: after})
	Eventually(ctx, c.upgrades).Should(ContainElement(HavePrefix("Progressing")))
	refusal, err := tryWindlass(ctx, memberArgs("register", member, "--namespaces=drafted")...)
	Expect(err).To(HaveOccurred())
	Expect(refusal).To(ContainSubstring("being upgraded"))

	// The contents of a namespace are deleted in any order. If the Cluster went first, the hub would see that and end the upgrade.
	Expect(kubectl(ctx, "", "delete", "rolebindings", "--all", "--namespace="+c.Name)).Error().NotTo(HaveOccurred())
	Eventually(ctx, c.required).Should(ContainElement(ContainSubstring(fleetv1.NamespaceForbiddenReason)))
	Eventually(ctx, c.upgrades).Should(ContainElement(ContainSubstring(policy.ReasonMemberUnreachable)))
	Eventually(ctx, func() (string, error) {
		return kubectl(ctx, "", "get", "workloadclusters", "--namespace="+env.HubNamespace, "--kubeconfig="+kubeconfig(hub.Server),
			`--output=jsonpath={range .items[*]}{.spec.cluster.name}={.status.conditions[?(@.type=="Healthy")].status} {end}`)
	}).Should(Equal("doomed=Unknown drafted=True"))
	Expect(kubectl(ctx, "", "delete", "namespace", c.Name, "--wait=false")).Error().NotTo(HaveOccurred())

	status := windlass(ctx, "status")
	Expect(inMember(ctx, "register", member, printedFlag(status, "--namespaces"), "--timeout=5m")).To(ContainSubstring("the deleted namespace " + c.Name))
	Eventually(ctx, c.upgrades).Should(HaveEach(HavePrefix(string(fleetv1.UpgradeRemoved))))
}

func isRemovedWithoutTheHub(ctx context.Context) {
	registered := func() []string {
		return strings.Fields(must(kubectl(ctx, "", "get", "--all-namespaces", "--selector=fleet.windlass.dev/registration", "--output=name",
			"serviceaccounts,roles,rolebindings,clusterroles,clusterrolebindings,validatingadmissionpolicies,validatingadmissionpolicybindings")))
	}
	own := registered()
	createNamespace(ctx, "tenant")
	inMember(ctx, "register", "tenant", "--preset=patches", "--namespaces=tenant", "--member-server="+stack.Config.Host, "--timeout=5m")
	all := registered()
	hub.KillHub()

	kept := inMember(ctx, "cleanup", "--namespaces=drafted")
	Expect(kept).To(And(ContainSubstring("ServiceAccount"), ContainSubstring("--guard-versions")))
	flag := printedFlag(kept, "--registration")
	Expect(inMember(ctx, "cleanup", flag, "--dry-run")).To(ContainSubstring("Would remove registration " + env.HubNamespace + "/" + member))
	Expect(registered()).To(Equal(all))
	inMember(ctx, "cleanup", flag)
	Expect(registered()).To(Equal(slices.DeleteFunc(all, func(name string) bool { return slices.Contains(own, name) })))
	inMember(ctx, "cleanup", "--registration="+env.HubNamespace+"/tenant")
	Expect(registered()).To(BeEmpty())
}

func memberArgs(args ...string) []string {
	return append(args, "--member-kubeconfig="+kubeconfig(stack.Server))
}

// inMember runs a command that also connects to the management cluster.
func inMember(ctx context.Context, args ...string) string {
	GinkgoHelper()
	return windlass(ctx, memberArgs(args...)...)
}

// printedFlag returns the first flag with a name in the commands of some output.
func printedFlag(output, name string) string {
	GinkgoHelper()
	flag := regexp.MustCompile(name + `=\S+`).FindString(output)
	Expect(flag).NotTo(BeEmpty(), output)
	return flag
}

// inventory returns the names of the clusters that the hub knows.
func inventory(ctx context.Context) (names []string, err error) {
	var list fleetv1.WorkloadClusterList
	err = hub.Hub.List(ctx, &list)
	for _, wc := range list.Items {
		names = append(names, wc.Spec.Cluster.Name)
	}
	return names, err
}
