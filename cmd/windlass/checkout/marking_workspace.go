// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// edit replaces length bytes at an offset of a file as it is in the checkout. Only probes replace anything; the result is insertions.
type edit struct {
	path           string
	offset, length int
	text           string
}

// rank orders the edits at one offset.
func (e edit) rank() int {
	if strings.Contains(e.text, "\n") {
		return 1
	}
	return 0
}

// workspace renders a checkout with edits.
type workspace struct {
	checkout *Checkout
	dir      string
	clusters []clusterToMark
	// baselines has the unedited result of each cluster's Source, and failures why there is none.
	baselines []Rendering
	failures  []error
	// sameSource has, for each cluster, the first one with an equal Source.
	sameSource []int
	lines      map[string][]line
	// trials saves the clusters of one Source from rendering the same candidate line again.
	trials map[trialKey]trialResult
}

type trialKey struct {
	source int
	files  [sha256.Size]byte
}

type trialResult struct {
	changes []change
	err     error
}

func newWorkspace(checkout *Checkout, dir string, clusters []clusterToMark) *workspace {
	w := &workspace{checkout: checkout, dir: dir, clusters: clusters, lines: map[string][]line{}, trials: map[trialKey]trialResult{}}
	for _, c := range clusters {
		w.sameSource = append(w.sameSource, slices.IndexFunc(clusters, func(other clusterToMark) bool { return reflect.DeepEqual(c.Source, other.Source) }))
		result, err := checkout.Render(c.Source, nil)
		w.baselines = append(w.baselines, result)
		w.failures = append(w.failures, err)
	}
	return w
}

// read returns nothing for a file that cannot be read. It then has no candidates, and the proof fails if it matters.
func (w *workspace) read(path string) []byte {
	data, _ := w.checkout.ReadFile(path)
	return data
}

func (w *workspace) linesOf(path string) []line {
	if _, found := w.lines[path]; !found {
		w.lines[path] = splitLines(path, string(w.read(path)))
	}
	return w.lines[path]
}

// apply returns the content of the edited files. Equal edits count once, and a marker goes before the lines that are
// added below it.
func (w *workspace) apply(edits []edit) map[string][]byte {
	byPath := map[string][]edit{}
	for _, e := range edits {
		if !slices.Contains(byPath[e.path], e) {
			byPath[e.path] = append(byPath[e.path], e)
		}
	}
	files := map[string][]byte{}
	for path, own := range byPath {
		slices.SortStableFunc(own, func(a, b edit) int { return cmp.Or(cmp.Compare(a.offset, b.offset), cmp.Compare(a.rank(), b.rank())) })
		original, copied := w.read(path), 0
		var data []byte
		for _, e := range own {
			data = append(data, original[copied:e.offset]...)
			data = append(data, e.text...)
			copied = e.offset + e.length
		}
		files[path] = append(data, original[copied:]...)
	}
	return files
}

// change is one field of a rendered object that differs from the baseline.
type change struct {
	// object is the one in the baseline, unless it is new.
	object Object
	Field
}

// wholeObject is the path of a change that adds or removes an object.
const wholeObject = "the object"

// field identifies a field of an object in the baseline.
type field struct {
	id   ObjectID
	path string
}

func (c change) field() field { return field{c.object.ID(), c.Path} }

// changes renders the Source of a cluster with other files, and compares that with its baseline.
// The result must not be modified.
func (w *workspace) changes(cluster int, files map[string][]byte) ([]change, error) {
	hash := sha256.New()
	for _, path := range slices.Sorted(maps.Keys(files)) {
		hash.Write(fmt.Appendf(nil, "%q%x", path, sha256.Sum256(files[path])))
	}
	key := trialKey{w.sameSource[cluster], [sha256.Size]byte(hash.Sum(nil))}
	result, found := w.trials[key]
	if !found {
		result.changes, result.err = w.compare(cluster, files)
		w.trials[key] = result
	}
	return result.changes, result.err
}

func (w *workspace) compare(cluster int, files map[string][]byte) ([]change, error) {
	after, err := w.checkout.Render(w.clusters[cluster].Source, files)
	if err != nil {
		return nil, err
	}
	diff := compare(w.baselines[cluster], after)
	if len(diff.Failures) > 0 {
		return nil, diff.Failures[0]
	}
	var all []change
	for _, o := range slices.Concat(diff.Removed, diff.Added) {
		all = append(all, change{o, Field{Path: wholeObject}})
	}
	for _, c := range diff.Changed {
		for _, f := range c.Fields {
			all = append(all, change{c.Before, f})
		}
	}
	return all, nil
}
