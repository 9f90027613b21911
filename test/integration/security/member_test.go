// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

// hubsUser returns a client of the management cluster with the hub's credential, as a thief of that credential
// would have.
func hubsUser() client.Client {
	GinkgoHelper()
	member := testEnv.Members[bank]
	cfg := rest.CopyConfig(member.Config)
	cfg.Impersonate = rest.ImpersonationConfig{UserName: "system:serviceaccount:windlass-system:windlass-member"}
	c, err := client.New(cfg, client.Options{Scheme: member.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	return c
}

var _ = Describe("a stolen hub credential for a management cluster", func() {
	var objects fleet.Objects
	BeforeEach(func(ctx SpecContext) {
		// The hub reports when the admission policies have taken effect.
		mc := &fleetv1.ManagementCluster{}
		Eventually(func(g Gomega) {
			g.Expect(testEnv.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: bank}, mc)).To(Succeed())
			g.Expect(meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.WriteConfinedCondition)).To(BeTrue(), "%v", mc.Status.Conditions)
		}).WithContext(ctx).Should(Succeed())
		var err error
		objects, err = testEnv.Objects(ctx, bank+"/shop/eu-1")
		Expect(err).NotTo(HaveOccurred())
	})
	patch := func(ctx context.Context, o *unstructured.Unstructured, change string) error {
		return hubsUser().Patch(ctx, o.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(change)), client.DryRunAll)
	}

	DescribeTable("changes nothing of a pool or a control plane but our annotations",
		func(ctx SpecContext, change, says string) {
			for _, o := range objects.Groups {
				err := patch(ctx, o, change)
				if says == "" {
					Expect(err).NotTo(HaveOccurred(), o.GetKind())
					continue
				}
				Expect(apierrors.IsForbidden(err)).To(BeTrue(), "%s: %v", o.GetKind(), err)
				Expect(err).To(MatchError(ContainSubstring(says)))
			}
		},
		Entry("the engine's annotations", `{"metadata":{"annotations":{"windlass.dev/holder":"hub/1","fleet.windlass.dev/claim":"hub/1","cluster.x-k8s.io/skip-remediation":""}}}`, ""),
		Entry("the release of a machine", `{"metadata":{"annotations":{"v1beta2.k8sd.io/in-place-upgrade-release":"revision=640"}}}`, ""),
		Entry("no machines", `{"spec":{"replicas":0}}`, "may change only annotations"),
		Entry("a label", `{"metadata":{"labels":{"cluster.x-k8s.io/cluster-name":"other"}}}`, "may change only annotations"),
		Entry("no finalizer", `{"metadata":{"finalizers":["example.com/a"]}}`, "may change only annotations"),
		Entry("an annotation of Cluster API", `{"metadata":{"annotations":{"cluster.x-k8s.io/paused":""}}}`, "not cluster.x-k8s.io/paused"),
	)

	It("reads no Secret and writes no ConfigMap beyond what upgrades need", func(ctx SpecContext) {
		c := hubsUser()
		secret := &corev1.Secret{}
		Expect(c.Get(ctx, client.ObjectKey{Namespace: "shop", Name: "eu-1-kubeconfig"}, secret)).To(Succeed())
		Expect(apierrors.IsForbidden(c.Get(ctx, client.ObjectKey{Namespace: "kube-system", Name: "any"}, secret))).To(BeTrue())
		lock := func(namespace, name string) error {
			return c.Create(ctx, &corev1.ConfigMap{Namespace: namespace, Name: name}, client.DryRunAll)
		}
		Expect(lock("shop", "eu-1-cp-inplace-upgrade-lock")).To(Succeed())
		Expect(lock("shop", "settings")).To(MatchError(ContainSubstring("names end in -cp-inplace-upgrade-lock")))
		Expect(apierrors.IsForbidden(lock("kube-system", "x-cp-inplace-upgrade-lock"))).To(BeTrue())
	})
})
