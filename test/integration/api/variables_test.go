// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const (
	variablesRefused = "may change only the variables that windlass register --variables names"
	specRefused      = "may change only annotations"
	// Each old value occurs once, so that a row can replace it.
	topology = `
version: v1.33.9
classRef: {name: old-class}
variables:
- {name: amiID, value: old-ami}
- {name: script, value: old-script}
- {name: count, value: 42}
- {name: deep, value: {a: {b: {c: {d: {name: fifth, size: 70, e: {id: 100, user: sixth, f: {g: seventh}}}}}}}}
- {name: node, value: {os: old-os, user: old-user, image.name: old-dotted, files: [old-file],
   image: {name: old-image, url: old-url, ref: {id: old-id, owner: old-owner}}}}
controlPlane: {replicas: 3, variables: {overrides: [{name: amiID, value: cp-ami}, {name: script, value: cp-script}]}}
workers:
  machineDeployments:
  - {name: plain, replicas: 5}
  - {name: gpu, variables: {overrides: [{name: node, value: {image: {name: gpu-image, url: gpu-url}}}]}}
  machinePools:
  - {name: gpu, variables: {overrides: [{name: amiID, value: mp-ami}, {name: script, value: mp-script}]}}
`
)

func asJSON(text string) []byte {
	GinkgoHelper()
	data, err := yaml.YAMLToJSON([]byte(text))
	Expect(err).NotTo(HaveOccurred())
	return data
}

func createTopology(ctx context.Context, text string) *unstructured.Unstructured {
	GinkgoHelper()
	o := capi.Named(clusterKind, versionedNamespace, "")
	o.SetGenerateName("eu-")
	Expect(unstructured.SetNestedMap(o.Object, parsed(text), "spec", "topology")).To(Succeed())
	Expect(hub.Create(ctx, o)).To(Succeed())
	return o
}

// tryTopology replaces spec.topology in a dry run, together with further operations of a JSON patch.
func tryTopology(ctx context.Context, c client.Client, o *unstructured.Unstructured, text string, more ...string) error {
	patch := fmt.Sprintf("[{op: replace, path: /spec/topology, value: %s}, %s]", asJSON(text), strings.Join(more, ", "))
	return c.Patch(ctx, o.DeepCopy(), client.RawPatch(types.JSONPatchType, asJSON(patch)), client.DryRunAll)
}

func topologyWith(oldAndNew ...string) string {
	return strings.NewReplacer(oldAndNew...).Replace(topology)
}

// registerVariables applies the objects of windlass register, and returns the client of that registration.
func registerVariables(ctx context.Context, name string, variables ...string) client.Client {
	GinkgoHelper()
	return registerFields(ctx, name, variables, nil)
}

func registerFields(ctx context.Context, name string, variables, webhookFields []string) client.Client {
	GinkgoHelper()
	r := setup.Registration{Name: name, Identity: setup.Identity{Suffix: "-" + name}, Spec: fleetv1.ManagementClusterSpec{
		Access: fleetv1.AccessUpgrade, ClusterAPI: true, Namespaces: []string{versionedNamespace}, Variables: variables, WebhookFields: webhookFields,
	}}
	c, o := allow(ctx, r), createTopology(ctx, topology)
	Eventually(tryTopology).WithArguments(ctx, c, o, topologyWith("old-url", "x")).Should(MatchError(ContainSubstring(variablesRefused)))
	return c
}

// allow applies the objects of a registration until the end of the spec, and returns its client.
func allow(ctx context.Context, r setup.Registration) client.Client {
	GinkgoHelper()
	Expect(setup.Member{Client: hub}.Allow(ctx, r)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) error { // This removes its admission policies.
		r.Spec.Access = fleetv1.AccessReadOnly
		return setup.Member{Client: hub}.Allow(ctx, r)
	})
	return as(memberAccount + r.Identity.Suffix)
}

// keyVariablesByName gives the list of variables the type that it has in Cluster API's CRD.
func keyVariablesByName(ctx context.Context) {
	GinkgoHelper()
	const open = "type: object, x-kubernetes-preserve-unknown-fields: true"
	crd := capi.Named(schema.FromAPIVersionAndKind("apiextensions.k8s.io/v1", "CustomResourceDefinition"), "", "clusters."+capi.Group)
	Expect(hub.Patch(ctx, crd, client.RawPatch(types.JSONPatchType, asJSON(`[{op: add, path: /spec/versions/0/schema/openAPIV3Schema/properties,
 value: {spec: {`+open+`, properties: {topology: {`+open+`, properties: {variables: {
  type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name],
  items: {`+open+`, required: [name], properties: {name: {type: string}, value: {x-kubernetes-preserve-unknown-fields: true}}}}}}}}}}]`)))).To(Succeed())
	Eventually(func() ([]byte, error) { return createTopology(ctx, topology).MarshalJSON() }).Should(ContainSubstring(`"k:{`))
}

