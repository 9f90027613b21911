// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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

// joinsLater checks that a cluster created after the rollout has ended is counted as behind, and is not upgraded.
func joinsLater(ctx context.Context, g Gomega) {
	const name, first, late = "late", "north/late/eu-1", "north/late/eu-2"
	smallClusters(ctx, g, name, first)
	p := policyFor(name)
	apply(ctx, g, p)
	phase(ctx, g, name, fleetv1.RolloutSucceeded)
	ended := awaitEnd(ctx, g, name)
	smallClusters(ctx, g, name, late)
	before, err := world.Objects(ctx, late)
	g.Expect(err).NotTo(HaveOccurred())
	g.Eventually(func(g Gomega) { // Clusters that are behind are counted once a minute.
		g.Expect(world.Hub.Get(ctx, key(p), p)).To(Succeed())
		g.Expect(p.Status.Behind).To(HaveValue(Equal(fleetv1.ClustersBehind{Count: 1, Clusters: []string{late}})))
	}).WithContext(ctx).Should(Succeed())
	g.Expect(newest(ctx, g, name).ResourceVersion).To(Equal(ended.ResourceVersion), "what has ended is not written again")
	expectUntouched(ctx, g, before, late)
}

// noEligibleCluster checks that a rollout without an eligible cluster does not succeed, and that the policy names the field to
// set.
func noEligibleCluster(ctx context.Context, g Gomega) {
	const name, path = "unsuited", "north/unsuited/eu-1"
	smallClusters(ctx, g, name, path)
	p := policyFor(name)
	p.Spec.Target = to("channel=1.34-classic/stable", "v1.34.1")
	apply(ctx, g, p)
	says := func(reason, part string) {
		GinkgoHelper()
		g.Eventually(func(g Gomega) {
			g.Expect(world.Hub.Get(ctx, key(p), p)).To(Succeed())
			g.Expect(meta.FindStatusCondition(p.Status.Conditions, fleetv1.ReadyCondition)).To(HaveValue(SatisfyAll(
				HaveField("Status", metav1.ConditionFalse), HaveField("Reason", reason), HaveField("Message", ContainSubstring(part)))))
		}).WithContext(ctx).Should(Succeed())
	}
	says(policy.ReasonNoClusters, "minorUpgrade")

	of, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	patch(ctx, g, path, of.Cluster, "test", `{"spec":{"topology":{"classRef":{"name":"quick-start"},"version":"v1.33.4"}}}`)
	edit(ctx, g, p, func(s *fleetv1.RolloutPolicySpec) { s.Target = to(nextTarget, nextVersion) })
	says(policy.ReasonNoClusters, "ManagedTopology")
	g.Expect(refreshes(ctx, g, path)).To(HaveEach(0))
}

// deletedHalfWay deletes a cluster during its upgrade, while a finalizer keeps the object.
func deletedHalfWay(ctx context.Context, g Gomega) {
	const name, path = "deleted", "north/deleted/eu-1"
	clusters(ctx, g, name, path)
	open := blockRefreshes(ctx, g, path, "eu-1-cp-0", "eu-1-cp-1", "eu-1-cp-2")
	defer open()
	apply(ctx, g, policyFor(name))
	startedMachine, err := world.AwaitMachine(ctx, path, inFlight)
	g.Expect(err).NotTo(HaveOccurred())
	of, err := world.Objects(ctx, path)
	g.Expect(err).NotTo(HaveOccurred())
	patch(ctx, g, path, of.Cluster, "test", `{"metadata":{"finalizers":["example.com/keep"]}}`)
	g.Expect(world.Members[north].Client.Delete(ctx, of.Cluster)).To(Succeed())
	g.Eventually(func(g Gomega) {
		g.Expect(upgrade(ctx, g, name, path).Status.Reason).To(Equal(policy.ReasonClusterDeleting))
	}).WithContext(ctx).Should(Succeed())
	open()
	g.Eventually(func(g Gomega) {
		of, err := world.Objects(ctx, path)
		g.Expect(err).NotTo(HaveOccurred())
		for _, m := range of.Machines {
			if m.GetName() == startedMachine.Name {
				g.Expect(protocol.OnMachine.Read(m.GetAnnotations()).Release).To(Equal(nextTarget))
			}
		}
	}).WithContext(ctx).Should(Succeed())
	g.Consistently(func(g Gomega) {
		for machine, asked := range refreshes(ctx, g, path) {
			g.Expect(asked == 1).To(Equal(machine == startedMachine.Name), "%s was refreshed %d times", machine, asked)
		}
	}).WithContext(ctx).Should(Succeed())
	patch(ctx, g, path, of.Cluster, "test", `{"metadata":{"finalizers":null}}`)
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
		for i, o := range now.Owners {
			if holder := o.GetAnnotations()[protocol.HolderKey]; holder != "" && holder != script {
				patch(ctx, g, path, of.Owners[i], script, `{"metadata":{"annotations":{"`+protocol.HolderKey+`":"`+script+`"}}}`)
			}
		}
		status := upgrade(ctx, g, name, path).Status
		g.Expect(status.Reason).To(Equal(policy.ReasonChangedByOther), status.Message)
		g.Expect(status.Message).To(ContainSubstring(script))
	}).WithContext(ctx).WithPolling(200 * time.Millisecond).Should(Succeed())
}
