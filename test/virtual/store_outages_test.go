// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAStoreOutageIsLocalForTheSecondPatchOfAChannel(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{1}})
	f.apply(inPlace(), automatic)
	f.await(time.Hour, "eu", "^Succeeded")
	f.Run(time.Minute)

	f.Releases["channel="+channel] = "v1.33.10"
	f.StartFault(mgmt, "eu", virtual.StoreDown)
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.Version = "v1.33.10" })
	f.await(time.Hour, "eu", "^Deferred RefreshNotStarted")
	f.EndFault(mgmt, "eu", virtual.StoreDown)
	f.await(2*time.Hour, "eu", "^Succeeded Proven")
}

func TestAStoreOutageInTheMiddleOfAnUpgradeUsesUpNoRefreshes(t *testing.T) {
	t.Parallel()
	withEachRefresher(t, "after the control plane", func(f *fixture) {
		judge := f.OnRefresh
		f.OnRefresh = func(node, target string) {
			judge(node, target)
			if node == "eu-md-1" && len(f.Node(node).Requests) == 0 {
				f.StartFault(mgmt, "eu", virtual.StoreDown)
			}
		}
		f.apply(inPlace(), automatic)
		f.await(time.Hour, "eu", "^Deferred RefreshNotStarted")
		f.EndFault(mgmt, "eu", virtual.StoreDown)
		f.await(2*time.Hour, "eu", "^Succeeded Proven")
	})
}
