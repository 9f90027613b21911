// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// modules below k8s.io define the flags and feature gates of the components.
var modules = []string{
	"kubernetes", "apiextensions-apiserver", "apiserver", "client-go", "cloud-provider", "component-base", "controller-manager", "kube-aggregator",
}

const kubeadmFeatures = "cmd/kubeadm/app/features/features.go"

// source has the directory of each of the modules of one release.
type source map[string]string

func download(minor int) (source, error) {
	src := source{}
	for _, name := range modules {
		module := fmt.Sprintf("k8s.io/%s@v0.%d.0", name, minor)
		if name == "kubernetes" {
			module = strings.Replace(module, "@v0", "@v1", 1)
		}
		command := exec.CommandContext(context.Background(), "go", "mod", "download", "-json", module)
		command.Dir = os.TempDir()
		out, err := command.Output()
		if err != nil {
			return nil, fmt.Errorf("downloading %s: %w: %s", module, err, out)
		}
		var downloaded struct {
			Dir string `json:"dir"`
		}
		if err := json.Unmarshal(out, &downloaded); err != nil {
			return nil, err
		}
		src[name] = downloaded.Dir
	}
	return src, nil
}

// names are the settings that some code defines.
type names struct {
	// minor is the version of that code.
	minor int
	// nearFlags are the string literals in the files that handle flags.
	flags, nearFlags, plugins map[string]bool
	// gates has the accepted values of each registered feature gate, and gateNames its name, by the name of its constant.
	gates     map[string][]string
	gateNames map[string]string
	// kubeadmGates is set only for kubeadm.
	kubeadmGates map[string]bool
}

func newNames(minor int) names {
	return names{minor, map[string]bool{}, map[string]bool{}, map[string]bool{}, map[string][]string{}, map[string]string{}, nil}
}

// components returns the names in each component, including the packages that it imports.
func (s source) components(minor int) (map[string]names, error) {
	all := map[string]names{}
	for _, component := range components {
		all[component] = newNames(minor)
		if err := s.read(component, "k8s.io/kubernetes/cmd/"+component, all[component], map[string]bool{}); err != nil {
			return nil, err
		}
	}
	features, err := parser.ParseFile(token.NewFileSet(), filepath.Join(s["kubernetes"], kubeadmFeatures), nil, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	all[kubeadm] = names{kubeadmGates: kubeadmGates(features)}
	return all, nil
}

func (s source) read(component, pkg string, into names, seen map[string]bool) error {
	module, dir, _ := strings.Cut(strings.TrimPrefix(pkg, "k8s.io/"), "/")
	if seen[pkg] || s[module] == "" {
		return nil
	}
	seen[pkg] = true
	entries, err := os.ReadDir(filepath.Join(s[module], dir))
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != ".go" || unusedFile.MatchString(entry.Name()) {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(s[module], dir, entry.Name()), nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		if !isForeign(component, pkg) {
			into.add(file)
		}
		for _, imported := range file.Imports {
			if err := s.read(component, literal(imported.Path), into, seen); err != nil {
				return err
			}
		}
	}
	return nil
}

// isForeign reports whether a package has the options of another program. Components import those for a few types and constants.
func isForeign(component, pkg string) bool {
	if program, found := strings.CutPrefix(pkg, "k8s.io/kubernetes/cmd/"); found {
		return !strings.HasPrefix(program, component)
	}
	if strings.HasPrefix(pkg, "k8s.io/kubernetes/pkg/kubelet/") {
		return component != "kubelet"
	}
	ofControllers := strings.HasPrefix(pkg, "k8s.io/cloud-provider/") || strings.HasPrefix(pkg, "k8s.io/controller-manager/")
	return ofControllers && strings.HasSuffix(pkg, "/options") && component != "kube-controller-manager"
}

var (
	// unusedFile matches tests, and flags that were left in the code after their removal.
	unusedFile  = regexp.MustCompile(`_test\.go$|^deprecated_insecure_serving`)
	definesFlag = regexp.MustCompile(`VarP?$|^(Bool|Duration|Int|Int32|Int64|Register|String|StringSlice|Uint)$`)
	flagName    = regexp.MustCompile(`^[a-z][-a-z0-9]+$`)
	pluginName  = regexp.MustCompile(`^[A-Z][A-Za-z0-9]+$`)
)

func (n names) add(file *ast.File) {
	handlesFlags := slices.ContainsFunc(file.Imports, func(i *ast.ImportSpec) bool { return strings.HasSuffix(literal(i.Path), "flag") })
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.BasicLit:
			if handlesFlags {
				n.nearFlags[literal(node)] = true
			}
		case *ast.CallExpr:
			if handlesFlags {
				n.addFlag(node)
			}
		case *ast.ValueSpec:
			n.addConstant(file, node)
		case *ast.KeyValueExpr:
			n.addGate(node)
		}
	}
}

func (n names) addFlag(call *ast.CallExpr) {
	switch method, isMethod := call.Fun.(*ast.SelectorExpr); {
	case isMethod && len(call.Args) >= 2 && definesFlag.MatchString(method.Sel.Name):
		addFirst(n.flags, flagName, call.Args[:2])
	case identifier(call.Fun) == "registerDeprecated" && len(call.Args) > 2: // The kubelet adopts the flags of cAdvisor in this way.
		n.flags[strings.ReplaceAll(literal(call.Args[2]), "_", "-")] = true
	}
}

func (n names) addConstant(file *ast.File, constant *ast.ValueSpec) {
	switch name := constant.Names[0].Name; {
	case len(constant.Values) == 0:
	case name == "PluginName":
		addFirst(n.plugins, pluginName, constant.Values)
	case file.Name.Name == "features", identifier(constant.Type) == "Feature":
		n.gateNames[name] = literal(constant.Values[0])
	}
}

// addFirst adds the first string literal that has a form.
func addFirst(to map[string]bool, form *regexp.Regexp, all []ast.Expr) {
	for _, e := range all {
		if form.MatchString(literal(e)) {
			to[literal(e)] = true
			return
		}
	}
}

// literal returns the value of a string literal; empty for any other expression.
func literal(e ast.Expr) (text string) {
	if l, is := e.(*ast.BasicLit); is && l.Kind == token.STRING {
		text, _ = strconv.Unquote(l.Value) // The parser has checked it.
	}
	return text
}
