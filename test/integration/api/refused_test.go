// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// A field that is not implemented is rejected by name, and never ignored.
var _ = DescribeTable("is not supported yet", func(ctx SpecContext, kind, field, change string) {
	err := dryRunCreate(ctx, strict, object(kind, minimal(kind), change))
	Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
	Expect(err).To(MatchError(And(ContainSubstring(field+": "), ContainSubstring("not supported yet"))))
},
	Entry(nil, "ManagementCluster", "spec.policiesFrom.from", `policiesFrom: {from: All}`),
	Entry(nil, "ManagementCluster", "spec.policiesFrom.from", `policiesFrom: {from: Selector}`),
)

var _ = DescribeTable("a ManagementCluster is refused with the field and an accepted form",
	func(ctx SpecContext, change, field, words string) {
		err := dryRunCreate(ctx, strict, object("ManagementCluster", minimalManagementCluster, change))
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(And(ContainSubstring(field+": "), ContainSubstring(words))))
	},
	Entry("no kubeconfig", `kubeconfigSecretRef: null`, "spec.kubeconfigSecretRef", "Required value"),
	Entry("an unknown engine", `engine: Robot`, "spec.engine", `"Hub", "Agent"`),
	Entry("the deprecated engine Provider with k8sd", `{engine: Provider, refresh: K8sd}`, "spec.engine", "write engine: Hub"),
	Entry("an unknown access", `access: Write`, "spec.access", `"ReadOnly", "Upgrade"`),
	Entry("a negative minApprovals", `minApprovals: -1`, "spec.minApprovals", "must be 0 to 10, for example 1"),
	Entry("minApprovals above the maximum", `minApprovals: 11`, "spec.minApprovals", "must be 0 to 10, for example 1"),
	Entry("no concurrent cluster", `maxConcurrentClusters: 0`, "spec.maxConcurrentClusters", "must be 1 to 10000"),
)

var _ = DescribeTable("a name is refused", func(ctx SpecContext, kind, minimal, name, words string) {
	o := object(kind, minimal, ``)
	o.SetName(name)
	Expect(dryRunCreate(ctx, strict, o)).To(MatchError(ContainSubstring(words)))
	o.SetName(strings.Repeat("a", 40))
	Expect(dryRunCreate(ctx, strict, o)).To(Succeed())
},
	Entry("that is too long for a management cluster", "ManagementCluster", minimalManagementCluster,
		strings.Repeat("a", 41), "must be a DNS label of at most 40 characters, for example mgmt-eu-1"),
	Entry("that would not split as <management cluster>/…", "ManagementCluster", minimalManagementCluster,
		"mgmt.eu", "must be a DNS label of at most 40 characters"),
	Entry("that is too long for a policy", "RolloutPolicy", minimalPolicy,
		strings.Repeat("a", 41), "metadata.name: must be at most 40 characters, for example k8s-1-33"),
)
