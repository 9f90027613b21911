// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/parser"
	"go/token"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestRemoved(t *testing.T) {
	const options = `package options; import "github.com/spf13/pflag"; `
	const beta = "Default: true, PreRelease: Beta"
	const locked = "Default: true, PreRelease: GA, LockToDefault: true"
	release := func(files ...string) map[string]names {
		found := newNames(33)
		for _, text := range files {
			file, err := parser.ParseFile(token.NewFileSet(), "", text, 0)
			if err != nil {
				t.Fatal(err)
			}
			found.add(file)
		}
		return map[string]names{apiServer: found}
	}
	before := release(options+`func add() { fs.StringVar(&a, "gone", "", ""); fs.Bool("kept", false, ""); fs.Var(&b, "moved", "") }`,
		options+`func adopt() { registerDeprecated(global, local, "boot_id", "") }`,
		`package label; const PluginName = "Label"`, `package policy; const PluginName = "Policy"`,
		`package features; const Short = "LongName"; var gates = specs{Short: {`+beta+`}, other.Policy: {`+beta+`}, Locked: {`+beta+`}, Later: {`+beta+`}}`)
	after := release(options+`const name = "moved"; func add() { fs.Bool("kept", false, "") }`, `package roles; const account = "gone"`,
		`package policy; const PluginName = "Policy"`,
		`package features; var gates = specs{Locked: {{`+beta+`}, {Version: parse("1.33"), `+locked+`}}, Later: {{`+beta+`}, {Version: parse("1.34"), `+locked+`}}}`)
	want := []string{"kube-apiserver --boot-id", "kube-apiserver --gone", "plugin:Label", "Locked=false", "LongName", "Policy"}
	if diff := cmp.Diff(want, removed(before, after)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestRemovedGatesOfKubeadm(t *testing.T) {
	release := func(list string) map[string]names {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package features; var gates = FeatureList{"+list+"}", 0)
		if err != nil {
			t.Fatal(err)
		}
		return map[string]names{kubeadm: {kubeadmGates: kubeadmGates(file)}}
	}
	before := release(`Gone: {FeatureSpec: spec{Default: true}, DeprecationMessage: "old"}, Locked: {FeatureSpec: spec{Default: true}}`)
	after := release(`Locked: {FeatureSpec: spec{Default: true, LockToDefault: true}}, Added: {FeatureSpec: spec{}}`)
	if diff := cmp.Diff([]string{"kubeadm Gone"}, removed(before, after)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
