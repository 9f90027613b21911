// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env_test

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/test/env"
)

// isolate gives a test an empty cache, and a repository in whose directory path are all programs. It returns that repository.
func isolate(t *testing.T) (root string) {
	t.Helper()
	root = t.TempDir()
	for _, name := range []string{"mkdir", "cp"} {
		path, err := exec.LookPath(name)
		if err != nil {
			t.Fatal(err)
		}
		writeScript(t, filepath.Join(root, "path", name), `exec "`+path+`" "$@"`)
	}
	if err := os.MkdirAll(filepath.Join(root, "test", "binaries", "prometheus"), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", filepath.Join(root, "path"))
	t.Setenv("HOME", filepath.Join(root, "home"))
	t.Setenv("XDG_CACHE_HOME", "")
	t.Setenv("PROGRAM", filepath.Join(root, "program"))
	writeScript(t, filepath.Join(root, "program"), "echo Kubernetes $REPORTS")
	return root
}

// These stand in for go and micromamba. Each binary that they provide is a copy of $PROGRAM.
const (
	fakeGo         = `[ "$1" = build ] || exit 0; while [ "$1" != -o ]; do shift; done; cp "$PROGRAM" "$2"`
	fakeMicromamba = `while [ "$1" != --prefix ]; do shift; done; mkdir -p "$2/bin"
for name in etcd kube-apiserver kube-controller-manager prometheus; do cp "$PROGRAM" "$2/bin/$name"; done`
	brokenMicromamba = `echo no such package; exit 1`
)

func TestBinariesAreSearchedInOrder(t *testing.T) {
	stored := func(version string) string { return "store/" + version + "-" + runtime.GOOS + "-" + runtime.GOARCH }
	const built, conda = "windlass/apiserver-" + env.KubernetesVersion, "windlass/apiserver-conda-"
	// run is a search with a KUBERNETES_VERSION. conda means that conda-forge has that version.
	type run struct {
		version string
		conda   bool
	}
	for name, test := range map[string]struct {
		earlier []run
		run     run
		have    []string // directories with both binaries
		partial []string // directories with only etcd
		assets  string   // KUBEBUILDER_ASSETS
		fetched string   // where setup-envtest downloads both binaries, or empty if it fails
		reports string   // the version that each API server prints
		want    string   // a part of the directory
		wantErr []string
	}{
		"KUBEBUILDER_ASSETS takes precedence": {have: []string{"assets", stored("1.37.2")}, assets: "assets", want: "assets"},
		"an incomplete KUBEBUILDER_ASSETS is an error": {
			have: []string{stored("1.37.2")}, partial: []string{"assets"}, assets: "assets", wantErr: []string{"KUBEBUILDER_ASSETS"},
		},
		"setup-envtest's newest patch release comes next": {
			earlier: []run{{}}, have: []string{stored("1.37.2"), stored("1.37.10")}, want: stored("1.37.10"),
		},
		"other minors of setup-envtest do not count":           {have: []string{stored("1.35.9"), stored("1.38.0")}, want: built},
		"an incomplete folder of setup-envtest does not count": {partial: []string{stored("1.37.2")}, want: built},
		"setup-envtest downloads missing binaries":             {fetched: stored("1.37.4"), want: stored("1.37.4")},
		"a download of another minor is ignored":               {fetched: stored("1.35.9"), want: built},
		"binaries are built if downloads fail":                 {want: built},
		"an earlier build comes before a download":             {earlier: []run{{}}, run: run{"any", true}, fetched: stored("1.37.4"), want: built},
		"any supported version that is stored will do": {
			run: run{version: "any"}, have: []string{stored("1.29.9"), stored("1.31.2"), stored("1.38.0")}, want: stored("1.31.2"),
		},
		"setup-envtest comes before conda-forge":            {run: run{"any", true}, fetched: stored("1.37.4"), want: stored("1.37.4")},
		"conda-forge comes before the compiler":             {run: run{"any", true}, want: conda + "1.30-1.37"},
		"an older version of conda-forge is not the newest": {earlier: []run{{"any", true}}, reports: "v1.34.3", want: built},
		"the newest is not used for an older version":       {earlier: []run{{}}, run: run{"1.30", true}, want: conda + "1.30"},
		"the PATH comes before a download":                  {run: run{"any", true}, have: []string{"path"}, reports: "v1.32.1", want: "path"},
		"an unsupported version on the PATH is ignored":     {run: run{version: "any"}, have: []string{"path"}, reports: "v1.29.1", want: built},
		"the download for another version will do": {
			earlier: []run{{"1.31", true}}, run: run{version: "any"}, reports: "v1.31.2", want: conda + "1.31",
		},
		"an older version is not built": {run: run{version: "1.30"}, wantErr: []string{"install micromamba", "no such host", "no such package"}},
		"an unsupported version":        {run: run{version: "1.29"}, wantErr: []string{"must be a minor version from 1.30"}},
	} {
		t.Run(name, func(t *testing.T) {
			root := isolate(t)
			t.Setenv("REPORTS", test.reports)
			writeScript(t, filepath.Join(root, "path", "go"), fakeGo)
			both := func(dir string) {
				writeScript(t, filepath.Join(root, dir, "etcd"), "")
				writeScript(t, filepath.Join(root, dir, "kube-apiserver"), "echo Kubernetes $REPORTS")
			}
			var log strings.Builder
			search := func(r run, fetched string) (string, error) {
				writeScript(t, filepath.Join(root, "path", "micromamba"), brokenMicromamba)
				if r.conda {
					writeScript(t, filepath.Join(root, "path", "micromamba"), fakeMicromamba)
				}
				variables := map[string]string{env.VersionVariable: r.version, "PATH": os.Getenv("PATH")}
				if test.assets != "" {
					variables["KUBEBUILDER_ASSETS"] = filepath.Join(root, test.assets)
				}
				return env.Search{
					Root: root, Store: filepath.Join(root, "store"), Log: &log, Getenv: func(key string) string { return variables[key] },
					Fetch: func(context.Context, string) error {
						if fetched == "" {
							return errors.New("no such host")
						}
						both(fetched)
						return nil
					},
				}.Dir(t.Context())
			}
			for _, r := range test.earlier {
				if _, err := search(r, ""); err != nil {
					t.Fatal(err)
				}
			}
			for _, dir := range test.have {
				both(dir)
			}
			for _, dir := range test.partial {
				writeScript(t, filepath.Join(root, dir, "etcd"), "")
			}
			dir, err := search(test.run, test.fetched)
			for _, want := range test.wantErr {
				if err == nil || !strings.Contains(err.Error(), want) {
					t.Errorf("error %v, want one with %q", err, want)
				}
			}
			if test.wantErr == nil && (err != nil || !strings.Contains(strings.TrimPrefix(dir, root), test.want)) {
				t.Errorf("found %s (%v), want %s", dir, err, test.want)
			}
			if strings.Contains(log.String(), "no such") {
				t.Errorf("the log has the error of a download:\n%s", &log)
			}
		})
	}
}

// writeScript writes an executable shell script.
func writeScript(t *testing.T, file, script string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte("#!/bin/sh\n"+script), 0o755); err != nil {
		t.Fatal(err)
	}
}
