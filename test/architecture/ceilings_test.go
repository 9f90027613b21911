// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// maxMethods is what a type may have without a ceiling.
const maxMethods = 50

// TestNoTypeExceedsItsCeiling limits the methods of large types. A function that is called with the type as its first argument counts
// as a method. A rule that a table lists does not.
func TestNoTypeExceedsItsCeiling(t *testing.T) {
	text, err := os.ReadFile("testdata/ceilings.txt")
	if err != nil {
		t.Fatal(err)
	}
	ceilings := map[string]int{}
	for line := range strings.Lines(string(text)) {
		if what, number, found := strings.Cut(strings.TrimSpace(line), " = "); found {
			if ceilings[what], err = strconv.Atoi(number); err != nil {
				t.Fatal(err)
			}
		}
	}
	counts := countMethods(productFiles(t))
	for _, what := range exceeded(counts, ceilings) {
		t.Errorf("%s = %d, and the limit is %d; move one of its jobs to another type", what, counts[what], max(maxMethods, ceilings[what]))
	}
}

func TestOnlyGrowthExceedsACeiling(t *testing.T) {
	ceilings := map[string]int{"large": maxMethods + 10}
	for name, tc := range map[string]struct {
		counts map[string]int
		want   []string
	}{
		"a type is at its ceiling":                 {counts: map[string]int{"large": maxMethods + 10}},
		"a type has lost a method":                 {counts: map[string]int{"large": maxMethods + 9}},
		"a type no longer needs its ceiling":       {counts: map[string]int{"large": maxMethods}},
		"a type was deleted":                       {counts: map[string]int{}},
		"a type has outgrown its ceiling":          {counts: map[string]int{"large": maxMethods + 11}, want: []string{"large"}},
		"a type without a ceiling is at the limit": {counts: map[string]int{"new": maxMethods}},
		"a type without a ceiling is too large":    {counts: map[string]int{"new": maxMethods + 1}, want: []string{"new"}},
	} {
		if diff := cmp.Diff(tc.want, exceeded(tc.counts, ceilings)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestMethodsAreCounted(t *testing.T) {
	source := `package p
	func (small) m() {}
	func disguised(ctx context.Context, l *large) { disguised(ctx, l) }
	func rule(l *large) {}
	var rules = []func(*large){rule}
	` + strings.Repeat("func (*large) m() {}\n", maxMethods+1)
	want := map[string]int{"methods of p.small": 1, "methods of p.large": maxMethods + 2}
	if diff := cmp.Diff(want, countMethods(map[string]*ast.File{"p/p.go": parseSource(t, source)})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// exceeded returns the sorted names of the types with too many methods. A ceiling that has become too high is no failure: a change
// that makes a type smaller should not have to edit the tests.
func exceeded(counts, ceilings map[string]int) (names []string) {
	for _, what := range slices.Sorted(maps.Keys(counts)) {
		if counts[what] > max(maxMethods, ceilings[what]) {
			names = append(names, what)
		}
	}
	return names
}

func countMethods(files map[string]*ast.File) map[string]int {
	methods := map[string]int{}
	called := calledFunctions(files)
	for name, file := range files {
		for node := range ast.Preorder(file) {
			if f, is := node.(*ast.FuncDecl); is && f.Recv != nil {
				methods["methods of "+path.Dir(name)+"."+receiverName(f)]++
			} else if is && subjectOf(f) != "" && (f.Name.IsExported() || called[path.Dir(name)+"."+f.Name.Name]) {
				methods["methods of "+path.Dir(name)+"."+subjectOf(f)]++
			}
		}
	}
	return methods
}

// calledFunctions returns <package>.<name> for each function that its own package calls by name.
func calledFunctions(files map[string]*ast.File) map[string]bool {
	called := map[string]bool{}
	for name, file := range files {
		for node := range ast.Preorder(file) {
			if call, is := node.(*ast.CallExpr); is {
				called[path.Dir(name)+"."+types.ExprString(call.Fun)] = true
			}
		}
	}
	return called
}

// subjectOf returns the type of a function's first parameter after any context, if its own package declares that type.
func subjectOf(f *ast.FuncDecl) string {
	for _, parameter := range f.Type.Params.List {
		switch name := strings.TrimPrefix(types.ExprString(parameter.Type), "*"); {
		case name == "context.Context":
		case token.IsIdentifier(name) && types.Universe.Lookup(name) == nil:
			return name
		default:
			return ""
		}
	}
	return ""
}

func receiverName(f *ast.FuncDecl) string {
	for node := range ast.Preorder(f.Recv.List[0].Type) {
		if name, is := node.(*ast.Ident); is {
			return name.Name
		}
	}
	return ""
}
