// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/golden"
)

func TestImageVariablesAreDrafted(t *testing.T) {
	with := func(name, kubelet string, variables ...[4]string) *fleetv1.WorkloadCluster {
		wc := cluster(name, kubelet, "unknown", nil)
		wc.Status.ControlPlane.Version, wc.Status.NotInPlace, wc.Status.ClusterClass = kubelet, "kubeadm", "base"
		for _, v := range variables {
			ref := fleetv1.VariableRef{Name: v[0], Path: v[1], Pool: v[2]}
			wc.Status.Variables = append(wc.Status.Variables, fleetv1.ClusterVariable{VariableRef: ref, Value: v[3]})
		}
		return wc
	}
	ubuntu := [4]string{"node", "os", "", "ubuntu-v1.33.4"}
	var all strings.Builder
	for _, c := range []struct {
		name string
		hub  *model.Snapshot
	}{
		{"names with the version", hub(
			with("a", "v1.33.4", ubuntu, [4]string{"node", "os", "gpu", "gpu-v1.33.4"}, [4]string{"node", "os", "md", ubuntu[3]}),
			with("b", "v1.33.5", [4]string{"node", "os", "", "ubuntu-v1.33.5"}),
		)},
		{"the version itself", hub(with("a", "v1.33.4", [4]string{"kubeletVersion", "", "", "1.33.4"}))},
		{"an ID", hub(with("a", "v1.33.4", [4]string{"amiID", "", "", "ami-1"}, [4]string{"flavor", "", "", "large"}))},
		{"different names", hub(with("a", "v1.33.4", ubuntu), with("b", "v1.33.4", [4]string{"node", "os", "", "flatcar-v1.33.4"}))},
		{"only in one cluster", hub(with("a", "v1.33.4", ubuntu), with("b", "v1.33.4"))},
		{"an ID in one cluster", hub(with("a", "v1.33.4", [4]string{"amiID", "", "", "ami-1"}), with("b", "v1.33.4"))},
		{"an invalid name", hub(with("a", "v1.33.4", [4]string{"x\npaused: image", "", "", "ami-1"}))},
	} {
		got, err := yamlOf(draft.Request{Namespace: "fleet"}, c.hub)
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		for _, target := range strings.Split(got, "  target:\n")[1:] {
			target, _, _ = strings.Cut(target, "    version:")
			fmt.Fprintf(&all, "%s:\n%s", c.name, target)
		}
	}
	golden.Fits(t, 80, all.String())
	golden.Equal(t, "testdata/variables.txt", all.String())
}

func TestEachSetOfVariablesGetsItsOwnPolicy(t *testing.T) {
	var clusters []*fleetv1.WorkloadCluster
	for name, variable := range map[string]string{"aws": "amiID", "gcp": "imageId", "vsphere": "vSphereTemplate"} {
		wc := cluster(name, "v1.33.4", "unknown", nil)
		wc.Status.ControlPlane.Version, wc.Status.NotInPlace, wc.Status.ClusterClass = "v1.33.4", "kubeadm", "base"
		wc.Status.Variables = []fleetv1.ClusterVariable{{Name: variable, Value: "Ubuntu 1.33.4"}}
		clusters = append(clusters, wc)
	}
	got, err := yamlOf(draft.Request{Namespace: "fleet"}, hub(clusters...))
	if err != nil {
		t.Fatal(err)
	}
	golden.Equal(t, "testdata/variable-sets.txt", got)
}
