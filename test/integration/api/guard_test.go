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
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

const (
	guardedNamespace = "guarded"
	otherCopy        = "eu-1-wl-abcdef0123"
	// removed is the value of a field that a write removes.
	removed = "(removed)"
)

// groupShape is a kind of node group with the path of its reference to a machine template.
type groupShape struct {
	kind      schema.GroupVersionKind
	reference string
}

var (
	kubeadmShape = groupShape{kubeadmKind, "spec.machineTemplate.spec.infrastructureRef"}
	poolShape    = groupShape{poolKind, "spec.template.spec.infrastructureRef"}
	groupShapes  = []groupShape{
		kubeadmShape, poolShape,
		{poolKind.GroupVersion().WithKind("MachinePool"), poolShape.reference},
		{schema.FromAPIVersionAndKind(capi.ControlPlaneGroup+"/v1beta1", "K0sControlPlane"), "spec.machineTemplate.infrastructureRef"},
		{kubeadmKind.GroupVersion().WithKind("CK8sControlPlane"), "spec.machineTemplate.infrastructureTemplate"},
		{schema.FromAPIVersionAndKind(capi.ControlPlaneGroup+"/v1alpha3", "TalosControlPlane"), "spec.infrastructureTemplate"},
	}

	beGuarded = And(beForbidden, MatchError(ContainSubstring("this change would undo that: it has ")))
)

// groupValues are the version and the machine template of a node group. A write omits an empty one.
type groupValues struct{ version, template string }

var (
	declared = groupValues{"v1.33.4", "eu-1"}
	patched  = groupValues{"v1.33.10", copyName}
)

// nodeGroup is a node group that the client "owner" has created with the declared values.
type nodeGroup struct {
	*unstructured.Unstructured

	shape groupShape
}

func createGroup(ctx context.Context, shape groupShape, metadata string) nodeGroup {
	GinkgoHelper()
	g := nodeGroup{capi.Named(shape.kind, guardedNamespace, ""), shape}
	g.SetGenerateName("eu-")
	merged(g.Object, merged(g.fields(declared), parsed("metadata: {"+metadata+"}")))
	Expect(hub.Create(ctx, g.Unstructured, client.FieldOwner("owner"))).To(Succeed())
	return g
}

func (g nodeGroup) fields(v groupValues) map[string]any {
	GinkgoHelper()
	fields := map[string]any{}
	for path, value := range map[string]string{strings.Join(capi.VersionField(g.GetKind()), "."): v.version, g.shape.reference + ".name": v.template} {
		if value == removed {
			Expect(unstructured.SetNestedField(fields, nil, strings.Split(path, ".")...)).To(Succeed())
		} else if value != "" {
			Expect(unstructured.SetNestedField(fields, value, strings.Split(path, ".")...)).To(Succeed())
		}
	}
	return fields
}

func (g nodeGroup) write(ctx context.Context, c client.Client, v groupValues, options ...client.PatchOption) error {
	patch, err := json.Marshal(g.fields(v))
	Expect(err).NotTo(HaveOccurred())
	return c.Patch(ctx, g.Unstructured, client.RawPatch(types.MergePatchType, patch), options...)
}

// try writes values as another client, in a dry run.
func (g nodeGroup) try(ctx context.Context, v groupValues) error {
	return nodeGroup{g.DeepCopy(), g.shape}.write(ctx, hub, v, client.DryRunAll)
}

// apply is a server-side apply by the owner that forces conflicts.
func (g nodeGroup) apply(ctx context.Context, v groupValues) error {
	o := capi.Named(g.shape.kind, g.GetNamespace(), g.GetName())
	merged(o.Object, g.fields(v))
	return hub.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("owner"), client.ForceOwnership)
}

func (g nodeGroup) patch(ctx context.Context, text string) error {
	return hub.Patch(ctx, g.Unstructured, client.RawPatch(types.MergePatchType, asJSON(text)))
}

