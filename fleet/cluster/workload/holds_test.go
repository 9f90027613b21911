// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
)

func TestARestoredPoolIsNotIdleWhileItsMachinesHaveStaleConditions(t *testing.T) {
	const previous, failed = "v1.33.4", "v1.33.5"
	machine := func(set, version string) capi.Machine {
		return capi.Machine{Deployment: "md", Set: set, Version: version, Phase: "Running", SpecUpToDate: capi.True}
	}
	deleted := machine("md-new", failed)
	deleted.Deleting = true
	for name, c := range map[string]struct {
		machines []capi.Machine
		want     bool
	}{
		"only old machines":            {[]capi.Machine{machine("md-old", previous), machine("md-old", previous)}, true},
		"the new one is being deleted": {[]capi.Machine{machine("md-old", previous), deleted}, true},
		"one has the failed image":     {[]capi.Machine{machine("md-old", previous), machine("md-new", previous)}, false},
		"all have the failed patch":    {[]capi.Machine{machine("md-new", failed), machine("md-new", failed)}, false},
	} {
		var pool NodeGroup
		pool.GVK.Kind = "MachineDeployment"
		pool.Name = "md"
		pool.Version = previous
		state := ClusterState{Groups: []NodeGroup{pool}, Machines: c.machines}
		if diff := cmp.Diff(c.want, state.Idle(pool)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
