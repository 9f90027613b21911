// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// place is a file that can get a patch for one field.
type place struct {
	file string
	// isFlux means that Flux may substitute variables in it.
	isFlux bool
	// add returns the edits, and the lines that the file gets. There are none if it cannot have that patch.
	add func(p jsonPatch, value string) ([]edit, []string)
}

// places finds where a cluster can override what it inherits.
type places struct{ *job }

// all starts with the cluster's own kustomizations, the nearest to its markers first. If it shares one with other clusters, its markers
// need another file: a patch that it already has, or else a new one.
func (p places) all() []place {
	var lists, patchFiles, newFiles []place
	for _, file := range p.scope.baseline.Files {
		if p.isBase(file) {
			continue
		}
		for _, root := range p.documents(file) {
			list, hasList := patchListOf(file, root, p.linesOf(file))
			switch {
			case hasList && p.isShared(file):
				newFiles = append(newFiles, p.newFile(list))
			case hasList:
				lists = append(lists, list.place())
			case !p.isShared(file):
				patchFiles = append(patchFiles, patchFile(root, p.linesOf(file)))
			}
		}
	}
	slices.SortStableFunc(lists, func(a, b place) int { return cmp.Compare(p.nearness(b.file), p.nearness(a.file)) })
	return slices.Concat(lists, patchFiles, newFiles)
}

// isShared reports whether other clusters are rendered from a file too.
func (p places) isShared(file string) bool {
	if hasWord(file, p.wc.Spec.Cluster.Name) {
		return false
	}
	isOther := func(s *scope) bool { return s.cluster != p.wc.Spec.Cluster.Name }
	return slices.ContainsFunc(p.readers[file], isOther) || len(clustersOf(p.scope.baseline)) > 1 && p.hasOtherClusters(file)
}

// hasOtherClusters reports whether the objects of another cluster come from the directory of a file.
func (p places) hasOtherClusters(file string) bool {
	return slices.ContainsFunc(p.objects, func(o Object) bool { return isCluster(o) && o.ID() != p.id && within(o.File, path.Dir(file)) })
}

// patchList is the end of "patches" in a kustomization file, or in a Flux Kustomization.
type patchList struct {
	after  line
	indent int
	// isNew means that the key does not exist yet.
	isNew, isFlux bool
}

func patchListOf(file string, parent *yaml.Node, lines []line) (patchList, bool) {
	isFlux := strings.HasPrefix(valueOf(parent, "apiVersion"), groups[kustomization]+"/")
	if isFlux {
		_, parent = entry(parent, "spec")
	}
	hasPatches := isFlux || isKustomization(file)
	if !hasPatches || !isBlockMapping(parent) {
		return patchList{}, false
	}
	key, list := entry(parent, "patches")
	if key == nil {
		last := parent.Content[len(parent.Content)-2]
		return patchList{after: endOfEntry(last, lines), indent: last.Column - 1, isNew: true, isFlux: isFlux}, true
	}
	if !isBlockSequence(list) {
		return patchList{}, false
	}
	return patchList{after: endOfEntry(key, lines), indent: lines[list.Content[0].Line-1].indent(), isFlux: isFlux}, true
}

func (l patchList) edits(item []string) []edit {
	add := l.after.appendLines(l.indent, item...)
	if l.isNew {
		return []edit{l.after.appendLines(l.indent, "patches:"), add}
	}
	return []edit{add}
}

func (l patchList) place() place {
	return place{file: l.after.path, isFlux: l.isFlux, add: func(p jsonPatch, value string) ([]edit, []string) {
		return l.edits(p.item(value)), p.item(value)
	}}
}

// newFile is only for the Cluster. Each other object would need a further file, and a cluster has one path for its markers.
func (p places) newFile(list patchList) place {
	name := p.wc.Spec.Cluster.Name + "-release.yaml"
	file := path.Join(path.Dir(list.after.path), name)
	return place{file: file, add: func(patch jsonPatch, value string) ([]edit, []string) {
		if list.isFlux || patch.id != p.id || p.checkout.exists(file) {
			return nil, nil
		}
		operations := patch.operations(value)
		content := edit{path: file, text: strings.Join(operations, list.after.ending) + list.after.ending}
		return append(list.edits([]string{patch.selectorLine(), "  path: " + name}), content), operations
	}}
}

// patchFile extends a document that may be a JSON patch, or a strategic merge patch. Only the rendering shows whether it is one.
func patchFile(root *yaml.Node, lines []line) place {
	return place{file: lines[0].path, add: func(p jsonPatch, value string) ([]edit, []string) {
		if isBlockSequence(root) {
			if valueOf(root.Content[0], "op") == "" {
				return nil, nil
			}
			return []edit{lastCodeLine(lines).appendLines(root.Column-1, p.operations(value)...)}, p.operations(value)
		}
		if valueOf(root, "kind") != p.id.Kind || !strings.HasPrefix(p.path, "spec.") || strings.Contains(p.path, "[") {
			return nil, nil
		}
		var text []string
		for depth, key := range strings.Split(p.path, ".") {
			text = append(text, strings.Repeat("  ", depth)+key+":")
		}
		text[len(text)-1] += " " + value
		// If the document has the field, that line could not be marked.
		if edits, found := mergeInto(root, lines, strings.Join(text, "\n")); found && len(edits) == 1 && edits[0].length == 0 {
			return edits, text
		}
		return nil, nil
	}}
}

func lastCodeLine(lines []line) line {
	for _, l := range slices.Backward(lines) {
		if !l.isBlank() {
			return l
		}
	}
	return lines[0]
}
