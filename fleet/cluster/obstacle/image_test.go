// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestTheImageCheckCoversCommitsButNoRollback(t *testing.T) {
	const current, stale = "node-v1.33.4", "node-v1.32.9"
	commits := func(from, to string) func(*Upgrade) {
		return func(u *Upgrade) {
			u.Declared = true
			u.ClusterAPI.Values = []string{"image"}
			u.Committed = []fleetv1.VariableChange{{From: from, To: to}}
		}
	}
	for name, c := range map[string]struct {
		edits edits
		waits bool
	}{
		"a copy with another version":   {edits{getsImage(stale)}, true},
		"a rollback to that image":      {edits{getsImage(stale), func(u *Upgrade) { u.Restores = true }}, false},
		"a policy that only warns":      {edits{getsImage(stale), func(u *Upgrade) { u.ImageCheck = "" }}, false},
		"a first commit":                {edits{commits("", stale)}, true},
		"a commit after a verified one": {edits{commits(current, "null")}, true},
		"a commit with the target":      {edits{commits(current, "node-v1.33.9")}, false},
	} {
		source := &fleetv1.KubeletSource{
			Type: fleetv1.KubeletTemplate, TemplateKind: "VSphereMachineTemplate",
			Images: []fleetv1.ImageField{{Field: "template", Value: current, Role: fleetv1.ImageRoleImage}},
		}
		groups := []fleetv1.OwnerStatus{{Kind: "KubeadmControlPlane", Name: "eu", Version: "v1.33.4", MachineTemplate: "eu-cp", KubeletSource: source}}
		u := Upgrade{
			Name: "eu", Cluster: &fleetv1.WorkloadClusterStatus{ControlPlane: &groups[0]}, Groups: groups, Target: "v1.33.9",
			ClusterAPI: &fleetv1.ClusterAPITarget{}, ImageCheck: fleetv1.ImageCheckWait,
		}
		for _, edit := range c.edits {
			edit(&u)
		}
		waits := false
		for _, f := range bypassable(u) {
			waits = waits || !f.Warning
		}
		if diff := cmp.Diff(c.waits, waits); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
