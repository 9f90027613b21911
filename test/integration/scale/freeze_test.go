// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package scale_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
)

// holdLimit is how long a Freeze may take to reach 100 ClusterUpgrades.
const holdLimit = 2 * time.Second

// BenchmarkFreeze measures three times after a Freeze of 100 clusters in progress, in 10 management clusters: until the last has the
// intent Hold, under which the hub's engine starts no machine; until the last has lost its permission annotation, which an agent
// reads; and until the Freeze reports that.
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
	clusters, upgrades := watch(b, h.api.Server), watch(b, h.Server)
	permitted := func() (n int) {
		all := &metav1.PartialObjectMetadataList{}
		all.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("ClusterList"))
		must(b, clusters.List(ctx, all, client.UnsafeDisableDeepCopy))
		for _, c := range all.Items {
			if until, _ := time.Parse(time.RFC3339, c.Annotations[protocol.StartBeforeKey]); until.After(time.Now()) {
				n++
			}
		}
		return n
	}
	held := func() (n int) {
		all := &fleetv1.ClusterUpgradeList{}
		must(b, upgrades.List(ctx, all, client.UnsafeDisableDeepCopy))
		for i := range all.Items {
			if all.Items[i].Spec.Intent == fleetv1.IntentHold && !all.Items[i].Status.Settled {
				n++
			}
		}
		return n
	}
	h.await(func() bool {
		return rolloutOf(b, h.Hub, p).Status.Done == clustersOfMember && permitted() == inProgress && held() == 0
	})
	h.usageAfter(5 * time.Second) // the status writes of the starts finish

	freeze := h.freezeAll()
	holding := until(b, 25*time.Millisecond, func() bool { return held() == inProgress })
	withdrawn := until(b, 25*time.Millisecond, func() bool { return permitted() == 0 })
	reported := until(b, 100*time.Millisecond, func() bool {
		must(b, h.Hub.Get(ctx, client.ObjectKeyFromObject(freeze), freeze))
		return meta.IsStatusConditionTrue(freeze.Status.Conditions, fleetv1.HoldingCondition)
	})
	b.ReportMetric(holding.Seconds(), "s-until-held")
	b.ReportMetric((holding + withdrawn).Seconds(), "s-until-withdrawn")
	b.ReportMetric((holding + withdrawn + reported).Seconds(), "s-until-reported")
	if holding > holdLimit {
		b.Errorf("the last of %d clusters had the intent Hold after %s, want at most %s", inProgress, holding, holdLimit)
	}
}

func (h *hub) freezeAll() *fleetv1.Freeze {
	freeze := &fleetv1.Freeze{
		Namespace: env.HubNamespace, Name: "stop",
		Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, By: env.FieldOwner, Reason: "benchmark"},
	}
	must(h.tb, h.Hub.Create(h.tb.Context(), freeze))
	return freeze
}

// watch returns a cache of a server's objects. Polling the server would take the processor from the hub.
func watch(tb testing.TB, s *env.Server) client.Reader {
	tb.Helper()
	objects, err := cache.New(s.Config, cache.Options{Scheme: s.Client.Scheme()})
	must(tb, err)
	go func() { _ = objects.Start(tb.Context()) }()
	objects.WaitForCacheSync(tb.Context())
	return objects
}
