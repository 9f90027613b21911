// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive_test

import (
	"maps"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const format1Target = "channel=1.33/stable"

func plan(hub string) string {
	return protocol.Plan{
		Timeout: protocol.Duration(time.Hour), MaxAttempts: 2, Backoff: protocol.Duration(time.Second), MaxConcurrentMachines: 1, Hub: hub,
	}.Format()
}

// format1Machine has the annotations of a machine whose refresh an engine of storage format 1 has started.
func format1Machine(holder string) map[string]string {
	return map[string]string{
		protocol.HolderKey: holder, protocol.PlanKey: plan(""),
		protocol.Provider.To: format1Target, protocol.Provider.Status: protocol.StatusInProgress, protocol.Provider.ChangeID: "7",
	}
}

func TestAMachineOfFormat1IsMigratedOnce(t *testing.T) {
	migrated := map[string]string{
		protocol.HolderKey: us.String(), protocol.PlanKey: plan("hub-1"),
		keys.To: format1Target, keys.Status: protocol.StatusInProgress, keys.ChangeID: "7",
	}
	for name, c := range map[string]struct {
		before, want map[string]string
	}{
		"ours":              {before: format1Machine(us.String()), want: migrated},
		"already migrated":  {before: migrated, want: migrated},
		"of another holder": {before: format1Machine("other"), want: format1Machine("other")},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, fakeapi.Machine("m", "n", "v1.33.4", maps.Clone(c.before)))
			pending := func() int {
				all := w.member.Migrations(workload.ClusterState{Machines: []capi.Machine{w.machine("m")}}, "hub-1", format1Target, now)
				if err := w.member.Migrate(t.Context(), all); err != nil {
					t.Fatal(err)
				}
				return len(all)
			}
			pending()
			if diff := cmp.Diff(c.want, w.annotations(kinds.Machine, "m")); diff != "" || pending() > 0 {
				t.Errorf("it is not migrated in one step (-want +got):\n%s", diff)
			}
		})
	}
}
