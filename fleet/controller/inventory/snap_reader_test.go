// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestHangingWorkloadClustersBlockNoReconcile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reader, respond := newSnapReader(), make(chan struct{})
		clusters := make([]clusterSnaps, maxNodeReads+1)
		pollAll := func(want map[time.Duration]int) {
			t.Helper()
			waits := map[time.Duration]int{}
			for i := range clusters {
				wait, _ := clusters[i].poll(&workload.ClusterState{}, time.Now(), func() <-chan nodeResult {
					defer synctest.Wait()
					return reader.start(func() nodeResult {
						<-respond
						return nodeResult{}
					})
				})
				waits[wait]++
			}
			if diff := cmp.Diff(want, waits); diff != "" {
				t.Errorf("clusters by their wait (-want +got):\n%s", diff)
			}
		}
		pollAll(map[time.Duration]int{nodeReadPoll: maxNodeReads, nodeReadBusy: 1})
		clusters[0].changed()
		close(respond)
		synctest.Wait()
		pollAll(map[time.Duration]int{shortestInterval: len(clusters)})
		for i, c := range clusters {
			if want := i > 0; c.nodesRead != want {
				t.Errorf("cluster %d uses its result: %t; only the first has changed during its read", i, c.nodesRead)
			}
		}
	})
}

func TestNodesAreReadLessOftenWhileNothingChanges(t *testing.T) {
	for name, c := range map[string]struct {
		result      nodeResult
		wantMinutes []float64
	}{
		"settled":         {nodeResult{}, []float64{1, 4, 16, 60, 60}},
		"unreachable":     {nodeResult{err: errors.New("timeout")}, []float64{1, 4, 5, 5, 5}},
		"an open Upgrade": {nodeResult{state: evidence.SnapState{Upgrades: evidence.K8sdUpgrades{{Name: "open"}}}}, []float64{1, 4, 5, 5, 5}},
	} {
		t.Run(name, func(t *testing.T) {
			var cluster clusterSnaps
			var got []float64
			for range c.wantMinutes {
				done := make(chan nodeResult, 1)
				done <- c.result
				wait, _ := cluster.poll(&workload.ClusterState{}, cluster.nextRead, func() <-chan nodeResult { return done })
				got = append(got, wait.Minutes())
			}
			if diff := cmp.Diff(c.wantMinutes, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
