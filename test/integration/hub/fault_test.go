// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/k8sd"
)

// patch patches an object in a management cluster as the given field manager.
func patch(ctx context.Context, g Gomega, path string, o client.Object, by, body string) {
	GinkgoHelper()
	member := world.Members[strings.Split(path, "/")[0]].Client
	g.Expect(member.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(body)), client.FieldOwner(by))).To(Succeed())
}

// undeliveredRequest makes k8sd temporarily unavailable, and checks that an undelivered request does not count as an attempt.
func undeliveredRequest(ctx context.Context, g Gomega) {
	const name, path, busy = "busy", "north/busy/eu-1", "eu-1-cp-0"
	smallClusters(ctx, g, name, path)
	g.Expect(world.World.Sim().Fail(node(g, path, busy), k8sd.Unavailable(), 4)).To(Succeed())
	apply(ctx, g, policyFor(name)) // The policy allows two attempts per machine.
	phase(ctx, g, name, fleetv1.RolloutSucceeded)
	expectUpgradedOnce(ctx, g, nextTarget, nextVersion, path)
}

// changedByOther simulates a script that keeps overwriting a Windlass annotation.
func changedByOther(ctx context.Context, g Gomega) {
	const name, path, script = "changed", "south/changed/us-1", "janitor"
	clusters(ctx, g, name, path)
	of, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	for _, m := range []string{"us-1-cp-0", "us-1-cp-1", "us-1-cp-2"} { // No machine finishes in the meantime.
		g.Expect(world.World.Sim().FailFor(node(g, path, m), k8sd.Unavailable(), 10*time.Minute)).To(Succeed())
	}
	apply(ctx, g, policyFor(name))
	g.Eventually(func(g Gomega) {
		now, err := world.Objects(ctx, path)
		g.Expect(err).NotTo(HaveOccurred())
		for i, o := range now.Groups {
			if holder := o.GetAnnotations()[protocol.HolderKey]; holder != "" && holder != script {
				patch(ctx, g, path, of.Groups[i], script, `{"metadata":{"annotations":{"`+protocol.HolderKey+`":"`+script+`"}}}`)
			}
		}
		status := upgrade(ctx, g, name, path).Status
		g.Expect(status.Reason).To(Equal(policy.ReasonChangedByOther), status.Message)
		g.Expect(status.Message).To(ContainSubstring(script))
	}).WithContext(ctx).WithPolling(200 * time.Millisecond).Should(Succeed())
}
