// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	copyName    = "eu-1-wl-0123456789"
	copyLabels  = "labels: {windlass.dev/copy-for: eu-1}"
	copyRefused = "may create and delete only its own copies"
)

var (
	awsTemplate        = schema.FromAPIVersionAndKind(capi.InfrastructureGroup+"/v1beta2", "AWSMachineTemplate")
	vsphereTemplate    = awsTemplate.GroupVersion().WithKind("VSphereMachineTemplate")
	supervisorTemplate = schema.FromAPIVersionAndKind("vmware."+capi.InfrastructureGroup+"/v1beta1", vsphereTemplate.Kind)

	beForbidden = MatchError(apierrors.IsForbidden, "Forbidden")
)

func machineTemplate(kind schema.GroupVersionKind, name, metadata string) *unstructured.Unstructured {
	o := capi.Named(kind, versionedNamespace, name)
	merged(o.Object, parsed("{metadata: {"+metadata+"}, spec: {template: {spec: {imageName: a}}}}"))
	return o
}

func tryCreate(ctx context.Context, c client.Client, o *unstructured.Unstructured) error {
	return c.Create(ctx, o.DeepCopy(), client.DryRunAll)
}

// registerCopies applies the objects of windlass register --copy-templates, and returns the client of that registration.
func registerCopies(ctx context.Context, name string, kinds ...schema.GroupVersionKind) client.Client {
	GinkgoHelper()
	r := setup.Registration{Name: name, Identity: setup.Identity{Suffix: "-" + name}, Spec: fleetv1.ManagementClusterSpec{
		Access: fleetv1.AccessUpgrade, ClusterAPI: true, Namespaces: []string{versionedNamespace},
	}}
	for _, kind := range kinds {
		r.Spec.CopyTemplates = append(r.Spec.CopyTemplates, capi.TemplateKind(capi.Ref{Group: kind.Group, Kind: kind.Kind}))
	}
	c := allow(ctx, r)
	for _, kind := range kinds {
		Eventually(tryCreate).WithArguments(ctx, c, machineTemplate(kind, "other", "")).Should(MatchError(ContainSubstring(copyRefused)))
	}
	return c
}

func copySpecs() {
	var windlass client.Client
	registered := []schema.GroupVersionKind{awsTemplate, supervisorTemplate}
	BeforeAll(func(ctx SpecContext) {
		Expect(server.InstallSchemaless(ctx, awsTemplate, vsphereTemplate, supervisorTemplate)).To(Succeed())
		windlass = registerCopies(ctx, "copies", registered...)
	})

	It("allows creating, reading and deleting a copy", func(ctx SpecContext) {
		for _, kind := range registered {
			o := machineTemplate(kind, copyName, copyLabels)
			Expect(windlass.Create(ctx, o)).To(Succeed())
			Expect(windlass.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
			Expect(windlass.List(ctx, capi.List(kind), client.InNamespace(versionedNamespace))).To(Succeed())
			Expect(windlass.Delete(ctx, o, client.Preconditions{UID: new(o.GetUID())})).To(Succeed())
		}
	})

	DescribeTable("lets only other users create and delete a template", func(ctx SpecContext, name, metadata string) {
		for _, kind := range registered {
			o := machineTemplate(kind, name, metadata)
			Expect(tryCreate(ctx, windlass, o)).To(MatchError(ContainSubstring(copyRefused)))
			create(ctx, o)
			Expect(windlass.Delete(ctx, o)).To(MatchError(ContainSubstring(copyRefused)))
		}
	},
		Entry("that is no copy", "eu-1", ""),
		Entry("with only the label of a copy", "eu-1", copyLabels),
		Entry("with only the name of a copy", copyName, ""),
		Entry("with another label", copyName, "labels: {team: a}"),
		Entry("that a user has derived from a copy", copyName+"-large", copyLabels),
		Entry("with a shorter hash", "eu-1-wl-01234", copyLabels),
	)

	It("rejects changes, deleting a collection, other kinds and other namespaces", func(ctx SpecContext) {
		o := machineTemplate(awsTemplate, copyName, "")
		create(ctx, o)
		Expect(windlass.Patch(ctx, o, client.RawPatch(types.MergePatchType, asJSON("metadata: {"+copyLabels+"}")))).To(beForbidden)
		Expect(windlass.Update(ctx, o)).To(beForbidden)
		Expect(windlass.DeleteAllOf(ctx, o, client.InNamespace(versionedNamespace))).To(beForbidden)
		Expect(tryCreate(ctx, windlass, machineTemplate(vsphereTemplate, copyName, copyLabels))).To(beForbidden)
		Expect(tryCreate(ctx, windlass, machineTemplate(awsTemplate, copyName, copyLabels+", namespace: default"))).To(beForbidden)
	})

	It("keeps registrations apart, and revokes kinds", func(ctx SpecContext) {
		aws, vsphere := machineTemplate(awsTemplate, copyName, copyLabels), machineTemplate(vsphereTemplate, copyName, copyLabels)
		lab := registerCopies(ctx, "lab", vsphereTemplate)
		Expect(tryCreate(ctx, lab, vsphere)).To(Succeed())
		Expect(tryCreate(ctx, lab, aws)).To(beForbidden)
		registerCopies(ctx, "lab")
		Eventually(tryCreate).WithArguments(ctx, lab, vsphere).Should(beForbidden)
		Expect(tryCreate(ctx, windlass, aws)).To(Succeed())
	})
}
