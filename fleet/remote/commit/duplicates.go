// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"bytes"
	"fmt"
	"path"
	"slices"

	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// A commit renames the template eu-ami-0a4 to eu-ami-0b7, and a user adds a copy of the old one for a held pool. A rollback would then
// declare eu-ami-0a4 twice. Kustomize refuses that, which stops the Kustomization for all its clusters.

// declaration is an object in a file that is not a Kustomize patch.
type declaration struct {
	Document

	path string
	// renamed means that its name has a marker.
	renamed bool
}

func (m Marker) namesDocument() bool { return m.role == ownName && m.Value == m.Document.Name }

// findDeclarations returns the objects of the kinds of which a marker names one.
func findDeclarations(files []git.File, markers []Marker) (all []declaration) {
	names := slices.DeleteFunc(slices.Clone(markers), func(m Marker) bool { return !m.namesDocument() || m.Document.Kind == "" })
	if len(names) == 0 {
		return nil
	}
	patches := kustomizePatches(files)
	for _, f := range files {
		isManifest := yamlName.MatchString(path.Base(f.Path)) && !patches[f.Path] && len(f.Data) <= maxFileBytes
		if !isManifest || !slices.ContainsFunc(names, func(m Marker) bool { return bytes.Contains(f.Data, []byte(m.Document.Kind)) }) {
			continue
		}
		leaves, _ := leavesOf(f.Data) // The documents before an error still count.
		for _, l := range slices.CompactFunc(leaves, func(a, b leaf) bool { return a.document == b.document }) {
			if slices.ContainsFunc(names, func(m Marker) bool { return m.Document.Kind == l.document.Kind }) {
				d := declaration{Document: *l.document, path: f.Path}
				d.renamed = slices.ContainsFunc(names, d.contains)
				all = append(all, d)
			}
		}
	}
	return all
}

func (d declaration) contains(m Marker) bool { return d.path == m.Path && d.Line == m.Document.Line }

// CheckDuplicates refuses edits that give an object the name of another one in the same files.
func (c Content) CheckDuplicates(edits []Edit) error {
	for _, e := range edits {
		isDeclared := slices.ContainsFunc(c.declarations, func(d declaration) bool { return d.renamed && d.contains(e.Marker) })
		if e.role != ownName || !isDeclared {
			continue
		}
		for _, d := range c.declarations {
			if !d.renamed && d.Kind == e.Document.Kind && d.Namespace == e.Document.Namespace && d.Name == e.To {
				return e.locate(fmt.Errorf("the commit would rename this %s to %s, which %s:%d declares too, so the files would no longer "+
					"build; remove that copy from Git", d.Kind, d.Name, d.path, d.Line))
			}
		}
	}
	return nil
}
