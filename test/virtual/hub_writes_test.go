// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// The hub delays a status that reports only progress, and the longer the more clusters it upgrades. These five finish within that
// delay, so only the writes remain that a failover and the event need (docs/reference/benchmarks.md).
func TestTheHubWritesNineTimesForEachUpgradedCluster(t *testing.T) {
	t.Parallel()
	var clusters []virtual.Cluster
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		clusters = append(clusters, virtual.Cluster{Name: name, Kind: virtual.Canonical, ControlPlane: 1, Pools: []int{1}})
	}
	f := newFixture(t, virtual.ManagementCluster{}, clusters...)
	f.RefreshTime, f.RestartTime = 100*time.Millisecond, 0
	f.Run(5 * time.Minute)
	writes := f.recordClusterWrites()
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries = fleetv1.Canaries{None: new(true)}
		s.Waves[0].MaxConcurrency = new(intstr.FromString("100%"))
	})
	f.wantSuccess()

	want := []string{
		"creates ClusterUpgrade: Wait//unclaimed",           // the plan
		"patches ClusterUpgrade: Wait/Pending/unclaimed",    // the first status
		"patches ClusterUpgrade: Run/Pending/unclaimed",     // the intent
		"patches ClusterUpgrade: Run/Progressing/unclaimed", // the status before the claim
		"patches WorkloadCluster: Run/Progressing/claimed",  // the claim
		"patches ClusterUpgrade: Run/Progressing/claimed",   // the status before the first request
		"patches ClusterUpgrade: Run/Succeeded/claimed",     // the result
		"patches WorkloadCluster: Run/Succeeded/unclaimed",  // the new version, and the end of the claim
		"event ClusterSucceeded",
	}
	for _, c := range clusters {
		got, upgrade := writes[c.Name], f.upgrade(c.Name).Name
		for _, event := range slices.Concat(f.Events[upgrade], f.Progress[upgrade]) {
			got = append(got, "event "+strings.Fields(event)[0])
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("writes for cluster %s (-want +got):\n%s", c.Name, diff)
		}
	}
}

// recordClusterWrites collects the writes of each cluster's ClusterUpgrade and WorkloadCluster, with the intent, phase and claim
// that they leave.
func (f *fixture) recordClusterWrites() map[string][]string {
	writes := map[string][]string{}
	f.AtPoint = func(p virtual.Point) {
		write, done := strings.CutPrefix(strings.TrimSuffix(p.Text, " "+p.Object), "after it ")
		if !done {
			return
		}
		for _, wc := range virtual.List[*fleetv1.WorkloadCluster](f.Env) {
			name := wc.Spec.Cluster.Name
			cu := f.upgrade(name)
			if p.Object != wc.Name && p.Object != cu.Name {
				continue
			}
			claim := "claimed"
			if wc.Status.ClaimedBy == "" {
				claim = "unclaimed"
			}
			writes[name] = append(writes[name], fmt.Sprintf("%s: %s/%s/%s", write, cu.Spec.Intent, cu.Status.Phase, claim))
		}
	}
	return writes
}
