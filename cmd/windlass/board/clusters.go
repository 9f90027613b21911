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
)

// pageSize is the number of rows in a page of a table.
const pageSize = 50

// Values of the parameters rollout and patch besides names and patch levels.
const (
	noRollout                = "none"
	nearEndOfLife patchLevel = "near-end-of-life"
	onSchedule    patchLevel = "on-schedule"
	overdue       patchLevel = "overdue"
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
}

type clusterTable struct {
	Columns []heading
	Rows    []*cluster
}

// heading is a column header. Link is empty if the table cannot be sorted. Sorted is a value of aria-sort, or empty.
type heading struct{ Label, Link, Sorted string }

// column is a column by which clusters can be sorted.
type column struct {
	key, label string
	compare    func(a, b *cluster) int
}

var columns = []column{
	{"name", "Cluster", func(a, b *cluster) int { return cmp.Compare(a.Path, b.Path) }},
	{"state", "State", func(a, b *cluster) int { return a.State.rank() - b.State.rank() }},
	{"version", "Version", func(a, b *cluster) int { return b.age - a.age }},
	{"lag", "Patch lag", func(a, b *cluster) int { return cmp.Compare(b.Lag, a.Lag) }},
	{"machines", "Machines", func(a, b *cluster) int { return a.Machines() - b.Machines() }},
	{"rollout", "Rollout", func(a, b *cluster) int {
		return cmp.Or(cmp.Compare(rolloutName(a), rolloutName(b)), a.Report.Position-b.Report.Position)
	}},
	{"progress", "Progress", func(a, b *cluster) int {
		return cmp.Or(a.Progress, stateUpToDate).rank() - cmp.Or(b.Progress, stateUpToDate).rank()
	}},
}

func rolloutName(c *cluster) string {
	if c.Rollout == nil {
		return ""
	}
	return c.Rollout.Name
}

func (b *board) clustersPage(r *http.Request, s *hubView) (string, any, error) {
	q := r.URL.Query()
	rows, err := s.selectClusters(q)
	if err != nil {
		return "", nil, err
	}
	page := clusters{Search: q.Get("search"), Label: q.Get("label"), Fields: s.filterFields(q), Kept: map[string]string{}}
	if page.Table.Columns, err = sortClusters(rows, q); err != nil {
		return "", nil, err
	}
	for _, name := range []string{"wave", "sort", "order"} {
		if value := q.Get(name); value != "" {
			page.Kept[name] = value
		}
	}
	page.Filtered = link("", q, "sort", "", "order", "", "page", "") != ""
	page.Table.Rows, page.Pager, err = paged(r, rows, pageSize)
	return "Clusters", page, err
}

// selectClusters returns the clusters that match all parameters.
func (s *hubView) selectClusters(q url.Values) ([]*cluster, error) {
	wanted, stateErr := oneOf(q, "state", fleetStates)
	progress, progressErr := oneOf(q, "progress", progressStates)
	patch, patchErr := oneOf(q, "patch", []patchLevel{upToDate, behind, nearEndOfLife, patchUnknown, onSchedule, overdue})
	_, healthErr := oneOf(q, "health", []health{healthy, unhealthy, healthUnknown})
	selector, labelErr := labels.Parse(q.Get("label"))
	if labelErr != nil {
		labelErr = badParameter("label", q.Get("label"), "a label selector such as region=eu,tier!=test")
	}
	all, rolloutErr := s.clustersOfRollout(q.Get("rollout"))
	if err := cmp.Or(stateErr, progressErr, patchErr, healthErr, labelErr, rolloutErr); err != nil {
		return nil, err
	}
	is := func(name, value string) bool { return cmp.Or(q.Get(name), value) == value }
	words := strings.Fields(strings.ToLower(q.Get("search")))
	return slices.DeleteFunc(all, func(c *cluster) bool {
		endsSoon := patch == nearEndOfLife && c.NearEndOfLife
		return slices.Contains([]bool{
			wanted == "" || c.State == wanted,
			progress == "" || c.Progress == progress,
			patch == "" || c.Patch == patch || c.Schedule == patch || endsSoon,
			is("health", string(c.Health)),
			is("version", c.Release.Version),
			is("wave", c.Report.Wave),
			is("management-cluster", c.Report.ManagementCluster) || is("management-cluster", c.Namespace+"/"+c.Report.ManagementCluster),
			selector.Matches(labels.Set(c.labels())),
			c.matches(words),
		}, false)
	}), nil
}

