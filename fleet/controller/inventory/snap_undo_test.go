// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
)

func TestTheStateOfK8sdAfterAnUndo(t *testing.T) {
	const stopped, likely, unknown = fleetv1.K8sdControllersStopped, fleetv1.K8sdControllersLikelyStopped, fleetv1.K8sdControllersUnknown
	sent := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	upgrade := func(revision, phase string, created time.Duration) evidence.K8sdUpgrade {
		return evidence.K8sdUpgrade{Name: "u-rev-" + revision, Phase: phase, Created: sent.Add(created), UpgradedNodes: []string{"node"}}
	}
	kept := evidence.K8sdUpgrades{upgrade("1", evidence.UpgradeCompleted, -time.Hour)}
	// The clock of the workload cluster is a day behind.
	lease := func(holder string, minute int) evidence.K8sdLease {
		return evidence.K8sdLease{Holder: holder, Renewed: sent.Add(time.Duration(minute)*time.Minute - 24*time.Hour)}
	}
	stale, byOther := []evidence.K8sdLease{lease("node", 0), lease("node", 0)}, []evidence.K8sdLease{lease("other", 0), lease("other", 4)}
	for name, tc := range map[string]struct {
		upgrades evidence.K8sdUpgrades
		// leases are the results of reads that are four minutes apart.
		leases              []evidence.K8sdLease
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
		"no Lease":                         {upgrades: kept, leases: []evidence.K8sdLease{{}, {}}, want: likely},
		"another node leads":               {upgrades: kept, leases: byOther, previous: stopped, want: likely},
		"the node leads":                   {upgrades: kept, leases: []evidence.K8sdLease{lease("node", 0), lease("node", 4)}, previous: stopped},
		"a cluster without Upgrades":       {leases: byOther, previous: unknown},
		"an Upgrade of another revision":   {upgrades: evidence.K8sdUpgrades{upgrade("0", evidence.UpgradeCompleted, -time.Hour)}, leases: byOther},
		"the Upgrade was only deleted":     {leases: byOther, previous: likely, want: likely},
		"the step has created its Upgrade": {upgrades: evidence.K8sdUpgrades{upgrade("1", evidence.UpgradeCompleted, time.Minute)}, leases: byOther, previous: likely},
		"the step has joined an open one":  {upgrades: evidence.K8sdUpgrades{kept[0], upgrade("2", evidence.NodeUpgrade, -time.Minute)}, leases: byOther},
	} {
		t.Run(name, func(t *testing.T) {
			u := undoWatch{machine: "machine", node: "node", sentAt: sent}
			for i, l := range tc.leases {
				state := evidence.SnapState{Revisions: map[string]string{"node": "1"}, Upgrades: tc.upgrades, Lease: l}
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
