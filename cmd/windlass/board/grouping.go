// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/version"
)

// Values of the parameter group. The default is the management cluster.
const (
	groupByMember = "management-cluster"
	groupByWave   = "wave"
	groupByLabel  = "label:"
)

// maxOptions limits the entries of a select element. A URL can name any other value.
const maxOptions = 100

// groups divides the fleet according to the query parameter "group".
func (s *hubView) groups(by string) ([]group, error) {
	key, isLabel := strings.CutPrefix(by, groupByLabel)
	switch {
	case by == "", by == groupByMember:
		return groupBy(s.fleet().clusters, s.memberGroup), nil
	case by == groupByWave:
		return s.waveGroups(), nil
	case isLabel && key != "":
		return groupBy(s.fleet().clusters, func(c *cluster) (string, []string) {
			if value, found := c.Object.Labels[key]; found {
				return cmp.Or(value, `""`), []string{"label", key + "=" + value}
			}
			return "Without this label", []string{"label", "!" + key}
		}), nil
	}
	return nil, badParameter("group", by, "management-cluster, wave, or a label such as label:region")
}

func (s *hubView) memberGroup(c *cluster) (name string, query []string) {
	name = s.Qualify(c.Namespace, c.Report.ManagementCluster)
	return name, []string{"management-cluster", name}
}

// groupBy returns groups sorted by name. of returns the name of a cluster's group, and a parameter and value that select it.
func groupBy(clusters []*cluster, of func(*cluster) (name string, query []string)) []group {
	byName := map[string]group{}
	for _, c := range clusters {
		name, query := of(c)
		g, found := byName[name]
		if !found {
			g = group{name: name, query: url.Values{query[0]: query[1:]}}
		}
		g.clusters = append(g.clusters, c)
		byName[name] = g
	}
	return slices.SortedFunc(maps.Values(byName), func(a, b group) int { return compareNames(a.name, b.name) })
}

// compareNames sorts mgmt-2 before mgmt-10.
func compareNames(a, b string) int {
	const digits = "0123456789"
	return cmp.Or(cmp.Compare(strings.TrimRight(a, digits), strings.TrimRight(b, digits)), cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
}

// waveGroups returns the waves of all rollouts in order, and then the clusters that are in none.
func (s *hubView) waveGroups() (groups []group) {
	byRollout := map[*show.Rollout][]*cluster{}
	for _, c := range s.fleet().clusters {
		byRollout[c.Rollout] = append(byRollout[c.Rollout], c)
	}
	for i := range s.report.Rollouts {
		ro := &s.report.Rollouts[i]
		for _, g := range wavesOf(ro, byRollout[ro]) {
			if len(s.report.Rollouts) > 1 {
				g.name = s.Qualify(ro.Namespace, ro.Name) + ": " + g.name
			}
			groups = append(groups, g)
		}
	}
	if others := byRollout[nil]; len(others) > 0 {
		groups = append(groups, group{"In no rollout", url.Values{"rollout": {noRollout}}, others})
	}
	return groups
}

// wavesOf divides clusters of a rollout by wave. Empty waves are omitted.
func wavesOf(ro *show.Rollout, clusters []*cluster) (groups []group) {
	byWave := map[string][]*cluster{}
	for _, c := range clusters {
		byWave[c.Report.Wave] = append(byWave[c.Report.Wave], c)
	}
	for _, w := range ro.Waves {
		g := group{w.Name, url.Values{"rollout": {ro.Namespace + "/" + ro.Name}, "wave": {w.Name}}, byWave[w.Name]}
		if !slices.ContainsFunc(g.clusters, func(c *cluster) bool { return c.Stage() != status.StageIneligible }) {
			g.name = stageLabel(status.StageIneligible)
		}
		if len(g.clusters) > 0 {
			groups = append(groups, g)
		}
	}
	return groups
}

// groupField offers the labels that most clusters have.
func (f *fleet) groupField(selected string, waves bool) field {
	counts := map[string]int{}
	for _, c := range f.clusters {
		for key := range c.Object.Labels {
			if key == fleetv1.DistributionLabel || !strings.HasPrefix(key, fleetv1.GroupVersion.Group+"/") { // the hub's other labels are identifiers
				counts[key]++
			}
		}
	}
	options := []option{{Label: "Management cluster"}}
	if waves {
		options = append(options, option{Value: groupByWave, Label: "Wave"})
	}
	keys := slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) })
	for _, key := range slices.Sorted(slices.Values(first(keys, maxOptions/2).List)) {
		options = append(options, option{Value: groupByLabel + key, Label: "Label " + clip(key, 40)})
	}
	return newField("group", "Group by", strings.TrimPrefix(selected, groupByMember), options)
}

// byVersion gives each minor version a hue, and its older patches lighter shades. A tile shows minor and patch.
func (f *fleet) byVersion() categorize {
	const hues, shades = 5, 4
	categories, hue, shade, minor := map[string]category{}, -1, 0, ""
	for i, v := range f.versions {
		if shade++; version.MinorOf(v) != minor {
			hue, shade, minor = hue+1, 0, version.MinorOf(v)
		}
		k := category{Class: fmt.Sprintf("v h%d p%d", hue%hues, min(shade, shades-1)), Label: v, parameter: "version", value: v, rank: i}
		_, rest, _ := strings.Cut(v, ".")
		if k.Text = rest[:len(rest)-len(strings.TrimLeft(rest, "0123456789."))]; k.Text == "" {
			k.Class, k.Text = "v unknown", "?"
		}
		categories[v] = k
	}
	return func(c *cluster) category { return categories[c.Version()] }
}
