// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// remedyTable lists reasons with their remedies, which the package policy cannot import.
const remedyTable = "fleet/view/advice/table.go"

// gateTables list the reasons of each gate, for the code that would otherwise need a list of its own.
var gateTables = []string{"policy/gates.go", "policy/cluster/gates.go"}

var reasonName = regexp.MustCompile(`^Reason[A-Z]`)

func TestNoCodeKeepsAListOfReasons(t *testing.T) {
	tree := os.DirFS(root)
	visit := func(file string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") || slices.Contains(gateTables, file) {
			return err
		}
		source, err := fs.ReadFile(tree, file)
		for _, line := range reasonLists(t, source, file == remedyTable) {
			t.Errorf("%s:%d lists reasons; give them a trait in policy/reasons.go, and call policy.ReasonIs", file, line)
		}
		return err
	}
	for _, directory := range []string{"cmd", "fleet", "policy"} {
		if err := fs.WalkDir(tree, directory, visit); err != nil {
			t.Fatal(err)
		}
	}
}

func TestListsOfReasonsAreFound(t *testing.T) {
	for code, want := range map[string]bool{
		`_ = []string{policy.ReasonA, policy.ReasonB}`:                         true,
		`_ = map[string]bool{policy.ReasonA: true, policy.ReasonB: true}`:      true,
		`_ = map[string][]string{"a": {ReasonA, ReasonB}}`:                     true,
		`all = append(all, ReasonA, ReasonB)`:                                  true,
		`switch r { case ReasonA, ReasonB, ReasonC: }`:                         true,
		`switch { case r == ReasonA, r == ReasonB || r == ReasonC: }`:          true,
		`_ = r != ReasonA && (r != ReasonB && ReasonC != r)`:                   true,
		`_ = r == ReasonA || r == ReasonB`:                                     false,
		`switch r { case ReasonA: a(); case ReasonB: b(); case ReasonC: c() }`: false,
		`_ = Step{Reason: ReasonA, Previous: ReasonB}`:                         false,
		`_ = []string{corev1.ReasonA, corev1.ReasonB}`:                         false,
		`_ = policy.ReasonIs(r, A) || policy.ReasonIs(r, B) || ReasonIs(r, C)`: false,
	} {
		lines := reasonLists(t, []byte("package policy; func f() { "+code+" }"), false)
		if diff := cmp.Diff(want, len(lines) > 0); diff != "" {
			t.Errorf("%s is a list (-want +got):\n%s", code, diff)
		}
	}
}

// reasonLists returns the lines that have two reasons in a literal or a call, or three in a condition.
func reasonLists(t *testing.T, source []byte, allowCalls bool) (lines []int) {
	t.Helper()
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, "", source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	ast.Inspect(file, func(node ast.Node) bool {
		isList := false
		switch n := node.(type) {
		case *ast.CompositeLit:
			isList = countReasons(file, n.Elts...) >= 2
		case *ast.CallExpr:
			isList = !allowCalls && countReasons(file, n.Args...) >= 2 && !slices.ContainsFunc(n.Args, isOperation)
		case *ast.CaseClause:
			isList = countReasons(file, n.List...) >= 3
		case *ast.BinaryExpr:
			isList = countReasons(file, n) >= 3
		}
		if isList {
			lines = append(lines, positions.Position(node.Pos()).Line)
		}
		return true
	})
	return slices.Compact(lines)
}

func isOperation(e ast.Expr) bool {
	_, is := e.(*ast.BinaryExpr)
	return is
}

// countReasons counts the reasons of the package policy among expressions, their operands and their keys.
func countReasons(file *ast.File, expressions ...ast.Expr) (count int) {
	for _, expression := range expressions {
		switch e := ast.Unparen(expression).(type) {
		case *ast.BinaryExpr:
			count += countReasons(file, e.X, e.Y)
		case *ast.KeyValueExpr:
			count += countReasons(file, e.Key)
		case *ast.SelectorExpr:
			if lastName(e.X) == "policy" && reasonName.MatchString(e.Sel.Name) {
				count++
			}
		case *ast.Ident:
			if file.Name.Name == "policy" && reasonName.MatchString(e.Name) {
				count++
			}
		}
	}
	return count
}
