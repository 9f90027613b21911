// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"bytes"
	"path"
	"slices"
)

// declaration is a source that a file of the checkout declares.
type declaration struct {
	Source
	file string
}

// Infer returns the sources that build the file or directory at name, as far as the checkout tells. They are those of the
// Kustomizations, HelmReleases and Applications whose path or values files are closest to it. Without any, it is the
// kustomization, the chart or the manifests at name.
func (c *Checkout) Infer(name string) []Source {
	name = clean(name)
	v := c.view(nil)
	var files []string
	closest := -1
	for _, d := range c.declarations() {
		distance := d.closeness(v, name)
		if distance > closest {
			closest, files = distance, nil
		}
		if distance == closest && distance >= 0 && !slices.Contains(files, d.file) {
			files = append(files, d.file)
		}
	}
	var sources []Source
	for _, file := range files {
		source := v.sourceAt(file)
		if c.reads(source, name) && !slices.ContainsFunc(sources, func(s Source) bool { return s.Path == source.Path }) {
			sources = append(sources, source)
		}
	}
	if len(sources) == 0 {
		return []Source{v.sourceAt(name)}
	}
	return sources
}

// closeness is the length of the declared path that contains name, or -1. Those within name come with its own files.
func (d declaration) closeness(v *view, name string) int {
	if d.Helm != nil && slices.ContainsFunc(d.Helm.ValuesFiles, func(file string) bool { return within(clean(file), name) }) {
		return len(name)
	}
	if exists, _ := v.stat(d.Path); exists && within(name, d.Path) {
		return len(d.Path)
	}
	return -1
}

// reads reports whether a source reads a file at or below name.
func (c *Checkout) reads(source Source, name string) bool {
	result, err := c.Render(source, nil)
	return err == nil && slices.ContainsFunc(result.Files, func(file string) bool { return within(file, name) })
}

// sourceAt returns the source for a path. For a file, that is the nearest kustomization or chart above it that reads it.
func (v *view) sourceAt(name string) Source {
	if !v.isFile(name) {
		return Source{Name: name, Path: name}
	}
	for dir := path.Dir(name); ; dir = path.Dir(dir) {
		source := Source{Name: dir, Path: dir}
		// A chart does not use a values file beside its own unless it is told to.
		if v.isChart(dir) && path.Dir(name) == dir {
			source.Helm = &Helm{ValuesFiles: []string{name}}
		}
		if v.isBuilt(dir) {
			if _, err := v.Render(source, nil); err != nil || v.reads(source, name) {
				return source
			}
		}
		if dir == "." {
			return Source{Name: name, Path: name}
		}
	}
}

func (c *Checkout) declarations() []declaration {
	if c.declared != nil {
		return c.declared
	}
	c.declared = []declaration{}
	v := c.view(nil)
	v.walk(".", func(name string, isDir bool) bool {
		if isDir || !isYAML(name) {
			return isDir
		}
		// A file that cannot be read, such as the template of a chart, declares nothing.
		if data, _ := v.read(name); !bytes.Contains(data, []byte(".toolkit.fluxcd.io/v")) && !bytes.Contains(data, []byte("argoproj.io/v")) {
			return false
		}
		objects, _ := v.manifests(name, false)
		for _, object := range objects {
			sources, _ := c.SourcesOf(object.Unstructured)
			for _, source := range sources {
				c.declared = append(c.declared, declaration{Source: source, file: name})
			}
		}
		return false
	})
	return c.declared
}
