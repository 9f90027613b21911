// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env_test

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/windlass-dev/windlass/test/env"
)

func TestPrometheusIsSearchedInOrder(t *testing.T) {
	for name, test := range map[string]struct {
		path map[string]string
		// want is a pattern for the name of the directory.
		want string
	}{
		"the PATH comes first":                  {map[string]string{"prometheus": "", "go": fakeGo}, "path"},
		"conda-forge comes before the compiler": {map[string]string{"micromamba": fakeMicromamba, "go": fakeGo}, "prometheus-conda-*"},
		"it is built if the download fails":     {map[string]string{"micromamba": brokenMicromamba, "go": fakeGo}, "prometheus-????????????"},
		"Go is sufficient":                      {map[string]string{"go": fakeGo}, "prometheus-????????????"},
	} {
		t.Run(name, func(t *testing.T) {
			root := isolate(t)
			for program, script := range test.path {
				writeScript(t, filepath.Join(root, "path", program), script)
			}
			got, err := env.Prometheus(t.Context(), root, io.Discard)
			if err != nil {
				t.Fatal(err)
			}
			if matches, _ := filepath.Match(test.want, filepath.Base(filepath.Dir(got))); !matches {
				t.Errorf("found %s, want it in %s", got, test.want)
			}
			if _, err := os.Stat(got); err != nil {
				t.Error(err)
			}
		})
	}
}
