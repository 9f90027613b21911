// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// earlierVariables is a record for topology.
const earlierVariables = "amiID=jan,amiID=feb,amiID of control-plane=cp-jan,amiID of gpu=mp-jan,count=41,deep.a.b.c.d.e.id=99," +
	"node.image.name=jan-image,node.image.name of gpu=jan-image"

var beGuardedVariable = And(beForbidden, MatchError(ContainSubstring("this change would undo that: variable ")))

// guardedTopology creates a Cluster with a record and further annotations. Cluster API gives it the label of owned objects, too.
func guardedTopology(ctx context.Context, text, record, annotations string) *unstructured.Unstructured {
	GinkgoHelper()
	o := capi.Named(clusterKind, guardedNamespace, "")
	o.SetGenerateName("eu-")
	merged(o.Object, parsed(fmt.Sprintf(`metadata: {labels: {topology.cluster.x-k8s.io/owned: ""}, annotations: {%s: %q, %s}}`,
		fleetv1.EarlierVariablesAnnotation, record, annotations)))
	Expect(unstructured.SetNestedMap(o.Object, parsed(text), "spec", "topology")).To(Succeed())
	Expect(hub.Create(ctx, o)).To(Succeed())
	return o
}

func guardedVariableSpecs(windlass *client.Client) {
	const amiID = "- {name: amiID, value: old-ami}\n"

	DescribeTable("another client's write", func(ctx SpecContext, want OmegaMatcher, oldAndNew ...string) {
		Expect(tryTopology(ctx, hub, guardedTopology(ctx, topology, earlierVariables, ""), topologyWith(oldAndNew...))).To(want)
	},
		Entry("may not return to the first value", beGuardedVariable, "old-ami", "jan"),
		Entry("may not return to a later one with a higher version", beGuardedVariable, "old-ami", "feb", "v1.33.9", "v1.33.10"),
		Entry("may not return in a field", beGuardedVariable, "old-image", "jan-image"),
		Entry("may not return to an integer", beGuardedVariable, "value: 42", "value: 41"),
		Entry("may not return in the sixth key", beGuardedVariable, "id: 100", "id: 99"),
		Entry("may not return in the control plane", beGuardedVariable, "cp-ami", "cp-jan"),
		Entry("may not return in a MachineDeployment", beGuardedVariable, "gpu-image", "jan-image"),
		Entry("may not remove the variable", beGuardedVariable, amiID, ""),
		Entry("may not remove the field", beGuardedVariable, "name: old-image, ", ""),
		Entry("may set a new value", Succeed(), "old-ami", "mar", "gpu-image", "mar-image"),
		Entry("may give an earlier value to another variable", Succeed(), "old-script", "jan", "old-url", "jan-image"),
		Entry("may upgrade and scale", Succeed(), "v1.33.9", "v1.34.0", "replicas: 5", "replicas: 6"),
		Entry("may remove an override", Succeed(), "{name: amiID, value: cp-ami}, ", ""),
		Entry("may rename a pool", Succeed(), "name: gpu,", "name: large,"),
		Entry("may remove the variable with another ClusterClass", Succeed(), amiID, "", "old-class", "new-class"),
	)

	It("rejects an earlier value in a MachinePool", func(ctx SpecContext) {
		text := topologyWith("name: gpu, variables: {overrides: [{name: amiID", "name: spot, variables: {overrides: [{name: amiID")
		o := guardedTopology(ctx, text, "amiID of spot=mp-jan", "")
		Expect(tryTopology(ctx, hub, o, strings.Replace(text, "mp-ami", "mp-jan", 1))).To(beGuardedVariable)
	})

	DescribeTable("an earlier value", func(ctx SpecContext, record, annotations string, want OmegaMatcher) {
		Expect(tryTopology(ctx, hub, guardedTopology(ctx, topology, record, annotations), topologyWith("old-ami", "jan"))).To(want)
	},
		Entry("is allowed with the annotation", earlierVariables, fleetv1.AllowVersionAnnotation+": v1.33.9", Succeed()),
		Entry("is rejected if that has another version", earlierVariables, fleetv1.AllowVersionAnnotation+": v1.33.4", beGuardedVariable),
		Entry("is allowed while a commit of the hub is pending", earlierVariables, "windlass.dev/pending-commit: '{}'", Succeed()),
		Entry("is allowed without a record", "", "", Succeed()),
		Entry("is rejected beside invalid entries", ",=,a=b=c, of ,amiID=jan", "", beGuardedVariable),
	)

	It("allows other changes of a Cluster that has gone back, or has no topology", func(ctx SpecContext) {
		o := guardedTopology(ctx, topologyWith("old-ami", "jan"), earlierVariables, "")
		Expect(tryTopology(ctx, hub, o, topologyWith("old-ami", "jan", "replicas: 5", "replicas: 6"))).To(Succeed())
		Expect(tryTopology(ctx, hub, o, topology)).To(Succeed())
		for _, patch := range []string{"spec: {topology: null}", "spec: {paused: true}", "metadata: {annotations: null}", "spec: null"} {
			Expect(hub.Patch(ctx, o, client.RawPatch(types.MergePatchType, asJSON(patch)))).To(Succeed(), patch)
		}
	})

	It("stays within the cost limit with the longest record and 100 pools", func(ctx SpecContext) {
		var pools, record []string
		for i := range 100 {
			pools = append(pools, fmt.Sprintf("  - {name: pool-%d, variables: {overrides: [{name: node, value: {image: {name: feb}}}]}}\n", i))
			record = append(record, fmt.Sprintf("node.image.name of pool-%d=jan", i))
		}
		text := topologyWith("  - {name: plain, replicas: 5}\n", strings.Join(pools, ""))
		o := guardedTopology(ctx, text, strings.Join(record, ","), "")
		Expect(tryTopology(ctx, hub, o, strings.ReplaceAll(text, "feb", "mar"))).To(Succeed())
		Expect(tryTopology(ctx, hub, o, strings.ReplaceAll(text, "feb", "jan"))).To(beGuardedVariable)
	})

	It("has the variable and a way out in its message", func(ctx SpecContext) {
		o := guardedTopology(ctx, topology, earlierVariables, "")
		Expect(tryTopology(ctx, hub, o, topologyWith("gpu-image", "jan-image"))).To(MatchError(HaveSuffix("Windlass has upgraded this Cluster, and this " +
			"change would undo that: variable node.image.name of gpu would return to jan-image. Update the manifest, chart values or code that you " +
			"apply; 'windlass explain " + o.GetName() + "' prints the lines. To go back on purpose, which replaces machines, first run: kubectl annotate " +
			"clusters.cluster.x-k8s.io " + o.GetName() + " -n guarded --overwrite " + fleetv1.AllowVersionAnnotation + "=v1.33.9")))
	})

	It("lets the hub write the record and roll back", func(ctx SpecContext) {
		r := guardRegistration("images", guardedNamespace)
		r.Spec.Variables = []string{"amiID"}
		c, o := allow(ctx, r), guardedTopology(ctx, topology, "", "")
		writer := drive.Member{Client: c, Kinds: capi.Kinds{Cluster: clusterKind}, MayWrite: func() error { return nil }}
		Eventually(drive.EarlierVariables("amiID=jan").Record).WithArguments(ctx, writer, capi.ParseCluster(o)).Should(Succeed())
		Expect(tryTopology(ctx, hub, o, topologyWith("old-ami", "jan"))).To(beGuardedVariable)
		Eventually(tryTopology).WithArguments(ctx, c, o, topologyWith("old-ami", "jan")).Should(Succeed())
	})

	It("answers the hub's probe", func(ctx SpecContext) {
		probe := client.RawPatch(types.MergePatchType, asJSON("metadata: {annotations: {windlass.dev/guard-probe: tried}}"))
		Expect((*windlass).Patch(ctx, guardedTopology(ctx, topology, "", ""), probe, client.DryRunAll)).To(And(
			beForbidden, MatchError(ContainSubstring("The guard covers the variables of Clusters, and reverted commits"))))
	})
}
