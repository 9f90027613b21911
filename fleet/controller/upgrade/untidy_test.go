// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// A release has accepted each of these repositories, so a refusal would stop running rollouts. Add cases, and remove none.
func TestUntidyRepositoriesStayAccepted(t *testing.T) {
	type files = map[string]string
	const version = "version: v1.33.4 # windlass: ${version}\n"
	const ignored = ": a comment looks like a marker, but is ignored"
	template := func(name, mark string) files {
		line := "  name: " + name + " # windlass: " + mark + "\n"
		return files{"a.yaml": version + "infrastructureRef:\n" + line, "b.yaml": "kind: AWSMachineTemplate\nmetadata:\n" + line}
	}
	values := func(lines string) files { return files{"a.yaml": version + lines} }
	overlay := func(kustomization string) files {
		return files{"kustomization.yaml": kustomization, "a.yaml": "kind: Cluster\nmetadata: {name: base}\n" + version}
	}
	for name, tc := range map[string]struct {
		files files
		// want has the distinct new values other than the version, and then the warnings without their advice.
		want []string
	}{
		"a name without an image":       {template("eu-md-0", "eu-md-0-${values.image}"), []string{"eu-md-0-os-2"}},
		"a name without a version":      {template("eu-md", "eu-${version}-md"), []string{"eu-v1.33.7-md"}},
		"a name from another scheme":    {template("workers-x7k2p", "eu-${version}"), []string{"eu-v1.33.7"}},
		"a name with a manual revision": {template("eu-v1.33.4-b", "eu-${version}"), []string{"eu-v1.33.7"}},
		"a name in Helm values":         {values("template: eu-md # windlass: eu-md-${minor}"), []string{"eu-md-1.33"}},
		"an empty value":                {values(`image: "" # windlass: os-${version}`), []string{"os-v1.33.7"}},
		"base64":                        {values("id: b2xkIGltYWdlcw== # windlass: ${values.image}"), []string{"os-2"}},
		"a reference to no object":      {values("imageRef:\n  name: OS_1.32 # windlass: OS_${minor}"), []string{"OS_1.33"}},
		"a patch with the base's name":  {overlay("patches: [{path: ./a.yaml}]"), nil},
		"an older form of that patch":   {overlay("patchesStrategicMerge: [a.yaml]"), nil},
		"a shell comment":               {values("script: |\n  curl -O $url # fetches runc ${version}\n  v=1 # ${minor}\n"), nil},
		"a script":                      {files{"a.yaml": version, "b.sh": "echo # ${version}"}, nil},
		"a stray CR":                    {values("# pasted\r\r\n"), nil},
		"an older tool":                 {values("env:\n- KUBECTL=v1.33.0 # windlass: KUBECTL=${version}"), []string{"KUBECTL=v1.33.7"}},
		"the version only in a label":   {files{"a.yaml": "labels:\n  " + version}, nil},
		"prose after a value":           {values("chart: 1.2.0 # must support ${version}"), []string{"eu/a.yaml:2" + ignored}},
		"prose after a marker":          {values("b: v1.33.4 # windlass: ${version} # not ${minor}"), []string{"eu/a.yaml:2" + ignored}},
		"prose on its own line":         {values("# windlass: ${version} is set by the hub"), []string{"eu/a.yaml:2" + ignored}},
		"a tool without a version": {
			values("env:\n- KUBECTL=stable # windlass: KUBECTL=${version}"),
			[]string{"KUBECTL=v1.33.7", `eu/a.yaml:3: the marker KUBECTL=${version} replaces all of "KUBECTL=stable", which has another form`},
		},
		"another operating system": {
			values("image: jammy-v1.33.4 # windlass: noble-${version}"),
			[]string{"noble-v1.33.7", `eu/a.yaml:2: the marker noble-${version} replaces all of "jammy-v1.33.4", which has another form`},
		},
		"a display name": {
			values("clusterName: Europe"),
			[]string{`eu/a.yaml:1: the marker is in a document of cluster "Europe", which the hub does not know`},
		},
		"an editor's swap file": {
			files{"a.yaml": version, ".a.yaml.swp": "\x00" + version},
			[]string{"eu/.a.yaml.swp has a marker that is ignored, because the file is not UTF-8 text"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			read := func() (all []git.File) {
				for _, path := range slices.Sorted(maps.Keys(tc.files)) {
					all = append(all, git.File{Path: "eu/" + path, Data: []byte(tc.files[path])})
				}
				return all
			}
			edits, warnings := previewCommit(t, read(), "v1.33.4")
			var got []string
			for _, e := range edits {
				got = append(got, e.To)
			}
			for _, warning := range warnings {
				got = append(got, strings.Split(warning, ";")[0])
			}
			if diff := cmp.Diff(append([]string{"v1.33.7"}, tc.want...), slices.Compact(got)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			for _, f := range commit.ApplyEdits(read(), edits) {
				tc.files[strings.TrimPrefix(f.Path, "eu/")] = string(f.Data)
			}
			if left, _ := previewCommit(t, read(), "v1.33.7"); len(left) > 0 {
				t.Errorf("the applied commit leaves the edits %+v", left)
			}
		})
	}
}

// previewCommit returns the edits and the warnings for an upgrade to v1.33.7.
func previewCommit(t *testing.T, files []git.File, running string) ([]commit.Edit, []string) {
	t.Helper()
	wc := &fleetv1.WorkloadCluster{
		Spec:   fleetv1.WorkloadClusterSpec{Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: "eu"}},
		Status: fleetv1.WorkloadClusterStatus{ControlPlane: &fleetv1.OwnerStatus{Kind: "KubeadmControlPlane", Version: running}},
	}
	content, err := commit.NewScanner([]*fleetv1.WorkloadCluster{wc}, nil).Scan(wc, "eu", files)
	if err != nil {
		t.Fatal(err)
	}
	edits, err := upgrade.Edits(content.Markers, &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{
		Owners: []fleetv1.UpgradeOwner{{Version: "v1.33.7"}}, ClusterAPI: &fleetv1.ClusterAPITarget{},
		Repository: &fleetv1.UpgradeRepository{Values: map[string]string{"image": "os-2"}},
	}}, wc)
	if err != nil {
		t.Fatal(err)
	}
	return edits, content.Warnings(edits)
}
