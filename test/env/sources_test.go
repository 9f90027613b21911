// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

func TestAChangedSourceFileDiscardsTheCachedResult(t *testing.T) {
	t.Parallel()
	sources, err := os.ReadFile("sources.go")
	if err != nil {
		t.Fatal(err)
	}
	module := fstest.MapFS{
		"go.mod":     {Data: []byte("module example.com/cache\n")},
		"sources.go": {Data: sources},
		"sources_test.go": {Data: []byte(`package env; import "testing"
func TestSuite(t *testing.T) { if err := DependOnSources("."); err != nil { t.Fatal(err) } }`)},
	}
	for _, name := range []string{"Makefile", "cmd/a.go", "config/a.yaml", "docs/a.md", "engine/a.go", "fleet/model/a.go", "policy/a.go"} {
		module[name] = &fstest.MapFile{}
	}
	root := t.TempDir()
	if err := os.CopyFS(root, module); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		changed string
		cached  bool
	}{
		{"docs/a.md", false}, // the first run
		{"docs/a.md", true},
		{"fleet/model/a.go", false},
		{"Makefile", false},
	} {
		if err := os.WriteFile(filepath.Join(root, step.changed), []byte("changed"), 0o600); err != nil {
			t.Fatal(err)
		}
		cmd := exec.CommandContext(t.Context(), "go", "test", "-vet=off", ".")
		cmd.Dir, cmd.Env = root, append(os.Environ(), "GOFLAGS=-trimpath") // without a -count of the user
		out, err := cmd.CombinedOutput()
		if err != nil || strings.Contains(string(out), "(cached)") != step.cached {
			t.Errorf("after a change of %s, want cached=%t; got %v: %s", step.changed, step.cached, err, out)
		}
	}
}
