// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sync/errgroup"

	"github.com/windlass-dev/windlass/test/env"
)

func TestBinariesAreSearchedInOrder(t *testing.T) {
	stored := func(version string) string { return "store/" + version + "-" + runtime.GOOS + "-" + runtime.GOARCH }
	const repository = "root/bin/k8s/" + env.KubernetesVersion
	for name, test := range map[string]struct {
		have    []string // directories with both binaries
		partial []string // directories with only etcd
		assets  string   // KUBEBUILDER_ASSETS
		fetched string   // where setup-envtest downloads both binaries, or empty if it fails
		version string   // KUBERNETES_VERSION
		conda   string   // the minor version that conda-forge has
		reports string   // the version that each API server prints
		want    string
		wantErr string
		built   bool
	}{
		"KUBEBUILDER_ASSETS takes precedence": {
			have: []string{"assets", stored("1.37.2"), repository}, assets: "assets", want: "assets",
		},
		"an incomplete KUBEBUILDER_ASSETS is an error": {
			have: []string{stored("1.37.2"), repository}, partial: []string{"assets"}, assets: "assets",
			wantErr: "KUBEBUILDER_ASSETS",
		},
		"setup-envtest's newest patch release comes next": {
			have: []string{stored("1.37.2"), stored("1.37.10"), repository}, want: stored("1.37.10"),
		},
		"other minors of setup-envtest do not count": {
			have: []string{stored("1.35.9"), stored("1.38.0"), repository}, want: repository,
		},
		"an incomplete folder of setup-envtest does not count": {
			partial: []string{stored("1.37.2")}, have: []string{repository}, want: repository,
		},
		"setup-envtest downloads missing binaries": {fetched: stored("1.37.4"), want: stored("1.37.4")},
		"a download of another minor is ignored":   {fetched: stored("1.35.9"), want: repository, built: true},
		"binaries are built if downloads fail":     {want: repository, built: true},
		"an incomplete build is completed":         {partial: []string{repository}, want: repository, built: true},
		"any supported version that is stored will do": {
			version: "any", have: []string{stored("1.29.9"), stored("1.31.2"), stored("1.38.0")}, want: stored("1.31.2"),
		},
		"setup-envtest comes before conda-forge":            {version: "any", fetched: stored("1.37.4"), conda: "1.34", want: stored("1.37.4")},
		"conda-forge comes before the compiler":             {version: "any", conda: "1.34", want: "root/bin/k8s/conda-1.30-1.37"},
		"an older version of conda-forge is not the newest": {conda: "1.34", want: repository, built: true},
		"the newest is not used for an older version": {
			version: "1.30", have: []string{repository}, conda: "1.30", want: "root/bin/k8s/conda-1.30",
		},
		"the PATH comes before a download":              {version: "any", have: []string{"path"}, reports: "v1.32.1", conda: "1.34", want: "path"},
		"an unsupported version on the PATH is ignored": {version: "any", have: []string{"path"}, reports: "v1.29.1", want: repository, built: true},
		"the download for another version will do": {
			version: "any", have: []string{"root/bin/k8s/conda-1.30"}, reports: "v1.30.2", want: "root/bin/k8s/conda-1.30",
		},
		"an older version is not built": {version: "1.30", wantErr: "install micromamba"},
		"an unsupported version":        {version: "1.29", wantErr: "must be a minor version from 1.30"},
	} {
		t.Run(name, func(t *testing.T) {
			base := t.TempDir()
			both := func(dir string) {
				writeScript(t, filepath.Join(dir, "etcd"), "")
				writeScript(t, filepath.Join(dir, "kube-apiserver"), "echo Kubernetes "+test.reports)
			}
			for _, dir := range test.have {
				both(filepath.Join(base, dir))
			}
			for _, dir := range test.partial {
				writeScript(t, filepath.Join(base, dir, "etcd"), "")
			}
			built := false
			s := env.Search{
				Root: filepath.Join(base, "root"), Store: filepath.Join(base, "store"),
				Getenv: func(key string) string {
					if key == "KUBEBUILDER_ASSETS" && test.assets != "" {
						return filepath.Join(base, test.assets)
					}
					return map[string]string{env.VersionVariable: test.version, "PATH": filepath.Join(base, "path")}[key]
				},
				Conda: func(_ context.Context, oldest, newest, dir string) error {
					if test.conda < oldest || test.conda > newest {
						return errors.New("no such package")
					}
					both(dir)
					return nil
				},
				Fetch: func(context.Context, string) error {
					if test.fetched == "" {
						return errors.New("no such host")
					}
					both(filepath.Join(base, test.fetched))
					return nil
				},
				Build: func(_ context.Context, _, dir string, _ io.Writer) error {
					built = true
					both(dir)
					return nil
				},
			}
			dir, err := s.Dir(t.Context())
			if test.wantErr != "" {
				if err == nil || !strings.Contains(err.Error(), test.wantErr) {
					t.Fatalf("error %v, want one that names %s", err, test.wantErr)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			if want := filepath.Join(base, test.want); dir != want || built != test.built {
				t.Errorf("found %s (built: %t), want %s (%t)", dir, built, want, test.built)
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

// fakeGo replaces the go command. "go list" prints two packages; "go build" prints one and runs the given script with the
// output file in $out.
func fakeGo(t *testing.T, build string) (search env.Search, log *bytes.Buffer, calls string) {
	t.Helper()
	base := t.TempDir()
	calls = filepath.Join(base, "calls")
	writeScript(t, filepath.Join(base, "tools", "go"), fmt.Sprintf(`
echo "$1" >> %s
if [ "$1" = list ]; then echo go.etcd.io/a; echo go.etcd.io/b; exit; fi
echo "go: downloading go.etcd.io/a v1.0.0" >&2
echo go.etcd.io/a >&2
while [ "$1" != -o ]; do shift; done
out="$2"
%s
`, calls, build))
	t.Setenv("PATH", filepath.Join(base, "tools")+":"+os.Getenv("PATH"))
	root := filepath.Join(base, "root")
	if err := os.MkdirAll(filepath.Join(root, "test", "binaries"), 0o755); err != nil {
		t.Fatal(err)
	}
	log = &bytes.Buffer{}
	return env.Search{
		Root: root, Store: filepath.Join(base, "store"), Getenv: func(string) string { return "" }, Log: log,
		Fetch: func(context.Context, string) error { return errors.New("no such host") },
		Conda: func(context.Context, string, string, string) error { return errors.New("no micromamba") },
	}, log, calls
}

func TestTwoProcessesBuildOnce(t *testing.T) {
	search, _, calls := fakeGo(t, `printf '#!/bin/sh\n' > "$out"; chmod 755 "$out"`)
	search.Log = nil
	var both errgroup.Group
	for range 2 {
		both.Go(func() error { _, err := search.Dir(t.Context()); return err })
	}
	if err := both.Wait(); err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(calls)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff("list\nbuild\nlist\nbuild\n", string(got)); diff != "" {
		t.Errorf("calls of go (-want +got):\n%s", diff)
	}
}

func TestBuildLogsItsTargetDurationAndProgress(t *testing.T) {
	search, log, _ := fakeGo(t, `printf '#!/bin/sh\n' > "$out"; chmod 755 "$out"`)
	if _, err := search.Dir(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"building etcd into", "building kube-apiserver into", "usually 5 minutes", "1 of 2 packages compiled",
	} {
		if !strings.Contains(log.String(), want) {
			t.Errorf("the log lacks %q:\n%s", want, log)
		}
	}
}

func TestFailedBuildReportsItsCauseAndLeavesNoBinary(t *testing.T) {
	search, _, _ := fakeGo(t, `echo half > "$out"; echo "a.go:1:2: undefined: b" >&2; exit 1`)
	_, err := search.Dir(t.Context())
	if err == nil || !strings.Contains(err.Error(), "building etcd") || !strings.Contains(err.Error(), "undefined: b") {
		t.Errorf("error %v, want one with the compiler's words", err)
	}
	left, err := filepath.Glob(filepath.Join(search.Root, "bin", "k8s", "*", "*etcd*"))
	if err != nil || len(left) > 0 {
		t.Errorf("left behind: %v (%v)", left, err)
	}
}
