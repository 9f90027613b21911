// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/windlass-dev/windlass/fleet/view/status"
)

// pageSize is the number of rows in a page of a table.
const pageSize = 50

// noRollout is a value of the parameter rollout.
const noRollout = "none"

// nearEndOfLife is a value of the parameter patch that no figure counts.
const nearEndOfLife = "near-end-of-life"

// patchFilters are the values of the parameter patch, and healthFilters those of health.
var (
	patchFilters = map[string][]status.Figure{
		"up-to-date": {status.FigureUpToDate}, "behind": {status.FigureBehind}, "unknown": {status.FigureReleaseUnknown},
		"overdue": {status.FigureOverdue}, "blocked": {status.FigureBlocked}, nearEndOfLife: nil,
	}
	healthFilters = map[string][]status.Figure{
		"healthy": {status.FigureHealthy}, "unhealthy": {status.FigureUnhealthy, status.FigureBroken}, "broken": {status.FigureBroken},
		"unknown": {status.FigureHealthUnknown},
	}
)

// clusters is the page with the table of clusters.
type clusters struct {
	Table         clusterTable
	Pager         pager
	Search, Label string
	Fields        []field
	// Kept are the parameters that the form has no control for.
	Kept     map[string]string
	Filtered bool
	// Deleted are the clusters that Search finds only in records.
	Deleted truncatedList[*cluster]
	Unread  unread
}

type clusterTable struct {
	Columns []heading
	Rows    []*cluster
}

// heading is a column header. Link is empty if the table cannot be sorted. Sorted is a value of aria-sort, or empty.
type heading struct{ Label, Link, Sorted string }

// columns are the headings of the table, each with its key in sortKeys. The last two have none, since they take a simulation for each cluster.
var columns = []struct{ key, label string }{
	{"name", "Cluster"}, {"state", "State"}, {"version", "Version"}, {"lag", "Lag"}, {"", "Next"}, {"", "Details"},
}

// sortKeys are the values of the parameter sort.
var sortKeys = map[string]func(a, b *cluster) int{
	"name":     func(a, b *cluster) int { return cmp.Compare(a.Name, b.Name) },
	"state":    byUrgency,
	"version":  func(a, b *cluster) int { return newestFirst(b.Version(), a.Version()) },
	"lag":      func(a, b *cluster) int { return cmp.Compare(a.Lag(), b.Lag()) },
	"progress": compareStages,
}

func byUrgency(a, b *cluster) int { return urgency(a.State) - urgency(b.State) }

// nextOf describes the next upgrade of a cluster for a table. A simulation has only the rollouts that it has recorded.
func (b *board) nextOf(c *cluster) string {
	if b.simulation != nil && c.Stage().IsPlanned() {
		return c.Rollout.Version
	}
	if b.simulation != nil || c.State == stateRemoved {
		return ""
	}
	if u := c.NextInList(); u != nil {
		return u.Brief(b.Now())
	}
	return ""
}

func (b *board) clustersPage(r *http.Request, s *hubView) (string, any, error) {
	q := r.URL.Query()
	page := clusters{Search: q.Get("search"), Label: q.Get("label"), Fields: s.filterFields(q), Kept: map[string]string{}}
	rows, err := s.selectClusters(q)
	if err != nil {
		return "Clusters", page, err
	}
	if page.Table.Columns, err = sortClusters(rows, q); err != nil {
		return "Clusters", page, err
	}
	for _, name := range []string{"wave", "figure", "sort", "order"} {
		if value := q.Get(name); value != "" {
			page.Kept[name] = value
		}
	}
	page.Filtered = link("", q, "sort", "", "order", "", "page", "") != ""
	if page.Search != "" {
		deleted, errs := b.deletedClusters(r.Context(), s, page.Search)
		page.Deleted, page.Unread = first(deleted, pageSize), errs
	}
	page.Table.Rows, page.Pager, err = paged(r, rows, pageSize)
	return "Clusters", page, err
}

// selectClusters returns the clusters that match all parameters.
func (s *hubView) selectClusters(q url.Values) ([]*cluster, error) {
	state, stateErr := oneOf(q, "state", status.States)
	reached, progressErr := oneOf(q, "progress", stageOrder)
	patch, patchErr := oneOf(q, "patch", slices.Sorted(maps.Keys(patchFilters)))
	health, healthErr := oneOf(q, "health", slices.Sorted(maps.Keys(healthFilters)))
	figure, figureErr := oneOf(q, "figure", slices.Sorted(maps.Keys(s.report.Totals)))
	selector, labelErr := labels.Parse(q.Get("label"))
	if labelErr != nil {
		labelErr = badParameter("label", q.Get("label"), "a label selector such as region=eu,tier!=test")
	}
	all, rolloutErr := s.clustersOfRollout(q.Get("rollout"))
	if err := cmp.Or(stateErr, progressErr, patchErr, healthErr, figureErr, labelErr, rolloutErr); err != nil {
		return nil, err
	}
	is := func(name, value string) bool { return cmp.Or(q.Get(name), value) == value }
	return slices.DeleteFunc(all, func(c *cluster) bool {
		counts := func(f status.Figure) bool { return c.State != stateRemoved && f.Counts(c.Cluster) }
		endsSoon := patch == nearEndOfLife && c.NearEndOfLife
		return slices.Contains([]bool{
			state == "" || c.State == state,
			reached == "" || c.Stage() == reached,
			patch == "" || slices.ContainsFunc(patchFilters[patch], counts) || endsSoon,
			health == "" || slices.ContainsFunc(healthFilters[health], counts),
			figure == "" || counts(figure),
			is("version", c.Version()),
			is("wave", c.Report.Wave),
			is("management-cluster", c.Report.ManagementCluster) || is("management-cluster", c.Namespace+"/"+c.Report.ManagementCluster),
			selector.Matches(labels.Set(c.Object.Labels)),
			c.matches(q.Get("search")),
		}, false)
	}), nil
}

