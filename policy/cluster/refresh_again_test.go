// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// refreshedEarlier gives all machines the target release from a refresh at an unknown time.
func refreshedEarlier(groups []cluster.NodeGroup) {
	for i := range groups {
		groups[i].RefreshAgain = true
		for k := range groups[i].Machines {
			m := &groups[i].Machines[k]
			m.Release, m.Kubelet, m.Verified = text, latest, cluster.Verdict{Status: cluster.False, Message: "may be of before"}
		}
	}
}

func TestRefreshedAfterRefreshesEachMachineExactlyOnce(t *testing.T) {
	w := &simulation{o: idle(), now: noon}
	refreshedEarlier(w.o.Groups)
	w.runToEnd(t)
	if w.o.Phase != policy.Succeeded || w.refreshes != 6 {
		t.Errorf("%s after %d refreshes of 6 machines\n%s", w.o.Phase, w.refreshes, w.log.String())
	}
}

func TestEarlierRefreshDoesNotSatisfyRefreshedAfter(t *testing.T) {
	stale := change("cp", func(o *cluster.NodeGroup) { refreshedEarlier([]cluster.NodeGroup{*o}); o.RefreshAgain = true })
	bare := func(o *cluster.Observation) {
		for i := range find(o, "cp").Machines {
			find(o, "cp").Machines[i].Release = ""
		}
	}
	workers := finished("pool-a", "pool-b")
	for name, r := range map[string]row{
		"the release comes off first": {
			[]edit{claimed, workers, finished("cp"), stale}, "Progressing Starting ClearReleases CK8sControlPlane/cp",
		},
		"the request follows once no machine has the release": {[]edit{claimed, workers, finished("cp"), stale, bare}, "Progressing Starting GrantOwner CK8sControlPlane/cp"},
		"not without a claim":            {[]edit{workers, finished("cp"), stale}, "Progressing Starting TakeClaim"},
		"not under a hold":               {[]edit{claimed, permitted(noon), workers, finished("cp"), stale, intent(policy.Hold)}, "Holding OnHold"},
		"a withdrawal takes nothing off": {[]edit{claimed, permitted(noon), workers, finished("cp"), stale, intent(policy.Withdraw)}, "Holding CleaningUp Settle"},
		"nothing starts before refreshedAfter": {
			[]edit{stale, func(o *cluster.Observation) { o.NotBefore = noon.Add(time.Second) }}, "Pending Waiting",
		},
		"the upgrade starts at refreshedAfter": {[]edit{stale, func(o *cluster.Observation) { o.NotBefore = noon }}, "Progressing Starting TakeClaim"},
	} {
		t.Run(name, r.check)
	}
}
