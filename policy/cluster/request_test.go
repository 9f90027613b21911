// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy/cluster"
)

// Workers may take longer than control plane machines, and NotAfter is computed for the role that was next when the intent
// was written.
func TestMachineDoesNotStartUnderDeadlineOfAnotherRole(t *testing.T) {
	until := func(role cluster.Role) edit {
		return func(o *cluster.Observation) { o.NotAfter, o.NotAfterFor = noon.Add(time.Hour), role }
	}
	done := finished("cp")
	for name, r := range map[string]row{
		"workers wait where it is of the control plane": {
			[]edit{claimed, done, until(cluster.ControlPlane)}, "Progressing WindowUnknown",
		},
		"workers start under their own deadline": {
			[]edit{claimed, done, until(cluster.Workers)}, "Progressing Starting GrantOwner MachineDeployment/pool-a",
		},
		"a deadline without a role applies to all": {[]edit{claimed, done, until("")}, "Progressing Starting GrantOwner MachineDeployment/pool-a"},
		"a control plane that is worked on once more waits, too": {
			[]edit{claimed, until(cluster.Workers)}, "Progressing WindowUnknown",
		},
		"nothing is written before the start": {[]edit{until(cluster.NoRole)}, "Pending WindowUnknown"},
		"a requested node group continues": {
			[]edit{claimed, granted("cp"), machine("cp", 0, busy), until(cluster.Workers)}, "Progressing Upgrading",
		},
		"without an end there is nothing to wait for": {
			[]edit{claimed, done, func(o *cluster.Observation) { o.NotAfterFor = cluster.ControlPlane }},
			"Progressing Starting GrantOwner MachineDeployment/pool-a",
		},
	} {
		t.Run(name, r.check)
	}
}
