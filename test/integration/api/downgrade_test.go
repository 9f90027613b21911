// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"
	"encoding/json"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/version"
)

const (
	memberAccount      = "system:serviceaccount:windlass-system:windlass-member"
	versionedNamespace = "versions"
)

var (
	clusterKind  = schema.FromAPIVersionAndKind(capi.Group+"/v1beta2", "Cluster")
	poolKind     = clusterKind.GroupVersion().WithKind("MachineDeployment")
	kubeadmKind  = schema.FromAPIVersionAndKind(capi.ControlPlaneGroup+"/v1beta2", "KubeadmControlPlane")
	versionKinds = []schema.GroupVersionKind{
		clusterKind, poolKind, clusterKind.GroupVersion().WithKind("MachinePool"), kubeadmKind,
		schema.FromAPIVersionAndKind("infrastructure."+capi.Group+"/v1beta1", "GCPManagedControlPlane"),
	}
)

// createVersioned creates an object with a version, or without one if that is empty.
func createVersioned(ctx context.Context, kind schema.GroupVersionKind, v string) *unstructured.Unstructured {
	GinkgoHelper()
	o, field := capi.Object(kind), capi.VersionField(kind.Kind)
	o.SetNamespace(versionedNamespace)
	o.SetGenerateName("eu-")
	spec := map[string]any{"infrastructureRef": map[string]any{"name": "a"}}
	if v != "" {
		spec["version"] = v
	}
	Expect(unstructured.SetNestedMap(o.Object, spec, field[:len(field)-1]...)).To(Succeed())
	Expect(hub.Create(ctx, o)).To(Succeed())
	return o
}

// tryVersion sets an annotation of Windlass and the version in a dry run. An empty version is removed.
func tryVersion(ctx context.Context, c client.Client, o *unstructured.Unstructured, v string) error {
	GinkgoHelper()
	change := &unstructured.Unstructured{}
	change.SetAnnotations(map[string]string{"windlass.dev/replacing": "hub/1"})
	Expect(unstructured.SetNestedField(change.Object, map[bool]any{true: v}[v != ""], capi.VersionField(o.GetKind())...)).To(Succeed())
	patch, err := json.Marshal(change.Object)
	Expect(err).NotTo(HaveOccurred())
	return c.Patch(ctx, o.DeepCopy(), client.RawPatch(types.MergePatchType, patch), client.DryRunAll)
}

