// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// registries are the files and directories that may ask which upgrade method is used. All other code calls the method or reads its
// traits.
var registries = []string{
	"fleet/api/", "fleet/controller/upgrade/registry.go", "fleet/model/method.go", "policy/method.go", "policy/cluster/method.go",
	"policy/plan/method.go", "policy/simulate/method.go", "test/",
	"cmd/windlass/setup/register", // its fields of these names are about credentials and permissions
}

func TestOnlyRegistriesAskForTheUpgradeMethod(t *testing.T) {
	err := filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		name, _ := filepath.Rel(root, file)
		allowed := slices.ContainsFunc(registries, func(prefix string) bool { return strings.HasPrefix(filepath.ToSlash(name), prefix) })
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return skipped(file)
		case !allowed && strings.HasSuffix(file, ".go") && !strings.HasSuffix(file, "_test.go"):
			for _, question := range methodQuestions(t, file, nil) {
				t.Errorf("%s asks for the upgrade method with %s; use policy.MethodTraits or the method's interface", name, question)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestQuestionsForTheMethodAreFound(t *testing.T) {
	const source = `package p
	func f() {
		_, _ = cu.Spec.ClusterAPI != nil, nil == target.ClusterAPI
		_, _ = name == policy.Replace, policy.MethodOf(true)
		if t.Replaces {}
		_, _, _ = mc.Spec.ClusterAPI && true, plan.Target{Replaces: true}, strings.Replace
	}`
	want := []string{"ClusterAPI", "ClusterAPI", "Replace", "MethodOf", "Replaces"}
	if diff := cmp.Diff(want, methodQuestions(t, "p.go", []byte(source))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// methodQuestions returns the identifiers with which a file asks for the method. Without a source, the file is read.
func methodQuestions(t *testing.T, file string, source []byte) (found []string) {
	t.Helper()
	if source == nil {
		var err error
		if source, err = os.ReadFile(file); err != nil {
			t.Fatal(err)
		}
	}
	parsed, err := parser.ParseFile(token.NewFileSet(), file, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	ast.Inspect(parsed, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.BinaryExpr:
			if sides := []string{lastName(n.X), lastName(n.Y)}; slices.Contains(sides, "nil") && slices.Contains(sides, "ClusterAPI") {
				found = append(found, "ClusterAPI")
			}
		case *ast.SelectorExpr:
			ofMethod := lastName(n.X) == "policy" && slices.Contains([]string{"InPlace", "Replace", "MethodOf"}, n.Sel.Name)
			if ofMethod || n.Sel.Name == "Replaces" {
				found = append(found, n.Sel.Name)
			}
		}
		return true
	})
	return found
}

func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}
