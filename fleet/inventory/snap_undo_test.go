// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/snap"
)

func TestTheStateOfK8sdAfterAnUndo(t *testing.T) {
	const stopped, likely, unknown = fleetv1.K8sdControllersStopped, fleetv1.K8sdControllersLikelyStopped, fleetv1.K8sdControllersUnknown
	sent := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	upgrade := func(revision, phase string, created time.Duration) snap.Upgrade {
		return snap.Upgrade{Name: "u-rev-" + revision, Phase: phase, Created: sent.Add(created), UpgradedNodes: []string{"node"}}
	}
	kept := snap.Upgrades{upgrade("1", snap.Completed, -time.Hour)}
	// The clock of the workload cluster is a day behind.
	lease := func(holder string, minute int) snap.Lease {
		return snap.Lease{Holder: holder, Renewed: sent.Add(time.Duration(minute)*time.Minute - 24*time.Hour)}
	}
	stale, byOther := []snap.Lease{lease("node", 0), lease("node", 0)}, []snap.Lease{lease("other", 0), lease("other", 4)}
	for name, tc := range map[string]struct {
		upgrades snap.Upgrades
		// leases are the results of reads that are four minutes apart.
		leases              []snap.Lease
		noAccess, restarted bool
		previous, want      fleetv1.K8sdControllers
	}{
		"no access":                        {noAccess: true, previous: stopped, want: unknown},
		"not read yet":                     {want: unknown},
		"not read since a restart":         {restarted: true, previous: stopped, want: stopped},
		"no fault before the restart":      {restarted: true},
		"one read":                         {upgrades: kept, leases: stale[:1], want: likely},
		"one read after a restart":         {upgrades: kept, leases: stale[:1], previous: stopped, want: stopped},
		"a stale Lease":                    {upgrades: kept, leases: stale, want: stopped},
		"no Lease":                         {upgrades: kept, leases: []snap.Lease{{}, {}}, want: likely},
		"another node leads":               {upgrades: kept, leases: byOther, previous: stopped, want: likely},
		"the node leads":                   {upgrades: kept, leases: []snap.Lease{lease("node", 0), lease("node", 4)}, previous: stopped},
		"a cluster without Upgrades":       {leases: byOther, previous: unknown},
		"an Upgrade of another revision":   {upgrades: snap.Upgrades{upgrade("0", snap.Completed, -time.Hour)}, leases: byOther},
		"the Upgrade was only deleted":     {leases: byOther, previous: likely, want: likely},
		"the step has created its Upgrade": {upgrades: snap.Upgrades{upgrade("1", snap.Completed, time.Minute)}, leases: byOther, previous: likely},
		"the step has joined an open one":  {upgrades: snap.Upgrades{kept[0], upgrade("2", snap.NodeUpgrade, -time.Minute)}, leases: byOther},
	} {
		t.Run(name, func(t *testing.T) {
			u := undoWatch{machine: "machine", node: "node", sentAt: sent}
			for i, l := range tc.leases {
				state := snap.State{Revisions: map[string]string{"node": "1"}, Upgrades: tc.upgrades, Lease: l}
				u.observeWorkload(state, sent.Add(time.Duration(i+1)*4*time.Minute))
			}
			var previous *fleetv1.UndoneRefresh
			if tc.previous != "" {
				previous = &fleetv1.UndoneRefresh{Machine: "machine", Time: metav1.NewTime(sent), Controllers: tc.previous}
			}
			var got fleetv1.K8sdControllers
			if next := u.status(previous, !tc.noAccess, tc.restarted); next != nil {
				got = next.Controllers
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
