// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

func TestOptionalWritesOfInPlaceUpgrades(t *testing.T) {
	type granted struct{ Release, Role, Upgrades bool }
	all := granted{true, true, true}
	both := setup.Settings{SetWorkerRelease: new(true), CompleteK8sdUpgrades: new(true)}
	for title, tc := range map[string]struct {
		first, second setup.Settings
		upgrading     bool
		want          granted
		output        string
	}{
		"off by default":                   {output: "is registered"},
		"kept by a renewal":                {first: both, want: all, output: "may set the snap of new workers"},
		"added in an upgrade":              {second: both, upgrading: true, want: all, output: "may complete and delete"},
		"revoked by a flag":                {first: both, second: setup.Settings{SetWorkerRelease: new(false)}, want: granted{Upgrades: true}},
		"revoked with the access":          {first: both, second: setup.Settings{Access: "ReadOnly"}},
		"revoked with the workload access": {first: both, second: setup.Settings{WorkloadAccess: "None"}, want: granted{Release: true, Role: true}},
		"not revoked in an upgrade": {
			first: both, second: setup.Settings{SetWorkerRelease: new(false)}, upgrading: true, want: all, output: "during an upgrade",
		},
		"read-only": {second: setup.Settings{Access: "ReadOnly", SetWorkerRelease: new(true)}, output: "requires --access Upgrade"},
		"no workload access": {
			second: setup.Settings{WorkloadAccess: "None", CompleteK8sdUpgrades: new(true)}, output: "--workload-access Read or RunJobs",
		},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t)
			tc.first.Access = "Upgrade"
			tc.first.WorkloadAccess = "Read"
			tc.first.Namespaces = []string{"shop"}
			_, err := w.register(setup.Options{Settings: tc.first})
			if err == nil && tc.upgrading {
				err = startUpgrade(w)
			}
			if err != nil {
				t.Fatal(err)
			}
			output := fmt.Sprint(w.register(setup.Options{Settings: tc.second}))
			_, mc, _ := w.person()
			bound := slices.Contains(w.createdObjects(), "shop/windlass-member-worker-release"+suffix)
			got := granted{mc.Spec.SetWorkerRelease, bound, mc.Spec.CompleteK8sdUpgrades}
			if diff := cmp.Diff(tc.want, got); diff != "" || !strings.Contains(output, tc.output) {
				t.Errorf("output %q, want %q; (-want +got):\n%s", output, tc.output, diff)
			}
		})
	}
}
