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

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// bySource splits a distribution by where its clusters get their kubelet. A policy starts only when all its clusters have their
// values, so this keeps a missing image from delaying clusters that do not need it.
func (g group) bySource() []group {
	sources := groupBy(g.clusters, findings.KubeletSource)
	var own []group
	var taken []string
	for _, source := range []string{findings.FromVariable, findings.FromTemplate, findings.FromScript} {
		if len(sources[source]) == 0 {
			continue
		}
		taken = append(taken, source)
		part := g
		part.clusters = sources[source]
		part.selection = g.selection.withLabel(fleetv1.KubeletSourceLabel, source)
		switch source {
		case findings.FromVariable:
			own = append(own, part.byVariables()...)
		case findings.FromTemplate:
			own = append(own, part.byInfrastructure()...)
		default:
			part.suffix = "-script"
			own = append(own, part)
		}
	}
	rest := g
	rest.clusters = slices.DeleteFunc(slices.Clone(g.clusters), func(wc *fleetv1.WorkloadCluster) bool { return slices.Contains(taken, findings.KubeletSource(wc)) })
	if len(taken) > 0 {
		rest.selection = g.selection.with(fleetv1.KubeletSourceLabel, "NotIn", taken)
	}
	all := append(rest.byVariables(), own...)
	used := map[string]int{}
	for i, part := range all {
		if used[part.suffix]++; used[part.suffix] > 1 {
			all[i].suffix += strconv.Itoa(used[part.suffix])
		}
	}
	return all
}

// byInfrastructure splits clusters whose image is in a template. Those with a ClusterClass get no copy, and form one group.
func (g group) byInfrastructure() (all []group) {
	const inClass = "class"
	groups := groupBy(g.clusters, func(wc *fleetv1.WorkloadCluster) string {
		if wc.Status.ClusterClass != "" {
			return inClass
		}
		return wc.Labels[fleetv1.InfrastructureLabel]
	})
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		part := g
		part.clusters = groups[name]
		part.suffix = "-" + cmp.Or(alphanumeric.FindString(name), findings.FromTemplate)
		part.selection = g.withoutClass(g.selection, name)
		if name == inClass {
			part.selection = g.selection.with(fleetv1.ClusterClassLabel, "Exists", nil)
			part.selection.distribution = g.distribution()
		}
		all = append(all, part)
	}
	return all
}

// withoutClass narrows a selection to the clusters whose machine templates can get the same image.
func (g group) withoutClass(s clusterSelection, infrastructure string) clusterSelection {
	s = s.with(fleetv1.ClusterClassLabel, "DoesNotExist", nil)
	s.distribution = g.distribution() // The image of another one has other binaries.
	if infrastructure == "" {
		return s.with(fleetv1.InfrastructureLabel, "DoesNotExist", nil)
	}
	return s.withLabel(fleetv1.InfrastructureLabel, infrastructure)
}

// byVariables splits the clusters by their image variables, because a policy refuses a cluster that lacks one of its variables.
// The group without variables comes first, or else the largest.
func (g group) byVariables() (all []group) {
	groups := groupBy(g.clusters, imageFields)
	for _, fields := range slices.Sorted(maps.Keys(groups)) {
		suffix := "-" + cmp.Or(firstWord.FindString(strings.ToLower(fields)), "other")
		all = append(all, group{provider: g.provider, clusters: groups[fields], suffix: suffix, selection: g.selection})
	}
	if len(groups[""]) == 0 {
		slices.SortStableFunc(all, largestFirst)
	}
	if len(all) > 1 {
		separate(all)
	}
	return all
}

var firstWord = regexp.MustCompile(`[a-z]{1,15}`)

// imageFields lists the variables that look like an image, with the provider of the cluster, since no two providers share an image.
func imageFields(wc *fleetv1.WorkloadCluster) string {
	return fieldsOf(wc, findings.ChangingVariables(wc, findings.ImageCandidates(wc)))
}

func fieldsOf(wc *fleetv1.WorkloadCluster, variables []fleetv1.ClusterVariable) string {
	fields := map[string]bool{}
	for _, v := range variables {
		fields[v.Field()+" "+wc.Labels[fleetv1.InfrastructureLabel]] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(fields)), ",")
}

func groupBy(clusters []*fleetv1.WorkloadCluster, key func(*fleetv1.WorkloadCluster) string) map[string][]*fleetv1.WorkloadCluster {
	groups := map[string][]*fleetv1.WorkloadCluster{}
	for _, wc := range clusters {
		k := key(wc)
		groups[k] = append(groups[k], wc)
	}
	return groups
}
