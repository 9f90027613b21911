// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// A setting of a Kustomization, a HelmRelease or an Application can come from a base or from a patch. So each document of that kind is
// edited in turn, until the rendering shows the setting, and no other change.

const (
	strategyEntry = "reconcileStrategy: Revision"
	strategyPatch = `{"spec":{"chart":{"spec":{"reconcileStrategy":"Revision"}}}}`
)

// repackageCharts makes Flux read the marked files of a chart at each commit. It fails unless it can edit each HelmRelease that does not.
func (j *job) repackageCharts() error {
	charts := j.scope.baseline.charts
	for _, release := range slices.Sorted(maps.Keys(charts)) {
		cause := charts[release].Ignores(j.markedFiles)
		if cause == "" {
			continue
		}
		var edits []edit
		if i := slices.IndexFunc(j.objects, func(o Object) bool { return o.ID().String() == release }); i >= 0 {
			edits, _ = j.patchObject(j.scope, j.objects[i], strategyPatch)
		}
		if len(edits) == 0 {
			return errors.New(release + " " + cause + ", and run the command again")
		}
		j.edits = append(j.edits, edits...)
		j.outcome.Repackaged = append(j.outcome.Repackaged, release)
	}
	return nil
}

// patchObject returns the edits that apply a JSON merge patch to a rendered object, and their document. Both are nil if it finds none.
func (w *workspace) patchObject(s *scope, o Object, patch string) ([]edit, *yaml.Node) {
	wanted := patchedFields(o.Unstructured, patch)
	for _, d := range w.documentsLike(s, o) {
		edits, found := mergeInto(d.root, w.linesOf(d.file), patch)
		if !found || len(edits) == 0 {
			continue
		}
		if changes, err := s.changes(w.checkout.apply(edits)); err == nil && s.setsOnly(changes, o, wanted) {
			return edits, d.root
		}
	}
	return nil, nil
}

type fileDocument struct {
	file string
	root *yaml.Node
}

// documentsLike returns the documents with the kind of an object. Those with its name are first, and among equals those of its file.
func (w *workspace) documentsLike(s *scope, o Object) (all []fileDocument) {
	for _, file := range s.baseline.Files {
		for _, root := range w.documents(file) {
			if valueOf(root, "kind") == o.GetKind() {
				all = append(all, fileDocument{file, root})
			}
		}
	}
	distance := func(d fileDocument) (n int) {
		if _, metadata := entry(d.root, "metadata"); valueOf(metadata, "name") != o.GetName() {
			n += 2
		}
		if d.file != o.File {
			n++
		}
		return n
	}
	slices.SortStableFunc(all, func(a, b fileDocument) int { return cmp.Compare(distance(a), distance(b)) })
	return all
}

// setsOnly reports whether some changes give an object the wanted fields. Through a base, they may also give them to the objects that
// apply other clusters, but not to those of an application.
func (s *scope) setsOnly(changes []change, o Object, wanted []Field) bool {
	var own []Field
	for _, c := range changes {
		appliesCluster := func(other Object) bool { return isCluster(other) && other.Source == c.object.ID().String() }
		switch {
		case c.object.ID() == o.ID():
			own = append(own, c.Field)
		case !slices.ContainsFunc(s.baseline.Objects, appliesCluster):
			return false
		}
	}
	return slices.Equal(own, wanted)
}

// patched returns an object with a JSON merge patch. That is a constant of this program, so an error leaves the object as it is.
func patched(o *unstructured.Unstructured, patch string) *unstructured.Unstructured {
	result := &unstructured.Unstructured{}
	data, err := o.MarshalJSON()
	if err == nil {
		data, err = jsonpatch.MergePatch(data, []byte(patch))
	}
	if err != nil || result.UnmarshalJSON(data) != nil {
		return o
	}
	return result
}

// patchedFields returns the fields of an object that a JSON merge patch changes.
func patchedFields(o *unstructured.Unstructured, patch string) []Field {
	return differences("", o.Object, patched(o, patch).Object)
}
