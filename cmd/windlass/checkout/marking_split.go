// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// A cluster needs about ten probes. If one Kustomization applies 100 clusters, those would be 1,000 builds of the whole fleet. So such a
// Source is split into one scope for each cluster, which omits the files that are named after the others.
//
// Names can mislead, and a kustomization can copy a value from one cluster to another. A split is therefore used only if its scopes
// together give the same objects as the whole Source: first without edits, and in the end with the trial release in every cluster.

// splitSource is a Source with a scope for each of its clusters, by their names.
type splitSource struct {
	whole  *scope
	scopes map[string]*scope
}

// namings find the clusters that a file or a directory is named after. The first one that gives a valid split is used.
var namings = []func(entry string, clusters []string) []string{namedInFull, namedInPart}

// namedInFull finds the cluster eu-1 for values-eu-1.yaml.
func namedInFull(entry string, clusters []string) (all []string) {
	for _, cluster := range clusters {
		if hasWord(entry, cluster) {
			all = append(all, cluster)
		}
	}
	return all
}

// namedInPart finds the cluster prod-eu-1 for the directory eu-1.
func namedInPart(entry string, clusters []string) (all []string) {
	for _, cluster := range clusters {
		if hasWord(cluster, strings.TrimSuffix(path.Base(entry), path.Ext(entry))) {
			all = append(all, cluster)
		}
	}
	return all
}

// splitOf returns false if the whole Source has to be rendered for each probe. wanted are the names of the clusters to mark.
func splitOf(whole *scope, wanted []string) (splitSource, bool) {
	clusters := slices.Compact(slices.Sorted(slices.Values(slices.Concat(wanted, clustersOf(whole.baseline)))))
	if len(clusters) < 2 || whole.failure != nil {
		return splitSource{}, false
	}
	for i, naming := range namings {
		known := map[string][]string{}
		f := focus{owners: func(entry string) []string {
			owners, found := known[entry]
			if !found {
				owners = naming(entry, clusters)
				known[entry] = owners
			}
			return owners
		}}
		f.id = fmt.Sprintf("%d %x ", i, sha256.Sum256([]byte(strings.Join(clusters, " "))))
		if s := (splitSource{whole, map[string]*scope{}}); s.addScopes(clusters, f) && s.agrees(nil) {
			return s, true
		}
	}
	return splitSource{}, false
}

func clustersOf(r Rendering) (names []string) {
	for _, o := range r.Objects {
		if isCluster(o) {
			names = append(names, o.GetName())
		}
	}
	return names
}

// addScopes fails if a scope lacks an object of its cluster, or if the scopes overlap so much that they would save no time.
func (s splitSource) addScopes(clusters []string, common focus) bool {
	needed := ownedObjects(s.whole.graph)
	spare := 2 * len(clustersOf(s.whole.baseline))
	for _, name := range clusters {
		source := s.whole.source
		source.focus = focus{id: common.id + name, cluster: name, owners: common.owners}
		source.Known = slices.DeleteFunc(slices.Clone(source.Known), func(o *unstructured.Unstructured) bool { return source.focus.hides(o.GetName()) })
		own := newScope(s.whole.checkout, source, name)
		spare -= len(clustersOf(own.baseline))
		if own.failure != nil || spare < 0 || ownedObjects(own.graph)[name] != needed[name] {
			return false
		}
		s.scopes[name] = own
	}
	return true
}

// ownedObjects counts the objects of each cluster, by its name.
func ownedObjects(g graph) map[string]int {
	count := map[string]int{}
	for _, owners := range g.owners {
		for _, owner := range owners {
			count[owner.Name]++
		}
	}
	return count
}

// agrees reports whether, with some edited files, the scopes have each object of the whole Source, and no other.
func (s splitSource) agrees(files map[string][]byte) bool {
	type key struct {
		ObjectID
		source string
	}
	checkout := s.whole.checkout
	whole, err := checkout.Render(s.whole.source, files)
	expected := map[key]Object{}
	for _, o := range whole.Objects {
		expected[key{o.ID(), o.Source}] = o
	}
	missing := maps.Clone(expected)
	for _, own := range s.scopes {
		part, partErr := checkout.Render(own.source, own.needed(files))
		if err != nil || partErr != nil {
			return false
		}
		for _, o := range part.Objects {
			k := key{o.ID(), o.Source}
			if !reflect.DeepEqual(o.Unstructured, expected[k].Unstructured) {
				return false
			}
			delete(missing, k)
		}
	}
	return len(missing) == 0
}

// needed returns those of some files that the scope reads, or that are new.
func (s *scope) needed(files map[string][]byte) map[string][]byte {
	own := map[string][]byte{}
	for name, data := range files {
		_, isRead := slices.BinarySearch(s.baseline.Files, name)
		if _, isOld := s.checkout.files[name]; isRead || !isOld {
			own[name] = data
		}
	}
	return own
}
