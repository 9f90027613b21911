// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// trees are the directories with the code that is published.
var trees = []string{"cmd", "config", "engine", "fleet", "policy"}

// apiDirectory has the types of the CRDs, whose keys crdFacts describes.
const apiDirectory = "fleet/api/"

// commandPackages are the names of the packages that define commands. They also print unexported types.
var commandPackages = []string{"main", "cli"}

// literals are names that users depend on. Each pattern has the name as its group.
var literals = map[string]*regexp.Regexp{
	"annotation": regexp.MustCompile(`^"((?:fleet\.)?windlass\.dev/[a-z][a-z-]+)"$`),
	"route":      regexp.MustCompile(`^"((?:GET|POST) /.+)"$`),
}

var jsonTag = regexp.MustCompile("^`json:\"(\\w+)")

// literalFacts describes annotation and label keys, routes of the dashboard, condition types and JSON keys. No fact has the
// name of a Go package or declaration, since those may change.
func literalFacts(root string) (found []string, err error) {
	for _, tree := range trees {
		err := fs.WalkDir(os.DirFS(root), tree, func(file string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
				return err
			}
			parsed, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, file), nil, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			found = append(found, literalsOf(parsed)...)
			if strings.HasPrefix(file, apiDirectory) {
				found = append(found, conditionsOf(parsed)...)
			} else if !strings.HasPrefix(file, "cmd/tools/") {
				found = append(found, jsonKeysOf(parsed)...)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

func literalsOf(file *ast.File) (found []string) {
	for kind, pattern := range literals {
		found = append(found, prefixed(kind+" ", matches(file, pattern))...)
	}
	return found
}

// conditionsOf returns the values of the constants whose names end with Condition.
func conditionsOf(file *ast.File) (found []string) {
	for node := range ast.Preorder(file) {
		spec, is := node.(*ast.ValueSpec)
		if !is {
			continue
		}
		for i, value := range spec.Values {
			if literal, is := value.(*ast.BasicLit); is && strings.HasSuffix(spec.Names[i].Name, "Condition") {
				found = append(found, "condition "+strings.Trim(literal.Value, `"`))
			}
		}
	}
	return found
}

// jsonKeysOf returns the keys of exported types and of commands. Other types mostly decode the responses of other programs.
func jsonKeysOf(file *ast.File) (found []string) {
	if slices.Contains(commandPackages, file.Name.Name) {
		return prefixed("json ", matches(file, jsonTag))
	}
	for node := range ast.Preorder(file) {
		if spec, is := node.(*ast.TypeSpec); is && spec.Name.IsExported() {
			found = append(found, prefixed("json ", matches(spec, jsonTag))...)
		}
	}
	return found
}

// matches returns the group of a pattern in each literal below a node.
func matches(root ast.Node, pattern *regexp.Regexp) (names []string) {
	for node := range ast.Preorder(root) {
		if literal, is := node.(*ast.BasicLit); is {
			if match := pattern.FindStringSubmatch(literal.Value); match != nil {
				names = append(names, match[1])
			}
		}
	}
	return names
}
