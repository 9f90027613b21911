// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"fmt"
	"iter"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// The text of a file does not show what a line does: v1.36.4 in a values file may set the version of one cluster, of several, or of an
// add-on. A line is therefore probed before it is marked. It gets another value, and the rendered objects show whether that changes only
// the release of this cluster.

// effect is what some edited files do to the rendered objects.
type effect struct {
	// changes are those in the cluster's Source, without those of objects that only pass values on.
	changes []change
	// other is another cluster that changes, if any.
	other string
	err   error
}

func (j *job) effectOf(files map[string][]byte) effect {
	all, err := j.scope.changes(files)
	e := effect{err: err}
	for _, c := range all {
		if j.passesOn(c.object) {
			continue
		}
		e.changes = append(e.changes, c)
		for _, owner := range j.owners[c.object.ID()] {
			if owner != j.id && !isPruneChange(c) {
				e.other = owner.Name
			}
		}
	}
	if e.other == "" && len(e.changes) > 0 {
		e.other = j.otherScopeChanged(files)
	}
	return e
}

// passesOn reports whether an object is an input of the rendering, such as a HelmRelease, or a ConfigMap with its values.
func (g graph) passesOn(o Object) bool {
	if g.isCarrier(o.ID()) {
		return true
	}
	if kind := o.GetKind(); kind != "ConfigMap" && kind != "Secret" {
		return false
	}
	return slices.ContainsFunc(g.objects, func(user Object) bool {
		if !g.isCarrier(user.ID()) {
			return false
		}
		for path, name := range specOf(user) {
			if name == o.GetName() && inputPath.MatchString(path) {
				return true
			}
		}
		return false
	})
}

var inputPath = regexp.MustCompile(`\.(?:valuesFrom|substituteFrom)\[\d+\]\.name$`)

// otherScopeChanged returns a cluster with another scope whose objects change with some files.
func (j *job) otherScopeChanged(files map[string][]byte) string {
	shared := maps.Clone(files)
	maps.DeleteFunc(shared, func(file string, _ []byte) bool { return j.isPrivate(file, j.scope) })
	for other := range j.changedBy(shared) {
		changes, err := other.changes(shared)
		// One scope can include another, and then renders the same objects.
		isForeign := func(c change) bool {
			isOwn := j.scope.renders(c.object.ID()) && other.cluster != j.wc.Spec.Cluster.Name
			return !isOwn && !isPruneChange(c) && !other.graph.passesOn(c.object)
		}
		if other != j.scope && (err != nil || slices.ContainsFunc(changes, isForeign)) {
			return other.cluster
		}
	}
	return ""
}

// isPrivate reports whether no other scope reads a file that a scope reads. A new file is not private.
func (w *workspace) isPrivate(file string, s *scope) bool {
	return slices.Equal(w.readers[file], []*scope{s})
}

// changedBy yields the scopes in which some files change more than the annotations against pruning. It remembers the others, since each
// cluster of a fleet may add the same annotation to their base.
func (w *workspace) changedBy(files map[string][]byte) iter.Seq[*scope] {
	key := digestOf(files)
	if _, found := w.suspects[key]; !found {
		var readers []*scope
		for _, file := range slices.Sorted(maps.Keys(files)) {
			readers = append(readers, w.readers[file]...)
		}
		w.suspects[key] = readers
	}
	return func(yield func(*scope) bool) {
		for i := 0; i < len(w.suspects[key]); {
			s := w.suspects[key][i]
			if changes, err := s.changes(files); err == nil && !slices.ContainsFunc(changes, func(c change) bool { return !isPruneChange(c) }) {
				w.suspects[key] = slices.Delete(w.suspects[key], i, i+1)
				continue
			}
			if i++; !yield(s) {
				return
			}
		}
	}
}

func (j *job) probe(edits ...edit) effect { return j.effectOf(j.checkout.apply(edits)) }

func (e effect) isNone() bool { return e.err == nil && len(e.changes) == 0 }

func (e effect) has(f field) bool {
	return slices.ContainsFunc(e.changes, func(c change) bool { return c.field() == f })
}

// stray returns the first change that is not a part of a release of this cluster.
func (j *job) stray(e effect) (change, bool) {
	for _, c := range e.changes {
		if !j.chosen[c.field()] && !j.belongsToRelease(c) {
			return c, true
		}
	}
	return change{}, false
}

func (j *job) belongsToRelease(c change) bool {
	id := c.object.ID()
	switch {
	case !j.owns(id):
		return false
	case isTemplate(id) && strings.HasPrefix(c.Path, "metadata."): // Charts also put a checksum into an annotation.
		return c.Path != "metadata.namespace"
	case isTemplate(j.references[c.field()]):
		return true
	}
	// One variable often sets the version in a label or a bootstrap command too.
	return slices.ContainsFunc(j.targets, func(t target) bool {
		isGroup := isTemplate(id) || slices.ContainsFunc(j.targets, func(other target) bool { return other.id == id })
		repeatsTarget := isGroup && c.Path != namePath && hasWord(c.Before, t.word())
		return t.field == c.field() || repeatsTarget
	})
}

// word returns the text to search for. A version may be written without its v.
func (t target) word() string {
	if t.value == "" {
		return strings.TrimPrefix(t.current, "v")
	}
	return t.current
}

func (c change) String() string {
	return fmt.Sprintf("%s of %s %s", c.Path, c.object.GetKind(), c.object.GetName())
}

// isBase reports whether a file is meant for several clusters, although this checkout may show only one of them: a kustomization
// elsewhere includes it, and its path does not name the cluster.
func (j *job) isBase(file string) bool {
	if hasWord(file, j.wc.Spec.Cluster.Name) {
		return false
	}
	for _, k := range j.scope.baseline.Files {
		if !isKustomization(k) || within(file, path.Dir(k)) {
			continue
		}
		for _, l := range j.linesWith(k, "../") {
			for _, up := range parentPath.FindAllString(l.code(), -1) {
				if within(file, path.Join(path.Dir(k), up)) {
					return true
				}
			}
		}
	}
	return false
}

var parentPath = regexp.MustCompile(`\.\./[^\s,\]}"']*`)

func isKustomization(file string) bool {
	return slices.Contains([]string{"kustomization.yaml", "kustomization.yml", "Kustomization"}, path.Base(file))
}

// linesHaving returns the lines with some text, in the files that the scope reads.
func (j *job) linesHaving(text string) (all []line) {
	for _, file := range j.scope.baseline.Files {
		all = append(all, j.linesWith(file, text)...)
	}
	return all
}
