// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// indent precedes each field of a selector.
const indent = "      "

// clusterSelection is the draft of spec.clusters. The zero value selects all.
type clusterSelection struct {
	// ByName means that no label selects the clusters. The other fields then have no effect.
	ByName bool

	distribution string
	// labels and expressions are the other items of matchLabels and those of matchExpressions, as YAML.
	labels, expressions string
}

// withLabel adds an item to matchLabels.
func (s clusterSelection) withLabel(key, value string) clusterSelection {
	s.labels += fmt.Sprintf("%s  %s: %q\n", indent, key, value)
	return s
}

// with adds a requirement. The values are YAML.
func (s clusterSelection) with(key, operator string, values []string) clusterSelection {
	expression := fmt.Sprintf("{key: %q, operator: %s, values: [%s]}", key, operator, strings.Join(values, ", "))
	if len(values) == 0 {
		expression = fmt.Sprintf("{key: %q, operator: %s}", key, operator)
	}
	s.expressions += term.Wrap(term.DefaultWidth, indent+"- ", indent+"  ", expression)
	return s
}

// text returns the YAML that selects the clusters; empty if it selects all.
func (s clusterSelection) text(clusters []*fleetv1.WorkloadCluster) string {
	label := fleetv1.DistributionLabel + ": " + s.distribution
	switch {
	case s.ByName:
		return byName(clusters...)
	case s.labels+s.expressions == "" && s.distribution == "":
		return ""
	case s.labels+s.expressions == "":
		return byLabel(valueCount{name: label})
	}
	if s.distribution != "" {
		s = s.withLabel(fleetv1.DistributionLabel, s.distribution)
	}
	text := "selector:\n"
	if s.labels != "" {
		text += indent + "matchLabels:\n" + s.labels
	}
	if s.expressions != "" {
		text += indent + "matchExpressions:\n" + s.expressions
	}
	return strings.TrimSpace(text)
}

// separate narrows the selections of two or more groups so that each cluster, also a future one, is in exactly one. Without a label that
// tells them apart, they list their clusters.
func separate(groups []group) {
	// The labels that the hub derives come first, because they also place future clusters.
	keys := []string{fleetv1.InfrastructureLabel, fleetv1.ClusterClassLabel, capi.ClusterNameLabel}
	keys = append(keys, slices.Sorted(maps.Keys(groups[1].clusters[0].Labels))...)
	for _, key := range keys {
		values, separates := valuesByGroup(groups, key)
		if !separates || key == model.ClusterLabel { // It would hide the labels of users, which also place future clusters.
			continue
		}
		groups[0].selection = groups[0].selection.with(key, "NotIn", slices.Concat(values[1:]...))
		for i := 1; i < len(groups); i++ {
			groups[i].selection = groups[i].selection.with(key, "In", values[i])
		}
		return
	}
	for i := range groups {
		groups[i].selection.ByName = true
	}
}

// valuesByGroup returns the quoted values of a label in each group. It separates them if they share no value, and only clusters of the
// first group lack it.
func valuesByGroup(groups []group, key string) (values [][]string, separates bool) {
	values = make([][]string, len(groups))
	groupOf := map[string]int{"": 0}
	for i, g := range groups {
		for _, wc := range g.clusters {
			value := wc.Labels[key]
			switch owner, seen := groupOf[value]; {
			case !seen:
				groupOf[value] = i
				values[i] = append(values[i], strconv.Quote(value))
			case owner != i:
				return nil, false
			}
		}
	}
	return values, true
}
