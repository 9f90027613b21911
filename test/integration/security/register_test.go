// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"bytes"
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/rights"
)

// officeSuffix identifies the registration fleet/office.
const officeSuffix = "-cededbcd15ff899e"

var _ = It("registers a management cluster, revokes permissions, and leaves nothing of it behind", func(ctx SpecContext) {
	const name = "office"
	member, err := testEnv.World.Management(ctx, name)
	Expect(err).NotTo(HaveOccurred())
	Expect(rights.ServeManagedControlPlanes(ctx, member.Server)).To(Succeed())
	for _, spec := range []build.ClusterSpec{build.Cluster("shop", "de-1").Pool("a", 1), build.Cluster("shop", "gone").ControlPlane(0)} {
		_, err = member.Cluster(ctx, spec)
		Expect(err).NotTo(HaveOccurred())
	}

	hub := setup.Hub{Client: userClient(ctx, "rita", "windlass-registrar"), Namespace: env.HubNamespace}
	said := &bytes.Buffer{}
	rita := func(suffix string) (*setup.Registrar, *fleetv1.ManagementCluster) {
		said.Reset()
		mc, err := hub.Find(ctx, name)
		Expect(err).NotTo(HaveOccurred())
		return &setup.Registrar{
			Hub: hub, Member: &setup.Member{Client: member.Client, Config: member.Config, Server: member.Config.Host},
			Out: said, Suffix: suffix, Program: "windlass",
		}, mc
	}
	again := func(suffix string, s setup.Settings) string {
		GinkgoHelper()
		p, mc := rita(suffix)
		Expect(p.Register(ctx, mc, setup.Options{Settings: s, TokenDuration: time.Hour, Timeout: time.Minute})).To(Succeed())
		return strings.Join(strings.Fields(said.String()), " ")
	}

	Expect(again("a", setup.Settings{Namespaces: []string{"shop"}})).To(ContainSubstring("The hub has read-only access"))
	expectReadOnlyPlan(ctx, name, member)

	text := again("b", setup.Settings{Access: "Upgrade"})
	Expect(text).To(And(ContainSubstring("1 cluster, 2 machines (v1."), ContainSubstring("The Canonical Kubernetes providers are not running")))
	Expect(text).NotTo(ContainSubstring("Warning"))
	Expect(remainingNames(ctx, member.Client, &rbacv1.RoleBindingList{})).To(ContainElement("windlass-member-secrets" + officeSuffix))

	Eventually(tryWorkerRelease).WithArguments(ctx, member).Should(MatchError(ContainSubstring("may change only annotations")))
	Expect(again("r", setup.Settings{SetWorkerRelease: new(true)})).To(ContainSubstring("may set the snap of new workers"))
	Eventually(tryWorkerRelease).WithArguments(ctx, member).Should(Succeed())

	Expect(again("s", setup.Settings{ClusterAPI: new(true), RollbackPatches: new(false), GuardVersions: new(false)})).NotTo(ContainSubstring("earlier patch"))
	Eventually(tryEarlierPatch).WithArguments(ctx, member).Should(MatchError(HaveSuffix("with --rollback-patches")))
	Expect(again("t", setup.Settings{RollbackPatches: new(true)})).To(And(ContainSubstring("to an earlier patch"), Not(ContainSubstring("Warning"))))
	Eventually(tryEarlierPatch).WithArguments(ctx, member).Should(Succeed())
	Expect(again("u", setup.Settings{GuardVersions: new(true), MinApprovals: new(int32(1))})).To(And(ContainSubstring("keeps other clients"), Not(ContainSubstring("Warning"))))
	Expect(again("v", setup.Settings{})).To(ContainSubstring("keeps other clients"))
	_, registered := rita("")
	Expect(registered.Spec.MinApprovals).To(BeEquivalentTo(1))
	Expect(meta.IsStatusConditionTrue(registered.Status.Conditions, fleetv1.WriteConfinedCondition)).To(BeTrue(), "%+v", registered.Status.Conditions)

	Expect(again("c", setup.Settings{Access: "ReadOnly"})).To(ContainSubstring("The hub has read-only access"))
	Expect(remainingNames(ctx, member.Client, &rbacv1.RoleBindingList{})).To(ConsistOf("windlass-member-read" + officeSuffix))
	Expect(remainingNames(ctx, testEnv.Hub, &corev1.SecretList{}, client.InNamespace(env.HubNamespace))).To(
		And(ContainElement("office-kubeconfig-c"), Not(ContainElement("office-kubeconfig-b"))))

	p, mc := rita("")
	Expect(p.Unregister(ctx, mc, false)).To(Succeed())
	Expect(remainingNames(ctx, testEnv.Hub, &fleetv1.ManagementClusterList{})).NotTo(ContainElement(name))
	Expect(remainingNames(ctx, testEnv.Hub, &corev1.SecretList{})).NotTo(ContainElement(HavePrefix(name)))
	for _, kind := range []client.ObjectList{
		&rbacv1.RoleBindingList{}, &rbacv1.ClusterRoleBindingList{}, &rbacv1.ClusterRoleList{}, &corev1.ServiceAccountList{},
	} {
		Expect(remainingNames(ctx, member.Client, kind)).NotTo(ContainElement(HavePrefix("windlass")), "%T", kind)
	}
}, SpecTimeout(2*time.Minute))

