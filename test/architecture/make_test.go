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

func TestMakeUnitStartsNoAPIServerAndNoVirtualFleet(t *testing.T) {
	packages := unitPackages(t)
	if !slices.Contains(packages, module+"/policy") {
		t.Fatalf("make unit runs %q, which lacks the package policy", packages)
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
		for _, slow := range []string{"sigs.k8s.io/controller-runtime/pkg/envtest", module + "/test/virtual"} {
			if _, reached := via[slow]; reached {
				t.Errorf("make unit includes %s: %s", short(pkg), trail(via, tests, slow))
			}
		}
	}
}

func unitPackages(t *testing.T) []string {
	t.Helper()
	if _, err := os.ReadFile(filepath.Join(root, "Makefile")); err != nil { // The cache of go test then sees it change.
		t.Fatal(err)
	}
	command := exec.CommandContext(t.Context(), "make", "--dry-run", "--directory", root, "unit")
	command.Env = append(os.Environ(), "MAKEFLAGS=")
	out, err := command.Output()
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(strings.Fields(string(out)), func(word string) bool { return !strings.HasPrefix(word, module) })
}
