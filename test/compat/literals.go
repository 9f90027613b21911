// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// trees are the directories with the code that is published.
var trees = []string{"cmd", "config", "engine", "fleet", "policy"}

// commandPackages are the names of the packages that define commands. Their JSON keys are recorded under "main".
var commandPackages = []string{"main", "cli"}

// literals are names that users depend on although they need not be exported. Each pattern has the name as its group.
var literals = map[string]*regexp.Regexp{
	"annotation": regexp.MustCompile(`^"((?:fleet\.)?windlass\.dev/[a-z][a-z-]+)"$`),
	"route":      regexp.MustCompile(`^"((?:GET|POST) /.+)"$`),
	"json":       regexp.MustCompile("^`json:\"(\\w+)"),
}

// literalFacts describes annotation and label keys, routes of the dashboard, and JSON keys.
func literalFacts(root string) ([]string, error) {
	var facts []string
	for _, tree := range trees {
		err := filepath.WalkDir(filepath.Join(root, tree), func(file string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
				return err
			}
			parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
			if err == nil {
				facts = append(facts, literalsOf(tree, parsed)...)
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return facts, nil
}

func literalsOf(tree string, file *ast.File) []string {
	var facts []string
	for node := range ast.Preorder(file) {
		literal, is := node.(*ast.BasicLit)
		if !is {
			continue
		}
		for kind, pattern := range literals {
			match := pattern.FindStringSubmatch(literal.Value)
			switch {
			case match == nil:
			case kind != "json":
				facts = append(facts, kind+" "+match[1])
			case tree == "cmd" && slices.Contains(commandPackages, file.Name.Name): // goFacts has the keys of exported types
				facts = append(facts, "json main "+match[1])
			}
		}
	}
	return facts
}
