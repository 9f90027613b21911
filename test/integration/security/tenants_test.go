// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"context"
	"strconv"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
)

// The tenant in the fleet's namespace has the legacy identity, for the namespace shop. The others use the same name, each for a
// namespace that is named like its own on the hub.
var _ = Describe("Tenants that share a management cluster", Ordered, func() {
	const red, blue = "red", "blue"
	var member *env.Management
	var original []string
	hubs := map[string]setup.Hub{}

	registrar := func(ctx context.Context, tenant string) (*setup.Registrar, *fleetv1.ManagementCluster) {
		GinkgoHelper()
		mc, err := hubs[tenant].Find(ctx, bank)
		Expect(err).NotTo(HaveOccurred())
		return &setup.Registrar{
			Hub: hubs[tenant], Member: &setup.Member{Client: member.Client, Config: member.Config, Server: member.Config.Host},
			Out: GinkgoWriter, Suffix: strconv.FormatInt(mc.Generation, 10), Program: "windlass", HubAddress: testEnv.Server.Config.Host,
		}, mc
	}
	registers := func(ctx context.Context, tenant string, s setup.Settings) {
		GinkgoHelper()
		p, mc := registrar(ctx, tenant)
		Expect(p.Register(ctx, mc, setup.Options{Settings: s, TokenDuration: 24 * time.Hour, Timeout: time.Minute})).To(Succeed())
	}
	unregisters := func(ctx context.Context, tenant string) {
		GinkgoHelper()
		p, mc := registrar(ctx, tenant)
		Expect(p.Unregister(ctx, mc, false)).To(Succeed())
	}
	credential := func(ctx context.Context, tenant string) client.Client {
		GinkgoHelper()
		_, mc := registrar(ctx, tenant)
		secret := &corev1.Secret{}
		Expect(testEnv.Hub.Get(ctx, client.ObjectKey{Namespace: tenant, Name: mc.Spec.KubeconfigSecretRef.Name}, secret)).To(Succeed())
		config, err := clientcmd.RESTConfigFromKubeConfig(secret.Data["kubeconfig"])
		Expect(err).NotTo(HaveOccurred())
		c, err := client.New(config, client.Options{Scheme: member.Client.Scheme()})
		Expect(err).NotTo(HaveOccurred())
		return c
	}
	claimable := func(ctx context.Context, c client.Client) (namespaces []string) {
		for _, namespace := range []string{"shop", red, blue} {
			o := &clusterv1.Cluster{Namespace: namespace, Name: "eu-1"}
			if c.Patch(ctx, o, merge(`{"metadata":{"annotations":{"fleet.windlass.dev/claim":"hub/1"}}}`), client.DryRunAll) == nil {
				namespaces = append(namespaces, namespace)
			}
		}
		return namespaces
	}
	objects := func(ctx context.Context) (names []string) {
		for _, list := range []client.ObjectList{
			&corev1.ServiceAccountList{}, &rbacv1.RoleList{}, &rbacv1.RoleBindingList{}, &rbacv1.ClusterRoleList{}, &rbacv1.ClusterRoleBindingList{},
			&admissionv1.ValidatingAdmissionPolicyList{}, &admissionv1.ValidatingAdmissionPolicyBindingList{},
		} {
			names = append(names, remainingNames(ctx, member.Client, list)...)
		}
		return names
	}

	BeforeAll(func(ctx SpecContext) {
		member = testEnv.Members[bank]
		healthy(ctx, bank+"/shop/eu-1")
		for _, tenant := range []string{red, blue} {
			Expect(member.Cluster(ctx, build.Cluster(tenant, "eu-1").ControlPlane(0))).Error().NotTo(HaveOccurred())
			Expect(testEnv.Hub.Create(ctx, &corev1.Namespace{Name: tenant})).To(Succeed())
			Expect(testEnv.Hub.Create(ctx, &rbacv1.RoleBinding{
				Namespace: tenant, Name: "windlass-hub-secrets",
				RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", Name: "windlass-hub-secrets"},
				Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: "windlass-system", Name: "windlass-hub"}},
			})).To(Succeed())
		}
		for _, tenant := range []string{env.HubNamespace, red, blue} {
			hubs[tenant] = setup.Hub{Client: userClientIn(ctx, tenant, tenant, "windlass-registrar", "windlass-viewer"), Namespace: tenant}
		}
		original = objects(ctx)
		for _, tenant := range []string{red, blue} {
			registers(ctx, tenant, setup.Settings{Access: "Upgrade", WorkloadAccess: "None", Namespaces: []string{tenant}, RenewToken: new(true)})
		}
	}, NodeTimeout(3*time.Minute))

	It("can each change only the annotations of their own clusters", func(ctx SpecContext) {
		for tenant, namespace := range map[string]string{env.HubNamespace: "shop", red: red, blue: blue} {
			Expect(claimable(ctx, credential(ctx, tenant))).To(ConsistOf(namespace))
			Eventually(ctx, hubs[tenant].Find).WithArguments(bank).Should(HaveField("Status.Conditions", ContainElements(
				HaveField("Reason", fleetv1.ConfinedReason), And(HaveField("Type", fleetv1.ReadyCondition), HaveField("Reason", fleetv1.AvailableReason)))))
		}
		forbidden(credential(ctx, red).List(ctx, &clusterv1.ClusterList{}, client.InNamespace(blue)), "cannot list")
	})

	It("can each renew only their own token", func(ctx SpecContext) {
		var accounts corev1.ServiceAccountList
		Expect(member.Client.List(ctx, &accounts, client.InNamespace("windlass-system"))).To(Succeed())
		var owners []string
		for _, sa := range accounts.Items {
			if credential(ctx, red).SubResource("token").Create(ctx, &sa, &authenticationv1.TokenRequest{}) == nil {
				owners = append(owners, sa.Annotations["fleet.windlass.dev/registered-as"])
			}
		}
		Expect(owners).To(ConsistOf("red/bank"))
	})

	It("have no access to each other's namespace of the hub", func(ctx SpecContext) {
		c := userClientIn(ctx, red, "ruth", "windlass-viewer", "windlass-editor", "windlass-emergency", "windlass-registrar")
		_, mc := registrar(ctx, blue)
		forbidden(c.Delete(ctx, mc), "cannot delete")
		forbidden(c.List(ctx, &fleetv1.WorkloadClusterList{}, client.InNamespace(blue)), "cannot list")
	})

	It("get nothing from a renewal that they have added to their ManagementCluster", func(ctx SpecContext) {
		_, mc := registrar(ctx, red)
		Expect(hubs[red].Patch(ctx, mc, merge(`{"spec":{"namespaces":["red","blue"],"workloadAccess":"Read"}}`))).To(Succeed())
		before := objects(ctx)
		p, mc := registrar(ctx, red)
		Expect(p.Register(ctx, mc, setup.Options{TokenDuration: 24 * time.Hour, Timeout: time.Minute})).
			To(MatchError(ContainSubstring("add --namespaces=red,blue --workload-access=Read;")))
		Expect(objects(ctx)).To(Equal(before))
		registers(ctx, red, setup.Settings{Namespaces: []string{red}, WorkloadAccess: "None"})
		registers(ctx, red, setup.Settings{})
		Expect(claimable(ctx, credential(ctx, red))).To(ConsistOf(red))
	})

	It("remove only their own registration, even twice", func(ctx SpecContext) {
		revoked := credential(ctx, red)
		unregisters(ctx, red)
		unregisters(ctx, red)
		Eventually(ctx, claimable).WithArguments(revoked).Should(BeEmpty())
		Expect(claimable(ctx, credential(ctx, blue))).To(ConsistOf(blue))
		unregisters(ctx, blue)
		Expect(objects(ctx)).To(Equal(original))
	})

	It("keep the legacy identity when they renew it", func(ctx SpecContext) {
		registers(ctx, env.HubNamespace, setup.Settings{})
		Expect(objects(ctx)).To(Equal(original))
		Expect(claimable(ctx, credential(ctx, env.HubNamespace))).To(ConsistOf("shop"))
	})
})
