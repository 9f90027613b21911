// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package install_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/k8sd"
)

var _ = Describe("With the hub of make run", Ordered, func() {
	const member = "mgmt-b"
	var s shell
	var running *gexec.Session

	// upgrade starts a rollout from a namespace of the hub, and returns while the first machine is being refreshed.
	upgrade := func(ctx context.Context, namespace, cluster string) (finish func()) {
		GinkgoHelper()
		node, gate := cluster+"-cp-0.shop."+member, make(chan struct{})
		Expect(testEnv.Sim().Script(node, k8sd.Done(0).Until(gate))).To(Succeed())
		s.run(ctx, "windlass register mgmt-b --member-context mgmt-b --access Upgrade --refresh K8sd --namespaces shop -n "+namespace)
		Expect(os.WriteFile(filepath.Join(s.dir, "policy.yaml"), fmt.Appendf(nil, `
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patch, namespace: %s}
spec:
  target: {channel: 1.36-classic/stable, version: v1.36.9}
  clusters: {names: [mgmt-b/shop/%s]}
  canaries: {none: true}
  anyTime: true
`, namespace, cluster), 0o600)).To(Succeed())
		s.run(ctx, "kubectl apply -f policy.yaml")
		Eventually(ctx, func() int { return testEnv.Sim().Refreshes(node) }).Should(Equal(1))
		return func() { close(gate) }
	}

	BeforeAll(func(ctx SpecContext) {
		s = checkout(ctx, member)
		s.run(ctx, "make install")
		c := s.command(context.Background(), "make run ARGS=--probe-interval=1s")
		c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // a terminal signals the whole group
		var err error
		running, err = gexec.Start(c, GinkgoWriter, GinkgoWriter)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(func() { _ = syscall.Kill(-c.Process.Pid, syscall.SIGKILL) })
		Eventually(ctx, running).WithTimeout(5 * time.Minute).Should(gbytes.Say("Starting the hub on this machine"))
		s.run(ctx, "windlass init --set local=true --set 'namespaces={fleet,team}'")
	}, NodeTimeout(10*time.Minute))

	It("a namespace with a running rollout can be deleted", func(ctx SpecContext) {
		finish := upgrade(ctx, "team", "eu-1")
		defer finish()
		s.run(ctx, "kubectl delete namespace team")
	}, NodeTimeout(2*time.Minute))

	It("windlass uninstall unblocks the deletion of a namespace that the hub left in the middle of a rollout", func(ctx SpecContext) {
		s.run(ctx, "windlass cleanup --member-context mgmt-b") // the credential was deleted with the namespace
		s.run(ctx, "windlass unregister mgmt-b --member-context mgmt-b -n team")
		upgrade(ctx, "fleet", "eu-2")
		Expect(syscall.Kill(-running.Command.Process.Pid, syscall.SIGINT)).To(Succeed())
		Eventually(ctx, running).Should(gexec.Exit())
		helmUninstall(s.kubeconfig)

		Expect(s.rollouts(ctx)).To(ConsistOf(HaveField("Finalizers", ConsistOf(fleetv1.RolloutFinalizer))))
		Expect(s.run(ctx, "windlass uninstall")).To(ContainSubstring("windlass cleanup"))
		s.run(ctx, "kubectl delete namespace fleet")
	}, NodeTimeout(2*time.Minute))

	It("windlass cleanup removes claims, holds, locks and annotations without a hub", func(ctx SpecContext) {
		held := s.hold(ctx)
		before := s.leftovers(ctx)
		Expect(before).To(ContainElements(
			"Cluster eu-2 fleet.windlass.dev/claim", HavePrefix("ConfigMap eu-2"), "Machine eu-2-cp-0 "+capi.SkipRemediationAnnotation))
		Expect(s.run(ctx, "windlass cleanup --member-context mgmt-b --namespaces bank")).To(ContainSubstring("left nothing in bank"))
		Expect(s.run(ctx, "windlass cleanup --member-context mgmt-b --dry-run")).To(ContainSubstring("Nothing was changed"))
		Expect(s.leftovers(ctx)).To(ConsistOf(before))

		Expect(s.run(ctx, "windlass cleanup --member-context mgmt-b")).To(ContainSubstring("its refresh may still be running"))
		Expect(s.leftovers(ctx)).To(BeEmpty())
		Expect(held()).To(BeFalse())
		Expect(s.run(ctx, "windlass cleanup --member-context mgmt-b")).To(ContainSubstring("left nothing"))
	}, NodeTimeout(time.Minute))
})

// hold pauses the MachineDeployment of eu-2 and defers its upgrade in spec.topology, as the hub does where Cluster API replaces
// machines. It returns a function that reports whether one of the holds exists.
func (s shell) hold(ctx context.Context) (held func() bool) {
	GinkgoHelper()
	cluster, pool := &clusterv1.Cluster{}, &clusterv1.MachineDeployment{}
	read := func() bool {
		GinkgoHelper()
		*cluster, *pool = clusterv1.Cluster{}, clusterv1.MachineDeployment{}
		Expect(s.member.Client.Get(ctx, client.ObjectKey{Namespace: "shop", Name: "eu-2"}, cluster)).To(Succeed())
		Expect(s.member.Client.Get(ctx, client.ObjectKey{Namespace: "shop", Name: "eu-2-a"}, pool)).To(Succeed())
		return ptr.Deref(pool.Spec.Paused, false) ||
			slices.ContainsFunc(cluster.Spec.Topology.Workers.MachineDeployments, func(t clusterv1.MachineDeploymentTopology) bool {
				return len(t.Metadata.Annotations) > 0
			})
	}
	read()
	Expect(s.member.Client.Patch(ctx, pool, client.RawPatch(types.MergePatchType,
		[]byte(`{"metadata":{"annotations":{"windlass.dev/held":"hub"}},"spec":{"paused":true}}`)))).To(Succeed())
	Expect(s.member.Client.Patch(ctx, cluster, client.RawPatch(types.MergePatchType, fmt.Appendf(nil,
		`{"spec":{"topology":{"classRef":{"name":"c"},"version":"v1.36.9","workers":{"machineDeployments":[
			{"name":"a","class":"w","metadata":{"annotations":{%q:%q}}}]}}}}`, capi.DeferAnnotation, capi.DeferredByWindlass)))).To(Succeed())
	Expect(read()).To(BeTrue())
	return read
}

// leftovers returns the annotations of Windlass in the management cluster, as "<kind> <name> <key>".
func (s shell) leftovers(ctx context.Context) []string {
	GinkgoHelper()
	var found []string
	core := clusterv1.GroupVersion
	for _, gvk := range []schema.GroupVersionKind{
		core.WithKind("Cluster"), build.ControlPlaneGVK(), core.WithKind("MachineDeployment"), core.WithKind("Machine"),
		corev1.SchemeGroupVersion.WithKind("ConfigMap"),
	} {
		list := capi.List(gvk)
		Expect(s.member.Client.List(ctx, list, client.InNamespace("shop"))).To(Succeed())
		for _, o := range list.Items {
			for key := range o.GetAnnotations() {
				if strings.Contains(key, "windlass") || key == capi.SkipRemediationAnnotation || strings.HasSuffix(key, "in-place-upgrade-to") {
					found = append(found, gvk.Kind+" "+o.GetName()+" "+key)
				}
			}
		}
	}
	return found
}
