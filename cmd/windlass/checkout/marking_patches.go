// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// An overlay cannot mark a line of its base, and the name in a strategic merge patch selects an object instead of renaming it. A JSON
// patch can set any field. Where it belongs, and which name its target has at that stage of the build, is found by rendering.

func (j *job) nearness(file string) int {
	const sameFile, named = 2000, 1000
	switch {
	case slices.Contains(j.markedFiles, file):
		return sameFile
	case len(j.markedFiles) > 0:
		return len(commonDirectory([]string{file, j.markedFiles[0]}))
	case hasWord(file, j.wc.Spec.Cluster.Name) && isKustomization(file):
		return named
	}
	return 0
}

// endOfEntry returns the last line of the value of a key.
func endOfEntry(key *yaml.Node, lines []line) line {
	last, indent := lines[key.Line-1], key.Column-1
	for _, l := range lines[key.Line:] {
		isItem := l.indent() == indent && strings.HasPrefix(l.text[indent:], "- ")
		switch {
		case l.isBlank():
		case l.indent() > indent, isItem:
			last = l
		default:
			return last
		}
	}
	return last
}

// jsonPatch sets one field of the object that selector names.
type jsonPatch struct {
	target

	selector, text string
}

var variable = regexp.MustCompile(`\$\{[^}]*\}`)

// patchesFor returns the patches that might keep the value of a field, the most likely first. An overlay may add a prefix to the name
// after its patches, and Flux may substitute variables in it.
func (w *workspace) patchesFor(t target) (all []jsonPatch) {
	rendered := jsonPatch{t, t.id.Name, t.current}
	for _, root := range w.documents(t.object.File) {
		_, metadata := entry(root, "metadata")
		declared := valueOf(metadata, "name")
		switch {
		case valueOf(root, "kind") != t.id.Kind:
			continue
		case declared == t.id.Name:
			return []jsonPatch{rendered}
		case t.path == namePath && !variable.MatchString(declared):
			all = append(all, jsonPatch{t, declared, declared})
		}
		all = append(all, jsonPatch{t, variable.ReplaceAllString(declared, ".*"), t.current})
	}
	return append(all, rendered)
}

// selectorLine starts an item of the list "patches".
func (p jsonPatch) selectorLine() string {
	selector := p.selector
	if !plainWord.MatchString(selector) {
		selector = strconv.Quote(selector)
	}
	return fmt.Sprintf("- target: {kind: %s, name: %s}", p.id.Kind, selector)
}

// item returns the lines of an item of the list "patches".
func (p jsonPatch) item(value string) []string {
	item := []string{p.selectorLine(), "  patch: |-"}
	for _, text := range p.operations(value) {
		item = append(item, "    "+text)
	}
	return item
}

func (p jsonPatch) operations(value string) (lines []string) {
	// A variable is addressed by its position, so the build must fail if the base reorders them.
	if found := variableParts.FindStringSubmatch(p.path); found != nil {
		name := found[1] + ".name"
		lines = []string{"- op: test", "  path: " + pointer(name), "  value: " + specOf(p.object)[name]}
	}
	return append(lines, "- op: replace", "  path: "+pointer(p.path), "  value: "+value)
}

func pointer(path string) string {
	return "/" + strings.NewReplacer(".", "/", "[", "/", "]", "").Replace(path)
}

func isName(t target) bool { return t.path == namePath || referencePath.MatchString(t.path) }

func renamesSeveral(e effect) bool {
	return len(slices.DeleteFunc(slices.Clone(e.changes), func(c change) bool { return c.Path != namePath })) > 1
}

// addPatch adds a marked patch for a field, and returns it; nil if there is no place for it. marker returns the marker for its value.
//
// The patch must change nothing now, and with another value only what belongs to a release of the cluster.
func (j *job) addPatch(t target, marker func(value string) string) *patch {
	for _, at := range (places{j}).all() {
		for _, p := range j.patchesFor(t) {
			// Earlier patches are left out: a renamed object keeps its previous name for the selectors of later ones.
			edits, _ := at.add(p, successor(p.text))
			e := j.probe(edits...)
			if _, strays := j.stray(e); strays || e.other != "" || !e.has(t.field) || renamesSeveral(e) {
				continue
			}
			edits, text := at.add(p, p.text+markerComment(marker(p.text), at.isFlux))
			if isName(t) && !j.probe(edits...).isNone() { // An overlay may add its prefix to the value too.
				continue
			}
			j.edits = append(j.edits, edits...)
			j.outcome.Added++
			j.record(line{path: at.file}, e)
			return &patch{Path: at.file, Text: strings.Join(text, "\n") + "\n"}
		}
	}
	return nil
}

// commonDirectory returns the deepest directory that has all files.
func commonDirectory(files []string) string {
	dir := path.Dir(files[0])
	for _, file := range files {
		for !within(file, dir) {
			dir = path.Dir(dir)
		}
	}
	return dir
}
