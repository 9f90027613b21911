// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/format/gitignore"
	"github.com/gobwas/glob"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// fluxIgnores are the YAML files that Flux omits from the artifact of a repository by default.
const fluxIgnores = ".github/ .circleci/ .travis.yml .gitlab-ci.yml appveyor.yml .drone.yml cloudbuild.yaml " +
	"codeship-services.yml codeship-steps.yml .goreleaser.yml .sops.yaml .flux.yaml"

type parsedFile struct {
	data    []byte
	objects []Object
	// others reports that the file also has documents that are not objects.
	others bool
	err    error
}

// manifests returns the objects of a file. Unless strict is set, it skips other documents, such as the values of a chart.
func (v *view) manifests(name string, strict bool) ([]Object, error) {
	data, err := v.read(name)
	if err != nil {
		return nil, err
	}
	file, cached := v.parsed[name]
	if !cached || !bytes.Equal(file.data, data) {
		file = parse(name, data)
		v.parsed[name] = file
	}
	return file.result(name, strict)
}

func (f parsedFile) result(name string, strict bool) ([]Object, error) {
	switch {
	case f.err != nil:
		return nil, fmt.Errorf("%s: %w", name, f.err)
	case strict && f.others:
		return nil, fmt.Errorf("%s has a document without apiVersion and kind", name)
	}
	return slices.Clone(f.objects), nil
}

func parse(name string, data []byte) parsedFile {
	file := parsedFile{data: data}
	documents := yaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(data)))
	for {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return file
		}
		var content any
		if err == nil {
			err = yaml.Unmarshal(document, &content)
		}
		if err != nil {
			file.err = err
			return file
		}
		file.add(name, content)
	}
}

func (f *parsedFile) add(name string, content any) {
	fields, _ := content.(map[string]any)
	object := &unstructured.Unstructured{Object: fields}
	items, hasItems := fields["items"].([]any)
	switch {
	case content == nil:
	case object.GetAPIVersion() == "" || object.GetKind() == "":
		f.others = true
	case hasItems && strings.HasSuffix(object.GetKind(), "List"):
		for _, item := range items {
			f.add(name, item)
		}
	default:
		f.objects = append(f.objects, Object{Unstructured: object, File: name})
	}
}

func (v *view) manifestsOf(files []string, strict bool) ([]Object, error) {
	var all []Object
	for _, name := range files {
		objects, err := v.manifests(name, strict)
		if err != nil {
			return nil, err
		}
		all = append(all, objects...)
	}
	return all, nil
}

func isYAML(name string) bool { return path.Ext(name) == ".yaml" || path.Ext(name) == ".yml" }

// fluxDirectory builds the kustomization that Flux generates for a directory without one: all YAML files below it, and each
// directory with a kustomization as a whole.
func (v *view) fluxDirectory(s Source, rules string) ([]Object, error) {
	resources := []string{}
	plain := s.Namespace == "" && s.Overlay.empty()
	v.walk(s.Path, func(name string, isDir bool) bool {
		switch {
		case v.ignored(name, isDir, rules):
		case isDir && v.kustomizationIn(name) == "":
			return true
		case isDir || isYAML(name):
			resources = append(resources, name)
			plain = plain && !isDir
		}
		return false
	})
	if !plain {
		return v.kustomize(s, resources)
	}
	// kustomize would only check for duplicates, in a time that grows with the square of their number.
	objects, err := v.manifestsOf(resources, true)
	files := map[ObjectID]string{}
	for _, object := range objects {
		if first, twice := files[object.ID()]; twice {
			return nil, fmt.Errorf("%s is declared twice, in %s and in %s", object.ID(), first, object.File)
		}
		files[object.ID()] = object.File
	}
	return objects, err
}

// ignored reports whether Flux omits a path by default, or because of a .sourceignore above it. rules are spec.ignore of the
// GitRepository, which replaces that default.
func (v *view) ignored(name string, isDir bool, rules string) bool {
	var patterns []gitignore.Pattern
	add := func(lines string, dir []string) {
		for line := range strings.Lines(lines) {
			if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
				patterns = append(patterns, gitignore.ParsePattern(line, dir))
			}
		}
	}
	if rules == "" {
		add(strings.ReplaceAll(fluxIgnores, " ", "\n"), nil)
	}
	parts := strings.Split(name, "/")
	for depth := range parts {
		data, _ := v.read(path.Join(path.Join(parts[:depth]...), ".sourceignore")) // most directories have none
		add(string(data), parts[:depth])
	}
	add(rules, nil)
	return gitignore.NewMatcher(patterns).Match(parts, isDir)
}

func (v *view) argoDirectory(s Source) ([]Object, error) {
	include, err := glob.Compile(s.Include)
	if err != nil {
		return nil, fmt.Errorf("directory.include %q: %w", s.Include, err)
	}
	exclude, err := glob.Compile(s.Exclude)
	if err != nil {
		return nil, fmt.Errorf("directory.exclude %q: %w", s.Exclude, err)
	}
	var files []string
	v.walk(s.Path, func(name string, isDir bool) bool {
		included := s.Include == "" || include.Match(relative(name, s.Path))
		switch {
		case isDir, !included, exclude.Match(relative(name, s.Path)):
		case path.Ext(name) == ".jsonnet":
			err = unsupported("%s needs Jsonnet", name)
		case isYAML(name), path.Ext(name) == ".json":
			files = append(files, name)
		}
		return s.Recurse
	})
	if err != nil {
		return nil, err
	}
	return v.manifestsOf(files, false)
}

// anyDirectory returns the manifests below a directory that no known tool reads, and a source for each kustomization and chart.
func (v *view) anyDirectory(dir string) (objects []Object, below []Source, err error) {
	var files []string
	v.walk(dir, func(name string, isDir bool) bool {
		switch {
		case v.ignored(name, isDir, ""):
		case isDir && v.isBuilt(name):
			below = append(below, Source{Name: name, Path: name})
		case isDir:
			return true
		case isYAML(name):
			files = append(files, name)
		}
		return false
	})
	objects, err = v.manifestsOf(files, false)
	return objects, below, err
}

// isBuilt reports whether a directory is a kustomization or a chart.
func (v *view) isBuilt(dir string) bool {
	return v.kustomizationIn(dir) != "" || v.isChart(dir)
}

func (v *view) isChart(dir string) bool {
	return v.isFile(path.Join(dir, "Chart.yaml")) && v.kustomizationIn(dir) == ""
}

// clusterScoped knows the common kinds only. For another one, a default namespace is part of its ID, and does no other harm.
func clusterScoped(o Object) bool {
	return slices.Contains([]string{
		"Namespace", "CustomResourceDefinition", "ClusterRole", "ClusterRoleBinding", "StorageClass", "PriorityClass",
		"PersistentVolume", "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration",
	}, o.GetKind())
}
