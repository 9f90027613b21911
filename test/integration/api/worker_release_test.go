// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

func workerReleaseSpecs() {
	const inPlaceOnly, both = "worker-release", "worker-release-and-versions"
	metadata := func(fields string) string { return `"template":{"metadata":{` + fields + `}}` }
	annotation := func(value string) string { return `"annotations":{"` + protocol.Provider.Release + `":` + value + `}` }
	release := func(value string) string { return metadata(annotation(value)) }
	channel := release(`"channel=1.34-classic/stable"`)
	// try sets fields of the spec as an administrator, and then others as the hub.
	try := func(ctx context.Context, namespace string, kind schema.GroupVersionKind, before, change string) error {
		GinkgoHelper()
		patch := func(fields string) client.Patch {
			return client.RawPatch(types.MergePatchType, []byte(`{"spec":{`+fields+`}}`))
		}
		o := capi.Object(kind)
		o.SetNamespace(namespace)
		o.SetGenerateName("eu-")
		o.Object["spec"] = createVersioned(ctx, kind, "v1.33.9").Object["spec"]
		Expect(hub.Create(ctx, o)).To(Succeed())
		Expect(hub.Patch(ctx, o, patch(before))).To(Succeed())
		return as(memberAccount).Patch(ctx, o, patch(change))
	}
	rejected := MatchError(ContainSubstring("Windlass may change only annotations"))
	BeforeAll(func(ctx SpecContext) {
		for namespace, roles := range map[string][]string{inPlaceOnly: nil, both: {"cluster-api"}} {
			Expect(hub.Create(ctx, &corev1.Namespace{Name: namespace})).To(Succeed())
			for _, role := range append(roles, "upgrade", "worker-release") {
				create(ctx, &rbacv1.RoleBinding{
					Namespace: namespace, Name: role,
					RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "windlass-member-" + role},
					Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: memberAccount}},
				})
			}
			Eventually(try).WithArguments(ctx, namespace, poolKind, "", channel).Should(Succeed())
		}
	})

	DescribeTable("allows, only with its role,", func(ctx SpecContext, before, change string) {
		Expect(try(ctx, inPlaceOnly, poolKind, before, change)).To(Succeed())
		Expect(try(ctx, both, poolKind, before, change)).To(Succeed())
		Expect(try(ctx, versionedNamespace, poolKind, before, change)).To(rejected)
	},
		Entry("the first metadata", "", channel),
		Entry("a release beside other metadata", metadata(`"labels":{"a":"b"},"annotations":{"c":"d"}`), channel),
		Entry("another release", channel, release(`"revision=4200"`)),
		Entry("a removal", release(`"localPath=/k8s.snap"`), release("null")),
		Entry("a removal of the last metadata", channel, `"template":{"metadata":null}`),
	)

	DescribeTable("rejects", func(ctx SpecContext, before, change string) {
		Expect(try(ctx, inPlaceOnly, poolKind, before, change)).To(rejected)
		Expect(try(ctx, both, poolKind, before, change)).To(rejected)
	},
		Entry("a file", "", release(`"localPath=/k8s.snap"`)),
		Entry("a second word", "", release(`"channel=stable --devmode"`)),
		Entry("a second line", "", release(`"revision=1\n"`)),
		Entry("another annotation", channel, metadata(`"annotations":{"`+protocol.Provider.To+`":"revision=1"}`)),
		Entry("the removal of another annotation", metadata(`"annotations":{"a":"b"}`), metadata(`"annotations":null`)),
		Entry("a label with it", "", metadata(annotation(`"revision=1"`)+`,"labels":{"a":"b"}`)),
		Entry("the replicas with it", `"replicas":3`, channel+`,"replicas":0`),
		Entry("the version with it", "", `"template":{"spec":{"version":"v1.34.1"},"metadata":{`+annotation(`"revision=1"`)+`}}`),
	)

	It("rejects it in other node groups", func(ctx SpecContext) {
		Expect(try(ctx, both, poolKind.GroupVersion().WithKind("MachinePool"), "", channel)).To(rejected)
		Expect(try(ctx, both, kubeadmKind, "", `"machineTemplate":{"metadata":{`+annotation(`"revision=1"`)+`}}`)).To(rejected)
	})
}
