// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The values of importance.
const (
	labeledEarly = iota
	namedEarly
	unmarked
	markedProduction
)

// importance reads the labels of a cluster, and then the words of its name, its namespace and its management cluster.
func importance(wc *fleetv1.WorkloadCluster) int {
	isEarly := func(word string) bool {
		return word == "canary" || slices.Contains(stagingValues, strings.ToLower(word))
	}
	isProduction := func(word string) bool { return slices.Contains(productionValues, strings.ToLower(word)) }
	switch values := slices.Collect(maps.Values(wc.Labels)); {
	case wc.Labels["canary"] == "true", slices.ContainsFunc(values, isEarly):
		return labeledEarly
	case slices.ContainsFunc(values, isProduction):
		return markedProduction
	}
	notProduction := strings.NewReplacer("non-prod", "preprod", "nonprod", "preprod", "pre-prod", "preprod")
	for _, name := range []string{wc.Spec.Cluster.Name, wc.Spec.Cluster.Namespace, wc.Spec.ManagementCluster} {
		words := strings.FieldsFunc(notProduction.Replace(name), func(r rune) bool { return !unicode.IsLetter(r) })
		if slices.ContainsFunc(words, isProduction) && !slices.Contains(words, "canary") {
			return markedProduction
		}
		if slices.ContainsFunc(words, isEarly) {
			return namedEarly
		}
	}
	return unmarked
}

// guessedCanaries warns of the canaries that nothing marks as less important than other clusters.
func guessedCanaries(policies []*fleetv1.RolloutPolicy, clusters []*fleetv1.WorkloadCluster) []string {
	var names []string
	for _, p := range policies {
		names = append(names, p.Spec.Canaries.Names...)
	}
	guessed := slices.DeleteFunc(slices.Clone(clusters), func(wc *fleetv1.WorkloadCluster) bool {
		return !slices.Contains(names, wc.Path()) || importance(wc) < unmarked
	})
	if len(guessed) == 0 || len(names) == len(clusters) {
		return nil
	}
	return []string{paths(guessed) + ": the choice as a canary is a guess, since no label or name marks it as less important; review canaries.names"}
}
