// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// afterWrite returns a control plane and a pool right after the variable of a pool, or of the Cluster, was changed. Each has one machine
// that still reports that it is up to date.
func afterWrite(pool string) *ClusterState {
	w := &ClusterState{Cluster: capi.Cluster{
		Class: "base", TopologyVersion: "v1.33.4", Pools: []capi.TopologyPool{{Name: "md"}},
		Variables: []capi.Variable{{Name: "ami", Strings: map[string]string{"": "new"}}, {Name: "ami", Pool: pool, Strings: map[string]string{"": "new"}}},
	}}
	for _, name := range []string{"cp", "md"} {
		meta := capi.Meta{Name: name, Labels: map[string]string{"topology.cluster.x-k8s.io/deployment-name": name}}
		w.Groups = append(w.Groups, NodeGroup{Meta: meta, ControlPlane: name == "cp", Version: "v1.33.4", Template: capi.Template{Ref: capi.Ref{Name: "first"}}})
		w.Machines = append(w.Machines, capi.Machine{Meta: meta, ControlPlane: name == "cp", Deployment: name, Created: time.Unix(100, 0), SpecUpToDate: capi.True})
	}
	w.Cluster.Annotations = map[string]string{PreviousVariablesKey: w.RecordVariables([]fleetv1.VariableChange{
		{Name: "ami", From: "old", To: "new"},
		{Name: "ami", Pool: pool, From: "old", To: "new"},
	})}
	return w
}

func TestTheRecordOfVariablesShowsWhatIsLeft(t *testing.T) {
	replaceWorkers := func(w *ClusterState) { w.Groups[1].Template.Name, w.Machines[1].Name = "second", "md-2" }
	for name, c := range map[string]struct {
		override string
		then     func(*ClusterState)
		want     []string
	}{
		"the topology is not reconciled yet": {"", func(*ClusterState) {}, []string{"cp lacks ami", "md lacks ami"}},
		"only the workers get a template":    {"", func(w *ClusterState) { w.Groups[1].Template.Name = "second" }, []string{"md is outdated"}},
		"they get a bootstrap template":      {"", func(w *ClusterState) { w.Groups[1].Bootstrap = "second" }, []string{"md is outdated"}},
		"they are replaced":                  {"", replaceWorkers, []string{"obsolete"}},
		"they wait for their version":        {"", func(w *ClusterState) { w.Groups[1].Version = "v1.33.3" }, nil},
		"an override is ignored":             {"control-plane", replaceWorkers, []string{"cp lacks ami"}},
		"machines are replaced from the old templates": {
			"", func(w *ClusterState) { w.Machines[0].Name, w.Machines[1].Name = "cp-2", "md-2" }, []string{"cp lacks ami", "md lacks ami"},
		},
		"they are deleted before they get it": {
			"", func(w *ClusterState) { w.Groups[1].Version, w.Groups[1].Deleting = "v1.33.3", true }, []string{"cp lacks ami", "md lacks ami"},
		},
		"a new machine reuses a name": {
			"", func(w *ClusterState) { w.Groups[0].Template.Name, w.Machines[0].Created = "second", time.Unix(200, 0) }, []string{"obsolete"},
		},
	} {
		w := afterWrite(c.override)
		c.then(w)
		if w.applyVariableRecord(); w.VariableRecordIsObsolete() {
			t.Errorf("%s: the record is obsolete before the templates were searched", name)
		}
		w.Cluster.Annotations[PreviousVariablesKey] = w.RecordFindings(nil)
		w.applyVariableRecord()
		var got []string
		for i, g := range w.Groups {
			if g.UnappliedVariable != "" {
				got = append(got, g.Name+" lacks "+g.UnappliedVariable)
			}
			if g.Outdated(w.Machines[i]) {
				got = append(got, g.Name+" is outdated")
			}
		}
		if w.VariableRecordIsObsolete() {
			got = append(got, "obsolete")
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestTheRecordForACommitIsStableAfterAnIgnoredVariable(t *testing.T) {
	w := afterWrite("")
	w.applyVariableRecord()
	searched := w.RecordFindings(nil)
	w.Cluster.Annotations[PreviousVariablesKey] = searched
	w.applyVariableRecord()
	announced := w.RecordVariables([]fleetv1.VariableChange{{Name: "ami", From: "new", To: "newer"}})
	if diff := cmp.Diff(searched, announced); diff != "" {
		t.Errorf("(-searched +announced):\n%s", diff)
	}
}
