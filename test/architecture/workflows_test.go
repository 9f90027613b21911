// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/version"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/mod/modfile"
	"sigs.k8s.io/yaml"
)

type workflow struct {
	Jobs map[string]struct {
		Uses  string
		Needs []string
		Steps []struct {
			Uses, Run string
			With      map[string]string
		}
	}
}

func readYAML[T workflow | dependabot](t *testing.T, file string) (parsed T) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal(text, &parsed); err != nil {
		t.Fatal(err)
	}
	return parsed
}

func TestWorkflowsPinActionsAndUseTheNewestPatchOfGo(t *testing.T) {
	text, err := os.ReadFile(root + "/go.mod")
	if err != nil {
		t.Fatal(err)
	}
	mod, err := modfile.ParseLax("go.mod", text, nil)
	if err != nil {
		t.Fatal(err)
	}
	newest := strings.TrimPrefix(version.Lang("go"+mod.Go.Version), "go") + ".x"
	pinned := regexp.MustCompile(`^$|@[0-9a-f]{40}$`)
	for _, name := range []string{"ci", "release", "scheduled"} {
		for _, job := range readYAML[workflow](t, root+"/.github/workflows/"+name+".yaml").Jobs {
			for _, step := range job.Steps {
				if !pinned.MatchString(step.Uses) {
					t.Errorf("%s: %s is not pinned to a commit", name, step.Uses)
				}
				if !strings.HasPrefix(step.Uses, "actions/setup-go@") {
					continue
				}
				if diff := cmp.Diff([]string{newest, "true"}, []string{step.With["go-version"], step.With["check-latest"]}); diff != "" {
					t.Errorf("%s: go-version and check-latest (-want +got):\n%s", name, diff)
				}
			}
		}
	}
}

func TestAReleaseIsTestedScannedAndAttestedBeforeItIsPublished(t *testing.T) {
	jobs := readYAML[workflow](t, root+"/.github/workflows/release.yaml").Jobs
	var awaited []string
	for _, job := range jobs["release"].Needs {
		awaited = append(awaited, jobs[job].Uses)
	}
	if diff := cmp.Diff([]string{"./.github/workflows/ci.yaml", "./.github/workflows/scheduled.yaml"}, awaited); diff != "" {
		t.Errorf("the workflows that the release waits for (-want +got):\n%s", diff)
	}
	want := []string{"REQUIRE_SCAN=true", "make release", "helm push", "cosign sign ", "actions/attest@", "gh release create"}
	stages := regexp.MustCompile(strings.Join(want, "|"))
	var got []string
	for _, step := range jobs["release"].Steps {
		got = append(got, stages.FindAllString(step.Uses+step.Run, -1)...)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestOnlyAReleaseFailsIfTheScanCannotRun(t *testing.T) {
	for name, tc := range map[string]struct {
		scanExit, required string
		wantExit           int
	}{
		"nothing found":         {"0", "true", 0},
		"a vulnerability":       {"3", "", 1},
		"offline":               {"1", "", 0},
		"offline, in a release": {"1", "true", 1},
	} {
		scanner := filepath.Join(t.TempDir(), "govulncheck")
		if err := os.WriteFile(scanner, []byte("#!/bin/sh\nexit "+tc.scanExit), 0o700); err != nil {
			t.Fatal(err)
		}
		script := exec.CommandContext(t.Context(), root+"/cmd/tools/scripts/verify-vulnerabilities.sh", scanner, "windlass")
		script.Env = append(os.Environ(), "REQUIRE_SCAN="+tc.required)
		if out, err := script.CombinedOutput(); script.ProcessState.ExitCode() != tc.wantExit {
			t.Errorf("%s: %v, want exit code %d\n%s", name, err, tc.wantExit, out)
		}
	}
}

type dependabot struct {
	Updates []struct{ Directories []string }
}

func TestDependabotUpdatesEveryGoModule(t *testing.T) {
	want := []string{"/"}
	for _, tree := range []string{"cmd", "config", "engine", "fleet", "policy", "test"} {
		err := fs.WalkDir(os.DirFS(root), tree, func(name string, _ fs.DirEntry, err error) error {
			if path.Base(name) == "go.mod" && !strings.Contains(name, "/testdata/") {
				want = append(want, "/"+path.Dir(name))
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	got := readYAML[dependabot](t, root+"/.github/dependabot.yml").Updates[0].Directories
	if diff := cmp.Diff(want, slices.Sorted(slices.Values(got))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
