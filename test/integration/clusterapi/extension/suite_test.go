// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package extension_test upgrades a cluster whose machines the real Cluster API has an extension update in place.
package extension_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/suite"
)

const name, before, good, bad = "eu", "v1.33.4", "v1.33.5", "v1.33.6"

var (
	hub   *fleet.Fleet
	stack *capistack.Stack
)

func TestExtension(t *testing.T) {
	RegisterFailHandler(Fail)
	suite.Run(t, "Cluster API updates machines in place")
}

var _ = BeforeSuite(func() {
	ctrl.SetLogger(GinkgoLogr)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(6 * time.Minute)
	SetDefaultEventuallyPollingInterval(time.Second)
	SetDefaultConsistentlyPollingInterval(time.Second)
	ctx, cancel := context.WithTimeout(context.Background(), time.Hour) // The binaries may have to be built.
	defer cancel()
	var err error
	hub, err = fleet.Start(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return hub.Close() })
	stack, err = capistack.Start(ctx, hub.World, "mgmt", func(c *capistack.Controllers) { c.InPlaceUpdates = true })
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return stack.Close() })
	Expect(stack.Cluster(ctx, capistack.ClusterSpec{Namespace: name, Name: name, Version: before, ControlPlane: 3, Workers: 2})).To(Succeed())
	patchSpec(ctx, stack.Client, &controlplanev1.KubeadmControlPlane{Namespace: name, Name: name + "-cp"},
		`{"rollout":{"strategy":{"rollingUpdate":{"maxSurge":0}}}}`)
	patchSpec(ctx, stack.Client, &clusterv1.MachineDeployment{Namespace: name, Name: name + "-md"},
		`{"rollout":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}`)
	spec := fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true, RollbackPatches: true}
	Expect(hub.Register(ctx, stack.Server, spec, nil)).To(Succeed())
	Expect(hub.StartHub()).To(Succeed())
})

var _ = It("patches the existing machines within their windows, and quotes an update that hangs or fails", func(ctx SpecContext) {
	e, original := startExtension(ctx), kubelets(ctx)
	e.set(hang)
	const onHub = "{apiVersion: fleet.windlass.dev/v1alpha1, metadata: {name: eu, namespace: " + env.HubNamespace + "}, kind: "
	calendar := create(ctx, hub.Hub, onHub+`MaintenanceCalendar, spec: {windows: [{schedule: "0 0 * * *", duration: 24h}]}}`)
	policy := create(ctx, hub.Hub, onHub+`RolloutPolicy, spec: {target: {version: `+good+`, clusterAPI: {}}, clusters: {all: true},
		canaries: {names: [mgmt/eu/eu], soakDuration: 0s}, calendars: [eu], recovery: Manual}}`)
	await(ctx, "^Progressing Upgrading: .* is being updated in place, .*InPlaceUpdating: .*downloading packages")

	By("closing the window during the first worker")
	now := time.Now().UTC()
	patchSpec(ctx, hub.Hub, calendar, fmt.Sprintf(`{"exclusions":[{"from":%q,"to":%q}]}`, now.Format(time.RFC3339), now.Add(24*time.Hour).Format(time.RFC3339)))
	await(ctx, "^Holding ")
	Eventually(ctx, pool).Should(HaveField("Annotations", HaveKey(clusterv1.PausedAnnotation)))
	e.set(finish)
	Eventually(ctx, kubelets).Should(ConsistOf(good, good, good, good, before))
	Consistently(ctx, kubelets).WithTimeout(10 * time.Second).Should(ContainElement(before))

	By("blaming no node image while a Machine still shows its old kubelet")
	e.set(claim)
	patchSpec(ctx, hub.Hub, calendar, `{"exclusions":null}`)
	await(ctx, "^Progressing Upgrading: .* was updated in place to "+good+", and still reports kubelet "+before)
	for machine := range original {
		Expect(stack.SetKubelet(ctx, machine, good)).To(Succeed())
		original[machine] = good
	}
	await(ctx, "^Succeeded Proven")
	Expect(kubelets(ctx)).To(Equal(original))
	Eventually(ctx, previewRollback).Should(ContainSubstring("may be downgraded in place"))

	By("quoting a failing update, which ends when its Machine is deleted")
	e.set(fail)
	patchSpec(ctx, hub.Hub, policy, `{"target":{"version":"`+bad+`"}}`)
	failing := await(ctx, `^Progressing ReplacementBlocked: the update of machine (\S+) in place fails, .*InPlaceUpdateFailed.* or delete the machine`)[1]
	Expect(kubelets(ctx)).To(ConsistOf(bad, bad, bad, good, good))
	Expect(stack.Client.Delete(ctx, &clusterv1.Machine{Namespace: name, Name: failing})).To(Succeed())
	e.set(finish)
	Eventually(ctx, upgrades).Should(HaveEach(HavePrefix("Succeeded Proven")))
	Expect(kubelets(ctx)).To(And(HaveLen(5), HaveEach(bad)))
}, SpecTimeout(20*time.Minute))