// This is in the API suite because make test-oldest runs that on the oldest supported Kubernetes, whose CEL has fewer libraries.
var _ = Describe("the admission policy of a management cluster", Ordered, ContinueOnFailure, func() {
	var windlass, rollsBack client.Client
	BeforeAll(func(ctx SpecContext) {
		Expect(server.InstallSchemaless(ctx, versionKinds...)).To(Succeed())
		Expect(hub.Create(ctx, &corev1.Namespace{Name: versionedNamespace})).To(Succeed())
		apply(ctx, "../../../config/member/roles.yaml")
		apply(ctx, "../../../config/member/writes.yaml")
		for _, role := range []string{"windlass-member-upgrade", "windlass-member-cluster-api"} {
			create(ctx, &rbacv1.RoleBinding{
				Namespace: versionedNamespace, Name: role,
				RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
				Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: memberAccount}},
			})
		}
		windlass = as(memberAccount)
		o := createVersioned(ctx, clusterKind, "v1.33.9")
		Eventually(func() error {
			return windlass.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"paused":true}}`)), client.DryRunAll)
		}).Should(MatchError(ContainSubstring("may change only annotations")))
		Eventually(tryVersion).WithArguments(ctx, windlass, o, "v1.33.10").Should(Succeed())
		rollsBack = registerRollbacks(ctx, "rollbacks", fleetv1.EngineHub)
	})
	wantRejected := func(err error, kind, message string) {
		GinkgoHelper()
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%s: %v", kind, err)
		Expect(err).To(MatchError(HaveSuffix(message)), kind)
	}

	// tryUpgrade expects that an upgrade is allowed, and returns an object that has the higher version.
	tryUpgrade := func(ctx context.Context, lower, higher string) *unstructured.Unstructured {
		GinkgoHelper()
		Expect(version.CompareReleases(lower, higher)).To(BeNumerically("<=", 0), "the hub has the opposite order")
		for _, c := range []client.Client{windlass, rollsBack} {
			Expect(tryVersion(ctx, c, createVersioned(ctx, kubeadmKind, lower), higher)).To(Succeed())
		}
		return createVersioned(ctx, kubeadmKind, higher)
	}

	DescribeTable("allows an upgrade and rejects the way back, also with --rollback-patches", func(ctx SpecContext, lower, higher string) {
		o := tryUpgrade(ctx, lower, higher)
		for _, c := range []client.Client{windlass, rollsBack} {
			wantRejected(tryVersion(ctx, c, o, lower), kubeadmKind.Kind, "Windlass may not downgrade from "+higher+" to "+lower)
		}
	},
		EntryDescription("%s and %s"),
		Entry(nil, "v1.99.9", "v2.0.0"),
		Entry(nil, "v1.33.10", "v1.34.2"),
		Entry(nil, "v1.9.0", "v1.10.0"),
		Entry(nil, "v1.33", "v1.34"),
		Entry(nil, "1.33", "v1.34.0"),
		Entry(nil, "v1.33.9", "1.34"),
		Entry(nil, "v1.33", "v1.33.9"),
		Entry(nil, "v1.33.9", "v1.34.0-alpha.1"),
		Entry(nil, "v1.33.9", "v2.33.10"),
		Entry(nil, "v1.3.9", "v1.33.10"),
	)

	DescribeTable("allows an upgrade, and the way back only with --rollback-patches", func(ctx SpecContext, lower, higher string) {
		o := tryUpgrade(ctx, lower, higher)
		wantRejected(tryVersion(ctx, windlass, o, lower), kubeadmKind.Kind, "Windlass may not downgrade from "+higher+" to "+lower+rollbackAdvice)
		Expect(tryVersion(ctx, rollsBack, o, lower)).To(Succeed())
	},
		EntryDescription("%s and %s"),
		Entry(nil, "v1.33.9", "v1.33.10"),
		Entry(nil, "1.33.9", "v1.33.10"),
		Entry(nil, "v1.33.9", "1.33.10"),
		Entry(nil, "v1.33.9+rke2r1", "v1.33.9+rke2r2"),
		Entry(nil, "v1.33.9+rke2r9", "v1.33.9+rke2r10"),
		Entry(nil, "v1.33.9+rke2r3", "v1.33.10+rke2r1"),
		Entry(nil, "v1.33.9+k3s1", "v1.33.9+k3s2"),
		Entry(nil, "v1.33.9+k0s.0", "v1.33.9+k0s.1"),
		Entry(nil, "v1.33.9-k0s.0", "v1.33.9-k0s.1"),
		Entry(nil, "v1.33.9+k0s.0", "v1.33.9-k0s.1"),
		Entry(nil, "v1.33.9-k0s.9", "v1.33.9+k0s.10"),
		Entry(nil, "1.33.9-gke.999000", "1.33.9-gke.1014001"),
		Entry(nil, "v1.33.9+vmware.1-fips.2", "v1.33.9+vmware.2-fips.1"),
		Entry(nil, "v1.33.9", "v1.33.9+k0s.0"),
		Entry(nil, "v1.33.9", "v1.33.9-k0s.0"),
		Entry(nil, "v1.33.9+rke2r2", "v1.33.10"),
		Entry(nil, "v1.34.0-rc.1", "v1.34.0"),
		Entry(nil, "v1.34.0-alpha.3", "v1.34.0-beta.0"),
		Entry(nil, "v1.34.0-beta.2", "v1.34.0-rc.0"),
		Entry(nil, "v1.34.0-rc.9", "v1.34.0-rc.10"),
		Entry(nil, "v1.34.0-rc1+rke2r2", "v1.34.0+rke2r1"),
		Entry(nil, "v1.34.0-rc1+rke2r1", "v1.34.0-rc1+rke2r2"),
		Entry("versions of the greatest length", "v1.33.9+"+strings.Repeat("a1", 123)+"a1", "v1.33.9+"+strings.Repeat("a1", 123)+"a2"),
	)

	DescribeTable("allows both directions", func(ctx SpecContext, a, b string) {
		Expect(tryVersion(ctx, windlass, createVersioned(ctx, kubeadmKind, a), b)).To(Succeed())
		Expect(tryVersion(ctx, windlass, createVersioned(ctx, kubeadmKind, b), a)).To(Succeed())
	},
		EntryDescription("%s and %s"),
		Entry(nil, "1.33.9", "v1.33.9"),
		Entry(nil, "1.33", "v1.33.0"),
		Entry(nil, "v1.33.9-k0s.1", "v1.33.9+k0s.1"),
		Entry(nil, "v1.33.9+k3s2", "v1.33.9+rke2r1"),
	)

	DescribeTable("in each kind", func(ctx SpecContext, from, to, rejection string) {
		for _, kind := range versionKinds {
			o := createVersioned(ctx, kind, from)
			if err := tryVersion(ctx, windlass, o, to); rejection == "" {
				Expect(err).NotTo(HaveOccurred(), kind.Kind)
			} else {
				wantRejected(err, kind.Kind, rejection)
				wantRejected(tryVersion(ctx, rollsBack, o, to), kind.Kind, rejection)
				Expect(tryVersion(ctx, hub, o, to)).To(Succeed(), "another user, %s", kind.Kind)
			}
		}
	},
		Entry("allows an upgrade", "v1.33.10", "v1.34.2", ""),
		Entry("allows a first version", "", "v1.33.9", ""),
		Entry("allows an annotation", "v1.33.9+rke2r2", "v1.33.9+rke2r2", ""),
		Entry("allows an annotation beside no version", "", "", ""),
		Entry("allows an annotation beside an unparsable version", "latest", "latest", ""),
		Entry("rejects a downgrade", "v1.34.2", "v1.33.10", "may not downgrade from v1.34.2 to v1.33.10"),
		Entry("rejects a removal", "v1.34.2", "", "may not remove the version v1.34.2"),
		Entry("rejects a change from an unparsable version", "latest", "v1.34.2", "from latest to v1.34.2, which cannot be compared"),
		Entry("rejects a change to an unparsable version", "v1.34.2", "v1.35.x", "from v1.34.2 to v1.35.x, which cannot be compared"),
		Entry("rejects a number that is too long to compare", "v1.34.2", "v1.34.100000000000000000003", "which cannot be compared"),
	)

	Describe("with registered variables", variableSpecs)
	Describe("with copied templates", copySpecs)
	Describe("with the last key of a map", lastKeySpecs)
	Describe("with the release of new workers", workerReleaseSpecs)
	Describe("with --rollback-patches", rollbackPatchesSpecs)
	Describe("with --guard-versions", guardSpecs)

	It("makes the hub report both versions, and no missing permission", func(ctx SpecContext) {
		o := createVersioned(ctx, poolKind, "v1.34.2")
		pool := drive.NodeGroup{GVK: poolKind, Namespace: o.GetNamespace(), Name: o.GetName(), UID: o.GetUID(), ResourceVersion: o.GetResourceVersion()}
		writer := drive.Member{Client: windlass, Kinds: capi.Kinds{Cluster: clusterKind, MachineDeployment: poolKind}}
		Expect(writer.Refusal(ctx, capi.Cluster{}, pool, drive.Version{Version: "v1.33.10"})).To(
			MatchRegexp(`windlass-member-writes.*: Windlass may not downgrade from v1\.34\.2 to v1\.33\.10$`))
	})
})
