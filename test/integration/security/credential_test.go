// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"context"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

var _ = Describe("A registration", Ordered, func() {
	const name, identity = "depot", "-82c16a9511efd9fd"
	var member *env.Management
	var hub setup.Hub

	// registrar returns the client that registers the management cluster, and its ManagementCluster.
	registrar := func(ctx context.Context, suffix string) (*setup.Registrar, *fleetv1.ManagementCluster) {
		GinkgoHelper()
		mc, err := hub.Find(ctx, name)
		Expect(err).NotTo(HaveOccurred())
		return &setup.Registrar{
			Hub: hub, Member: &setup.Member{Client: member.Client, Config: member.Config}, Out: io.Discard, Suffix: suffix, Program: "windlass",
			Connect: func(c *rest.Config) (client.WithWatch, error) { return client.NewWithWatch(c, client.Options{}) },
		}, mc
	}
	with := func(s setup.Settings) setup.Options {
		return setup.Options{Settings: s, TokenDuration: time.Hour, Timeout: time.Minute}
	}
	secrets := func(ctx context.Context) []string {
		return remainingNames(ctx, testEnv.Hub, &corev1.SecretList{}, client.InNamespace(env.HubNamespace))
	}
	current := func(ctx context.Context) (*fleetv1.ManagementCluster, error) { return hub.Find(ctx, name) }
	isReady := Satisfy(func(mc *fleetv1.ManagementCluster) bool {
		ready := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition)
		return ready != nil && ready.Status == metav1.ConditionTrue && ready.ObservedGeneration == mc.Generation
	})

	BeforeAll(func(ctx SpecContext) {
		var err error
		member, err = testEnv.World.Management(ctx, name)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(member.Stop)
		Expect(member.Cluster(ctx, build.Cluster("shop", "fr-1").ControlPlane(3))).Error().NotTo(HaveOccurred())
		hub = setup.Hub{Client: userClient(ctx, "registrar", "windlass-registrar", "windlass-viewer"), Namespace: env.HubNamespace}
		p, mc := registrar(ctx, "a")
		p.Member.Server = member.Config.Host
		Expect(p.Register(ctx, mc, with(setup.Settings{Access: "Upgrade", WorkloadAccess: "None"}))).To(Succeed())
		DeferCleanup(func(ctx SpecContext) error {
			p, mc := registrar(ctx, "")
			return p.Unregister(ctx, mc, true)
		})
	}, NodeTimeout(2*time.Minute))

	It("keeps its credential if the hub cannot connect with a new one", func(ctx SpecContext) {
		gateway := httptest.NewUnstartedServer(http.NotFoundHandler())
		gateway.Config.ErrorLog = log.New(io.Discard, "", 0)
		gateway.StartTLS()
		DeferCleanup(gateway.Close)
		p, mc := registrar(ctx, "b")
		p.Member.Server = gateway.URL
		Expect(p.Register(ctx, mc, with(setup.Settings{}))).To(MatchError(ContainSubstring("--member-certificate-authority")))

		p, mc = registrar(ctx, "c")
		p.Member.Server, p.Connect = gateway.URL, nil // --skip-verify
		Expect(p.Register(ctx, mc, setup.Options{TokenDuration: time.Hour, Timeout: 2 * time.Second})).
			To(MatchError(ContainSubstring("the hub keeps the previous one")))
		Expect(secrets(ctx)).To(And(ContainElement("depot-kubeconfig-a"), Not(ContainElement(MatchRegexp("depot-kubeconfig-[bc]")))))
		Eventually(ctx, current).Should(isReady)
	}, NodeTimeout(time.Minute))

	It("keeps its server when it is renewed from the context of a gateway", func(ctx SpecContext) {
		p, mc := registrar(ctx, "d")
		p.Member.Config = &rest.Config{Host: "https://gateway.invalid/k8s/clusters/c-1"}
		Expect(p.Register(ctx, mc, with(setup.Settings{}))).To(Succeed())
		Expect(secrets(ctx)).To(And(ContainElement("depot-kubeconfig-d"), Not(ContainElement("depot-kubeconfig-a"))))
	}, NodeTimeout(time.Minute))

	It("lets the hub renew its own token with --renew-token, and no other", func(ctx SpecContext) {
		p, mc := registrar(ctx, "e")
		Expect(p.Register(ctx, mc, with(setup.Settings{RenewToken: new(true)}))).To(Succeed())
		renewed := &corev1.Secret{}
		Eventually(ctx, testEnv.Hub.Get).WithArguments(client.ObjectKey{Namespace: mc.Namespace, Name: mc.RenewedTokenSecret()}, renewed).Should(Succeed())
		Eventually(ctx, current).Should(And(isReady, HaveField("Status.Conditions", Not(ContainElement(HaveField("Type", fleetv1.CredentialExpiresCondition))))))

		config := rest.AnonymousClientConfig(member.Config)
		config.BearerToken = string(renewed.Data["token"])
		asHub, err := client.New(config, client.Options{})
		Expect(err).NotTo(HaveOccurred())
		token := func(account string) error {
			return asHub.SubResource("token").Create(ctx,
				&corev1.ServiceAccount{Namespace: "windlass-system", Name: account}, &authenticationv1.TokenRequest{})
		}
		Expect(token("windlass-member" + identity)).To(Succeed())
		Expect(token("windlass-engine")).To(MatchError(ContainSubstring("forbidden")))

		p, mc = registrar(ctx, "f")
		Expect(p.Register(ctx, mc, with(setup.Settings{RenewToken: new(false)}))).To(Succeed())
		Expect(secrets(ctx)).NotTo(ContainElement(mc.RenewedTokenSecret()))
		Eventually(ctx, func() error { return token("windlass-member" + identity) }).Should(MatchError(ContainSubstring("forbidden")))
	}, NodeTimeout(time.Minute))

	It("can switch to k8sd while a cluster waits for providers that do not run", func(ctx SpecContext) {
		healthy(ctx, name+"/shop/fr-1")
		testEnv.World.Sim().Release("channel=1.33-classic/candidate", "v1.33.9")
		rp := policyOf(name, "")
		rp.Spec.Target.Channel = new("1.33-classic/candidate")
		rp.Spec.Clusters.Names, rp.Spec.Change = []string{name + "/shop/fr-1"}, nil
		Expect(testEnv.Hub.Create(ctx, rp)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) error { return testEnv.Hub.Delete(ctx, rp) })
		upgrades := func() (states []string, err error) {
			var all fleetv1.ClusterUpgradeList
			err = testEnv.Hub.List(ctx, &all, client.MatchingLabels{"fleet.windlass.dev/policy": name})
			for _, cu := range all.Items {
				states = append(states, string(cu.Status.Phase)+" "+cu.Status.Reason+": "+cu.Status.Message)
			}
			return states, err
		}
		Eventually(ctx, upgrades).Should(ConsistOf(ContainSubstring(policy.ReasonProviderAbsent)))

		p, mc := registrar(ctx, "g")
		Expect(p.Register(ctx, mc, with(setup.Settings{Refresh: "K8sd", Namespaces: []string{"shop"}}))).To(Succeed())
		Eventually(ctx, upgrades).Should(ConsistOf(HavePrefix("Succeeded ")))
	}, NodeTimeout(2*time.Minute))

	It("reports a cluster with a MachinePool as unsupported, and stays ready if it may not list them", func(ctx SpecContext) {
		pool := &clusterv1.MachinePool{
			Namespace: "shop", Name: "spot", Labels: map[string]string{clusterv1.ClusterNameLabel: "fr-1"},
		}
		pool.Spec.ClusterName, pool.Spec.Template.Spec = "fr-1", clusterv1.MachineSpec{
			ClusterName: "fr-1", Bootstrap: clusterv1.Bootstrap{DataSecretName: new("spot")},
			InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "AWSMachinePool", Name: "spot"},
		}
		Expect(member.Client.Create(ctx, pool)).To(Succeed())
		clusters := func() ([]fleetv1.WorkloadCluster, error) {
			var all fleetv1.WorkloadClusterList
			err := testEnv.Hub.List(ctx, &all, client.MatchingLabels{inventory.ManagementClusterLabel: name})
			return all.Items, err
		}
		Eventually(ctx, clusters).Should(ConsistOf(HaveField("Status.Pools", ContainElement(HaveField("Name", "spot")))))

		By("restoring the role of an earlier release, and connecting again")
		role := &rbacv1.ClusterRole{}
		Expect(member.Client.Get(ctx, client.ObjectKey{Name: "windlass-member-read" + identity}, role)).To(Succeed())
		role.Rules[0].Resources = slices.DeleteFunc(role.Rules[0].Resources, func(r string) bool { return r == "machinepools" })
		role.Rules = slices.DeleteFunc(role.Rules, func(r rbacv1.PolicyRule) bool { return r.APIGroups[0] == capi.InfrastructureGroup })
		Expect(member.Client.Update(ctx, role)).To(Succeed())
		Expect(member.InstallSchemaless(ctx, schema.GroupVersionKind{Group: capi.InfrastructureGroup, Version: "v1beta1", Kind: "GCPManagedControlPlane"})).To(Succeed())
		_, mc := registrar(ctx, "")
		Expect(testEnv.Hub.Patch(ctx, mc, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"access":"ReadOnly"}}`)))).To(Succeed())
		Eventually(ctx, current).Should(And(isReady, HaveField("Status.MachinePoolsUnread", true)))

		p, mc := registrar(ctx, "h")
		Expect(p.Register(ctx, mc, with(setup.Settings{}))).To(Succeed())
		Expect(current(ctx)).To(HaveField("Status.MachinePoolsUnread", false))
	}, NodeTimeout(time.Minute))
})

var _ = DescribeTable("The hub may write only the Secrets of renewed tokens", func(ctx SpecContext, name string, kind corev1.SecretType, allowed bool) {
	kubeconfig, err := fleet.ServiceAccount(ctx, testEnv.Server, "windlass-hub")
	Expect(err).NotTo(HaveOccurred())
	config, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	Expect(err).NotTo(HaveOccurred())
	asHub, err := client.New(config, client.Options{})
	Expect(err).NotTo(HaveOccurred())
	err = asHub.Create(ctx, &corev1.Secret{
		Type:      kind,
		Namespace: env.HubNamespace, Name: name, Annotations: map[string]string{corev1.ServiceAccountNameKey: "default"},
	}, client.DryRunAll)
	if allowed {
		Expect(err).NotTo(HaveOccurred())
	} else {
		Expect(err).To(MatchError(ContainSubstring("windlass-hub-secrets")))
	}
},
	Entry("a renewed token", "x-renewed-token", corev1.SecretTypeOpaque, true),
	Entry("the key for hidden values", "x-hash-key", corev1.SecretTypeOpaque, true),
	Entry("no other name", "x-kubeconfig", corev1.SecretTypeOpaque, false),
	Entry("no token of a ServiceAccount", "x-renewed-token", corev1.SecretTypeServiceAccountToken, false),
)
