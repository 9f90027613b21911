// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// scope is what a probe renders: a whole Source, or the part of it that one cluster needs.
type scope struct {
	checkout *Checkout
	source   Source
	// cluster is the name of the first cluster that it renders.
	cluster string
	// baseline is the result without edits, and failure why there is none.
	baseline Rendering
	failure  error
	graph    graph
	// trials saves its clusters from rendering the same edit again.
	trials map[digest]trialResult
}

type trialResult struct {
	changes []change
	err     error
}

func newScope(checkout *Checkout, source Source, cluster string) *scope {
	s := &scope{checkout: checkout, source: source, cluster: cluster, trials: map[digest]trialResult{}}
	s.baseline, s.failure = checkout.Render(source, nil)
	s.graph = newGraph(s.baseline.Objects)
	return s
}

// digest identifies the names and the content of some files.
type digest [sha256.Size]byte

func digestOf(files map[string][]byte) digest {
	hash := sha256.New()
	for _, path := range slices.Sorted(maps.Keys(files)) {
		hash.Write(fmt.Appendf(nil, "%q%x", path, sha256.Sum256(files[path])))
	}
	return digest(hash.Sum(nil))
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

// changes renders the scope with other files, and compares that with its baseline. The result must not be modified.
func (s *scope) changes(files map[string][]byte) ([]change, error) {
	key := digestOf(files)
	result, found := s.trials[key]
	if !found {
		result.changes, result.err = s.compare(files)
		s.trials[key] = result
	}
	return result.changes, result.err
}

func (s *scope) compare(files map[string][]byte) ([]change, error) {
	after, err := s.checkout.Render(s.source, files)
	if err != nil {
		return nil, err
	}
	diff := compare(s.baseline, after)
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

// renders reports whether an object is in the baseline.
func (s *scope) renders(id ObjectID) bool {
	return slices.ContainsFunc(s.graph.byName[id.Name], func(o Object) bool { return o.ID() == id })
}

func (s *scope) name() string { return cmp.Or(s.source.Name, s.source.Path) }

// namespaceOf returns the namespace in which a Cluster is rendered. That differs from the real one if it comes from a variable of a
// Secret, which is not read.
func (s *scope) namespaceOf(cluster fleetv1.ObjectRef) string {
	named := slices.DeleteFunc(slices.Clone(s.graph.byName[cluster.Name]), func(o Object) bool { return !isCluster(o) })
	if len(s.baseline.Missing) > 0 && len(named) == 1 {
		return cmp.Or(named[0].GetNamespace(), cluster.Namespace)
	}
	return cluster.Namespace
}
