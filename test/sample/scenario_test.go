// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

type namedTest struct {
	skipRecorder
	name string
}

func (n *namedTest) Name() string { return n.name }

func TestMakeTestRunsOnlyTheListedScenarios(t *testing.T) {
	for name, c := range map[string]struct {
		share, test string
		wantSkipped bool
	}{
		"a new scenario in make test":      {"short", "TestNew", true},
		"a listed one":                     {"short", shortScenarios[0], false},
		"a subtest of a listed one":        {"short", shortScenarios[0] + "/in_place", false},
		"a new scenario in make test-long": {"true", "TestNew", false},
		"a new scenario in go test":        {"", "TestNew", false},
	} {
		t.Setenv("WINDLASS_SAMPLE", c.share)
		test := &namedTest{skipRecorder{TB: t}, c.test}
		Scenario(test)
		if test.skipped != c.wantSkipped {
			t.Errorf("%s: skipped is %t, want %t", name, test.skipped, c.wantSkipped)
		}
	}
}

// A renamed scenario would leave make test unnoticed.
func TestEachListedScenarioExists(t *testing.T) {
	missing := slices.Clone(shortScenarios)
	for _, tree := range []string{"cmd", "engine", "fleet", "test"} {
		err := filepath.WalkDir(filepath.Join("..", "..", tree), func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, "_test.go") {
				return err
			}
			source, err := os.ReadFile(path)
			missing = slices.DeleteFunc(missing, func(name string) bool { return strings.Contains(string(source), "\nfunc "+name+"(") })
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if len(missing) > 0 {
		t.Errorf("no test has these names: %q", missing)
	}
}
