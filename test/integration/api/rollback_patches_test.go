// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	rollbackAdvice  = ". To allow rollbacks to an earlier patch, run windlass register with --rollback-patches"
	rollbackRefused = "Windlass may not downgrade from v1.33.10 to v1.33.9"
)

// registerRollbacks applies the objects of windlass register --rollback-patches, and returns the client of that registration.
func registerRollbacks(ctx context.Context, name string, engine fleetv1.Engine) client.Client {
	GinkgoHelper()
	c := allow(ctx, setup.Registration{Name: name, Identity: setup.Identity{Suffix: "-" + name}, Spec: fleetv1.ManagementClusterSpec{
		Access: fleetv1.AccessUpgrade, Engine: engine, ClusterAPI: true, RollbackPatches: true, Namespaces: []string{versionedNamespace},
	}})
	o := createVersioned(ctx, poolKind, "v1.33.10")
	Eventually(tryVersion).WithArguments(ctx, c, o, "v1.32.9").Should(MatchError(ContainSubstring("may not downgrade")))
	Eventually(tryVersion).WithArguments(ctx, c, o, "v1.33.9").Should(Succeed())
	return c
}

func rollbackPatchesSpecs() {
	const name = "aborts"
	var windlass client.Client
	refused := MatchError(HaveSuffix(rollbackRefused))
	patch := func(text string) client.Patch { return client.RawPatch(types.MergePatchType, asJSON(text)) }
	bind := func(ctx context.Context, namespace, user string, roles ...string) {
		for _, role := range roles {
			create(ctx, &rbacv1.RoleBinding{
				Namespace: namespace, Name: name + "-" + role,
				RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "windlass-member-" + role},
				Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: user}},
			})
		}
	}
	rke2Kind := kubeadmKind.GroupVersion().WithKind("RKE2ControlPlane")
	BeforeAll(func(ctx SpecContext) {
		Expect(server.InstallSchemaless(ctx, rke2Kind)).To(Succeed())
		windlass = registerRollbacks(ctx, name, fleetv1.EngineAgent)
	})

	DescribeTable("allows an earlier patch", func(ctx SpecContext, kind schema.GroupVersionKind) {
		o := createVersioned(ctx, kind, "v1.33.10")
		Expect(tryVersion(ctx, windlass, o, "v1.33.9")).To(Succeed())
		Expect(tryVersion(ctx, as(memberAccount), o, "v1.33.9")).To(MatchError(HaveSuffix(rollbackRefused+rollbackAdvice)), "without the flag")

		Expect(hub.Patch(ctx, o, patch(`{metadata: {labels: {topology.cluster.x-k8s.io/owned: ""}}}`))).To(Succeed())
		Expect(tryVersion(ctx, windlass, o, "v1.33.9")).To(refused, "in a topology")
		Expect(tryVersion(ctx, as(memberAccount), o, "v1.33.9")).To(refused, "in a topology, without the flag")
	},
		Entry("of a KubeadmControlPlane", kubeadmKind),
		Entry("of a MachineDeployment", poolKind),
	)

	DescribeTable("rejects an earlier patch, and does not advise the flag,", func(ctx SpecContext, kind schema.GroupVersionKind) {
		o := createVersioned(ctx, kind, "v1.33.10")
		Expect(tryVersion(ctx, windlass, o, "v1.33.9")).To(refused)
		Expect(tryVersion(ctx, as(memberAccount), o, "v1.33.9")).To(refused)
	},
		Entry("of a topology", clusterKind),
		Entry("of a MachinePool", clusterKind.GroupVersion().WithKind(capi.MachinePoolKind)),
		Entry("of another control plane", rke2Kind),
		Entry("of a managed control plane", versionKinds[len(versionKinds)-1]),
	)

	DescribeTable("in the same write", func(ctx SpecContext, change, rejection string) {
		const earlier = `{spec: {template: {spec: {version: v1.33.9}}}}`
		both := &unstructured.Unstructured{Object: parsed(earlier)}
		merged(both.Object, parsed(change))
		data, err := both.MarshalJSON()
		Expect(err).NotTo(HaveOccurred())
		err = windlass.Patch(ctx, createVersioned(ctx, poolKind, "v1.33.10"), client.RawPatch(types.MergePatchType, data))
		if rejection == "" {
			Expect(err).NotTo(HaveOccurred())
		} else {
			Expect(err).To(MatchError(ContainSubstring(rejection)))
		}
	},
		Entry("allows the previous machine template", `{spec: {template: {spec: {infrastructureRef: {name: previous}}}}}`, ""),
		Entry("rejects scaling", `{spec: {replicas: 0}}`, "may change only annotations"),
		Entry("rejects a label", `{metadata: {labels: {a: b}}}`, "may change only annotations"),
	)

	It("rejects an earlier patch outside the namespaces of the registration", func(ctx SpecContext) {
		Expect(hub.Create(ctx, &corev1.Namespace{Name: name})).To(Succeed())
		bind(ctx, name, memberAccount+"-"+name, "upgrade", "cluster-api")
		o := capi.Named(poolKind, name, "eu-1")
		o.Object["spec"] = createVersioned(ctx, poolKind, "v1.33.10").Object["spec"]
		Expect(hub.Create(ctx, o)).To(Succeed())
		Eventually(tryVersion).WithArguments(ctx, windlass, o, "v1.33.11").Should(Succeed())
		Expect(tryVersion(ctx, windlass, o, "v1.33.9")).To(MatchError(HaveSuffix(rollbackAdvice)))
	})

	It("rejects an earlier patch from the agent, even with the roles of the hub", func(ctx SpecContext) {
		const agent = "system:serviceaccount:windlass-system:windlass-engine"
		bind(ctx, versionedNamespace, agent, "rollback-patches", "upgrade", "cluster-api")
		o := createVersioned(ctx, poolKind, "v1.33.10")
		Eventually(tryVersion).WithArguments(ctx, as(agent), o, "v1.33.11").Should(Succeed())
		Expect(tryVersion(ctx, as(agent), o, "v1.33.9")).To(refused)
	})
}