func create(ctx context.Context, c client.Client, manifest string) *unstructured.Unstructured {
	GinkgoHelper()
	o := &unstructured.Unstructured{}
	Expect(yaml.Unmarshal([]byte(manifest), o)).To(Succeed())
	Expect(c.Create(ctx, o)).To(Succeed())
	return o
}

func patchSpec(ctx context.Context, c client.Client, o client.Object, spec string) {
	GinkgoHelper()
	Expect(c.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"spec":`+spec+`}`)))).To(Succeed())
}

// kubelets returns the version of each Machine's Node, also of one that is not ready.
func kubelets(ctx context.Context) map[string]string {
	GinkgoHelper()
	machines, all := &clusterv1.MachineList{}, map[string]string{}
	Expect(stack.Client.List(ctx, machines)).To(Succeed())
	for _, m := range machines.Items {
		all[m.Name] = ptr.Deref(m.Status.NodeInfo, corev1.NodeSystemInfo{}).KubeletVersion
	}
	return all
}

func pool(ctx context.Context) (*clusterv1.MachineDeployment, error) {
	md := &clusterv1.MachineDeployment{}
	return md, stack.Client.Get(ctx, client.ObjectKey{Namespace: name, Name: name + "-md"}, md)
}

// upgrades returns the phase, the reason and the message of each.
func upgrades(ctx context.Context) (all []string, err error) {
	list := &fleetv1.ClusterUpgradeList{}
	err = hub.Hub.List(ctx, list)
	for _, cu := range list.Items {
		all = append(all, fmt.Sprintf("%s %s: %s", cu.Status.Phase, cu.Status.Reason, cu.Status.Message))
	}
	GinkgoWriter.Println(all)
	Expect(all).NotTo(ContainElement(ContainSubstring("node image")))
	return all, err
}

// await returns the submatches of a pattern once an upgrade matches it.
func await(ctx context.Context, pattern string) []string {
	GinkgoHelper()
	var found string
	Eventually(ctx, upgrades).Should(ContainElement(MatchRegexp(pattern), &found))
	return regexp.MustCompile(pattern).FindStringSubmatch(found)
}

func previewRollback(ctx context.Context) string {
	GinkgoHelper()
	cli, err := hub.World.Build(ctx, "windlass")
	Expect(err).NotTo(HaveOccurred())
	kubeconfig := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(os.WriteFile(kubeconfig, hub.Server.Kubeconfig(), 0o600)).To(Succeed())
	out, _ := exec.CommandContext(ctx, cli, "rollback", name, "--reason=test", "--dry-run=server", "--kubeconfig="+kubeconfig, "-n", env.HubNamespace).CombinedOutput()
	GinkgoWriter.Printf("%s", out)
	return strings.Join(strings.Fields(string(out)), " ")
}