// matches reports whether each word of a search is part of the path, the version, the image or the value of a label.
func (c *cluster) matches(search string) bool {
	return search == "" || hasWords(strings.Join(slices.AppendSeq([]string{c.Name, c.Version(), c.Image.Image}, maps.Values(c.Object.Labels)), " "), search)
}

func hasWords(text, search string) bool {
	text = strings.ToLower(text)
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(search)), func(word string) bool { return !strings.Contains(text, word) })
}

// clustersOfRollout returns a new list for a value of the parameter rollout.
func (s *hubView) clustersOfRollout(value string) ([]*cluster, error) {
	namespace, name, found := strings.Cut(value, "/")
	switch {
	case value == "", value == noRollout:
		return slices.DeleteFunc(slices.Clone(s.fleet().clusters), func(c *cluster) bool { return value != "" && c.Rollout != nil }), nil
	case !found:
		return nil, badParameter("rollout", value, "<namespace>/<name>, or none")
	}
	ro, err := s.rollout(namespace, name)
	if err != nil {
		return nil, err
	}
	return s.fleet().in(ro), nil
}

// sortClusters sorts by the parameters sort and order, by default the most urgent first, and returns the headings.
func sortClusters(rows []*cluster, q url.Values) (headings []heading, err error) {
	by, err := oneOf(q, "sort", slices.Sorted(maps.Keys(sortKeys)))
	order, orderErr := oneOf(q, "order", []string{"ascending", "descending"})
	if err = cmp.Or(err, orderErr); err != nil {
		return nil, err
	}
	by = cmp.Or(by, "state")
	if order == "" && by == "lag" { // The longest comes first.
		order = "descending"
	}
	order = cmp.Or(order, "ascending")
	sign, reverse := 1, "descending"
	if order == "descending" {
		sign, reverse = -1, "ascending"
	}
	slices.SortStableFunc(rows, func(a, b *cluster) int { return sign * sortKeys[by](a, b) })
	for _, c := range columns {
		h := heading{Label: c.label}
		switch c.key {
		case "":
		case by:
			h.Sorted = order
			h.Link = link("/clusters", q, "sort", c.key, "order", reverse, "page", "")
		default:
			h.Link = link("/clusters", q, "sort", c.key, "order", "", "page", "")
		}
		headings = append(headings, h)
	}
	return headings, nil
}

// plainTable is a table that cannot be sorted.
func plainTable(clusters []*cluster) clusterTable {
	t := clusterTable{Rows: clusters}
	for _, c := range columns {
		t.Columns = append(t.Columns, heading{Label: c.label})
	}
	return t
}

func (s *hubView) filterFields(q url.Values) []field {
	var members, rollouts []option
	for _, mc := range s.report.ManagementClusters {
		members = append(members, option{Value: s.Qualify(mc.Namespace, mc.Name), Label: s.Qualify(mc.Namespace, mc.Name)})
	}
	for _, ro := range s.report.Rollouts {
		rollouts = append(rollouts, option{Value: ro.Namespace + "/" + ro.Name, Label: s.Qualify(ro.Namespace, ro.Name)})
	}
	filter := func(name, label string, options []option) field {
		return newField(name, label, q.Get(name), withDefault("All", options))
	}
	return []field{
		filter("state", "State", optionsOf(status.States, status.State.Label)),
		filter("patch", "Patch level", []option{
			{Value: "up-to-date", Label: "Has the newest patch"},
			{Value: "behind", Label: "Lacks a patch"},
			{Value: "overdue", Label: "Overdue"},
			{Value: "blocked", Label: "Blocked"},
			{Value: nearEndOfLife, Label: "Near end of life"},
			{Value: "unknown", Label: "Unknown"},
		}),
		filter("health", "Health", []option{
			{Value: "healthy", Label: "Healthy"},
			{Value: "unhealthy", Label: "Unhealthy or broken"},
			{Value: "broken", Label: "Broken"},
			{Value: "unknown", Label: "Unknown"},
		}),
		filter("version", "Version", optionsOf(s.fleet().versions, verbatim)),
		filter("management-cluster", "Management cluster", members),
		filter("rollout", "Rollout", append([]option{{Value: noRollout, Label: "None"}}, rollouts...)),
		filter("progress", "Progress", optionsOf(stageOrder, stageLabel)),
	}
}
