// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package security_test

import (
	"fmt"
	"io"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/rights"
)

var _ = It("connects with 100 namespaces and the optional permissions, and finds one that the last namespace lacks", func(ctx SpecContext) {
	const name, last = "campus", "team-99"
	member, err := testEnv.World.Management(ctx, name)
	Expect(err).NotTo(HaveOccurred())
	Expect(rights.ServeManagedControlPlanes(ctx, member.Server)).To(Succeed())
	var namespaces []string
	for i := range 100 {
		namespaces = append(namespaces, fmt.Sprint("team-", i))
		Expect(member.Client.Create(ctx, &corev1.Namespace{Name: namespaces[i]})).To(Succeed())
	}
	_, err = member.Cluster(ctx, build.Cluster(last, "de-1"))
	Expect(err).NotTo(HaveOccurred())

	p := &setup.Registrar{
		Hub:    setup.Hub{Client: testEnv.Hub, Namespace: env.HubNamespace},
		Member: &setup.Member{Client: member.Client, Config: member.Config, Server: member.Config.Host},
		Out:    io.Discard, Suffix: "a", Program: "windlass",
	}
	current := func() *fleetv1.ManagementCluster {
		GinkgoHelper()
		mc, err := p.Hub.Find(ctx, name)
		Expect(err).NotTo(HaveOccurred())
		return mc
	}
	DeferCleanup(func(ctx SpecContext) error {
		mc, err := p.Hub.Find(ctx, name)
		Expect(err).NotTo(HaveOccurred())
		return p.Unregister(ctx, mc, false)
	})
	Expect(p.Register(ctx, current(), setup.Options{
		Namespaces: namespaces, Access: "Upgrade", Refresh: "K8sd", WorkloadAccess: "RunJobs",
		ClusterAPI: new(true), RollbackPatches: new(true), GuardVersions: new(true), SetWorkerRelease: new(true), RenewToken: new(true),
		TokenDuration: time.Hour, Timeout: 3 * time.Minute,
	})).To(Succeed())
	status := current().Status
	Expect(meta.IsStatusConditionTrue(status.Conditions, fleetv1.AuthorizedCondition)).To(BeTrue(), "%+v", status.Conditions)
	Expect(status.Engine.Drain).To(BeTrue())
	Expect(status.Clusters).To(HaveValue(BeEquivalentTo(1)))

	var bindings rbacv1.RoleBindingList
	Expect(member.Client.List(ctx, &bindings, client.InNamespace(last))).To(Succeed())
	for _, b := range bindings.Items {
		if strings.HasPrefix(b.Name, "windlass-member-upgrade") {
			Expect(member.Client.Delete(ctx, &b)).To(Succeed())
		}
	}
	// A new connection checks all permissions again.
	Expect(testEnv.Hub.Patch(ctx, current(), client.RawPatch(types.MergePatchType, []byte(`{"spec":{"refresh":"Provider"}}`)))).To(Succeed())
	Eventually(func() *metav1.Condition {
		return meta.FindStatusCondition(current().Status.Conditions, fleetv1.AuthorizedCondition)
	}).WithContext(ctx).Should(And(
		HaveField("Reason", fleetv1.UpgradeNotPermittedReason), HaveField("Message", ContainSubstring(" in namespace "+last)),
	))
}, SpecTimeout(10*time.Minute))
