// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/checkout"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

func ownedPool(name, version, template string) string {
	return "---\nkind: MachineDeployment\nmetadata: {name: " + name + "}\n\nspec:\n    template:\n        spec:\n" +
		"            version:   " + version + "  # für alle\n" +
		"            infrastructureRef: {note: größer, kind: VMTemplate, name: '" + template + "'}\n" +
		"            command: 'echo ${HOME} {{ ds.meta_data.hostname }}'\n"
}

func ownedTemplate(name, image string) string {
	return "--- # The nodes\nkind: VMTemplate\nmetadata:\n  name: " + name + "\nspec: {template: {spec: {disks: [{image: " + image + "}]}}}\n"
}

// upgraded returns the edits of a pool whose template node was copied.
func upgraded(name, copyName, image string) []advice.FileEdit {
	return []advice.FileEdit{
		{Kind: "MachineDeployment", Name: name, Fields: []advice.FileField{{Field: "version", Value: "v2"}, {Field: "infrastructureRef.name", Value: copyName}}},
		{Kind: "VMTemplate", Name: "node", Fields: []advice.FileField{
			{Field: "metadata.name", Value: copyName}, {Field: "spec.template.spec.disks[0].image", Value: image},
		}},
	}
}

func TestUpdateChangesOnlyTheValues(t *testing.T) {
	a, old, updated := upgraded("a", "node-wl-1", "feb"), ownedPool("a", "v1", "node")+ownedTemplate("node", "jan"), ownedPool("a", "v2", "node-wl-1")+ownedTemplate("node-wl-1", "feb")
	windows := func(text string) string { return "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n") }
	for name, c := range map[string]struct {
		file     string
		edits    []advice.FileEdit
		want     string
		warnings int
	}{
		"an original":          {file: "# Shop\n" + old, edits: a, want: "# Shop\n" + updated},
		"an earlier copy":      {file: ownedPool("a", "v1", "node-wl-0") + ownedTemplate("node-wl-0", "jan"), edits: a, want: updated},
		"a current file":       {file: updated, edits: a, want: updated},
		"from Windows":         {file: windows(old), edits: a, want: windows(updated)},
		"an integer":           {file: strings.Replace(old, "jan", "100", 1), edits: upgraded("a", "node-wl-1", "101"), want: strings.Replace(updated, "feb", "101", 1)},
		"a numeric name":       {file: old, edits: upgraded("a", "node-wl-1", "1.30"), want: strings.Replace(updated, "feb", `"1.30"`, 1)},
		"only templates":       {file: ownedTemplate("node", "jan") + ownedTemplate("other", "jan"), edits: a, want: ownedTemplate("node-wl-1", "feb") + ownedTemplate("other", "jan")},
		"only an earlier copy": {file: ownedTemplate("node-wl-0", "jan"), edits: a, want: ownedTemplate("node-wl-1", "feb")},
		"the reference of RKE2": {
			file: "kind: MachineDeployment\nmetadata: {name: a}\nspec: {version: v1, infrastructureRef: {kind: VMTemplate, name: node}}\n" + ownedTemplate("node", "jan"), edits: a,
			want: "kind: MachineDeployment\nmetadata: {name: a}\nspec: {version: v2, infrastructureRef: {kind: VMTemplate, name: node-wl-1}}\n" + ownedTemplate("node-wl-1", "feb"),
		},
		"one copy for two pools": {
			file: old + ownedPool("b", "v1", "node"), edits: append(upgraded("b", "node-wl-1", "feb"), a...), want: updated + ownedPool("b", "v2", "node-wl-1"),
		},
		"two copies of one template": {
			file: old + ownedPool("b", "v1", "node"), edits: append(upgraded("a", "node-wl-1", "feb"), upgraded("b", "node-wl-2", "gpu")...),
			want: updated + ownedTemplate("node-wl-2", "gpu") + ownedPool("b", "v2", "node-wl-2"),
		},
		"a template that another cluster uses": {
			file: old + ownedPool("b", "v1", "node"), edits: a,
			want: ownedPool("a", "v2", "node-wl-1") + ownedTemplate("node", "jan") + ownedTemplate("node-wl-1", "feb") + ownedPool("b", "v1", "node"),
		},
		"a template in another file": {file: ownedPool("a", "v1", "node"), edits: a, want: ownedPool("a", "v2", "node-wl-1"), warnings: 1},
	} {
		t.Run(name, func(t *testing.T) {
			got, warnings, err := checkout.UpdateManifest(c.file, &fleetv1.WorkloadCluster{}, c.edits)
			if diff := cmp.Diff(c.want, got); diff != "" || len(warnings) != c.warnings {
				t.Errorf("error %v, warnings %q (-want +got):\n%s", err, warnings, diff)
			}
		})
	}
}

