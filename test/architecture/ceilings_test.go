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

// TestCeilingsOnlyFall limits the conditions that mix && and || in each package, and the methods of large types. A function that is
// called with the type as its first argument counts as a method. A rule that a table lists does not.
func TestCeilingsOnlyFall(t *testing.T) {
	const file = "testdata/ceilings.txt"
	text, err := os.ReadFile(file)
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
	counts := measure(productFiles(t))
	for what, count := range counts {
		if count > ceilings[what] {
			t.Errorf("%s = %d, which is too many: give a part of each condition a name, or move methods to a type of their own", what, count)
		}
	}
	for what, ceiling := range ceilings {
		if counts[what] < ceiling {
			t.Errorf("%s = %d now; lower its ceiling in %s, or remove one of zero", what, counts[what], file)
		}
	}
}

func TestMixedConditionsAndMethodsAreCounted(t *testing.T) {
	source := `package p
	var _, _ = a && b && c, a || f(b && c)
	var _, _ = a && b || c && d, a && !(b || c)
	func (small) m() {}
	func disguised(ctx context.Context, l *large) { disguised(ctx, l) }
	func rule(l *large) {}
	var rules = []func(*large){rule}
	` + strings.Repeat("func (*large) m() {}\n", maxMethods+1)
	want := map[string]int{"mixed conditions in p": 2, "methods of p.large": maxMethods + 2}
	if diff := cmp.Diff(want, measure(map[string]*ast.File{"p/p.go": parseSource(t, source)})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func measure(files map[string]*ast.File) map[string]int {
	counts, methods := map[string]int{}, map[string]int{}
	called := calledFunctions(files)
	for name, file := range files {
		visited := map[ast.Node]bool{}
		for node := range ast.Preorder(file) {
			if f, is := node.(*ast.FuncDecl); is && f.Recv != nil {
				methods["methods of "+path.Dir(name)+"."+receiverName(f)]++
			} else if is && subjectOf(f) != "" && (f.Name.IsExported() || called[path.Dir(name)+"."+f.Name.Name]) {
				methods["methods of "+path.Dir(name)+"."+subjectOf(f)]++
			}
			if all := operators(node, visited); slices.Contains(all, token.LAND) && slices.Contains(all, token.LOR) {
				counts["mixed conditions in "+path.Dir(name)]++
			}
		}
	}
	maps.DeleteFunc(methods, func(_ string, count int) bool { return count <= maxMethods })
	maps.Copy(counts, methods)
	return counts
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

// operators returns the binary operators of an expression, unless it is part of one that was visited.
func operators(node ast.Node, visited map[ast.Node]bool) []token.Token {
	switch n := node.(type) {
	case *ast.ParenExpr:
		return operators(n.X, visited)
	case *ast.UnaryExpr:
		return operators(n.X, visited)
	case *ast.BinaryExpr:
		if !visited[n] {
			visited[n] = true
			return slices.Concat(operators(n.X, visited), operators(n.Y, visited), []token.Token{n.Op})
		}
	}
	return nil
}
