// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// applyMetadata makes these the only fields of the field manager of holds.
func applyMetadata(ctx context.Context, c client.Client, o *unstructured.Unstructured, metadata string) error {
	sent := &unstructured.Unstructured{Object: parsed("metadata: {" + metadata + "}")}
	merged(sent.Object, capi.Named(o.GroupVersionKind(), o.GetNamespace(), o.GetName()).Object)
	return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(sent), client.FieldOwner(fleetv1.HoldFieldManager))
}

// createWithLastKey creates an object with one applied label or annotation, in a map that has another field manager. If a server-side
// apply removes that key, admission policies get null instead of no map.
func createWithLastKey(ctx context.Context, kind schema.GroupVersionKind, field, key string) *unstructured.Unstructured {
	GinkgoHelper()
	o := createVersioned(ctx, kind, "v1.33.9")
	setOther := func(value string) error {
		return hub.Patch(ctx, o, client.RawPatch(types.MergePatchType, asJSON("metadata: {"+field+": {other: "+value+"}}")))
	}
	Expect(setOther("a")).To(Succeed())
	Expect(applyMetadata(ctx, hub, o, field+": {"+key+": a}")).To(Succeed())
	Expect(setOther("null")).To(Succeed())
	return o
}

func lastKeySpecs() {
	It("allows removing its own annotation from each kind", func(ctx SpecContext) {
		for _, kind := range versionKinds {
			o := createWithLastKey(ctx, kind, "annotations", "windlass.dev/held")
			Expect(applyMetadata(ctx, as(memberAccount), o, "")).To(Succeed())
			Expect(hub.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
			Expect(o.GetAnnotations()).To(BeEmpty())
		}
	})

	DescribeTable("rejects removing that of another user", func(ctx SpecContext, field, refusal string) {
		o := createWithLastKey(ctx, poolKind, field, "team")
		Expect(applyMetadata(ctx, as(memberAccount), o, "")).To(MatchError(ContainSubstring("denied request: Windlass " + refusal)))
	},
		Entry(nil, "annotations", "may change only its own annotations"),
		Entry(nil, "labels", specRefused),
	)

	DescribeTable("in a pool of spec.topology", func(ctx SpecContext, metadata string) {
		with := func(metadata string) string { return topologyWith("replicas: 5", "replicas: 5, metadata: "+metadata) }
		deferred := createTopology(ctx, with("{annotations: {"+capi.DeferAnnotation+": windlass}}"))
		Expect(tryTopology(ctx, as(memberAccount), deferred, with(metadata))).To(Succeed())
		annotated := createTopology(ctx, with("{annotations: {team: a}}"))
		Expect(tryTopology(ctx, as(memberAccount), annotated, with(metadata))).To(MatchError(ContainSubstring(specRefused)))
	},
		Entry(nil, "{annotations: null}"),
		Entry(nil, "null"),
	)
}
