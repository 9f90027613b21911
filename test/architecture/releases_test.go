// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// converters are the packages that leave each comparison of versions and revisions to policy/release.
var converters = []string{"fleet/model", "fleet/controller/rollout"}

func TestConvertersCompareNoVersions(t *testing.T) {
	for _, pkg := range converters {
		files, err := filepath.Glob(filepath.Join(root, pkg, "*.go"))
		if err != nil || len(files) == 0 {
			t.Fatalf("%s has no files: %v", pkg, err)
		}
		for _, file := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, name := range versionComparisons(t, source) {
				t.Errorf("%s/%s calls %s; move the rule to policy/release", pkg, filepath.Base(file), name)
			}
		}
	}
}

func TestComparisonsOfVersionsAreFound(t *testing.T) {
	const source = `package p
	func f() {
		_, _ = version.Parse(a), version.OnlyMinor(a)
		_, _, _ = version.Newer(a, b), protocol.RevisionAtLeast(a, b), slices.MaxFunc(all, version.CompareReleases)
	}`
	want := []string{"version.Newer", "protocol.RevisionAtLeast", "version.CompareReleases"}
	if diff := cmp.Diff(want, versionComparisons(t, []byte(source))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// versionComparisons returns the functions with which a file compares versions. Parsing and formatting one are no comparison.
func versionComparisons(t *testing.T, source []byte) (found []string) {
	t.Helper()
	parsed, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	ast.Inspect(parsed, func(node ast.Node) bool {
		if n, is := node.(*ast.SelectorExpr); is {
			pkg, name := lastName(n.X), n.Sel.Name
			ofVersions := pkg == "version" && !slices.Contains([]string{"Parse", "Version", "OnlyMinor", "MinorOf"}, name)
			if ofVersions || name == "RevisionAtLeast" {
				found = append(found, pkg+"."+name)
			}
		}
		return true
	})
	return found
}
