// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory_test

import (
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/inventory"
	"github.com/windlass-dev/windlass/fleet/member"
)

func TestOnlyRegisteredVariablesAndImagesAreRecorded(t *testing.T) {
	w := member.World{RegisteredVariables: []string{"node.os", "node.absent"}, Cluster: capi.Cluster{TopologyVersion: "v1.33.4+rke2r1", Variables: []capi.Variable{
		{Name: "amiID", Strings: map[string]string{"": "ami-1"}},
		{Name: "imagePullSecret", Strings: map[string]string{"": "secret"}},
		{Name: "node", Strings: map[string]string{"os": "noble", "password": "secret", "disk": "kube-1.33.4"}},
		{Name: "node", Pool: "gpu", Strings: map[string]string{"disk": "secret"}},
	}}}
	var got []string
	for _, v := range inventory.Status("", w).Variables {
		got = append(got, v.Label()+"="+v.Value)
	}
	if diff := cmp.Diff([]string{"node.os=noble", "node.os of gpu=", "amiID=ami-1", "node.disk=kube-1.33.4", "node.disk of gpu="}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAVariableWithTooManyOverridesIsOmittedAndRefused(t *testing.T) {
	target := &fleetv1.ClusterAPITarget{Variables: &[]fleetv1.ClusterVariable{{VariableRef: fleetv1.VariableRef{Name: "ami"}, Value: "new-${pool}"}}}
	for overrides, want := range map[int]int{fleetv1.MaxVariables: fleetv1.MaxVariables, fleetv1.MaxVariables + 1: 0} {
		w := member.World{Cluster: capi.Cluster{Class: "base"}}
		for i := range overrides {
			w.Cluster.Variables = append(w.Cluster.Variables, capi.Variable{Name: "ami", Pool: strconv.Itoa(i), Strings: map[string]string{"": "old"}})
		}
		if got, why := len(inventory.Status("", w).Variables), w.VariableRefusal(target); got != want || (why != "") != (want == 0) {
			t.Errorf("%d of %d overrides are recorded, want %d; refusal: %q", got, overrides, want, why)
		}
	}
}
