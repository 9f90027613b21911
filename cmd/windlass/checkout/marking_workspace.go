// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// workspace has the files of a checkout, and the scopes that render them.
type workspace struct {
	checkout *Checkout
	// scopes has one for each cluster to mark. Several clusters can have the same.
	scopes []*scope
	splits []splitSource
	// readers lists the scopes that read each file.
	readers map[string][]*scope
	// suspects lists the readers of some edited files, without those that are known to stay as they are.
	suspects map[digest][]*scope
	lines    map[string][]line
	parsed   map[string][]*yaml.Node
}

func newWorkspace(checkout *Checkout, clusters []clusterToMark, maySplit bool) *workspace {
	w := &workspace{
		checkout: checkout, scopes: make([]*scope, len(clusters)), readers: map[string][]*scope{}, suspects: map[digest][]*scope{},
		lines: map[string][]line{}, parsed: map[string][]*yaml.Node{},
	}
	for _, group := range groupBySource(clusters) {
		whole := newScope(checkout, group.source, group.names[0])
		all, parts := []*scope{whole}, map[string]*scope{}
		if maySplit {
			if s, isValid := splitOf(whole, group.names); isValid {
				w.splits = append(w.splits, s)
				parts = s.scopes
				all = slices.SortedFunc(maps.Values(parts), func(a, b *scope) int { return cmp.Compare(a.cluster, b.cluster) })
			}
		}
		for i, index := range group.indexes {
			w.scopes[index] = cmp.Or(parts[group.names[i]], whole)
		}
		for _, s := range all {
			for _, file := range s.baseline.Files {
				w.readers[file] = append(w.readers[file], s)
			}
		}
	}
	return w
}

// sourceGroup is a Source of one management cluster, with the names and the positions of the clusters that have it.
type sourceGroup struct {
	source  Source
	names   []string
	indexes []int
}

func groupBySource(clusters []clusterToMark) (all []*sourceGroup) {
	type key struct{ managementCluster, source string }
	byKey := map[key]*sourceGroup{}
	for i, c := range clusters {
		source, _ := json.Marshal(c.Source) // Its rendering reports the same error.
		k := key{c.Inventory.Spec.ManagementCluster, string(source)}
		group := byKey[k]
		if group == nil {
			group = &sourceGroup{source: c.Source}
			group.source.Known = nil
			byKey[k] = group
			all = append(all, group)
		}
		for _, o := range c.Source.Known {
			if !slices.Contains(group.source.Known, o) {
				group.source.Known = append(group.source.Known, o)
			}
		}
		group.names = append(group.names, c.Inventory.Spec.Cluster.Name)
		group.indexes = append(group.indexes, i)
	}
	return all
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

func (w *workspace) linesWith(path, text string) (all []line) {
	if !bytes.Contains(w.read(path), []byte(text)) {
		return nil
	}
	for _, l := range w.linesOf(path) {
		if strings.Contains(l.text, text) {
			all = append(all, l)
		}
	}
	return all
}
