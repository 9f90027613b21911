// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestAURLLosesItsCredential(t *testing.T) {
	for address, want := range map[string]string{
		"https://bot:secret@git.example.com/a.git":   "https://git.example.com/a.git",
		"https://secret@git.example.com/a.git":       "https://git.example.com/a.git",
		"https://git.example.com/a.git?token=secret": "https://git.example.com/a.git",
		"ssh://git:secret@git.example.com:22/a":      "ssh://git@git.example.com:22/a",
		"git@git.example.com:team/a.git":             "ssh://git@git.example.com/team/a.git",
		"bot:secret@git.example.com:team/a.git":      "",
		"https://bot:1/secret@git.example.com/a":     "",
		"https://bot:1#secret@git.example.com/a":     "",
		"/srv/git/a.git":                             "",
	} {
		if got := cleanURL(address); got != want {
			t.Errorf("%s: got %q, want %q", address, got, want)
		}
	}
}

func TestTheRevisionOfAGitRepository(t *testing.T) {
	for ref, want := range map[string]Origin{
		"{}":                                   {Revision: "master"},
		"{branch: main}":                       {Revision: "main"},
		"{branch: main, name: refs/heads/dev}": {Revision: "dev"},
		"{branch: main, tag: v1}":              {Revision: "v1", Pinned: true},
		"{name: refs/heads/dev, commit: abc}":  {Revision: "abc", Pinned: true},
	} {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("spec: {ref: "+ref+"}"), &o.Object); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, fluxOrigin(o)); diff != "" {
			t.Errorf("%s: %s", ref, diff)
		}
	}
}
