// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

func TestACommitDeclaresNoObjectTwice(t *testing.T) {
	const (
		marked = "kind: AWSMachineTemplate\nmetadata:\n  name: eu-new # windlass: eu-${values.image}\n" +
			"---\nversion: v1.33.4 # windlass: ${version}\n"
		copied  = "kind: AWSMachineTemplate\nmetadata: {name: eu-old}\n"
		refusal = "eu.yaml:3: the commit would rename this AWSMachineTemplate to eu-old, which %s declares too, so the files would no " +
			"longer build; remove that copy from Git"
	)
	for name, c := range map[string]struct {
		files map[string]string
		want  string
	}{
		"no copy":                {},
		"a copy in another file": {map[string]string{"old.yaml": copied}, fmt.Sprintf(refusal, "old.yaml:1")},
		"a copy in the same one": {map[string]string{"eu.yaml": marked + "---\n" + copied}, fmt.Sprintf(refusal, "eu.yaml:7")},
		"another name":           {files: map[string]string{"old.yaml": strings.Replace(copied, "old", "older", 1)}},
		"another kind":           {files: map[string]string{"old.yaml": strings.Replace(copied, "AWSMachine", "KubeadmConfig", 1)}},
		"another namespace":      {files: map[string]string{"old.yaml": strings.Replace(copied, "}", ", namespace: pay}", 1)}},
		"an example":             {files: map[string]string{"README.md": copied}},
		"a patch of that name":   {files: map[string]string{"old.yaml": copied, "kustomization.yaml": "patches: [{path: old.yaml}]"}},
		"a marked patch":         {files: map[string]string{"old.yaml": copied, "kustomization.yaml": "patches: [{path: eu.yaml}]"}},
		"one that is renamed too": {files: map[string]string{
			"old.yaml": "kind: AWSMachineTemplate\nmetadata:\n  name: eu-old # windlass: eu-${values.image}-gpu\n",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			var files []git.File
			if c.files["eu.yaml"] == "" {
				files = append(files, git.File{Path: "eu.yaml", Data: []byte(marked)})
			}
			for path, content := range c.files {
				files = append(files, git.File{Path: path, Data: []byte(content)})
			}
			content, err := commit.NewScanner(nil, nil).Scan(&fleetv1.WorkloadCluster{}, ".", files)
			if err != nil {
				t.Fatal(err)
			}
			edits, err := commit.FillMarkers(content.Markers, "v1.33.4", map[string]string{"image": "old"})
			if err != nil {
				t.Fatal(err)
			}
			got := ""
			if err := content.CheckDuplicates(edits); err != nil {
				got = err.Error()
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("the refusal (-want +got):\n%s", diff)
			}
		})
	}
}
