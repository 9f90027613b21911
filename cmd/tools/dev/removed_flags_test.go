// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/version"
)

func TestRemoved(t *testing.T) {
	const options = `package options; import "github.com/spf13/pflag"; `
	release := func(files ...string) settings {
		found := newNames()
		for _, text := range files {
			file, err := parser.ParseFile(token.NewFileSet(), "", text, 0)
			if err != nil {
				t.Fatal(err)
			}
			found.add(file)
		}
		return settings{components: map[string]names{apiServer: found}}
	}
	before := release(options+`func add() { fs.StringVar(&a, "gone", "", ""); fs.Bool("kept", false, ""); fs.Var(&b, "moved", "") }`,
		options+`func adopt() { registerDeprecated(global, local, "boot_id", "") }`,
		`package label; const PluginName = "Label"`, `package policy; const PluginName = "Policy"`)
	after := release(options+`const name = "moved"; func add() { fs.Bool("kept", false, "") }`, `package roles; const account = "gone"`,
		`package policy; const PluginName = "Policy"`)
	want := []string{"kube-apiserver --boot-id", "kube-apiserver --gone", "plugin:Label"}
	if diff := cmp.Diff(want, removed(before, after)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestRemovedGates(t *testing.T) {
	const list = `
- {name: Locked, versionedSpecs: [{default: false, version: "1.9"}, {default: true, lockToDefault: true, version: "1.38"}]}
- {name: Retired, versionedSpecs: [{default: true, version: "1.0"}, {default: false, lockToDefault: true, version: "1.38"}]}
- {name: Later, versionedSpecs: [{default: true, version: "1.30"}, {default: true, lockToDefault: true, version: "1.39"}]}
`
	before, errBefore := gateSettings([]byte(list+`- {name: Gone, versionedSpecs: [{default: true, version: "1.30"}]}`), 37)
	after, errAfter := gateSettings([]byte(list), 38)
	if err := errors.Join(errBefore, errAfter); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{"Gone", "Locked=false", "Retired=true"}, removed(settings{gates: before}, settings{gates: after})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if _, err := gateSettings([]byte("- {name: Locked, stages: []}"), 38); err == nil {
		t.Error("a list in another format was accepted")
	}
}

func TestUpdateKeepsEarlierVersions(t *testing.T) {
	const earlier = "v1.30 Old\nv1.37 Recent\n"
	for name, c := range map[string]struct {
		table, release string
		added          []string
		// want is empty for an error.
		want string
	}{
		"the next version":         {table: earlier, release: "v1.38.0-rc.0", want: earlier + "v1.38 New\n"},
		"after a pre-release":      {table: earlier + "v1.38 Guess\n", release: "v1.38.0", want: earlier + "v1.38 New\n"},
		"a setting that came back": {table: earlier, release: "v1.38.0", added: []string{"Old"}, want: "v1.37 Recent\nv1.38 New\n"},
		"a gap":                    {table: earlier, release: "v1.39.0"},
		"an earlier version":       {table: earlier, release: "v1.36.0"},
	} {
		got, err := update(fmt.Sprintf(removedFlagsHeader, "v1.37.0")+c.table, version.MustParseSemantic(c.release), []string{"New"}, c.added)
		if diff := cmp.Diff(c.want, strings.TrimPrefix(got, fmt.Sprintf(removedFlagsHeader, c.release))); diff != "" || (err != nil) != (c.want == "") {
			t.Errorf("%s: %v (-want +got):\n%s", name, err, diff)
		}
	}
}

func TestRemovedGatesOfKubeadm(t *testing.T) {
	release := func(list string) settings {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package features; var gates = FeatureList{"+list+"}", 0)
		if err != nil {
			t.Fatal(err)
		}
		return settings{kubeadmGates: kubeadmGates(file)}
	}
	before := release(`Gone: {FeatureSpec: spec{Default: true}, DeprecationMessage: "old"}, Locked: {FeatureSpec: spec{Default: true}}`)
	after := release(`Locked: {FeatureSpec: spec{Default: true, LockToDefault: true}}, Added: {FeatureSpec: spec{}}`)
	if diff := cmp.Diff([]string{"kubeadm Gone"}, removed(before, after)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
