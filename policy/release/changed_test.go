// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestOnlyAChangeByAnotherClientOvertakesAnUpgrade(t *testing.T) {
	const from, target, later = "v1.35.5", "v1.35.6", "v1.35.7"
	for name, tc := range map[string]struct {
		inPlace bool
		group   release.NodeGroup
		want    bool
	}{
		"a control plane at the target":      {group: release.NodeGroup{ControlPlane: true, Version: target, Kubelets: []string{target}}},
		"its spec is ahead":                  {group: release.NodeGroup{ControlPlane: true, Version: later, Kubelets: []string{target}}, want: true},
		"its kubelet is ahead":               {inPlace: true, group: release.NodeGroup{ControlPlane: true, Kubelets: []string{later}}, want: true},
		"a provider patches a hosted one":    {group: release.NodeGroup{ControlPlane: true, Hosted: true, Version: later}},
		"a hosted one has the next minor":    {group: release.NodeGroup{ControlPlane: true, Hosted: true, Version: "v1.36.0"}, want: true},
		"the spec of a pool is ahead":        {group: release.NodeGroup{Version: later, Kubelets: []string{target}}, want: true},
		"a worker joins with a later patch":  {group: release.NodeGroup{Version: target, Kubelets: []string{target, later}}},
		"a spec that the hub does not write": {inPlace: true, group: release.NodeGroup{Version: later, Kubelets: []string{target}}},
	} {
		t.Run(name, func(t *testing.T) {
			a := release.Assignment{From: []string{from}, WritesVersion: !tc.inPlace, Groups: []release.AssignedGroup{{Version: target}}}
			if got := a.IsOvertakenIn(tc.group, []string{target}); got != tc.want {
				t.Errorf("got %t, want %t", got, tc.want)
			}
		})
	}
}
