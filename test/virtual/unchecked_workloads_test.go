// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func (f *fixture) registerWorkloadAccess(level fleetv1.WorkloadAccess) {
	f.Register(mgmt, func(spec *fleetv1.ManagementClusterSpec) { spec.WorkloadAccess = level })
	f.Run(5 * time.Minute)
}

func TestTheDefaultCheckStopsOnlyClustersThatTheHubHasReachedBefore(t *testing.T) {
	t.Parallel()
	for name, scenario := range map[string]func(*fixture){
		"a registration without a value is patched, and requires action until None is written": func(f *fixture) {
			f.registerWorkloadAccess("")
			f.release(newVersion, "new")
			f.wantFleet(7*time.Hour, 1, "new", "new")
			f.wantAdvice("^WorkloadsUnchecked.*--workload-access=Read --namespaces=shop.*--workload-access=None")
			f.registerWorkloadAccess(fleetv1.WorkloadAccessNone)
			f.wantAdvice("^$")
		},
		"a cluster without a route is patched, and its old faults do not count once it has one": func(f *fixture) {
			f.SetWorkloads(mgmt, "a", virtual.WorkloadsAvailable)
			f.SetWorkloads(mgmt, "b", virtual.WorkloadsUnreachable)
			f.release(newVersion, "new")
			f.wantFleet(7*time.Hour, 1, "new", "new")
			f.wantAdvice("^WorkloadsUnchecked.*never reached the API of mgmt/shop/b")
			f.SetWorkloads(mgmt, "b", virtual.WorkloadsBroken)
			f.wantFleet(6*time.Hour, 1, "new", "new")
			f.wantAdvice("^$")
		},
		"a later outage defers a cluster": func(f *fixture) {
			f.SetWorkloads(mgmt, "a", virtual.WorkloadsAvailable)
			f.SetWorkloads(mgmt, "b", virtual.WorkloadsAvailable)
			f.Run(5 * time.Minute)
			f.SetWorkloads(mgmt, "b", virtual.WorkloadsUnreachable)
			f.release(newVersion, "new")
			f.await(7*time.Hour, "b", "^Deferred")
			f.wantFleet(time.Hour, 1, "new", initial)
			f.SetWorkloads(mgmt, "b", virtual.WorkloadsAvailable)
			f.await(7*time.Hour, "b", "^Succeeded")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, regional("a"), regional("b"))
			f.publish()
			f.Create(f.shortestPolicy(policyName))
			scenario(f)
		})
	}
}
