// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/hostile"
)

// A tenant may register management clusters, and write Secrets, in a namespace of their own.
var _ = Describe("a tenant", Ordered, func() {
	const namespace = "tenant"
	var tenant client.Client

	bind := func(ctx SpecContext, kind, role string, who rbacv1.Subject) {
		GinkgoHelper()
		Expect(testEnv.Hub.Create(ctx, &rbacv1.RoleBinding{
			Namespace: namespace, GenerateName: "test-",
			RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: kind, Name: role}, Subjects: []rbacv1.Subject{who},
		})).To(Succeed())
	}
	register := func(ctx SpecContext, name string, labels map[string]string, kubeconfig []byte) {
		GinkgoHelper()
		object := metav1.ObjectMeta{Namespace: namespace, Name: name}
		secret := &corev1.Secret{ObjectMeta: object, Data: map[string][]byte{"kubeconfig": kubeconfig}}
		secret.Labels = labels
		Eventually(tenant.Create).WithArguments(ctx, secret).Should(Succeed()) // until the authorizer has seen the roles
		mc := &fleetv1.ManagementCluster{ObjectMeta: object}
		mc.Spec.KubeconfigSecretRef.Name, mc.Spec.Namespaces = name, []string{"shop"} // as far as the credential reaches
		Eventually(tenant.Create).WithArguments(ctx, mc).Should(Succeed())
	}
	ready := func(ctx SpecContext, namespace, name string) (metav1.Condition, error) {
		mc := &fleetv1.ManagementCluster{}
		err := testEnv.Hub.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, mc)
		if c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition); c != nil {
			return *c, err
		}
		return metav1.Condition{}, err
	}
	says := func(reason, text string) OmegaMatcher {
		return And(HaveField("Reason", reason), HaveField("Message", ContainSubstring(text)))
	}
	labelled := map[string]string{fleetv1.CredentialLabel: "true"}

	BeforeAll(func(ctx SpecContext) {
		Expect(testEnv.Hub.Create(ctx, &corev1.Namespace{Name: namespace})).To(Succeed())
		Expect(testEnv.Hub.Create(ctx, &rbacv1.Role{
			Namespace: namespace, Name: "secrets",
			Rules: []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"*"}}},
		})).To(Succeed())
		tina := rbacv1.Subject{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: "tina"}
		bind(ctx, "Role", "secrets", tina)
		bind(ctx, "ClusterRole", "windlass-editor", tina)
		bind(ctx, "ClusterRole", "windlass-registrar", tina)
		cfg := rest.CopyConfig(testEnv.Server.Config)
		cfg.Impersonate = rest.ImpersonationConfig{UserName: tina.Name}
		var err error
		tenant, err = client.New(cfg, client.Options{Scheme: testEnv.Hub.Scheme()})
		Expect(err).NotTo(HaveOccurred())
	})

	It("gives the hub a credential and revokes it", func(ctx SpecContext) {
		registered, kept := &fleetv1.ManagementCluster{}, &corev1.Secret{}
		Expect(testEnv.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: bank}, registered)).To(Succeed())
		Expect(testEnv.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: registered.Spec.KubeconfigSecretRef.Name}, kept)).To(Succeed())
		register(ctx, "also", nil, kept.Data["kubeconfig"])
		Eventually(ready).WithArguments(ctx, namespace, "also").Should(says("KubeconfigInvalid", "run kubectl create rolebinding"))
		bind(ctx, "ClusterRole", "windlass-hub-secrets",
			rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Namespace: "windlass-system", Name: "windlass-hub"})
		Eventually(ready).WithArguments(ctx, namespace, "also").Should(says("KubeconfigInvalid", "run kubectl label secret"))

		secret := &corev1.Secret{Namespace: namespace, Name: "also"}
		label := client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"labels":{"`+fleetv1.CredentialLabel+`":"true"}}}`))
		Expect(tenant.Patch(ctx, secret, label)).To(Succeed())
		for _, of := range []string{namespace, env.HubNamespace} { // the real one stays in use
			name := map[string]string{namespace: "also", env.HubNamespace: bank}[of]
			Eventually(ready).WithArguments(ctx, of, name).Should(And(HaveField("Status", metav1.ConditionTrue), says("AlsoRegistered", "")))
		}
		Expect(tenant.Delete(ctx, secret)).To(Succeed())
		Eventually(ready).WithArguments(ctx, namespace, "also").Should(says("KubeconfigInvalid", "there is no such Secret"))
	})

	It("can neither inspect the hub's network nor exhaust its resources", func(ctx SpecContext) {
		lead := func(name, server string, authority []byte) {
			GinkgoHelper()
			c := clientcmdapi.NewConfig()
			c.Clusters["x"] = &clientcmdapi.Cluster{Server: server, CertificateAuthorityData: authority}
			c.AuthInfos["x"] = &clientcmdapi.AuthInfo{Token: "x"}
			c.Contexts["x"] = &clientcmdapi.Context{Cluster: "x", AuthInfo: "x"}
			c.CurrentContext = "x"
			text, err := clientcmd.Write(*c)
			Expect(err).NotTo(HaveOccurred())
			register(ctx, name, labelled, text)
		}
		serve := func(name string, answer http.HandlerFunc) {
			GinkgoHelper()
			s := httptest.NewTLSServer(answer)
			DeferCleanup(func() { _ = s.Config.Close(); s.Close() })
			lead(name, s.URL, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}))
		}
		serve("internal", hostile.Service)
		serve("bomb", hostile.Bomb)
		serve("endless", hostile.Endless)
		lead("metadata", "https://169.254.169.254", nil)
		lead("plain", "http://127.0.0.1:8080", nil)
		for name, c := range map[string][2]string{
			"internal": {"Unreachable", "content that is not from a Kubernetes API"},
			"bomb":     {"Unreachable", "content that is not from a Kubernetes API"},
			"endless":  {"Unreachable", "exceeds the limit of 64 MiB"},
			"metadata": {"KubeconfigInvalid", "--allow-member-addresses=169.254.169.254/32"},
			"plain":    {"KubeconfigInvalid", "--allow-insecure-members"},
		} {
			Eventually(ready).WithArguments(ctx, namespace, name).Should(says(c[0], c[1]), name)
		}
		Expect(ready(ctx, env.HubNamespace, bank)).To(HaveField("Status", metav1.ConditionTrue))
		log, err := os.ReadFile(filepath.Join(testEnv.World.Dir(), "windlass-hub.log"))
		Expect(err).NotTo(HaveOccurred())
		Expect(string(log)).NotTo(ContainSubstring(hostile.Secret))
	})

	AfterAll(func(ctx SpecContext) {
		Expect(testEnv.Hub.DeleteAllOf(ctx, &fleetv1.ManagementCluster{}, client.InNamespace(namespace))).To(Succeed())
	})
})