func tryWorkerRelease(ctx context.Context, member *env.Management) error {
	return tryPool(ctx, member, func(pool *clusterv1.MachineDeployment) {
		pool.Spec.Template.Annotations = map[string]string{build.Release: "channel=1.34-classic/stable"}
	})
}

func tryEarlierPatch(ctx context.Context, member *env.Management) error {
	return tryPool(ctx, member, func(pool *clusterv1.MachineDeployment) {
		pool.Spec.Template.Spec.Version = version.MinorOf(pool.Spec.Template.Spec.Version) + ".0"
	})
}

// tryPool changes a MachineDeployment as the hub, in a dry run.
func tryPool(ctx context.Context, member *env.Management, change func(*clusterv1.MachineDeployment)) error {
	GinkgoHelper()
	cfg := rest.CopyConfig(member.Config)
	cfg.Impersonate.UserName = "system:serviceaccount:windlass-system:windlass-member" + officeSuffix
	c, err := client.New(cfg, client.Options{Scheme: member.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	var pools clusterv1.MachineDeploymentList
	Expect(member.Client.List(ctx, &pools)).To(Succeed())
	changed := pools.Items[0].DeepCopy()
	change(changed)
	return c.Patch(ctx, changed, client.MergeFrom(&pools.Items[0]), client.DryRunAll)
}

// expectReadOnlyPlan asserts that the hub plans the cluster shop/de-1 of a read-only management cluster, and has
// no unused permission there.
func expectReadOnlyPlan(ctx context.Context, name string, member *env.Management) {
	GinkgoHelper()
	healthy(ctx, name+"/shop/de-1")
	p := policyOf(name, "")
	p.Spec.Clusters.Names, p.Spec.Change = []string{name + "/shop/de-1"}, nil
	p.Spec.Upgrade = &fleetv1.PolicyUpgrade{SingleControlPlane: fleetv1.SingleControlPlaneAllow}
	p.Spec.Paused = true // The management cluster may get upgrade access later.
	Expect(testEnv.Hub.Create(ctx, p)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) error { return testEnv.Hub.Delete(ctx, p) })
	Eventually(func(g Gomega) {
		ro := &fleetv1.Rollout{}
		g.Expect(testEnv.Hub.Get(ctx, client.ObjectKeyFromObject(p), p)).To(Succeed())
		g.Expect(testEnv.Hub.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: p.Status.Rollout}, ro)).To(Succeed())
		g.Expect(ro.Status).To(And(HaveField("Phase", fleetv1.RolloutPaused), HaveField("Total", BeEquivalentTo(1))))
	}).WithContext(ctx).Should(Succeed())

	// The hub reads a cluster live before it treats it as deleted.
	gone := &clusterv1.Cluster{Namespace: "shop", Name: "gone"}
	Expect(member.Client.Delete(ctx, gone)).To(Succeed())
	Eventually(rights.Check).WithArguments(ctx, member.Server, "system:serviceaccount:windlass-system:windlass-member"+officeSuffix, "shop").
		WithContext(ctx).Should(BeZero())
}

// remainingNames returns the names of the objects of a kind, except those that Kubernetes creates.
func remainingNames(ctx context.Context, c client.Client, list client.ObjectList, in ...client.ListOption) []string {
	GinkgoHelper()
	Expect(c.List(ctx, list, in...)).To(Succeed())
	var names []string
	Expect(meta.EachListItem(list, func(o runtime.Object) error {
		if name := o.(client.Object).GetName(); !strings.HasPrefix(name, "system:") {
			names = append(names, name)
		}
		return nil
	})).To(Succeed())
	return names
}
