// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

var alphanumeric = regexp.MustCompile(`[a-z0-9]+`)

// awaitsOwnImage reports whether the version of a cluster selects an image that its users build, and no value shows that it exists.
func awaitsOwnImage(wc *fleetv1.WorkloadCluster) bool {
	isPrivate := findings.AnySource(wc, func(s *fleetv1.KubeletSource) bool { return s.PrivateLookup })
	return isPrivate && !hasFixedKubelet(wc) && len(findings.ImageTargetFor([]*fleetv1.WorkloadCluster{wc}).Values) == 0
}

// need is equal for clusters with the same label that one policy can upgrade. It is empty if the label shows all that they need.
func need(wc *fleetv1.WorkloadCluster) string {
	switch fields, variables := findings.InferredFields(wc), fieldsOf(wc, findings.ReleaseVariables(wc)); {
	case findings.KubeletSource(wc) == findings.FromUnknown && hasFixedKubelet(wc):
		return "unpatched"
	case fields != "":
		return "fields " + fields
	case awaitsOwnImage(wc):
		return "own image " + wc.Labels[fleetv1.InfrastructureLabel]
	case variables != "":
		return "set " + variables
	}
	return ""
}

// byNeed splits groups by what their labels do not show. The first part of each keeps its name, and the other parts come last.
func byNeed(groups []group) []group {
	var all, extra []group
	for _, g := range groups {
		parts := g.partsByNeed()
		all = append(all, parts[0])
		extra = append(extra, parts[1:]...)
	}
	for _, part := range extra {
		name := "-" + cmp.Or(alphanumeric.FindString(part.infrastructure()), "other")
		part.suffix = name
		for i := 2; slices.ContainsFunc(all, func(g group) bool { return g.suffix == part.suffix }); i++ {
			part.suffix = name + strconv.Itoa(i)
		}
		part.extra = true
		all = append(all, part)
	}
	return all
}

func (g group) infrastructure() string { return g.clusters[0].Labels[fleetv1.InfrastructureLabel] }

func (g group) partsByNeed() (parts []group) {
	groups := groupBy(g.clusters, need)
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		part := g
		part.clusters = groups[key]
		parts = append(parts, part)
	}
	if len(parts) > 1 {
		separate(parts)
	}
	providers := groupBy(g.clusters, func(wc *fleetv1.WorkloadCluster) string { return wc.Labels[fleetv1.InfrastructureLabel] })
	for i, part := range parts {
		if findings.KubeletSource(part.clusters[0]) != findings.FromUnknown || len(findings.ImageTargetFor(part.clusters).Images) == 0 {
			continue
		}
		s := part.selection
		if len(providers[part.infrastructure()]) == len(part.clusters) {
			s = g.selection // The provider tells it from the other parts.
		}
		parts[i].selection = part.withoutClass(s.withLabel(fleetv1.KubeletSourceLabel, findings.FromUnknown), part.infrastructure())
	}
	return parts
}