// serveDefaults adds a variable and a key to Clusters of the class defaulted, as Cluster API's webhook does.
func serveDefaults(ctx context.Context) {
	patch := asJSON(`[{op: add, path: /spec/topology/variables/-, value: {name: motd, value: "hello, world"}},
 {op: add, path: /spec/topology/variables/3/value/disk, value: {size: 20}}]`)
	webhook := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer GinkgoRecover()
		var review admissionv1.AdmissionReview
		Expect(json.NewDecoder(r.Body).Decode(&review)).To(Succeed())
		review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true, Patch: patch, PatchType: new(admissionv1.PatchTypeJSONPatch)}
		Expect(json.NewEncoder(w).Encode(review)).To(Succeed())
	}))
	DeferCleanup(webhook.Close)
	create(ctx, &registrationv1.MutatingWebhookConfiguration{Name: "defaults", Webhooks: []registrationv1.MutatingWebhook{{
		Name: "defaults.example.com", SideEffects: new(registrationv1.SideEffectClassNone), AdmissionReviewVersions: []string{"v1"},
		ClientConfig: registrationv1.WebhookClientConfig{
			URL: &webhook.URL, CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: webhook.Certificate().Raw}),
		},
		Rules: []registrationv1.RuleWithOperations{{
			Operations: []registrationv1.OperationType{registrationv1.OperationAll},
			APIGroups:  []string{capi.Group}, APIVersions: []string{"*"}, Resources: []string{"clusters"},
		}},
		MatchConditions: []registrationv1.MatchCondition{{Name: "class", Expression: `object.?spec.?topology.?classRef.?name.orValue("") == "defaulted"`}},
	}}})
	Eventually(func() ([]byte, error) {
		return createTopology(ctx, topologyWith("old-class", "defaulted")).MarshalJSON()
	}).Should(ContainSubstring("hello, world"))
}

