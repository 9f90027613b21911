// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/windlass-dev/windlass/test/rights"
)

// These specs evaluate the requests of all other specs, so they must run last.
var _ = DescribeTable("has used every RBAC permission that it was granted in a management cluster, and no other", SpecPriority(-1),
	func(ctx SpecContext, member, account string) {
		user := "system:serviceaccount:windlass-system:" + account
		Expect(rights.Check(ctx, world.Members[member].Server, user, "kube-system")).To(BeZero())
	},
	Entry("the hub, with engine: Hub and refresh: K8sd", north, "windlass-member"),
	Entry("the hub, with engine: Agent and refresh: K8sd", south, "windlass-member"),
	Entry("the agent", south, "windlass-engine"),
)
