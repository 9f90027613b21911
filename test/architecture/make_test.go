// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Each test binary takes seconds to link, and Cluster API minutes to compile.
func TestMakeTestLinksFewBinariesAndNeedsNoClusterAPI(t *testing.T) {
	const maxBinaries = 32
	packages := testedPackages(t)
	if !slices.Contains(packages, module+"/policy") || len(packages) > maxBinaries {
		t.Fatalf("make test runs %q, want the package policy and at most %d", packages, maxBinaries)
	}
	direct := importsByPackage(t)
	for _, pkg := range packages {
		withTests := map[string][]string{pkg: direct[pkg]}
		files, err := filepath.Glob(filepath.Join(root, strings.TrimPrefix(pkg, module), "*_test.go"))
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			if err := addImports(withTests, file); err != nil {
				t.Fatal(err)
			}
		}
		const tests = "tests"
		direct[tests] = append([]string{pkg}, withTests[pkg]...)
		via := reach(direct, tests)
		if _, reached := via[module+"/test/capistack"]; reached {
			t.Errorf("make test includes %s: %s", short(pkg), trail(via, tests, module+"/test/capistack"))
		}
	}
}

func testedPackages(t *testing.T) []string {
	t.Helper()
	if _, err := os.ReadFile(filepath.Join(root, "Makefile")); err != nil { // The cache of go test then sees it change.
		t.Fatal(err)
	}
	command := exec.CommandContext(t.Context(), "make", "--dry-run", "--directory", root, "test")
	command.Env = append(os.Environ(), "MAKEFLAGS=")
	out, err := command.Output()
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(strings.Fields(string(out)), func(word string) bool { return !strings.HasPrefix(word, module) })
}
