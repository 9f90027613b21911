// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env_test

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/env"
)

func TestPrometheusIsSearchedInOrder(t *testing.T) {
	const (
		installed, built, downloaded = "path/prometheus", "bin/prometheus/v3.16.0/prometheus", "bin/prometheus/conda/prometheus"

		compile  = `[ "$1" = build ] || exit 0; while [ "$1" != -o ]; do shift; done; : > "$2"`
		download = `while [ "$1" != --prefix ]; do shift; done; "$MKDIR" -p "$2/bin"; : > "$2/bin/prometheus"`
	)
	mkdir, err := exec.LookPath("mkdir")
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("MKDIR", mkdir)
	for name, test := range map[string]struct {
		scripts map[string]string
		want    string
	}{
		"the PATH comes first":                  {map[string]string{installed: "", built: ""}, installed},
		"an earlier build is reused":            {map[string]string{built: "", "path/micromamba": download}, built},
		"an earlier download is reused":         {map[string]string{downloaded: "", "path/go": compile}, downloaded},
		"conda-forge comes before the compiler": {map[string]string{"path/micromamba": download, "path/go": compile}, downloaded},
		"it is built if the download fails":     {map[string]string{"path/micromamba": "exit 1", "path/go": compile}, built},
		"Go is sufficient":                      {map[string]string{"path/go": compile}, built},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			t.Setenv("PATH", filepath.Join(root, "path"))
			if err := os.MkdirAll(filepath.Join(root, "test", "binaries", "prometheus"), 0o755); err != nil {
				t.Fatal(err)
			}
			for file, script := range test.scripts {
				writeScript(t, filepath.Join(root, file), script)
			}
			got, err := env.Prometheus(t.Context(), root, io.Discard)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(filepath.Join(root, test.want), got); diff != "" {
				t.Errorf("path (-want +got):\n%s", diff)
			}
			if _, err := os.Stat(got); err != nil {
				t.Error(err)
			}
		})
	}
}
