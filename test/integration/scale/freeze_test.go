// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package scale_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// BenchmarkFreeze measures how long after a Freeze the last of 100 clusters in progress, in 10 management clusters, has lost its
// permission to start machines, and when the Freeze reports that.
func BenchmarkFreeze(b *testing.B) {
	const members, inProgress = 11, 100
	h, ctx := start(b, 1, clustersOfMember), b.Context()
	h.fill(name, 1, members) // nothing refreshes the machines of copies, so their upgrades stay in progress
	for i := range members {
		h.register(name(i))
	}
	h.awaitHealthy(clustersOfMember)
	p := policy("all", "")
	must(b, h.Hub.Create(ctx, p))
	permitted := func() (n int) {
		all := &metav1.PartialObjectMetadataList{}
		all.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("ClusterList"))
		must(b, h.api.Client.List(ctx, all))
		for _, c := range all.Items {
			if until, _ := time.Parse(time.RFC3339, c.Annotations[protocol.StartBeforeKey]); until.After(time.Now()) {
				n++
			}
		}
		return n
	}
	h.await(func() bool {
		return rolloutOf(b, h.Hub, p).Status.Done == clustersOfMember && permitted() == inProgress
	})

	freeze := &fleetv1.Freeze{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.HubNamespace, Name: "stop"},
		Spec:       fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, By: env.FieldOwner, Reason: "benchmark"},
	}
	must(b, h.Hub.Create(ctx, freeze))
	held := until(b, 100*time.Millisecond, func() bool { return permitted() == 0 })
	reported := until(b, 100*time.Millisecond, func() bool {
		must(b, h.Hub.Get(ctx, client.ObjectKeyFromObject(freeze), freeze))
		return meta.IsStatusConditionTrue(freeze.Status.Conditions, fleetv1.HoldingCondition)
	})
	b.ReportMetric(held.Seconds(), "s-until-held")
	b.ReportMetric((held + reported).Seconds(), "s-until-reported")
}
