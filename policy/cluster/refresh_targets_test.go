// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestRefreshTargetsNameWhatTheMachinesGet(t *testing.T) {
	const channel = "channel=1.36-classic/stable"
	amd64, arm64 := Machine{RevisionTarget: "revision=4002"}, Machine{RevisionTarget: "revision=4003"}
	for name, tc := range map[string]struct {
		machines []Machine
		want     string
	}{
		"no machine":                      {want: channel},
		"by channel":                      {machines: []Machine{{}, {}}, want: channel},
		"two architectures":               {machines: []Machine{arm64, amd64, arm64}, want: "revision=4002 and revision=4003"},
		"one with an older minor version": {machines: []Machine{amd64, {}}, want: channel + " and revision=4002"},
	} {
		if diff := cmp.Diff(tc.want, NodeGroup{Target: channel, Machines: tc.machines}.refreshTargets()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
