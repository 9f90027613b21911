// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// maxNames is the limit of clusters.names.
const maxNames = 500

// group has clusters that one policy can upgrade, since their versions have the same form, and their node images are in the same place.
type group struct {
	provider capi.Provider
	clusters []*fleetv1.WorkloadCluster
	// suffix tells the groups of one provider apart. It is empty if the group has the whole distribution.
	suffix    string
	selection clusterSelection
	// extra means that byNeed has split it from another group.
	extra bool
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
		all[i].selection = clusterSelection{distribution: g.distribution(), ByName: slices.ContainsFunc(g.clusters, unlabeled)}
	}
	return all
}

// setsImages reports whether the draft for some clusters sets their node images. Without flags, scripts expect one policy that can
// be planned at once, so it does only if a variable would keep the old version.
func (r Request) setsImages(clusters []*fleetv1.WorkloadCluster) bool {
	return r.Follow || r.Target != "" || slices.ContainsFunc(clusters, findings.HasVersionInVariable)
}

// split returns the groups of a distribution.
func (r Request) split(distribution group) []group {
	if !r.setsImages(distribution.clusters) || slices.ContainsFunc(distribution.clusters, model.SupportsInPlace) {
		return distribution.withinLimit()
	}
	groups := distribution.bySource()
	// An entry of images would also apply to a future cluster of another provider, so it always needs a selector.
	needsSelector := findings.KubeletSource(distribution.clusters[0]) == findings.FromTemplate && len(findings.ImageTargetFor(distribution.clusters).Images) > 0
	if len(groups) == 1 && !needsSelector {
		groups = []group{distribution}
	}
	var all []group
	for _, g := range byNeed(groups) {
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

func largestFirst(a, b group) int { return cmp.Compare(len(b.clusters), len(a.clusters)) }