var variableSpecs = func() {
	var windlass client.Client
	var cluster *unstructured.Unstructured
	BeforeAll(func(ctx SpecContext) {
		keyVariablesByName(ctx)
		serveDefaults(ctx)
		windlass = registerVariables(ctx, "shop", "amiID", "count", "absent", "node", "node.os", "node.files", "node.image.name", "node.image.ref.id",
			"deep.a.b.c.d.name", "deep.a.b.c.d.e.id", "deep.a.b.c.d.e.f")
		cluster = createTopology(ctx, topology)
	})

	It("names the fields that change with a version, and allows those of --webhook-fields", func(ctx SpecContext) {
		const label = "{op: add, path: /metadata/labels, value: {example.com/release: new}}"
		const annotation = "{op: add, path: /metadata/annotations, value: {example.com/image: new}}"
		const metadata = "metadata: {labels: {example.com/release: new}}, replicas"
		fields := []string{"label:example.com/release", "annotation:example.com/image", "variable:script"}
		resolved := topologyWith("v1.33.9", "v1.34.2", "old-script", "{v1.34.2: {image: vmi-9}}", "cp-script", "{a: b}", "old-ami", "new-ami")
		Expect(tryTopology(ctx, windlass, cluster, resolved, label, annotation)).To(MatchError(ContainSubstring("--webhook-fields=" + strings.Join(fields, ",") + ", or")))
		Expect(tryTopology(ctx, windlass, cluster, resolved, label)).To(MatchError(ContainSubstring("also changes label:example.com/release, variable:script.")))
		Expect(tryTopology(ctx, windlass, cluster, resolved)).To(MatchError(ContainSubstring("also changes variable:script.")))

		vendor := registerFields(ctx, "vendor", []string{"amiID"}, fields)
		Expect(tryTopology(ctx, vendor, cluster, resolved, label, annotation)).To(Succeed())
		Expect(tryTopology(ctx, vendor, cluster, strings.ReplaceAll(resolved, "replicas", metadata))).To(Succeed())

		By("refusing other fields, and these without a version")
		Expect(tryTopology(ctx, vendor, cluster, strings.Replace(resolved, "42", "43", 1))).To(MatchError(ContainSubstring("variable:script,variable:count")))
		Expect(tryTopology(ctx, vendor, cluster, resolved, strings.Replace(label, "release", "team", 1))).To(MatchError(ContainSubstring(specRefused)))
		for _, group := range []string{"replicas: 3", "replicas: 5"} {
			Expect(tryTopology(ctx, vendor, cluster, strings.Replace(resolved, group, group+", metadata: {labels: {team: a}}", 1))).To(MatchError(ContainSubstring(specRefused)))
		}
		Expect(tryTopology(ctx, vendor, cluster, topology, label)).To(MatchError(ContainSubstring(specRefused)))
		Expect(tryTopology(ctx, vendor, cluster, topologyWith("old-script", "new"))).To(MatchError(ContainSubstring(variablesRefused)))
	})

	DescribeTable("allows", func(ctx SpecContext, change ...string) {
		Expect(topologyWith(change...)).NotTo(Equal(topology))
		for _, class := range []string{"old-class", "other", "defaulted"} {
			Expect(tryTopology(ctx, windlass, cluster, topologyWith(append(change, "old-class", class)...))).To(Succeed(), class)
		}
	},
		Entry("a version alone", "v1.33.9", "v1.34.2"),
		Entry("a string", "old-ami", "x"),
		Entry("strings at each depth", "old-os", "x", "old-image", "x", "old-id", "x"),
		Entry("a name with spaces at the fifth level", "fifth", "Ubuntu 24.04 - kube"),
		Entry("integers", "42", "43", "100", "101"),
		Entry("an override of the control plane", "cp-ami", "x"),
		Entry("an override of a MachineDeployment", "gpu-image", "x"),
		Entry("an override of a MachinePool", "mp-ami", "x"),
		Entry("all of them with a version and deferred pools", "old-ami", "a", "cp-ami", "b", "gpu-image", "c", "mp-ami", "d", "v1.33.9", "v1.34.2",
			"name: gpu,", "name: gpu, metadata: {annotations: {topology.cluster.x-k8s.io/defer-upgrade: ''}},"),
	)

	DescribeTable("rejects", func(ctx SpecContext, from, to, message string) {
		for _, class := range []string{"old-class", "other"} {
			err := tryTopology(ctx, windlass, cluster, topologyWith(from, to, "old-class", class, "old-image", "x"))
			Expect(err).To(MatchError(ContainSubstring(message)), class)
			Expect(apierrors.IsInvalid(err)).To(Equal(message == variablesRefused), "the hub takes Forbidden for a missing permission")
		}
	},
		Entry("another variable", "old-script", "x", variablesRefused),
		Entry("a sibling key", "old-user", "x", variablesRefused),
		Entry("a sibling at the second level", "old-url", "x", variablesRefused),
		Entry("a sibling at the third level", "old-owner", "x", variablesRefused),
		Entry("a key that looks like the path", "old-dotted", "x", variablesRefused),
		Entry("a list", "old-file", "x", variablesRefused),
		Entry("another number", "70", "71", variablesRefused),
		Entry("a negative number", "42", "-1", variablesRefused),
		Entry("a fraction", "42", "4.5", variablesRefused),
		Entry("a sibling at the sixth level", "sixth", "x", variablesRefused),
		Entry("a new key at the sixth level", "sixth", "sixth, command: x", variablesRefused),
		Entry("a string below a registered object", "seventh", "x", variablesRefused),
		Entry("a string for a number", "42", "x", variablesRefused),
		Entry("an object for a string", "old-ami", "{a: b}", variablesRefused),
		Entry("another field of a variable", "old-ami", "x, definitionFrom: inline", variablesRefused),
		Entry("a new variable", "42}", "42}\n- {name: command, value: x}", variablesRefused),
		Entry("a new variable that is registered", "42}", "42}\n- {name: absent, value: x}", variablesRefused),
		Entry("a new key", "old-user", "old-user, command: x", variablesRefused),
		Entry("a new key with an empty object", "old-user", "old-user, proxy: {}", variablesRefused),
		Entry("a new key at the second level", "old-url", "old-url, command: x", variablesRefused),
		Entry("a new key at the third level", "old-owner", "old-owner, command: x", variablesRefused),
		Entry("a removed variable", "- {name: amiID, value: old-ami}", "", variablesRefused),
		Entry("a removed key", "os: old-os,", "", variablesRefused),
		Entry("another override of the control plane", "cp-script", "x", variablesRefused),
		Entry("another override of a MachinePool", "mp-script", "x", variablesRefused),
		Entry("a sibling key in an override", "gpu-url", "x", variablesRefused),
		Entry("a new key in an override", "gpu-url}", "gpu-url}, os: x", variablesRefused),
		Entry("a further override", "gpu-url}}}", "gpu-url}}}, {name: amiID, value: x}", variablesRefused),
		Entry("a repeated override", "mp-ami}", "mp-ami}, {name: amiID, value: x}", variablesRefused),
		Entry("an override in place of another", "script, value: mp-script", "amiID, value: x", variablesRefused),
		Entry("a removed override", "{name: amiID, value: cp-ami},", "", variablesRefused),
		Entry("a first override", "replicas: 5", "replicas: 5, variables: {overrides: [{name: amiID, value: x}]}", specRefused),
		Entry("the removal of all overrides", "replicas: 3,", "replicas: 3} #", specRefused),
		Entry("scaling the control plane", "replicas: 3", "replicas: 1", specRefused),
		Entry("scaling a pool", "replicas: 5", "replicas: 0", specRefused),
	)

	It("agrees with the hub on plain names", func(ctx SpecContext) {
		for _, value := range []string{
			"/dc/vm/Ubuntu_24.04", "example.com/node:v1+a@sha256:0a", strings.Repeat("a", 253), strings.Repeat("a", 254),
			"", "-a", "a b", "a -b", "a /b", "a: b", "a  b", "a ", "a\tb", "a\n", "a;b", "$(a)", "{{.a}}",
		} {
			for _, old := range []string{"old-ami", "old-os", "gpu-image", "old-id"} {
				err := tryTopology(ctx, windlass, cluster, topologyWith(old, fmt.Sprintf("%q", value)))
				Expect(err == nil).To(Equal(fleetv1.IsPlainName(value)), "%q for %s: %v", value, old, err)
			}
		}
	})

	DescribeTable("tells a new variable from defaults", func(ctx SpecContext, managers string) {
		added := topologyWith("old-class", "defaulted", "controlPlane:", "- {name: command, value: x}\ncontrolPlane:")
		Expect(tryTopology(ctx, windlass, cluster, added, "{op: add, path: /metadata/managedFields, value: "+managers+"}")).To(
			MatchError(ContainSubstring(variablesRefused)))
	},
		Entry("if the request keeps the field managers", "[]"),
		Entry("if it resets them", "[{}]"),
		Entry("if it replaces them", "[{manager: a, operation: Update, apiVersion: cluster.x-k8s.io/v1beta2, fieldsType: FieldsV1, fieldsV1: {'f:spec': {}}}]"),
		Entry("if they have an unknown version", "[{manager: a, operation: Update, apiVersion: a/v9, fieldsType: FieldsV1, fieldsV1: {'f:spec': {}}}]"),
	)

	It("keeps registrations apart, and revokes variables", func(ctx SpecContext) {
		bank, script, ami := registerVariables(ctx, "bank", "script"), topologyWith("old-script", "x"), topologyWith("old-ami", "x")
		Expect(tryTopology(ctx, bank, cluster, script)).To(Succeed())
		Expect(tryTopology(ctx, bank, cluster, ami)).To(MatchError(ContainSubstring(variablesRefused)))
		Expect(tryTopology(ctx, windlass, cluster, script)).To(MatchError(ContainSubstring(variablesRefused)))
		registerVariables(ctx, "bank")
		Eventually(tryTopology).WithArguments(ctx, bank, cluster, script).Should(MatchError(ContainSubstring(variablesRefused)))
		Expect(tryTopology(ctx, windlass, cluster, ami)).To(Succeed())
	})

	It("allows none in the plain manifests, until they are patched", func(ctx SpecContext) {
		plain, ami := as(memberAccount), topologyWith("old-ami", "x")
		Expect(tryTopology(ctx, plain, cluster, ami)).To(MatchError(ContainSubstring(variablesRefused)))
		Expect(hub.Patch(ctx, &registrationv1.ValidatingAdmissionPolicy{Name: "windlass-member-writes"},
			client.RawPatch(types.JSONPatchType, asJSON(`[{op: replace, path: /spec/variables/0/expression, value: '["amiID"]'}]`)))).To(Succeed())
		Eventually(tryTopology).WithArguments(ctx, plain, cluster, ami).Should(Succeed())
	})

	It("stays within the cost limits for 100 pools that override 16 variables each", func(ctx SpecContext) {
		var fields, variables, pools []string
		for i := range 16 {
			fields = append(fields, fmt.Sprintf("node%d.image.name", i))
			variables = append(variables, fmt.Sprintf("{name: node%d, value: {size: large, image: {os: linux, name: ubuntu-2404-kube-v1.33.9}}}", i))
		}
		list := "[" + strings.Join(variables, ", ") + "]"
		for i := range 100 {
			pools = append(pools, fmt.Sprintf("{name: workers-%d, class: default, replicas: 3, variables: {overrides: %s}}", i, list))
		}
		large := "{version: v1.33.9, variables: " + list + ", workers: {machineDeployments: [" + strings.Join(pools, ", ") + "]}}"
		Expect(tryTopology(ctx, registerVariables(ctx, "large", fields...), createTopology(ctx, large), strings.ReplaceAll(large, "v1.33.9", "v1.34.2"))).To(Succeed())
	})
}
