// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/env"
)

// history runs two rollouts in sequence, and checks that only the record of the first remains
// (invariant "Immutable records").
func history(ctx context.Context, g Gomega) {
	const name, path = "history", "north/history/eu-1"
	smallClusters(ctx, g, name, path)
	p := policyFor(name)
	p.Spec.HistoryLimit = new(int32(0))
	apply(ctx, g, p)
	first := recordedAtEnd(ctx, g, name, nextVersion)
	edit(ctx, g, p, func(s *fleetv1.RolloutPolicySpec) { s.Target = to(laterTarget, laterVersion) })
	g.Eventually(func(g Gomega) { g.Expect(newest(ctx, g, name).Spec.Number).To(BeEquivalentTo(2)) }).
		WithContext(ctx).Should(Succeed())
	second := recordedAtEnd(ctx, g, name, laterVersion)

	g.Eventually(func(g Gomega) {
		err := world.Hub.Get(ctx, key(&first), &fleetv1.Rollout{})
		g.Expect(apierrors.IsNotFound(err)).To(BeTrue(), "%v", err)
	}).WithContext(ctx).Should(Succeed())
	var left fleetv1.ClusterUpgradeList
	g.Eventually(func(g Gomega) { // They are deleted after their Rollout.
		g.Expect(world.Hub.List(ctx, &left, client.MatchingLabels{model.PolicyLabel: name})).To(Succeed())
		g.Expect(left.Items).To(HaveLen(1))
	}).WithContext(ctx).Should(Succeed())
	g.Expect(left.Items[0].Spec.Rollout.Name).To(Equal(second.Name))
	g.Expect(part(ctx, g, first.Name, 1).Phase).To(Equal(fleetv1.RolloutSucceeded))
}

// recordedAtEnd waits until the last rollout of a policy has ended. Its record must exist by then.
func recordedAtEnd(ctx context.Context, g Gomega, policy, version string) fleetv1.Rollout {
	var ro fleetv1.Rollout
	g.Eventually(func(g Gomega) {
		ro = newest(ctx, g, policy)
		g.Expect(ro.Status.EndedAt).NotTo(BeNil())
	}).WithContext(ctx).Should(Succeed())
	g.Expect(part(ctx, g, ro.Name, 1).EndedAt).To(Equal(ro.Status.EndedAt))
	upgraded := part(ctx, g, ro.Name, 2).Clusters
	g.Expect(upgraded).To(HaveLen(1))
	g.Expect(upgraded[0].Result).To(Equal(fleetv1.UpgradeSucceeded))
	g.Expect(upgraded[0].To).To(Equal([]string{version}))
	return ro
}

func part(ctx context.Context, g Gomega, rolloutName string, number int) fleetv1.RolloutRecordSpec {
	var r fleetv1.RolloutRecord
	g.Expect(world.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: rollout.RecordName(rolloutName, number)}, &r)).To(Succeed())
	return r.Spec
}
