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

func TestAValueWithASpaceReachesAShellOnlyInQuotes(t *testing.T) {
	const commands, bare, quoted = "preKubeadmCommands:\n- ", "OS=${values.os}", `OS="${values.os}"`
	const split = `a shell would split "OS=Debian 13" at the space; use a value without spaces, or quote it in the marker: # windlass: `
	const warned = " with a warning"
	for name, tc := range map[string]struct{ before, value, template, want string }{
		"no quotes":                  {commands, "OS=old", bare, split + quoted},
		"only YAML quotes":           {commands, `"OS=old"`, bare, split + "OS='${values.os}'"},
		"another provider":           {"postRKE2Commands:\n- ", "OS=old", bare, split + quoted},
		"cloud-init in a block":      {"data: |\n  runcmd:\n  - ", "OS=old", bare, split + quoted},
		"a JSON patch":               {"- path: /spec/preKubeadmCommands/0\n  value: ", "OS=old", bare, split + quoted},
		"a Helm template":            {"{{- if .Values.on }}\n" + commands + "date\n- ", "OS=old", bare, split + quoted},
		"k0s":                        {"preStartCommands:\n- ", "OS=old", bare, split + quoted},
		"a single command":           {"postBootstrapCommand: ", "OS=old", bare, split + quoted},
		"a list in a string":         {"preK3sCommands: |\n  - ", "OS=old", bare, split + quoted},
		"a variable":                 {"- name: preKubeadmCommands\n  value:\n  - ", "OS=old", bare, split + quoted},
		"a patch of a class":         {"- path: /spec/bootCommands\n  valueFrom:\n    template: |\n      - ", "OS=old", bare, split + quoted},
		"a template in a block":      {"values: |\n  {{- if .on }}\n  bootCommands:\n  - ", "OS=old", bare, split + quoted},
		"a template with a script":   {"{{- if .on }}\n" + commands + "|\n  date\n- ", "OS=old", bare, split + quoted},
		"a template with pools":      {"{{- if .on }}\npools:\n- 'bootCommands':\n  - ", "OS=old", bare, split + quoted},
		"a whole command":            {commands, "date", "${values.os}", `"Debian 13"` + warned},
		"a key of a chart":           {"extraCommands:\n- ", "OS=old", bare, `"OS=Debian 13"` + warned},
		"a single key of a chart":    {"sidecarCommand: ", "OS=old", bare, `"OS=Debian 13"` + warned},
		"a list after the commands":  {"{{- if .on }}\n" + commands + "date\nenv:\n- ", "OS=old", bare, `"OS=Debian 13"`},
		"arguments without a shell":  {"runcmd:\n- - env\n  - ", "OS=old", bare, `"OS=Debian 13"`},
		"quotes in the marker":       {commands, "OS=old", quoted, `OS="Debian 13"`},
		"quotes in the command":      {commands, "OS='old'", bare, "OS='Debian 13'"},
		"both kinds of quotes":       {commands, `'OS="old"'`, quoted, `'OS="Debian 13"'`},
		"the same quotes twice":      {commands, `"OS=old"`, quoted, "the marker " + quoted + " has the same quotes as the YAML value; write OS='${values.os}'"},
		"a space in the old value":   {commands, `"OS=Debian 12"`, bare, `"OS=Debian 13"`},
		"a literal of Kustomize":     {"literals:\n- ", "OS=old", bare, `"OS=Debian 13"`},
		"the command of a container": {"command:\n- ", "OS=old", bare, `"OS=Debian 13"`},
	} {
		t.Run(name, func(t *testing.T) {
			comment, values := " # windlass: "+tc.template, map[string]string{"os": "Debian 13"}
			files := []git.File{{Path: "a.yaml", Data: []byte(tc.before + tc.value + comment)}}
			markers, errFind := commit.FindMarkers("eu-1", files)
			edits, errFill := commit.FillMarkers(markers, "v1.33.7", values)
			if err := errors.Join(errFind, errFill, commit.CheckClaims(markers), commit.CheckEdits(edits)); err != nil {
				if _, got, _ := strings.Cut(err.Error(), ": "); got != tc.want {
					t.Errorf("got the error %q, want %q", got, tc.want)
				}
				return
			}
			edited := string(commit.ApplyEdits(files, edits)[0].Data)
			got := strings.TrimSuffix(strings.TrimPrefix(edited, tc.before), comment)
			if strings.Contains(strings.Join(commit.MarkerWarnings(nil, edits), ""), "a shell would split") {
				got += warned
			}
			if again, err := edit("a.yaml", edited, values); again != "" || err != nil {
				t.Errorf("a second edit returned %q, %v", again, err)
			}
			if doubts := commit.MarkerDoubts(markers); len(doubts) > 0 {
				t.Errorf("got the warnings %q", doubts)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
