// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// checkRunSpecs needs the users of the shipped roles.
func checkRunSpecs() {
	const ofRollout = `{at: BeforeCluster, rollout: {name: r, uid: u}, clusterUpgrade: c}`
	run := func(change string) *unstructured.Unstructured {
		return object("CheckRun", `{check: smoke, at: Manual}`, change)
	}
	BeforeAll(func(ctx SpecContext) {
		for _, user := range []string{"edith", "hub"} {
			Eventually(may).WithArguments(ctx, user, accessRequest{"create", "fleet.windlass.dev", "checkruns", ""}).Should(BeTrue())
		}
	})

	DescribeTable("let editors create only manual runs", func(ctx SpecContext, spec, metadata, denied string) {
		o := run(spec)
		merged(o.Object, parsed("metadata: "+metadata))
		Expect(as("hub").Create(ctx, o.DeepCopy(), client.DryRunAll)).To(Succeed())
		Expect(hub.Create(ctx, o.DeepCopy(), client.DryRunAll)).To(Succeed(), "a hub with an administrator's kubeconfig")
		if err := as("edith").Create(ctx, o, client.DryRunAll); denied == "" {
			Expect(err).NotTo(HaveOccurred())
		} else {
			Expect(err).To(MatchError(ContainSubstring("denied request: " + denied)))
		}
	},
		Entry("as check run does", `{wave: rest, to: v1.34.1, workloadCluster: w, cluster: {namespace: a, name: b, uid: c}}`,
			`{name: manual-x7k2p-1, labels: {fleet.windlass.dev/trial: x7k2p}}`, ""),
		Entry("as preflight does", `{check: null, builtin: DisruptionBudgets, noDrain: true}`, `{}`, ""),
		Entry("with their own metadata", `{}`, `{name: null, generateName: try-, labels: {team: a}, annotations: {note: b}}`, ""),
		Entry("not at another point", `{at: Finally}`, `{}`, "spec.at: only the hub creates runs at Finally; use Manual"),
		Entry("not of a rollout", `{rollout: {name: r, uid: u}}`, `{}`, "spec.rollout: only the hub"),
		Entry("not of an upgrade", `{clusterUpgrade: c}`, `{}`, "spec.clusterUpgrade: only the hub"),
		Entry("not with planned versions", `{from: [v1.33.4]}`, `{}`, "spec.from: only the hub"),
		Entry("not a baseline", `{recordsBaseline: true}`, `{}`, "spec.recordsBaseline: only the hub"),
		Entry("not with a rollout's label", `{}`, `{labels: {fleet.windlass.dev/rollout: r}}`, "metadata: only the hub sets fleet.windlass.dev/rollout"),
		Entry("not with an annotation of the hub", `{}`, `{annotations: {fleet.windlass.dev/a: b}}`, "metadata: only the hub sets fleet.windlass.dev/a"),
		Entry("not with a name that the hub needs", `{}`, `{name: k8s-7c2f1-0123456789}`, "metadata.name: k8s-7c2f1-0123456789 ends in a hash"),
	)

	It("let editors repeat the run of a rollout, but not change it even with a wider role", func(ctx SpecContext) {
		name := metav1.ObjectMeta{Namespace: env.HubNamespace, Name: "patch-runs"}
		create(ctx, &rbacv1.Role{ObjectMeta: name, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{fleetv1.GroupVersion.Group}, Resources: []string{"checkruns"}, Verbs: []string{"patch"}},
		}})
		create(ctx, &rbacv1.RoleBinding{
			ObjectMeta: name, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: name.Name}, Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "paula"}},
		})
		o, change := run(ofRollout), client.RawPatch(types.MergePatchType, []byte(`{"spec":{"stopped":true}}`))
		Expect(as("hub").Create(ctx, o)).To(Succeed())
		Eventually(ctx, as("paula").Patch).WithArguments(o, change).WithTimeout(time.Minute).Should(MatchError(ContainSubstring("only the hub changes")))
		Expect(as("hub").Patch(ctx, o, change)).To(Succeed())
		Expect(as("edith").Delete(ctx, o)).To(Succeed())
	})

	It("let only the hub and Kubernetes delete a baseline", func(ctx SpecContext) {
		const controller = "system:serviceaccount:kube-system:"
		o := object("CheckRun", ofRollout, `{check: workloads, recordsBaseline: true}`)
		Expect(as("hub").Create(ctx, o)).To(Succeed())
		Expect(as("edith").Delete(ctx, o)).To(MatchError(ContainSubstring("only the hub deletes a baseline")))
		for _, user := range []string{"hub", controller + "generic-garbage-collector"} {
			Expect(as(user).Delete(ctx, o.DeepCopy(), client.DryRunAll)).To(Succeed(), user)
		}
		Expect(as(controller+"namespace-controller").DeleteAllOf(ctx, o.DeepCopy(), client.InNamespace(env.HubNamespace))).To(Succeed())
		Expect(hub.Get(ctx, client.ObjectKeyFromObject(o), o)).To(MatchError(ContainSubstring("not found")))
	})
}
