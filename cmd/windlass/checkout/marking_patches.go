// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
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

// patchList is the place for new items of "patches" in a kustomization file, or in a Flux Kustomization.
type patchList struct {
	after  line
	indent int
	// isNew means that the key does not exist yet, and isFlux that Flux may substitute variables in the list.
	isNew, isFlux bool
}

func (p patchList) edits(item []string) []edit {
	add := p.after.appendLines(p.indent, item...)
	if p.isNew {
		return []edit{p.after.appendLines(p.indent, "patches:"), add}
	}
	return []edit{add}
}

// patchLists returns the lists that may be the cluster's own, the nearest to its markers first.
func (j *job) patchLists() (all []patchList) {
	for _, file := range j.baseline().Files {
		for _, root := range j.documents(file) {
			_, spec := entry(root, "spec")
			isFlux := strings.HasPrefix(valueOf(root, "apiVersion"), "kustomize.toolkit.fluxcd.io/")
			if isFlux {
				root = spec
			}
			hasPatches := isFlux || isKustomization(file)
			if !hasPatches || j.isBase(file) {
				continue
			}
			if list, found := patchListOf(root, j.linesOf(file)); found {
				list.isFlux = isFlux
				all = append(all, list)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b patchList) int { return cmp.Compare(j.nearness(b.after.path), j.nearness(a.after.path)) })
	return all
}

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

func patchListOf(parent *yaml.Node, lines []line) (patchList, bool) {
	if !isBlockMapping(parent) {
		return patchList{}, false
	}
	key, list := entry(parent, "patches")
	if key == nil {
		last := parent.Content[len(parent.Content)-2]
		return patchList{after: endOfEntry(last, lines), indent: last.Column - 1, isNew: true}, true
	}
	if list.Kind != yaml.SequenceNode || list.Style&yaml.FlowStyle != 0 {
		return patchList{}, false
	}
	return patchList{after: endOfEntry(key, lines), indent: lines[list.Content[0].Line-1].indent()}, true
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

// patchesFor returns the patches that might keep the value of a field. An overlay may add a prefix to the name after its patches,
// and Flux may substitute variables in it.
func (w *workspace) patchesFor(t target) []jsonPatch {
	all := []jsonPatch{{t, t.id.Name, t.current}}
	for _, root := range w.documents(t.object.File) {
		_, metadata := entry(root, "metadata")
		declared := valueOf(metadata, "name")
		if valueOf(root, "kind") != t.id.Kind || declared == t.id.Name {
			continue
		}
		all = append(all, jsonPatch{t, variable.ReplaceAllString(declared, ".*"), t.current})
		if t.path == namePath && !variable.MatchString(declared) {
			all = append(all, jsonPatch{t, declared, declared})
		}
	}
	return all
}

func (p jsonPatch) item(value string) []string {
	selector := p.selector
	if !plainWord.MatchString(selector) {
		selector = strconv.Quote(selector)
	}
	item := []string{fmt.Sprintf("- target: {kind: %s, name: %s}", p.id.Kind, selector), "  patch: |-"}
	// A variable is addressed by its position, so the build must fail if the base reorders them.
	if found := variableParts.FindStringSubmatch(p.path); found != nil {
		name := found[1] + ".name"
		item = append(item, "    - op: test", "      path: "+pointer(name), "      value: "+specOf(p.object)[name])
	}
	return append(item, "    - op: replace", "      path: "+pointer(p.path), "      value: "+value)
}

func pointer(path string) string {
	return "/" + strings.NewReplacer(".", "/", "[", "/", "]", "").Replace(path)
}

// placePatch returns a patch that changes nothing now, and with another value changes only what belongs to a release of the cluster.
func (j *job) placePatch(t target, lists []patchList) (patchList, jsonPatch, effect, bool) {
	for _, list := range lists {
		for _, p := range j.patchesFor(t) {
			// Earlier patches are left out: a renamed object keeps its previous name for the selectors of later ones.
			e := j.probe(list.edits(p.item(successor(p.text)))...)
			if _, strays := j.stray(e); strays || e.other != "" || !e.has(t.field) || renamesSeveral(e) {
				continue
			}
			if now := j.probe(list.edits(p.item(p.text))...); now.err == nil && len(now.changes) == 0 {
				return list, p, e, true
			}
		}
	}
	return patchList{}, jsonPatch{}, effect{}, false
}

func renamesSeveral(e effect) bool {
	return len(slices.DeleteFunc(slices.Clone(e.changes), func(c change) bool { return c.Path != namePath })) > 1
}

// addPatch adds a marked patch for a field, and returns it; nil if no list can have it. marker returns the marker for its value.
func (j *job) addPatch(t target, marker func(value string) string) *patch {
	list, p, e, found := j.placePatch(t, j.patchLists())
	if !found {
		return nil
	}
	item := p.item(p.text + markerComment(marker(p.text), list.isFlux))
	j.edits = append(j.edits, list.edits(item)...)
	j.outcome.Added++
	j.record(line{path: list.after.path}, e)
	return &patch{Path: list.after.path, Text: strings.Join(item, "\n") + "\n"}
}

// commonDirectory returns the deepest directory that has all files.
func commonDirectory(files []string) string {
	dir := path.Dir(files[0])
	for _, file := range files {
		for !isWithin(file, dir) {
			dir = path.Dir(dir)
		}
	}
	return dir
}
