// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/replace"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

func TestEditsLeaveNoOldImage(t *testing.T) {
	const image = "image: ami-1 # windlass: ${values.image}\n"
	variable := func(value string) []fleetv1.ClusterVariable {
		return []fleetv1.ClusterVariable{{Name: "image", Value: value}}
	}
	type target = fleetv1.ClusterAPITarget
	values := target{Values: []string{"image"}}
	for name, tc := range map[string]struct {
		lines, class string
		target       target
		want         string
	}{
		"a marked value":    {lines: image, target: values, want: "v1.33.9 ami-2"},
		"an unmarked value": {target: values, want: "c.yaml: no marker uses a value of the release, so the cluster would keep its node image"},
		"a marked variable": {lines: image, class: "a", target: target{Variables: variable("ami-2")}, want: "v1.33.9 ami-2"},
		"an unmarked variable that contains the version": {
			class: "a", target: target{Variables: variable("os-v1.33.9")}, want: "c.yaml: no marker changes variable image from ami-1 to os-v1.33.9",
		},
		"an unmarked class": {class: "a", target: target{ClusterClass: "b"}, want: "c.yaml: no marker changes the ClusterClass from a to b"},
	} {
		t.Run(name, func(t *testing.T) {
			markers, err := commit.FindMarkers("c.yaml", []git.File{{Path: "c.yaml", Data: []byte("version: v1.33.4 # windlass: ${version}\n" + tc.lines)}})
			if err != nil {
				t.Fatal(err)
			}
			edits, err := (replace.Method{}).Edits(markers, &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{
				Owners: []fleetv1.UpgradeOwner{{Version: "v1.33.9"}}, ClusterAPI: &tc.target,
				Repository: &fleetv1.UpgradeRepository{Values: map[string]string{"image": "ami-2"}},
			}}, &fleetv1.WorkloadClusterStatus{
				ClusterClass: tc.class, Variables: variable("ami-1"), ControlPlane: &fleetv1.OwnerStatus{Kind: "KubeadmControlPlane", Version: "v1.33.4"},
				Pools: []fleetv1.OwnerStatus{{Kind: "MachineDeployment", Name: "pool", Version: "v1.33.4"}},
			})
			var got []string
			for _, e := range edits {
				got = append(got, e.To)
			}
			if err != nil {
				got = strings.Split(err.Error(), ";")[:1] // without the advice
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
				t.Error(diff)
			}
		})
	}
}
