// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func replaced(o *cluster.Observation) {
	o.Method, o.StartBefore, o.ProviderOrders = policy.Replace, time.Time{}, nil
}

func refused(o *cluster.Observation) {
	o.Refused = "version must match one of the versions defined in the ClusterClass"
}

// A replacement that Cluster API has started cannot be revoked, so the upgrade waits for its machines.
func TestReplacementNeedsTheClaimAndKeepsItsSlotUntilDone(t *testing.T) {
	withdraw := func(o *cluster.Observation) { o.Intent = policy.Withdraw }
	none := func(o *cluster.Observation) {
		for i := range o.Groups {
			o.Groups[i].Ours = false
		}
	}
	released := func(o *cluster.Observation) {
		none(o)
		o.Claim, o.StartedAt, find(o, "cp").Machines[0].Leftovers = cluster.Claim{}, noon, false
		find(o, "cp").Replacement.Spec = cluster.SpecRollingOut
	}
	for name, r := range map[string]row{
		"needs the claim": {[]edit{replaced}, "Progressing Starting TakeClaim"},
		"needs no permission": {
			[]edit{claimed, replaced}, "Progressing Starting GrantOwner CK8sControlPlane/cp",
		},
		"releases the claim after a cancel": {
			[]edit{claimed, replaced, granted("cp"), machine("cp", 0, busy), withdraw}, "Holding CleaningUp ReleaseClaim",
		},
		"keeps the slot after a cancel": {
			[]edit{claimed, replaced, granted("cp"), machine("cp", 0, busy), withdraw, released}, "Holding CleaningUp",
		},
		"releases the claim when the machines are done": {
			[]edit{claimed, replaced, finished("cp"), none, withdraw}, "Holding CleaningUp ReleaseClaim",
		},
		"does not start if Cluster API refuses the version": {[]edit{replaced, refused}, "Pending VersionRefused"},
		"a refused version blocks the next pool":            {[]edit{claimed, replaced, finished("cp"), refused}, "Holding VersionRefused"},
	} {
		t.Run(name, r.check)
	}
}
