// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"net/url"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// Limits of a map, which keep a page legible and below 300 KB.
const (
	maxTiles     = 1200
	maxMapBytes  = 190 << 10
	maxGroups    = 120
	maxLegend    = 14
	maxLabelled  = 30
	maxGroupName = 80
)

// tileMap draws clusters as tiles.
type tileMap struct {
	Groups []tileGroup
	Legend truncatedList[share]
	// Unit is the number of clusters that a tile stands for, rounded up so that a single failure stays visible.
	Unit int
	// Labelled means that the tiles are few, and show the names of their clusters.
	Labelled bool
}

// tileGroup is the clusters with the same management cluster, wave or label.
type tileGroup struct {
	Name, Link string
	Clusters   int
	// Columns is the preferred width in tiles.
	Columns int
	Marks   []mark
}

// mark is a link that consists of one or more tiles.
type mark struct {
	category
	Link, Title string
	// Cluster is nil if the mark stands for several. Extra counts its tiles after the first.
	Cluster *cluster
	Extra   int
}

// Sentence is for a mark of one cluster. It is true today, so it does not explain a version, or the result in a rollout.
func (m mark) Sentence() string {
	hasEnded := m.parameter == "progress" && m.Cluster.Rollout.EndedAt != nil
	if hasEnded || m.value == string(status.StageUpgraded) || m.parameter == "version" {
		return ""
	}
	return m.Cluster.Sentence()
}

// category determines the color and label of a tile.
type category struct {
	// Class is for the style sheet. Text is written on the tile, unless the class has a symbol.
	Class, Label, Text string
	// parameter and value select its clusters in the table.
	parameter, value string
	rank             int
}

// share counts the clusters of one category.
type share struct {
	category
	Count int
	Link  string
}

// group holds clusters and the query that selects them in the table.
type group struct {
	name     string
	query    url.Values
	clusters []*cluster
}

// categorize returns the category of a cluster.
type categorize func(*cluster) category

func stateCategory(s status.State) category {
	return category{Class: "is-" + string(s), Label: s.Label(), parameter: "state", value: string(s), rank: urgency(s)}
}

func stageCategory(s status.Stage) category {
	return category{Class: "s-" + string(s), Label: stageLabel(s), parameter: "progress", value: string(s), rank: -slices.Index(stageOrder, s)}
}

func byState(c *cluster) category { return stateCategory(c.State) }
func byStage(c *cluster) category { return stageCategory(c.Stage()) }

// sharesOf counts clusters by category.
func sharesOf(clusters []*cluster, of categorize, q url.Values) []share {
	counts := map[category]int{}
	for _, c := range clusters {
		counts[of(c)]++
	}
	shares := make([]share, 0, len(counts))
	for _, k := range slices.SortedFunc(maps.Keys(counts), func(a, b category) int { return a.rank - b.rank }) {
		shares = append(shares, share{k, counts[k], link("/clusters", q, k.parameter, k.value)})
	}
	return shares
}

// newTileMap draws a tile for each cluster, or aggregates them if they are too many. q selects all of them in the table.
func newTileMap(groups []group, of categorize, q url.Values) tileMap {
	var all []*cluster
	for _, g := range groups {
		all = append(all, g.clusters...)
	}
	m := tileMap{Legend: first(sharesOf(all, of, q), maxLegend), Unit: 1, Labelled: len(all) <= maxLabelled}
	if len(all) <= maxTiles && m.drawEach(groups, of) <= maxMapBytes {
		return m
	}
	for i := 0; m.Unit == 1 || len(all) > m.Unit*maxTiles; i++ {
		m.Unit = []int{2, 5, 10}[i%3] * int(math.Pow10(i/3))
	}
	for keep := maxGroups; m.drawAggregated(merge(groups, keep, q), of) > maxMapBytes && keep > 1; {
		keep = keep * 3 / 4
	}
	return m
}

// drawEach draws a tile for each cluster, and returns the approximate size in bytes.
func (m *tileMap) drawEach(groups []group, of categorize) (size int) {
	for _, g := range groups {
		var marks []mark
		for _, c := range g.clusters {
			k := of(c)
			marks = append(marks, mark{category: k, Link: clusterLink(c.Namespace, c.Name), Title: c.Name + ": " + k.Label, Cluster: c})
		}
		size += m.add(g, marks)
	}
	return size
}

// drawAggregated draws a mark for each category of each group, and returns the approximate size in bytes.
func (m *tileMap) drawAggregated(groups []group, of categorize) (size int) {
	m.Groups = nil
	for _, g := range groups {
		var marks []mark
		for _, s := range sharesOf(g.clusters, of, g.query) {
			title := fmt.Sprintf("%s, %s: %s", clip(g.name, maxGroupName), term.Plural(s.Count, "cluster"), s.Label)
			marks = append(marks, mark{category: s.category, Link: s.Link, Title: title, Extra: (s.Count - 1) / m.Unit})
		}
		size += m.add(g, marks)
	}
	return size
}

func (m *tileMap) add(g group, marks []mark) (size int) {
	const groupMarkup, markMarkup, tileMarkup, aspect = 160, 45, len("<i></i>"), 2.4
	drawn, tiles := tileGroup{Name: clip(g.name, maxGroupName), Link: link("/clusters", g.query), Clusters: len(g.clusters), Marks: marks}, 0
	for _, k := range marks {
		size, tiles = size+markMarkup+len(k.Class)+len(k.Link)+len(k.Title)+2*len(k.Text)+k.Extra*tileMarkup, tiles+1+k.Extra
	}
	drawn.Columns = min(tiles, int(math.Round(math.Sqrt(aspect*float64(tiles)))))
	m.Groups = append(m.Groups, drawn)
	return size + groupMarkup + len(drawn.Name) + len(drawn.Link)
}

// merge keeps the groups with the most urgent clusters, in their order, and merges the others into one.
func merge(groups []group, keep int, q url.Values) (kept []group) {
	if len(groups) <= keep+1 {
		return groups
	}
	worst, order := make([]int, len(groups)), make([]int, len(groups))
	for i, g := range groups {
		order[i] = i
		worst[i] = urgency(slices.MinFunc(g.clusters, byUrgency).State)
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(worst[a], worst[b]) })
	for _, i := range slices.Sorted(slices.Values(order[:keep])) {
		kept = append(kept, groups[i])
	}
	others := group{name: term.Plural(len(groups)-keep, "other group"), query: q}
	for _, i := range order[keep:] {
		others.clusters = append(others.clusters, groups[i].clusters...)
	}
	return append(kept, others)
}
