// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"strings"
	"testing"
)

// productFiles returns the files outside test/ that are neither tests nor generated, by their path below the module.
func productFiles(t *testing.T) map[string]*ast.File {
	t.Helper()
	tree, files := os.DirFS(root), map[string]*ast.File{}
	visit := func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(tree, name)
		if file := parseSource(t, string(source)); !ast.IsGenerated(file) {
			files[name] = file
		}
		return err
	}
	for _, directory := range []string{"cmd", "engine", "fleet", "policy"} {
		if err := fs.WalkDir(tree, directory, visit); err != nil {
			t.Fatal(err)
		}
	}
	return files
}

func parseSource(t *testing.T, source string) *ast.File {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution|parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	return file
}
