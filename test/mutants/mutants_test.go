// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

const root = "../.."

func TestEachMutantChangesOneLine(t *testing.T) {
	for _, m := range mutants {
		if m.old == m.new || strings.Contains(m.old+m.new, "\n") {
			t.Errorf("mutant %s: replacing %q with %q is not a change of one line", m.name, m.old, m.new)
		}
	}
	files, err := mutatedFiles(root)
	if err != nil {
		t.Fatal(err)
	}
	for name, source := range files {
		if _, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution); err != nil {
			t.Error(err)
		}
	}
}

func TestEachMutantNamesATestOfCI(t *testing.T) {
	for _, m := range mutants {
		t.Run(m.name, func(t *testing.T) {
			name, subtest, _ := strings.Cut(m.test, "/")
			file, test := findTest(t, m.pkg, name)
			words := wordsIn(file)
			if strings.HasPrefix(m.test, contract) { // Its subtests are named after the gates.
				for _, g := range slices.Concat(policy.Gates(), cluster.Gates()) {
					words = append(words, strconv.Quote(g.Name))
				}
			}
			if subtest != "" && !slices.Contains(words, strconv.Quote(subtest)) {
				t.Errorf("%s has no subtest %s", name, subtest)
			}
			if slices.Contains(wordsIn(test), "sample") {
				t.Errorf("%s uses test/sample, so it may be left to make test-all", name)
			}
		})
	}
}

func findTest(t *testing.T, pkg, name string) (*ast.File, *ast.FuncDecl) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(root, pkg, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, declaration := range file.Decls {
			if f, is := declaration.(*ast.FuncDecl); is && f.Name.Name == name {
				return file, f
			}
		}
	}
	t.Fatalf("%s has no test %s", pkg, name)
	return nil, nil
}

// wordsIn returns the identifiers and literals of a file or a function.
func wordsIn(code ast.Node) (words []string) {
	for node := range ast.Preorder(code) {
		switch n := node.(type) {
		case *ast.Ident:
			words = append(words, n.Name)
		case *ast.BasicLit:
			words = append(words, n.Value)
		}
	}
	return words
}

func TestEachGuaranteeHasAMutant(t *testing.T) {
	var guarantees []int
	for _, m := range mutants {
		guarantees = append(guarantees, m.guarantee)
	}
	if diff := cmp.Diff([]int{1, 2, 3, 4, 5, 6, 7, 8, 9}, slices.Compact(guarantees)); diff != "" {
		t.Errorf("the guarantees in the order of the table (-want +got):\n%s", diff)
	}
}

func TestOnlyAFailureOfItsTestNoticesAMutant(t *testing.T) {
	ends := func(action, test string) string { return `{"Action":"` + action + `","Test":"` + test + `"}` + "\n" }
	prints := func(text string) string {
		return `{"Action":"output","Test":"TestA/b","Output":"` + text + `\n"}` + "\n"
	}
	for name, tc := range map[string]struct{ events, want string }{
		"a failure": {prints("wrong") + ends("fail", "TestA/b"), "noticed by the test, but by no judge"},
		"violations": {
			prints("  invariant 19: a") + prints("  guarantee 4: b") + prints("  invariant 19: c") + ends("fail", "TestA/b"),
			"noticed by the judge: guarantee 4, invariant 19",
		},
		"a pass":             {ends("pass", "TestA/b"), "NOT NOTICED: the test passed"},
		"a skip":             {ends("skip", "TestA/b"), "NOT NOTICED: the test was skipped"},
		"another test fails": {ends("pass", "TestA/b") + ends("fail", "TestA"), "NOT NOTICED: the test passed"},
		"a missing subtest":  {ends("pass", "TestA"), "NOT NOTICED: the test did not run"},
		"a failed start":     {ends("fail", ""), "NOT NOTICED: the test did not run"},
		"a panic":            {prints("panic: nil map") + ends("fail", "TestA/b"), "NOT NOTICED: the test panicked or timed out"},
		"a timeout":          {prints("panic: test timed out after 10m0s") + ends("fail", ""), "NOT NOTICED: the test panicked or timed out"},
	} {
		t.Run(name, func(t *testing.T) {
			r, err := readResult([]byte(tc.events), "TestA/b")
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, r.verdict()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
