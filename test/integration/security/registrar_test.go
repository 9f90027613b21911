// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"context"
	"io"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

var _ = Describe("a registrar", func() {
	const content = "c2FtcGxl" // "sample", as a response has it
	newSecret := func(ctx context.Context, finalizers ...string) string {
		GinkgoHelper()
		secret := &corev1.Secret{
			Namespace: env.HubNamespace, GenerateName: "sample-", Finalizers: finalizers,
			StringData: map[string]string{"key": "sample"},
		}
		Expect(testEnv.Hub.Create(ctx, secret)).To(Succeed())
		return secret.Name
	}
	// deletion returns the body of the response, which the typed clients discard.
	deletion := func(ctx context.Context, user, name string, options metav1.DeleteOptions) string {
		GinkgoHelper()
		config := rest.CopyConfig(testEnv.Server.Config)
		config.Impersonate.UserName = user
		clients, err := kubernetes.NewForConfig(config)
		Expect(err).NotTo(HaveOccurred())
		body, _ := clients.CoreV1().RESTClient().Delete().Namespace(env.HubNamespace).Resource("secrets").Name(name).
			SetHeader("Accept", "application/json").Body(&options).Do(ctx).Raw()
		return string(body)
	}
	// roleFor creates a ClusterRole with which userClient accepts a user.
	roleFor := func(ctx context.Context, rules ...rbacv1.PolicyRule) string {
		GinkgoHelper()
		rollouts := rbacv1.PolicyRule{APIGroups: []string{fleetv1.GroupVersion.Group}, Resources: []string{"rollouts"}, Verbs: []string{"list"}}
		role := &rbacv1.ClusterRole{GenerateName: "test-", Rules: append(rules, rollouts)}
		Expect(testEnv.Hub.Create(ctx, role)).To(Succeed())
		return role.Name
	}
	onSecrets := func(verb string) rbacv1.PolicyRule {
		return rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{verb}}
	}

	DescribeTable("gets no Secret in the response to its deletion", func(ctx SpecContext, options metav1.DeleteOptions, finalizers []string, want string) {
		userClient(ctx, "remy", "windlass-registrar")
		userClient(ctx, "reader", "windlass-registrar", roleFor(ctx, onSecrets("get")))
		userClient(ctx, "cleaner", roleFor(ctx, onSecrets("delete")))
		name, dryRun := newSecret(ctx, finalizers...), options
		dryRun.DryRun = []string{metav1.DryRunAll}

		By("refusing a registrar who may not read it")
		Eventually(deletion).WithArguments(ctx, "remy", name, dryRun).WithTimeout(20 * time.Second).Should(And(ContainSubstring(want), Not(ContainSubstring(content))))
		Expect(deletion(ctx, "remy", name, options)).To(And(ContainSubstring(want), Not(ContainSubstring(content))))

		By("restricting no other user")
		Expect(deletion(ctx, "reader", name, dryRun)).To(ContainSubstring(content))
		Expect(deletion(ctx, "cleaner", name, dryRun)).To(ContainSubstring(content))
	},
		Entry("with --cascade=orphan", metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationOrphan)}, nil, "--cascade=background"),
		Entry("with --cascade=foreground", metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationForeground)}, nil, "--cascade=background"),
		Entry("with orphanDependents", metav1.DeleteOptions{OrphanDependents: new(true)}, nil, "--cascade=background"), //nolint:staticcheck // the API server still accepts it
		Entry("with a finalizer", metav1.DeleteOptions{}, []string{"example.com/backup"}, "has finalizers"),
	)

	DescribeTable("can still delete a Secret", func(ctx SpecContext, options metav1.DeleteOptions) {
		userClient(ctx, "remy", "windlass-registrar")
		Expect(deletion(ctx, "remy", newSecret(ctx), options)).To(And(ContainSubstring(`"Success"`), Not(ContainSubstring(content))))
	},
		Entry("without options", metav1.DeleteOptions{}),
		Entry("as kubectl does", metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)}),
	)

	It("is refused before anything is written if a custom role cannot list the clusters", func(ctx SpecContext) {
		write := rbacv1.PolicyRule{APIGroups: []string{fleetv1.GroupVersion.Group}, Resources: []string{"managementclusters"}, Verbs: []string{"*"}}
		hub := setup.Hub{Client: userClient(ctx, "custom", roleFor(ctx, write, onSecrets("create"))), Namespace: env.HubNamespace}
		mc, err := hub.Find(ctx, "custom")
		Expect(err).NotTo(HaveOccurred())
		member, err := testEnv.World.Management(ctx, "custom")
		Expect(err).NotTo(HaveOccurred())
		p := &setup.Registrar{
			Hub: hub, Member: &setup.Member{Client: member.Client, Config: member.Config, Server: member.Config.Host}, Out: io.Discard, Suffix: "a",
		}
		Expect(p.Register(ctx, mc, setup.Options{TokenDuration: time.Hour, Timeout: time.Minute})).To(MatchError(ContainSubstring("Nothing was changed; ask for")))
		Expect(remainingNames(ctx, testEnv.Hub, &fleetv1.ManagementClusterList{}, client.InNamespace(env.HubNamespace))).NotTo(ContainElement("custom"))
	}, SpecTimeout(2*time.Minute))
})