// upgraded returns a node group in which the hub's field manager has written some values.
func upgraded(ctx context.Context, shape groupShape, v groupValues) nodeGroup {
	GinkgoHelper()
	g := createGroup(ctx, shape, "labels: {cluster.x-k8s.io/cluster-name: eu-1}")
	Expect(g.write(ctx, hub, v, client.FieldOwner("windlass-hub"))).To(Succeed())
	return g
}

// withoutDryRun stores the patches that a client only tries.
type withoutDryRun struct{ client.Client }

func (c withoutDryRun) Patch(ctx context.Context, o client.Object, p client.Patch, options ...client.PatchOption) error {
	return c.Client.Patch(ctx, o, p, client.FieldOwner(new(client.PatchOptions).ApplyOptions(options).FieldManager))
}

func guardRegistration(name string, namespaces ...string) setup.Registration {
	return setup.Registration{Name: name, Identity: setup.Identity{Suffix: "-" + name}, Spec: fleetv1.ManagementClusterSpec{
		Access: fleetv1.AccessUpgrade, ClusterAPI: true, RollbackPatches: true, GuardVersions: true, Namespaces: namespaces,
	}}
}

func guardSpecs() {
	var windlass client.Client
	BeforeAll(func(ctx SpecContext) {
		for _, shape := range groupShapes[3:] { // The others are among versionKinds.
			Expect(server.InstallSchemaless(ctx, shape.kind)).To(Succeed())
		}
		Expect(hub.Create(ctx, &corev1.Namespace{Name: guardedNamespace})).To(Succeed())
		windlass = allow(ctx, guardRegistration("guard", guardedNamespace))
		// With Fail, an error in an expression cannot pass for an accepted write.
		policy := capi.Named(schema.FromAPIVersionAndKind("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy"), "", "windlass-member-guard-guard")
		Expect(hub.Patch(ctx, policy, client.RawPatch(types.JSONPatchType, asJSON(
			"[{op: test, path: /spec/failurePolicy, value: Ignore}, {op: replace, path: /spec/failurePolicy, value: Fail}]")))).To(Succeed())
		for _, shape := range groupShapes {
			Eventually(upgraded(ctx, shape, patched).try).WithArguments(ctx, declared).Should(beGuarded)
		}
	})

	DescribeTable("in each kind", func(ctx SpecContext, byHub, byOwner groupValues, want OmegaMatcher) {
		for _, shape := range groupShapes {
			Expect(upgraded(ctx, shape, byHub).try(ctx, byOwner)).To(want, shape.kind.Kind)
		}
	},
		Entry("rejects the declared values", patched, declared, beGuarded),
		Entry("rejects a lower version", groupValues{version: "v1.33.10"}, declared, beGuarded),
		Entry("rejects a lower version with a new template", patched, groupValues{"v1.33.9", "large"}, beGuarded),
		Entry("rejects a lower version after a copy", groupValues{template: copyName}, groupValues{version: "v1.33.3"}, beGuarded),
		Entry("rejects a lower version after a template of a policy", groupValues{template: "feb"}, groupValues{version: "v1.33.3"}, beGuarded),
		Entry("rejects the removal of the version", groupValues{version: "v1.33.10"}, groupValues{version: removed}, beGuarded),
		Entry("rejects the original", groupValues{template: copyName}, declared, beGuarded),
		Entry("rejects the original with a higher version", patched, groupValues{"v1.34.0", "eu-1"}, beGuarded),
		Entry("rejects another copy", patched, groupValues{template: otherCopy}, beGuarded),
		Entry("allows an upgrade", groupValues{version: "v1.33.10"}, groupValues{version: "v1.34.0"}, Succeed()),
		Entry("allows an upgrade with a new template", patched, groupValues{"v1.34.0", "eu-1-v1-34-0"}, Succeed()),
		Entry("allows a template that is derived from the copy", patched, groupValues{template: copyName + "-large"}, Succeed()),
		Entry("allows a new template with the same first 49 characters",
			groupValues{template: strings.Repeat("a", 49) + "-wl-0123456789"}, groupValues{template: strings.Repeat("a", 49) + "-v2"}, Succeed()),
		Entry("allows a value that is no version", groupValues{version: "v1.33.10"}, groupValues{version: "latest"}, Succeed()),
		Entry("allows the removal of the template", patched, groupValues{template: removed}, Succeed()),
		Entry("allows a lower version that the hub has not written", declared, groupValues{version: "v1.33.3"}, Succeed()),
	)

	DescribeTable("after a commit", func(ctx SpecContext, verified, allowed, byTool string, want OmegaMatcher) {
		g := createGroup(ctx, kubeadmShape, "annotations: {"+fleetv1.VerifiedVersionAnnotation+": '"+verified+"', "+fleetv1.AllowVersionAnnotation+": '"+allowed+"'}")
		Expect(g.apply(ctx, groupValues{version: "v1.33.10"})).To(Succeed())
		Expect(g.apply(ctx, groupValues{version: byTool})).To(want)
	},
		Entry("rejects the revert of a verified one", "v1.33.10", "", "v1.33.9", And(beGuarded, MatchError(ContainSubstring("in Git")))),
		Entry("allows the revert of an unverified one", "v1.33.9", "", "v1.33.9", Succeed()),
		Entry("rejects a revert past the verified one", "v1.33.9", "", "v1.33.4", beGuarded),
		Entry("allows an intended revert", "v1.33.10", "v1.33.9", "v1.33.9", Succeed()),
		Entry("ignores a record that is no version", "latest", "", "v1.33.9", Succeed()),
	)

	DescribeTable("after the revert of a commit", func(ctx SpecContext, allowed, byTool string, want OmegaMatcher) {
		g := createGroup(ctx, kubeadmShape, "annotations: {"+fleetv1.RevertedVersionAnnotation+": v1.34.2, "+fleetv1.AllowVersionAnnotation+": '"+allowed+"'}")
		Expect(g.apply(ctx, groupValues{version: byTool})).To(want)
	},
		Entry("rejects its version", "", "v1.34.2", And(beForbidden, MatchError(ContainSubstring("has reverted the commit with version v1.34.2")))),
		Entry("rejects a build of it", "", "v1.34.2+rke2r1", beForbidden),
		Entry("allows the version of the revert", "", declared.version, Succeed()),
		Entry("allows another version", "", "v1.34.20", Succeed()),
		Entry("allows it on purpose", "v1.34.2", "v1.34.2", Succeed()),
	)

	DescribeTable("orders versions", func(ctx SpecContext, byHub, byOwner string, want OmegaMatcher) {
		Expect(upgraded(ctx, kubeadmShape, groupValues{version: byHub}).try(ctx, groupValues{version: byOwner})).To(want)
	},
		func(byHub, byOwner string, _ OmegaMatcher) string { return byHub + " to " + byOwner },
		Entry(nil, "v1.33.10", "v1.33.9", beGuarded),
		Entry(nil, "v1.33.9", "v1.33.10", Succeed()),
		Entry(nil, "v1.34.0", "1.33.10", beGuarded),
		Entry(nil, "v1.34", "v1.33", beGuarded),
		Entry(nil, "v1.33.9", "1.33.9", Succeed()),
		Entry(nil, "v1.34.0", "v1.34.0-rc.1", beGuarded),
		Entry(nil, "v1.33.9+rke2r10", "v1.33.9+rke2r9", beGuarded),
		Entry(nil, "v1.33.9+rke2r9", "v1.33.9+rke2r10", Succeed()),
		Entry(nil, "v1.33.9+rke2r3", "v1.33.10+rke2r1", Succeed()),
		Entry(nil, "v1.33.9+k0s.1", "v1.33.9", beGuarded),
		Entry(nil, "v1.33.9+k0s.1", "v1.33.9-k0s.1", Succeed()),
		Entry(nil, "v1.33.9+rke2r1", "v1.33.9+k3s1", Succeed()),
	)

	DescribeTable("allows", func(ctx SpecContext, patches ...string) {
		g := upgraded(ctx, kubeadmShape, patched)
		for _, patch := range patches {
			Expect(g.patch(ctx, patch)).To(Succeed())
		}
	},
		Entry("scaling", "spec: {replicas: 5}"),
		Entry("metadata", "metadata: {labels: null, annotations: {a: b}, finalizers: [example.com/a]}", "metadata: {annotations: null, finalizers: null}"),
		Entry("a number as a version", "spec: {version: 7}", "spec: {version: v1.33.4}"),
		Entry("a node group without a machine template", "spec: {machineTemplate: null}", "spec: {version: v1.34.0}"),
		Entry("any version once a topology owns it", `metadata: {labels: {topology.cluster.x-k8s.io/owned: ""}}`, "spec: {version: v1.33.4}"),
	)

	It("has the current values and a way out in its message", func(ctx SpecContext) {
		g := upgraded(ctx, poolShape, patched)
		Expect(g.try(ctx, declared)).To(MatchError(HaveSuffix("Windlass has upgraded this MachineDeployment, and this change would undo that: " +
			"it has version v1.33.10 and machine template " + copyName + ", and would get version v1.33.4 and machine template eu-1. " +
			"Update the manifest, chart values or code that you apply; 'windlass explain eu-1' prints the lines. To go back on purpose, which " +
			"replaces machines, first run: kubectl annotate machinedeployment " + g.GetName() + " -n guarded --overwrite " +
			fleetv1.AllowVersionAnnotation + "=v1.33.4")))
	})

	DescribeTable("with the annotation", func(ctx SpecContext, allowed string, byOwner groupValues, want OmegaMatcher) {
		g := upgraded(ctx, poolShape, patched)
		Expect(g.patch(ctx, "metadata: {annotations: {"+fleetv1.AllowVersionAnnotation+": '"+allowed+"'}}")).To(Succeed())
		Expect(g.try(ctx, byOwner)).To(want)
	},
		Entry("allows its version", "v1.33.4", declared, Succeed()),
		Entry("allows the original with its version", "v1.33.10", groupValues{template: "eu-1"}, Succeed()),
		Entry("allows no version if it is empty", "", groupValues{version: removed}, Succeed()),
		Entry("rejects another version", "v1.33.10", declared, beGuarded),
		Entry("rejects a version if it is empty", "", declared, beGuarded),
	)

	It("rejects an apply that also removes the last annotation", func(ctx SpecContext) {
		g, o := upgraded(ctx, poolShape, patched), capi.Object(poolKind)
		Expect(g.patch(ctx, "metadata: {annotations: {other: a}}")).To(Succeed())
		o.SetNamespace(g.GetNamespace())
		o.SetName(g.GetName())
		o.SetAnnotations(map[string]string{"last": "a"})
		Expect(hub.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("owner"))).To(Succeed())
		Expect(g.patch(ctx, "metadata: {annotations: {other: null}}")).To(Succeed())
		Expect(g.apply(ctx, declared)).To(beGuarded)
	})

	It("recognizes the hub's own request, also after the owner has applied the current version", func(ctx SpecContext) {
		g := createGroup(ctx, poolShape, "")
		writer := drive.Member{Client: withoutDryRun{windlass}, Kinds: capi.Kinds{Cluster: clusterKind, MachineDeployment: poolKind}}
		pool := drive.NodeGroup{GVK: poolKind, Namespace: g.GetNamespace(), Name: g.GetName(), UID: g.GetUID(), ResourceVersion: g.GetResourceVersion()}
		Eventually(writer.Refusal).WithArguments(ctx, capi.Cluster{}, pool, drive.Version{Version: "v1.33.10"}).Should(BeEmpty())
		Expect(g.try(ctx, declared)).To(beGuarded)
		Expect(g.apply(ctx, groupValues{"v1.33.10", "eu-1"})).To(Succeed())
		Expect(g.apply(ctx, declared)).To(beGuarded)
	})

	DescribeTable("in a node group that is created again", func(ctx SpecContext, byHub groupValues, restoresManagers bool, want OmegaMatcher) {
		g := upgraded(ctx, kubeadmShape, byHub)
		managers := g.GetManagedFields()
		Expect(hub.Delete(ctx, g.Unstructured)).To(Succeed())
		g.SetResourceVersion("")
		g.SetManagedFields(nil)
		Expect(hub.Create(ctx, g.Unstructured)).To(Succeed())
		if restoresManagers {
			created := client.MergeFrom(g.DeepCopy())
			g.SetManagedFields(managers)
			Expect(hub.Patch(ctx, g.Unstructured, created)).To(Succeed())
		}
		Expect(g.try(ctx, groupValues{version: declared.version})).To(want)
	},
		Entry("applies with its managedFields, as after clusterctl move", groupValues{version: "v1.33.10"}, true, beGuarded),
		Entry("applies with a copy", patched, false, beGuarded),
		Entry("does not apply with neither", groupValues{version: "v1.33.10"}, false, Succeed()),
	)

	It("allows the commits of a ClusterRepository, their rollback and a revert", func(ctx SpecContext) {
		for _, commits := range [][]groupValues{
			{{"v1.33.11", "eu-1-v1-33-11"}, patched},
			{{"v1.33.10", "eu-1-feb"}, {"v1.33.10", "eu-1"}},
		} {
			g := upgraded(ctx, kubeadmShape, patched)
			for _, commit := range commits {
				Expect(g.apply(ctx, commit)).To(Succeed())
			}
		}
	})

	It("does not restrict a node group that is being deleted", func(ctx SpecContext) {
		g := upgraded(ctx, poolShape, patched)
		Expect(g.patch(ctx, "metadata: {finalizers: [example.com/a]}")).To(Succeed())
		Expect(hub.Delete(ctx, g.Unstructured)).To(Succeed())
		Expect(g.try(ctx, declared)).To(Succeed())
		Expect(g.patch(ctx, "metadata: {finalizers: null}")).To(Succeed())
	})

	It("allows the rollbacks of every hub", func(ctx SpecContext) {
		g, other := upgraded(ctx, kubeadmShape, patched), guardRegistration("second", guardedNamespace)
		other.Spec.GuardVersions = false
		for _, role := range []string{"windlass-member-upgrade", "windlass-member-cluster-api", "windlass-member-rollback-patches"} {
			create(ctx, &rbacv1.RoleBinding{
				Namespace: guardedNamespace, Name: role,
				RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
				Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: memberAccount}},
			})
		}
		for _, c := range []client.Client{windlass, allow(ctx, other), as(memberAccount)} {
			Eventually(g.write).WithArguments(ctx, c, declared, client.DryRunAll).Should(Succeed())
		}
	})

	Describe("in a Cluster with a ClusterClass", func() { guardedVariableSpecs(&windlass) })

	It("applies in the namespaces of its registration, until it is removed", func(ctx SpecContext) {
		g, everywhere := createGroup(ctx, poolShape, "namespace: default"), guardRegistration("everywhere")
		Expect(g.write(ctx, hub, patched)).To(Succeed())
		Expect(g.try(ctx, declared)).To(Succeed())
		allow(ctx, everywhere)
		Eventually(g.try).WithArguments(ctx, declared).Should(beGuarded)
		Expect(g.patch(ctx, "spec: {template: {spec: {version: {not: text}}}}")).To(Succeed(), "an error in an expression")
		Expect(g.write(ctx, hub, patched)).To(Succeed())
		everywhere.Spec.GuardVersions = false
		allow(ctx, everywhere)
		Eventually(g.try).WithArguments(ctx, declared).Should(Succeed())
		Expect(upgraded(ctx, poolShape, patched).try(ctx, declared)).To(beGuarded, "the guard of the other registration")
	})
}
