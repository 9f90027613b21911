// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cache_test

import (
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/windlass-dev/windlass/test/env/cache"
)

const succeeds = `echo complete > "$out"`

var recipes = []cache.Recipe{{Name: "server", Package: "./server"}}

// fakeGo gives a test an empty cache, and replaces the go command. Each build appends its arguments to the returned file, and runs a
// script with the output file in $out.
func fakeGo(t *testing.T, script string) (builds string) {
	t.Helper()
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("XDG_CACHE_HOME", "")
	t.Setenv("PATH", home+":"+os.Getenv("PATH"))
	t.Setenv("SCRIPT", script)
	const command = `#!/bin/sh
[ "$1" = build ] || exit 0
echo "$@" >> "$HOME/builds"
while [ "$1" != -o ]; do shift; done
out="$2"
eval "$SCRIPT"`
	if err := os.WriteFile(filepath.Join(home, "go"), []byte(command), 0o755); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(home, "builds")
}

// clone returns a new copy of a module, in which one file has changed.
func clone(t *testing.T, changed string) string {
	t.Helper()
	files := fstest.MapFS{"go.mod": {}, "go.sum": {}, "server/main.go": {}, "nested/go.mod": {}, changed: {Data: []byte("changed")}}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir
}

func read(t *testing.T, path ...string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(path...))
	if err != nil {
		t.Error(err)
	}
	return string(content)
}

func TestTwoClonesBuildOnceAndWithoutDWARF(t *testing.T) {
	builds := fakeGo(t, `echo half > "$out"; sleep 0.3; `+succeeds)
	var both sync.WaitGroup
	for range 2 {
		entry := cache.Built("server", clone(t, "README.md"), recipes...)
		both.Go(func() {
			if dir, err := cache.Provide(t.Context(), io.Discard, entry); err != nil || read(t, dir, "server") != "complete\n" {
				t.Errorf("%s has no complete binary: %v", dir, err)
			}
		})
	}
	both.Wait()
	if got := read(t, builds); strings.Count(got, "\n") != 1 || !strings.Contains(got, "-ldflags=-s -w") {
		t.Errorf("want one build with -s -w, got:\n%s", got)
	}
}

func TestOnlyItsSourcesAndRecipesDetermineABuild(t *testing.T) {
	fakeGo(t, succeeds)
	if _, err := cache.Provide(t.Context(), io.Discard, cache.Built("server", clone(t, "README.md"), recipes...)); err != nil {
		t.Fatal(err)
	}
	for changed, wantFound := range map[string]bool{
		"go.mod": false, "go.sum": false, "server/main.go": false, "server/new.go": false, "NOTES.md": true, "nested/go.mod": true,
	} {
		if found := cache.Find(cache.Built("server", clone(t, changed), recipes...)) != ""; found != wantFound {
			t.Errorf("after a change of %s, found is %t", changed, found)
		}
	}
	if dir := cache.Find(cache.Built("server", clone(t, "README.md"), cache.Recipe{Name: "server", Package: "./server", Tags: "x"})); dir != "" {
		t.Errorf("another recipe found %s", dir)
	}
}

func TestAFailedBuildReportsItsCauseAndIsRepeated(t *testing.T) {
	fakeGo(t, `echo half > "$out"; echo "a.go:1:2: undefined: b" >&2; exit 1`)
	entry := cache.Built("server", clone(t, "README.md"), recipes...)
	if _, err := cache.Provide(t.Context(), io.Discard, entry); err == nil || !strings.Contains(err.Error(), "undefined: b") {
		t.Errorf("error %v, want one with the compiler's message", err)
	}
	t.Setenv("SCRIPT", succeeds)
	if dir, err := cache.Provide(t.Context(), io.Discard, entry); err != nil || read(t, dir, "server") != "complete\n" {
		t.Errorf("%s has no complete binary: %v", dir, err)
	}
}

func TestAKilledBuildIsRepeatedAndLeavesNothing(t *testing.T) {
	if module := os.Getenv("KILLED_MODULE"); module != "" {
		_, err := cache.Provide(t.Context(), io.Discard, cache.Built("server", module, recipes...))
		t.Fatalf("the build was not killed: %v", err)
	}
	fakeGo(t, `echo half > "$out"; echo "$out" > "$HOME/half"; kill -9 $PPID`)
	module := clone(t, "README.md")
	t.Setenv("KILLED_MODULE", module)
	_ = exec.CommandContext(t.Context(), os.Args[0], "-test.run="+t.Name()).Run() // It is killed.
	half := strings.TrimSpace(read(t, os.Getenv("HOME"), "half"))
	if got := read(t, half); got != "half\n" {
		t.Fatalf("the killed build left %q", got)
	}
	t.Setenv("SCRIPT", succeeds)
	if dir, err := cache.Provide(t.Context(), io.Discard, cache.Built("server", module, recipes...)); err != nil || read(t, dir, "server") != "complete\n" {
		t.Errorf("%s has no complete binary: %v", dir, err)
	}
	if _, err := os.Stat(half); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%s remains: %v", half, err)
	}
}

// The containers of the end-to-end test mount such a directory.
func TestACombinedEntryHasEachPartInItsDirectory(t *testing.T) {
	fakeGo(t, succeeds)
	part := cache.Built("server", clone(t, "README.md"), recipes...)
	dir, err := cache.Provide(t.Context(), io.Discard, cache.Combined("both", map[string]cache.Entry{".": part, "v1": part}))
	if err != nil || read(t, dir, "server")+read(t, dir, "v1", "server") != strings.Repeat("complete\n", 2) {
		t.Errorf("%s lacks a binary: %v", dir, err)
	}
}

// Suites skip their tests on this error.
func TestAMissingMicromambaIsRecognizable(t *testing.T) {
	fakeGo(t, succeeds)
	t.Setenv("PATH", "")
	_, err := cache.Program(t.Context(), "gitea", io.Discard, cache.Conda("gitea", []string{"gitea"}, "gitea"))
	if !errors.Is(err, exec.ErrNotFound) {
		t.Errorf("error %v, want exec.ErrNotFound", err)
	}
}
