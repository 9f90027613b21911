// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// maxNames is the limit of clusters.names.
const maxNames = 500

// group has clusters that one policy can upgrade, since their versions have the same form, and their node images are in the same variables.
type group struct {
	provider capi.Provider
	clusters []*fleetv1.WorkloadCluster
	// suffix tells the groups of one provider apart. It is empty if there is only one.
	suffix    string
	selection selection
}

func (g group) distribution() string { return strings.ToLower(g.provider.Name) }

// byDistribution groups the clusters whose control plane is known, by name.
func byDistribution(clusters []*fleetv1.WorkloadCluster) []group {
	groups := map[string]group{}
	for _, wc := range clusters {
		if cp := wc.Status.ControlPlane; cp != nil {
			p := capi.ProviderOf(cp.Kind)
			groups[p.Name] = group{provider: p, clusters: append(groups[p.Name].clusters, wc)}
		}
	}
	all := slices.SortedFunc(maps.Values(groups), func(a, b group) int { return cmp.Compare(a.distribution(), b.distribution()) })
	if len(all) == 1 {
		return all
	}
	for i, g := range all {
		// An inventory may predate the label.
		unlabeled := func(wc *fleetv1.WorkloadCluster) bool {
			return wc.Labels[fleetv1.DistributionLabel] != g.distribution()
		}
		all[i].selection = selection{distribution: g.distribution(), ByName: slices.ContainsFunc(g.clusters, unlabeled)}
	}
	return all
}

// split returns the groups of a distribution. The first one also selects future clusters, if a label allows that.
func (r Request) split(distribution group) []group {
	groups := distribution.byVariables()
	setsVariables := slices.ContainsFunc(groups, func(g group) bool { return len(draftVariables(g.clusters).Derived) > 0 })
	// Without flags, scripts expect one policy, so it is not split into equal ones.
	worthSplitting := r.Follow || r.Target != "" || setsVariables
	if len(groups) == 1 || !worthSplitting || slices.ContainsFunc(distribution.clusters, observe.SupportsInPlace) {
		return distribution.withinLimit()
	}
	separate(groups)
	var all []group
	for _, g := range groups {
		all = append(all, g.withinLimit()...)
	}
	return all
}

// withinLimit splits a group that has too many names for one policy.
func (g group) withinLimit() (all []group) {
	if !g.selection.ByName {
		return []group{g}
	}
	for clusters := range slices.Chunk(g.clusters, maxNames) {
		part := g
		part.clusters = clusters
		if len(all) > 0 {
			part.suffix += "-part" + strconv.Itoa(len(all)+1)
		}
		all = append(all, part)
	}
	return all
}

// byVariables splits the clusters by their image variables, because a policy refuses a cluster that lacks one of its variables.
// The group without variables comes first, or else the largest.
func (g group) byVariables() (all []group) {
	groups := map[string][]*fleetv1.WorkloadCluster{}
	for _, wc := range g.clusters {
		fields := imageFields(wc)
		groups[fields] = append(groups[fields], wc)
	}
	used := map[string]int{}
	for _, fields := range slices.Sorted(maps.Keys(groups)) {
		suffix := "-" + cmp.Or(firstWord.FindString(strings.ToLower(fields)), "other")
		if used[suffix]++; used[suffix] > 1 {
			suffix += strconv.Itoa(used[suffix])
		}
		all = append(all, group{g.provider, groups[fields], suffix, g.selection})
	}
	if len(groups[""]) == 0 {
		slices.SortStableFunc(all, largestFirst)
	}
	return all
}

func largestFirst(a, b group) int { return cmp.Compare(len(b.clusters), len(a.clusters)) }

var firstWord = regexp.MustCompile(`[a-z]{1,15}`)

func imageFields(wc *fleetv1.WorkloadCluster) string {
	fields := map[string]bool{}
	for _, v := range images.Variables(wc) {
		fields[v.Field()] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(fields)), ",")
}
