// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/ast"
	"go/token"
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

// TestCeilingsOnlyFall limits the conditions that mix && and || in each package, and the methods of large types.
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
	` + strings.Repeat("func (*large) m() {}\n", maxMethods+1)
	want := map[string]int{"mixed conditions in p": 2, "methods of p.large": maxMethods + 1}
	if diff := cmp.Diff(want, measure(map[string]*ast.File{"p/p.go": parseSource(t, source)})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func measure(files map[string]*ast.File) map[string]int {
	counts, methods := map[string]int{}, map[string]int{}
	for name, file := range files {
		visited := map[ast.Node]bool{}
		for node := range ast.Preorder(file) {
			if f, is := node.(*ast.FuncDecl); is && f.Recv != nil {
				methods["methods of "+path.Dir(name)+"."+receiverName(f)]++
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