func TestUpdateSetsTheVariablesOfATopology(t *testing.T) {
	const file = `{kind: Cluster, metadata: {name: eu}, spec: {topology: {class: basic, version: v1, variables: [{name: node, value: {image: jan}}],
  workers: {machineDeployments: [{name: gpu, variables: {overrides: [{name: node, value: {image: jan-gpu}}]}}]}}}}`
	wc := &fleetv1.WorkloadCluster{Status: fleetv1.WorkloadClusterStatus{
		ClusterClass: "basic", ControlPlane: &fleetv1.OwnerStatus{Version: "v2"}, Variables: []fleetv1.ClusterVariable{
			{Name: "node", Path: "image", Value: "feb"},
			{Name: "node", Path: "image", Pool: "gpu", Value: "feb-gpu"},
		},
	}}
	got, _, err := checkout.UpdateManifest(file, wc, []advice.FileEdit{{Kind: "Cluster", Name: "eu", Fields: []advice.FileField{{Field: "spec.topology.version"}}}})
	if diff := cmp.Diff(strings.NewReplacer("v1", "v2", "jan", "feb").Replace(file), got); diff != "" {
		t.Errorf("error %v (-want +got):\n%s", err, diff)
	}
}

func TestUpdateLeavesTheVariablesThatNoUpgradeHasChanged(t *testing.T) {
	const file = `{kind: Cluster, metadata: {name: eu}, spec: {topology: {class: basic, version: v1, variables: [{name: image, value: jan},
  {name: imageURL, value: "https://user:secret@example.com"}, {name: imageDisks, value: {a.b: c}}]}}}`
	for name, c := range map[string]struct{ variable, value, replaced, wantError string }{
		"a hidden value":                  {variable: "imageURL", replaced: "image"},
		"a value that no policy can set":  {variable: "imageDisks", replaced: "image"},
		"a default of the ClusterClass":   {variable: "imageOS", value: "ubuntu", replaced: "image"},
		"a default that the hub replaced": {"imageOS", "ubuntu", "imageOS", "Cluster eu has no variable imageOS; add it, with the value ubuntu"},
	} {
		t.Run(name, func(t *testing.T) {
			wc := &fleetv1.WorkloadCluster{Status: fleetv1.WorkloadClusterStatus{
				ClusterClass: "basic", ControlPlane: &fleetv1.OwnerStatus{Version: "v1"}, Variables: []fleetv1.ClusterVariable{
					{Name: "image", Value: "feb"}, {Name: c.variable, Value: c.value},
				},
				Verified: &fleetv1.VerifiedUpgrade{Objects: []fleetv1.VerifiedObject{{Earlier: []fleetv1.EarlierValue{{Field: c.replaced, Value: "jan"}}}}},
			}}
			got, _, err := checkout.UpdateManifest(file, wc, []advice.FileEdit{{Kind: "Cluster", Name: "eu", Fields: []advice.FileField{{Field: "spec.topology.version"}}}})
			if err != nil {
				got = err.Error()
			}
			want := c.wantError
			if want == "" {
				want = strings.Replace(file, "jan", "feb", 1)
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("result (-want +got):\n%s", diff)
			}
		})
	}
}

func TestUpdateRefusesWhatItCannotWrite(t *testing.T) {
	for name, c := range map[string]struct{ file, image, want string }{
		"a variable":      {ownedPool("a", "${KUBERNETES_VERSION}", "node"), "feb", "it is a template"},
		"a chart's value": {ownedPool("a", "{{ .Values.version }}", "node"), "feb", "it is a template"},
		"a chart's block": {"{{- if .Values.pool }}\n" + ownedPool("a", "v1", "node"), "feb", "it is a template"},
		"a variable name": {ownedPool(`"${CLUSTER_NAME}"`, "v1", "node"), "feb", "it is a template"},
		"a hidden value":  {ownedPool("a", "v1", "node") + ownedTemplate("node", "jan"), "", "may contain a credential"},
		"an anchor":       {ownedPool("a", "&v v1", "node"), "feb", "line 8: version must be a value on one line"},
		"another cluster": {ownedPool("b", "v1", "node"), "feb", "such as MachineDeployment a"},
		"an empty file":   {"", "feb", "such as MachineDeployment a"},
		"UTF-16":          {"\xff\xfek\x00", "feb", "not UTF-8"},
	} {
		t.Run(name, func(t *testing.T) {
			_, _, err := checkout.UpdateManifest(c.file, &fleetv1.WorkloadCluster{}, upgraded("a", "node-wl-1", c.image))
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
		})
	}
}
