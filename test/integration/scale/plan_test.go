// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package scale_test measures how the hub's work grows with the fleet, on a real API server: make bench-scale runs it.
package scale_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/lenient"
)

// BenchmarkPlan has the hub plan a large policy, and then cancel, record and delete its rollout. Meanwhile another
// policy is paused and resumed repeatedly, and the longest reaction time of its rollout is reported too. All
// results are wall-clock seconds.
func BenchmarkPlan(b *testing.B) {
	for _, clusters := range [...]int{3000, 10000} {
		b.Run(fmt.Sprint(clusters), func(b *testing.B) { benchmarkPlan(b, clusters) })
	}
}

func benchmarkPlan(b *testing.B, clusters int) {
	b.Helper()
	f, err := fleet.Start(b.Context(), io.Discard)
	must(b, err)
	b.Cleanup(func() { _ = f.Close() })
	must(b, populate(b.Context(), f.Hub, clusters))
	must(b, f.StartHub())
	small, large := policy("small", "wc-00000"), policy("large", "")
	must(b, f.Hub.Create(b.Context(), small))
	until(b, time.Second, func() bool { return rolloutOf(b, f.Hub, small).Status.Plan != nil })
	paused := false
	measure := func(what string, done func(*fleetv1.Rollout) bool) {
		var longest time.Duration
		took := until(b, 500*time.Millisecond, func() bool {
			paused = !paused
			pause(b, f.Hub, small, paused)
			longest = max(longest, until(b, 50*time.Millisecond, func() bool {
				return (rolloutOf(b, f.Hub, small).Status.Phase == fleetv1.RolloutPaused) == paused
			}))
			return done(rolloutOf(b, f.Hub, large))
		})
		b.ReportMetric(took.Seconds(), "s/"+what)
		b.ReportMetric(longest.Seconds(), "s/longest-pause-in-"+what)
	}
	for b.Loop() {
		must(b, f.Hub.Create(b.Context(), large))
		measure("plan", func(ro *fleetv1.Rollout) bool { return ro.Status.Plan != nil })
		ro := rolloutOf(b, f.Hub, large)
		text, err := json.Marshal(ro)
		must(b, err)
		b.ReportMetric(float64(len(text))/1024, "KiB/rollout")
		must(b, f.Hub.Delete(b.Context(), ro))
		measure("deletion", func(ro *fleetv1.Rollout) bool { return ro.Name == "" })
	}
}

func policy(name, cluster string) *fleetv1.RolloutPolicy {
	yes := true
	p := &fleetv1.RolloutPolicy{Namespace: env.HubNamespace, Name: name}
	p.Spec = fleetv1.RolloutPolicySpec{
		Target: fleetv1.Target{Channel: new("1.33-classic/stable"), Version: "v1.33.9"}, AnyTime: &yes,
		Canaries: fleetv1.Canaries{None: &yes}, Waves: []fleetv1.Wave{{Name: "rest", Rest: &yes, MaxConcurrency: new(intstr.FromString("100%"))}},
	}
	if cluster == "" {
		p.Spec.Clusters.All = &yes
	} else {
		p.Spec.Clusters.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"name": cluster}}
	}
	return lenient.Policy(p)
}

// populate creates clusters of an unreachable management cluster, which is enough for planning.
func populate(ctx context.Context, hub client.Client, clusters int) error {
	mc := &fleetv1.ManagementCluster{Namespace: env.HubNamespace, Name: "mgmt"}
	mc.Spec.KubeconfigSecretRef.Name, mc.Spec.Access = "none", fleetv1.AccessUpgrade
	if err := hub.Create(ctx, mc); err != nil {
		return err
	}
	var all errgroup.Group
	all.SetLimit(16)
	for i := range clusters {
		name := fmt.Sprintf("wc-%05d", i)
		all.Go(func() error { return record(ctx, hub, name) })
	}
	return all.Wait()
}

func record(ctx context.Context, hub client.Client, name string) error {
	wc := &fleetv1.WorkloadCluster{
		Namespace: env.HubNamespace, Name: name, Labels: map[string]string{"name": name},
		Spec: fleetv1.WorkloadClusterSpec{
			ManagementCluster: "mgmt", Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name, UID: types.UID("uid-" + name)},
		},
	}
	if err := hub.Create(ctx, wc); err != nil {
		return err
	}
	count := func(name string) []fleetv1.VersionCount { return []fleetv1.VersionCount{{Name: name, Count: 3}} }
	now := metav1.Now()
	wc.Status = fleetv1.WorkloadClusterStatus{
		ObservedTime: &now,
		Conditions: []metav1.Condition{{
			Type: fleetv1.HealthyCondition, Status: metav1.ConditionTrue, Reason: "Healthy", LastTransitionTime: now,
		}},
		ControlPlane: &fleetv1.OwnerStatus{
			Kind: "CK8sControlPlane", Name: name + "-cp", Replicas: 3, Ready: 3, ByKubelet: count("v1.33.4"),
			ByRelease: count("unknown"), ByArchitecture: count("amd64"),
		},
	}
	return hub.Status().Update(ctx, wc)
}
