// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// expectValidation expects that an object is accepted if refusal is empty.
func expectValidation(ctx SpecContext, o *unstructured.Unstructured, refusal string) {
	GinkgoHelper()
	if refusal == "" {
		Expect(dryRunCreate(ctx, strict, o)).To(Succeed())
		return
	}
	expectRejected(ctx, o, refusal)
}

var _ = DescribeTable("a target with variables or values", func(ctx SpecContext, target, refusal string) {
	expectValidation(ctx, object("RolloutPolicy", minimalPolicy, "target: {channel: null, "+target+"}"), refusal)
},
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: [{name: amiID, value: ami-0a1b}]}`, ""),
	Entry(nil, `follow: {catalog: a}, clusterAPI: {variables: [{name: node, path: a.b.c, value: "/vm/${pool}-${minor}-${version}-${values.osBuild}"}]}`, ""),
	Entry(nil, `version: v1.34.2, valuesFrom: a, clusterAPI: {clusterClass: "${values.class}", templates: {workers: "${pool}-${values.image}"}}`, ""),
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: [{name: a, value: "$(id)"}]}`, `value: "$(id)" must be a plain name, for example`),
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: [{name: a, value: "${value.image}"}]}`, `"${value.image}" must be a plain name`),
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: [{name: a, value: "-a"}]}`, `"-a" must be a plain name`),
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: [{name: a, value: ""}]}`, `"" must be a plain name`),
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: [{name: a, value: "a\nb"}]}`, `value: must be a plain name`),
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: [{name: node.image, value: a}]}`, `name "node.image" must be that of a variable`),
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: [{name: a, path: b.c.d.e.f.g, value: "Ubuntu ${version.number}"}]}`, ""),
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: [{name: a, path: b.c.d.e.f.g.h, value: a}]}`, `path "b.c.d.e.f.g.h" up to six keys`),
	Entry(nil, `follow: {catalog: a}, clusterAPI: {values: [image, osBuild2]}`, ""),
	Entry(nil, `follow: {catalog: a}, clusterAPI: {values: []}`, "at least 1 items"),
	Entry(nil, `follow: {catalog: a}, clusterAPI: {values: [image, image]}`, "Duplicate value"),
	Entry(nil, `follow: {catalog: a}, clusterAPI: {values: [node-image]}`, `values[0]: Invalid value: "node-image"`),
	Entry(nil, `version: v1.34.2, clusterAPI: {variables: []}`, "at least 1 items"),
	Entry(nil, `version: v1.34.2, clusterAPI: {clusterClass: "${values.}"}`, "must be the name of a ClusterClass"),
	Entry(nil, `version: v1.34.2, clusterAPI: {}, values: [{name: a, value: b}]`, "cannot be set in a policy"),
	Entry(nil, `version: v1.34.2, clusterAPI: {}, valuesFrom: Upstream`, "must be the name of a VersionCatalog"),
	Entry(nil, `follow: {catalog: a}, clusterAPI: {}, valuesFrom: b`, "cannot be combined with follow"),
	Entry(nil, `version: v1.34.2, localPath: /var/snaps/k8s.snap, valuesFrom: a`, "valuesFrom: requires clusterAPI"),
)

var _ = DescribeTable("the values of a release", func(ctx SpecContext, values, refusal string) {
	expectValidation(ctx, object("VersionCatalog", "versions: [{version: v1.34.2, values: ["+values+"]}]", ""), refusal)
},
	Entry(nil, `{name: image, value: /dc/vm/a_b, clusters: {matchLabels: {region: eu}}}, {name: image, value: "example.com/a:v1+b@c"}`, ""),
	Entry(nil, `{name: image, value: "${version}"}`, `values[0].value: Invalid value: "${version}"`),
	Entry(nil, `{name: image, value: "a b"}`, ""),
	Entry(nil, `{name: image, value: "[store] Büro (a)/~b"}, {name: url, value: "http://[fd00::1]/a%20b"}`, ""),
	Entry(nil, `{name: image, value: "a\u202eb"}`, "values[0].value: Invalid value"),
	Entry(nil, `{name: image, value: "a\tb"}`, "values[0].value: Invalid value"),
	Entry(nil, `{name: image, value: "a -b"}`, `values[0].value: Invalid value: "a -b"`),
	Entry(nil, `{name: node-image, value: a}`, `values[0].name: Invalid value: "node-image"`),
	Entry(nil, `{name: image}`, "values[0].value: Required value"),
	Entry(nil, `{name: image, value: a, clusters: {region: eu}}`, `values[].clusters: unknown field "region"`),
)

var _ = It("accepts a catalog with the values of 100 releases in 30 regions", func(ctx SpecContext) {
	values := strings.Repeat("{name: image, value: ami-0a1b, clusters: {matchLabels: {region: eu}}}, ", 30)
	var versions []string
	for patch := range 100 {
		versions = append(versions, fmt.Sprintf("{version: v1.34.%d, values: [%s]}", patch, values))
	}
	expectValidation(ctx, object("VersionCatalog", "versions: ["+strings.Join(versions, ", ")+"]", ""), "")
})

var _ = DescribeTable("the variables of a ManagementCluster", func(ctx SpecContext, variables, refusal string) {
	expectValidation(ctx, object("ManagementCluster", minimalManagementCluster, "variables: "+variables), refusal)
},
	Entry(nil, `[amiID, node.image.ref.id]`, ""),
	Entry(nil, `["node.*"]`, "for example amiID or node.image.name"),
	Entry(nil, `[a.b.c.d.e.f.g.h]`, "up to six keys"),
	Entry(nil, `[amiID, amiID]`, "Duplicate value"),
)

var _ = DescribeTable("a target with images or templates", func(ctx SpecContext, fields, refusal string) {
	expectValidation(ctx, object("RolloutPolicy", minimalPolicy, "target: {channel: null, follow: {catalog: a}, clusterAPI: {"+fields+"}}"), refusal)
},
	Entry(nil, `images: [{value: "${values.image}"}], variables: [{name: a, value: b}]`, ""),
	Entry(nil, `images: [{value: "9001"}, {pool: gpu, value: "/vm/${pool}-${minor}-${version}"}]`, ""),
	Entry(nil, `images: [{value: "https://example.com/a.img"}, {kind: Metal3MachineTemplate, field: image.checksum, value: 0a1b}]`, ""),
	Entry(nil, `images: [{field: "volumes[0].containerDisk.image", value: "example.com/node:${version}"}]`, ""),
	Entry("the longest list", "images: ["+strings.Repeat("{value: "+strings.Repeat("a", 253)+"}, ", 16)+"]", ""),
	Entry("a longer list", "images: ["+strings.Repeat("{value: a}, ", 17)+"]", "at most 16 items"),
	Entry(nil, `images: []`, "at least 1 items"),
	Entry(nil, `images: [{field: ami.id}]`, "images[0].value: Required value"),
	Entry(nil, `images: [{value: ""}]`, `images[].value: "" must be a name`),
	Entry(nil, `images: [{value: "a;b"}]`, `"a;b" must be a name`),
	Entry(nil, `images: [{value: "${value.image}"}]`, `"${value.image}" must be a name`),
	Entry(nil, `images: [{value: "[store] Büro (a)/~${version}"}, {pool: a, value: "http://[fd00::1]/a%20b"}]`, ""),
	Entry(nil, `images: [{value: "(hidden 0a1b2c3d: named like a credential)"}]`, ""),
	Entry(nil, `images: [{value: "a\u202eb"}]`, "must be a name"),
	Entry(nil, `variables: [{name: a, value: "Linux (a)"}]`, "because a variable may reach a shell"),
	Entry(nil, `images: [{value: a, path: ami.id}]`, `unknown field "path"`),
	Entry(nil, `images: [{value: a}], templates: {workers: b}`, "images and templates are mutually exclusive"),
	Entry(nil, `templates: {controlPlane: "${cluster}-${version}", workers: "${cluster}-${pool}-${values.image}"}`, ""),
	Entry(nil, `templates: {controlPlane: "${cluster.name}"}`, "controlPlane: must be the name of a machine template"),
	Entry(nil, `templates: {workers: "${cluster}-"}`, "workers: must be the name of a machine template"),
	Entry(nil, `clusterClass: "${cluster}"`, "must be the name of a ClusterClass"),
)

var _ = DescribeTable("the copied kinds of a ManagementCluster", func(ctx SpecContext, kinds, refusal string) {
	expectValidation(ctx, object("ManagementCluster", minimalManagementCluster, "copyTemplates: "+kinds), refusal)
},
	Entry(nil, `[Metal3MachineTemplate, VSphereMachineTemplate.vmware.infrastructure.cluster.x-k8s.io]`, ""),
	Entry(nil, `["*"]`, "for example VSphereMachineTemplate"),
	Entry(nil, `[awsmachinetemplates]`, "must be the kind of a machine template"),
	Entry(nil, `[AWSMachine]`, "must be the kind of a machine template"),
	Entry(nil, `[AWSMachineTemplate, AWSMachineTemplate]`, "Duplicate value"),
)
