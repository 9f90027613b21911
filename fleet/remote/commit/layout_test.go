// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

func TestOnlyEvidenceOfAnotherClusterRefusesAFile(t *testing.T) {
	var clusters []*fleetv1.WorkloadCluster
	for _, id := range []string{"shop/eu", "shop/eu-2", "shop/us", "pay/eu"} {
		namespace, name, _ := strings.Cut(id, "/")
		wc := &fleetv1.WorkloadCluster{Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: "mgmt", Cluster: fleetv1.ObjectRef{Namespace: namespace, Name: name}}}
		wc.Name = id
		wc.Status.ControlPlane = &fleetv1.OwnerStatus{Version: "v1.33.4"}
		clusters = append(clusters, wc)
	}
	type files = map[string]string
	const v = "version: v1.33.4 # windlass: ${version}\n"
	const manifest, pool = "kind: Cluster\nmetadata: {name: eu}\n" + v, "kind: MachineDeployment\n" + v
	const patch = "- path: /spec/template/spec/version\n  value: v1.33.4 # windlass: ${version}\n"
	facts := regexp.MustCompile(`[^/]+\.yaml|mgmt/[-\w/]+|several`)
	for name, tc := range map[string]struct {
		root  string
		files files
		alone bool
		// elsewhere means that the other clusters have their own paths.
		elsewhere bool
		want      string
	}{
		"directories":                 {root: "all", files: files{"eu/a.yaml": v, "us/b.yaml": v}, want: "refused b.yaml mgmt/shop/us"},
		"file names":                  {root: "all", files: files{"values-eu.yaml": v, "values_EU_2.yaml": v}, want: "refused values_EU_2.yaml mgmt/shop/eu-2"},
		"namespaces":                  {root: "all", files: files{"shop/eu/a.yaml": v, "pay/eu/b.yaml": v}, want: "refused b.yaml mgmt/pay/eu"},
		"a name in the values":        {root: "all", files: files{"a.yaml": manifest, "b.yaml": "cluster: {name: us}\n" + v}, want: "refused b.yaml mgmt/shop/us"},
		"a name in a block":           {root: "all", files: files{"a.yaml": manifest, "b.yaml": "values: |\n  clusterName: us\n  " + v}, want: "refused b.yaml mgmt/shop/us"},
		"a longer object name":        {root: "all", files: files{"a.yaml": manifest + "---\nmetadata: {name: us-values}\n" + v}, want: "warned a.yaml mgmt/shop/us"},
		"objects of the same form":    {root: "all", files: files{"a.yaml": "metadata: {name: eu-values}\n" + v + "---\nmetadata: {name: us-values}\n" + v}, want: "refused a.yaml mgmt/shop/us"},
		"entries of a mapping":        {root: "all", files: files{"a.yaml": "eu:\n  " + v + "us:\n  " + v}, want: "refused a.yaml mgmt/shop/us"},
		"entries of a list":           {root: "all", files: files{"a.yaml": "- name: eu\n  " + v + "- name: us\n  " + v}, want: "refused a.yaml mgmt/shop/us"},
		"only the other is marked":    {root: "all", files: files{"eu.yaml": "", "us.yaml": v}, want: "refused us.yaml mgmt/shop/us"},
		"inside its own directory":    {root: "eu", files: files{"a.yaml": v, "us/b.yaml": v}, want: "warned b.yaml mgmt/shop/us"},
		"common values":               {root: "all", files: files{"common.yaml": v, "eu.yaml": "", "us.yaml": ""}, want: "warned common.yaml several"},
		"no names":                    {root: "all", files: files{"east.yaml": v, "west.yaml": v}, want: "warned east.yaml several"},
		"base and override":           {root: "all", files: files{"base.yaml": v, "prod/values.yaml": v}, want: "warned base.yaml several"},
		"an override for a region":    {root: "all", files: files{"base.yaml": v, "workers-us.yaml": v}, want: "warned base.yaml several warned workers-us.yaml mgmt/shop/us"},
		"a region in its directory":   {root: "all", files: files{"eu/a.yaml": v, "eu/workers-us.yaml": v}, want: "warned workers-us.yaml mgmt/shop/us"},
		"a file beside its directory": {root: "all", files: files{"eu/a.yaml": v, "values-us.yaml": v}, want: "refused values-us.yaml mgmt/shop/us"},
		"a folder for an environment": {root: "prod", elsewhere: true, files: files{"cp/a.yaml": v, "workers/b.yaml": v}, want: "warned a.yaml several"},
		"a file of another branch":    {root: "all", elsewhere: true, files: files{"eu.yaml": v, "us.yaml": v}, want: "warned us.yaml mgmt/shop/us"},
		"an entry of another branch":  {root: "all", elsewhere: true, files: files{"a.yaml": "eu:\n  " + v + "us:\n  " + v}, want: "warned a.yaml mgmt/shop/us"},
		"the version of another path": {root: "all", elsewhere: true, files: files{"a.yaml": manifest, "b.yaml": v}},
		"no other known cluster":      {root: "all", files: files{"eu.yaml": v, "west.yaml": v}, alone: true, want: "warned west.yaml several"},
		"values beside a manifest":    {root: "all", files: files{"a.yaml": manifest, "b.yaml": v}, want: "warned b.yaml several"},
		"a region as a directory":     {root: "all", files: files{"us/a.yaml": v}, want: "warned a.yaml mgmt/shop/us"},
		"one cluster":                 {root: "all", files: files{"values.yaml": v, "peering-us.yaml": ""}},
		"its image in another file":   {root: "all", files: files{"a.yaml": v, "b.yaml": "image: a # windlass: ${values.image}"}},
		"its pools":                   {root: "all", files: files{"a.yaml": manifest, "b.yaml": pool, "c.yaml": pool}},
		"its patches":                 {root: "all", files: files{"kustomization.yaml": "patches: [{path: a.yaml}, {path: b.yaml}]", "a.yaml": patch, "b.yaml": patch}},
		"a pool with another's name":  {root: "all", files: files{"a.yaml": v + "pools:\n- name: us\n  " + v}},
		"an unmarked neighbor":        {root: "all", files: files{"eu.yaml": v, "us.yaml": "version: v1.33.4"}},
		"its own directory":           {root: "us/eu", files: files{"a.yaml": v, "b.yaml": v, "workers-us.yaml": pool}},
	} {
		t.Run(name, func(t *testing.T) {
			var read []git.File
			for _, file := range slices.Sorted(maps.Keys(tc.files)) {
				read = append(read, git.File{Path: tc.root + "/" + file, Data: []byte(tc.files[file])})
			}
			known := clusters
			if tc.alone {
				known = clusters[:1]
			}
			declared := map[string]model.Declaration{}
			for _, wc := range clusters[1:] {
				if tc.elsewhere {
					declared[wc.Name] = model.Declaration{Path: wc.Name}
				}
			}
			content, err := commit.NewScanner(known, nil).WithDeclarations(declared).Scan(clusters[0], tc.root, read)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			if err := commit.CheckOwners(content.Markers); err != nil {
				got = append([]string{"refused"}, facts.FindAllString(err.Error(), -1)...)
			}
			for _, warning := range content.Doubts {
				got = slices.Concat(got, []string{"warned"}, facts.FindAllString(warning, -1))
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
