// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

func TestAMarkerAfterACommandChangesOnlyItsVersion(t *testing.T) {
	const (
		commands, withV, number = "preKubeadmCommands:\n- ", "${version}", "${version.number}"
		oneVersion              = "exactly one version"
	)
	for name, tc := range map[string]struct{ before, command, template, wantError string }{
		"a substitution":            {commands, "V=$(echo v1.33.4 | tr -d v)", withV, ""},
		"a number after a v":        {commands, "V=$(echo v1.33.4 | tr -d v)", number, ""},
		"a package":                 {commands, `dnf install "kubelet-1.33.4-150500" runc-1.2.6`, number, ""},
		"double quotes and escapes": {commands, `"echo \"a # b\" v1.33.4"`, withV, ""},
		"single quotes":             {commands, `'echo ''v1.33.4'''`, withV, ""},
		"an address":                {commands, "curl 10.1.33.9/v1.33.4/kubelet", withV, ""},
		"a JSON patch":              {"patch:\n- path: /spec/preKubeadmCommands/0\n  value: ", "install v1.33.4", withV, ""},
		"values in a block":         {"values: |\n  bootCommands:\n  - ", "install v1.33.4", "$${version}", ""},
		"a missing v":               {commands, "install 1.33.4", withV, "use ${version.number}"},
		"two versions":              {commands, "apt install kubelet=1.33.4 kubeadm=1.33.4", number, oneVersion},
		"no version":                {commands, "install kubelet", number, oneVersion},
		"another version":           {commands, "install v1.30.1", withV, "the version in Git is v1.30.1"},
		"the command in the marker": {commands, "export V=$(echo v1.33.4)", "export V=$(echo ${version})", "changes only the Kubernetes version"},
		"the same in quotes":        {commands, `"export V=$(echo v1.33.4)"`, "V=$(${version})", "changes only the Kubernetes version"},
		"a line of a script":        {commands + "|\n  ", "install v1.33.4", withV, "must follow a single value"},
		"not a command":             {"notes:\n- ", "install v1.33.4", withV, "must follow a single value"},
	} {
		t.Run(name, func(t *testing.T) {
			content := "version: v1.33.4 # windlass: ${version}\n" + tc.before + tc.command + " # windlass: " + tc.template + "\n"
			files := []git.File{{Path: "a.yaml", Data: []byte(content)}}
			markers, errScan := scan("a.yaml", files)
			edits, errFill := commit.FillMarkers(markers, "v1.33.10", nil)
			err := errors.Join(errScan, errFill, commit.CompareVersions(markers, []string{"v1.33.4"}, "v1.33.10"), commit.CheckEdits(edits))
			if err != nil || tc.wantError != "" {
				if err == nil || tc.wantError == "" || !strings.Contains(err.Error(), tc.wantError) {
					t.Errorf("got the error %v, want %q", err, tc.wantError)
				}
				return
			}
			edited := commit.ApplyEdits(files, edits)
			if diff := cmp.Diff(strings.ReplaceAll(content, "1.33.4", "1.33.10"), string(edited[0].Data)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			warnings := commit.MarkerWarnings(commit.FindUnmarked(files, markers, commit.MarkerTexts(markers...)), edits)
			if warnings = append(warnings, commit.IgnoredMarkers(files)...); len(warnings) > 0 {
				t.Errorf("got the warnings %q", warnings)
			}
			again, _ := scan("a.yaml", edited)
			revert, err := again[1].Restore(markers[1].Literal())
			if err != nil || !strings.Contains(string(commit.ApplyEdits(edited, []commit.Edit{revert})[0].Data), tc.command) {
				t.Errorf("a revert does not restore the command: %v", err)
			}
		})
	}
}

func TestACommandIsNotTheVersionOfANodeGroup(t *testing.T) {
	files := []git.File{{Path: "a.yaml", Data: []byte("version: v1.33.4\nbootCommands:\n- install v1.33.4 # windlass: ${version}\n")}}
	if _, err := scan("a.yaml", files); err == nil || !strings.Contains(err.Error(), "has no version marker") {
		t.Errorf("got %v, want a missing version marker", err)
	}
}
