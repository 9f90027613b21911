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
	o.Replaced, o.StartBefore, o.ProviderOrders = true, time.Time{}, nil
}

func refused(o *cluster.Observation) {
	o.Refused = "version must match one of the versions defined in the ClusterClass"
}

// What Cluster API was asked for cannot be taken back: the machines that it replaces are waited for.
func TestMachinesThatClusterAPIReplaces(t *testing.T) {
	withdraw := func(o *cluster.Observation) { o.Intent = policy.Withdraw }
	none := func(o *cluster.Observation) {
		for i := range o.Owners {
			o.Owners[i].Ours = false
		}
	}
	released := func(o *cluster.Observation) {
		none(o)
		o.Claim, o.StartedAt, find(o, "cp").Machines[0].Leftovers = cluster.Claim{}, noon, false
		find(o, "cp").Replacement.Spec = cluster.SpecRollingOut
	}
	for name, r := range map[string]row{
		"need the claim": {[]edit{replaced}, "Progressing Starting TakeClaim"},
		"and no permission": {
			[]edit{claimed, replaced}, "Progressing Starting GrantOwner CK8sControlPlane/cp",
		},
		"release the claim after a cancel": {
			[]edit{claimed, replaced, granted("cp"), machine("cp", 0, busy), withdraw}, "Holding CleaningUp ReleaseClaim",
		},
		"and keep the slot": {
			[]edit{claimed, replaced, granted("cp"), machine("cp", 0, busy), withdraw, released}, "Holding CleaningUp",
		},
		"and give the cluster back at their end": {
			[]edit{claimed, replaced, finished("cp"), none, withdraw}, "Holding CleaningUp ReleaseClaim",
		},
		"are not asked for where Cluster API refuses the version": {[]edit{replaced, refused}, "Pending VersionRefused"},
		"nor is the next pool": {[]edit{claimed, replaced, finished("cp"), refused}, "Holding VersionRefused"},
	} {
		t.Run(name, r.check)
	}
}
