// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"
)

// modules below k8s.io define the flags of the components.
var modules = []string{
	"kubernetes", "apiextensions-apiserver", "apiserver", "client-go", "cloud-provider", "component-base", "controller-manager", "kube-aggregator",
}

const kubeadmFeatures = "cmd/kubeadm/app/features/features.go"

// source has the files of each of the modules of one release.
type source map[string]fs.FS

func readRelease(release *version.Version) (settings, error) {
	src := source{}
	for _, name := range modules {
		module := "k8s.io/" + name + "@v" + release.String()
		if name != "kubernetes" {
			module = strings.Replace(module, "@v1", "@v0", 1)
		}
		files, err := download(module)
		if err != nil {
			return settings{}, fmt.Errorf("downloading %s: %w", module, err)
		}
		src[name] = files
	}
	return src.settings(release.Minor())
}

// download returns the files of a module. If that requires a newer Go, the go command fails, but still reports the verified archive.
func download(module string) (fs.FS, error) {
	command := exec.CommandContext(context.Background(), "go", "mod", "download", "-json", module)
	command.Dir = os.TempDir()
	command.Env = append(os.Environ(), "GOTOOLCHAIN=local")
	out, err := command.Output()
	var downloaded struct {
		Dir string `json:"dir"`
		Zip string
		Sum string
	}
	if json.Unmarshal(out, &downloaded) != nil || downloaded.Sum == "" {
		return nil, fmt.Errorf("%w: %s", err, out)
	}
	if err == nil {
		return os.DirFS(downloaded.Dir), nil
	}
	data, err := os.ReadFile(downloaded.Zip)
	if err != nil {
		return nil, err
	}
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, err
	}
	return fs.Sub(archive, module)
}

// settings are those that one release accepts.
type settings struct {
	// components has the names in each component, including the packages that it imports.
	components          map[string]names
	gates, kubeadmGates map[string]bool
}

// names are the flags and admission plugins that some code defines.
type names struct {
	// nearFlags are the string literals in the files that handle flags.
	flags, nearFlags, plugins map[string]bool
}

func newNames() names { return names{map[string]bool{}, map[string]bool{}, map[string]bool{}} }

func (s source) settings(minor uint) (settings, error) {
	all := settings{components: map[string]names{}}
	for _, component := range components {
		all.components[component] = newNames()
		if err := s.read(component, "k8s.io/kubernetes/cmd/"+component, all.components[component], map[string]bool{}); err != nil {
			return all, err
		}
	}
	features, err := s.parse("kubernetes", kubeadmFeatures)
	if err != nil {
		return all, err
	}
	all.kubeadmGates = kubeadmGates(features)
	list, err := fs.ReadFile(s["kubernetes"], featureList)
	if err != nil {
		return all, err
	}
	if all.gates, err = gateSettings(list, minor); err != nil {
		return all, fmt.Errorf("reading %s: %w", featureList, err)
	}
	return all, nil
}

func (s source) parse(module, name string) (*ast.File, error) {
	text, err := fs.ReadFile(s[module], name)
	if err != nil {
		return nil, err
	}
	return parser.ParseFile(token.NewFileSet(), path.Join(module, name), text, parser.SkipObjectResolution)
}

func (s source) read(component, pkg string, into names, seen map[string]bool) error {
	module, dir, _ := strings.Cut(strings.TrimPrefix(pkg, "k8s.io/"), "/")
	if seen[pkg] || s[module] == nil {
		return nil
	}
	seen[pkg] = true
	entries, err := fs.ReadDir(s[module], path.Clean(dir))
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if path.Ext(entry.Name()) != ".go" || unusedFile.MatchString(entry.Name()) {
			continue
		}
		file, err := s.parse(module, path.Join(dir, entry.Name()))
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
	switch pkg {
	case "k8s.io/apiserver/pkg/server/options":
		return component == "kubelet"
	case "k8s.io/component-base/config/options": // leader election
		return component == "kubelet" || component == apiServer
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
			if node.Names[0].Name == "PluginName" {
				addFirst(n.plugins, pluginName, node.Values)
			}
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
