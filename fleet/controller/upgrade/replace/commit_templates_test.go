// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

func TestTheFirstNameOfATemplateMayStayInOtherFields(t *testing.T) {
	markers, err := commit.FindMarkers("eu", []git.File{{Path: "a.yaml", Data: []byte("metadata:\n  name: workers-os-2 # windlass: workers-${values.image}")}})
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct{ template, field, want string }{
		"a tag with the old name": {"workers-os-2", "workers", ""},
		"the old template":        {"workers", "large", "MachineDeployment/md has machine template workers"},
		"the old image":           {"workers-os-2", "os-1", "machine template workers-os-2 or the bootstrap config of MachineDeployment/md has os-1"},
	} {
		var g workload.NodeGroup
		g.GVK.Kind = "MachineDeployment"
		g.Name = "md"
		g.Template.Name = tc.template
		u := method.Upgrade{Repository: &method.Repository{}}
		u.Repository.Markers = markers
		u.State.Groups = []workload.NodeGroup{g}
		all := configs{g.ID(): {{Value: tc.template}, {Value: tc.field}}}
		if diff := cmp.Diff(tc.want, all.previousValue(u, []string{"workers", "os-1"})); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