// matches reports whether each word is part of the path, the version, the image or the value of a label.
func (c *cluster) matches(words []string) bool {
	if len(words) == 0 {
		return true
	}
	text := strings.ToLower(strings.Join(slices.AppendSeq([]string{c.Path, c.Release.Version, c.Image.Image}, maps.Values(c.labels())), " "))
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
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
	_, ro, err := s.rollout(namespace, name)
	if err != nil {
		return nil, err
	}
	return s.fleet().in(ro), nil
}

// sortClusters sorts by the parameters sort and order, by default the most urgent first, and returns the headings.
func sortClusters(rows []*cluster, q url.Values) (headings []heading, err error) {
	keys := make([]string, len(columns))
	for i, c := range columns {
		keys[i] = c.key
	}
	by, err := oneOf(q, "sort", keys)
	order, orderErr := oneOf(q, "order", []string{"ascending", "descending"})
	for _, c := range columns {
		h := heading{Label: c.label, Link: link("/clusters", q, "sort", c.key, "order", "", "page", "")}
		if c.key == cmp.Or(by, "state") {
			sign := -1
			if h.Sorted = cmp.Or(order, "ascending"); h.Sorted == "ascending" {
				sign, h.Link = 1, link("/clusters", q, "sort", c.key, "order", "descending", "page", "")
			}
			slices.SortStableFunc(rows, func(a, b *cluster) int { return sign * c.compare(a, b) })
		}
		headings = append(headings, h)
	}
	return headings, cmp.Or(err, orderErr)
}

// plainTable is a table that cannot be sorted.
func plainTable(rows []*cluster) clusterTable {
	t := clusterTable{Rows: rows}
	for _, c := range columns {
		t.Columns = append(t.Columns, heading{Label: c.label})
	}
	return t
}

func (s *hubView) filterFields(q url.Values) []field {
	ofStates := func(list []state) (options []option) {
		for _, one := range list {
			options = append(options, option{Value: string(one), Label: one.Label()})
		}
		return options
	}
	var versions, members, rollouts []option
	for _, v := range s.fleet().versions {
		versions = append(versions, option{Value: v, Label: v})
	}
	for _, mc := range s.report.ManagementClusters {
		members = append(members, option{Value: s.Qualify(mc.Namespace, mc.Name), Label: s.Qualify(mc.Namespace, mc.Name)})
	}
	for _, ro := range s.report.Rollouts {
		rollouts = append(rollouts, option{Value: ro.Namespace + "/" + ro.Name, Label: s.Qualify(ro.Namespace, ro.Name)})
	}
	filter := func(name, label string, options []option) field {
		return newField(name, label, q.Get(name), append([]option{{Label: "All"}}, first(options, maxOptions).List...))
	}
	return []field{
		filter("state", "State", ofStates(fleetStates)),
		filter("patch", "Patch level", []option{
			{Value: string(upToDate), Label: "Up to date"},
			{Value: string(behind), Label: "Behind"},
			{Value: string(onSchedule), Label: "On schedule"},
			{Value: string(overdue), Label: "Overdue"},
			{Value: string(nearEndOfLife), Label: "Near end of life"},
			{Value: string(patchUnknown), Label: "Unknown"},
		}),
		filter("health", "Health", []option{{Value: string(healthy), Label: "Healthy"}, {Value: string(unhealthy), Label: "Unhealthy"}, {Value: string(healthUnknown), Label: "Unknown"}}),
		filter("version", "Version", versions),
		filter("management-cluster", "Management cluster", members),
		filter("rollout", "Rollout", append([]option{{Value: noRollout, Label: "None"}}, rollouts...)),
		filter("progress", "Progress", ofStates(progressStates)),
	}
}
