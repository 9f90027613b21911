// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/text"
)

// A draft has to choose its canaries without knowing which clusters matter. It prefers a label such as tier=staging, and then a word in a
// name such as shop-stage. It takes production last, and warns if nothing marks its choice as less important.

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

// addGuessedCanaries names the canaries that nothing marks as less important than other clusters.
func (r *Result) addGuessedCanaries(policies []*fleetv1.RolloutPolicy, clusters []*fleetv1.WorkloadCluster) {
	var names []string
	for _, p := range policies {
		names = append(names, p.Spec.Canaries.Names...)
	}
	for _, wc := range clusters {
		if slices.Contains(names, wc.Path()) && importance(wc) >= unmarked && len(names) < len(clusters) {
			r.add(findings.DraftGuess, wc.Path(), "the choice as a canary is a guess, since no label or name marks it as less important; review canaries.names")
		}
	}
}

// orderWaves gives the clusters that seem to be for tests a wave of their own, if others seem to be production. In the default wave, they
// would start together.
func (d *draft) orderWaves(objects *model.Snapshot) error {
	const maxNames = 400 // the limit of a wave
	p, err := d.parse()
	if err != nil || !slices.ContainsFunc(objects.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return importance(wc) == markedProduction }) {
		return err
	}
	canaries, err := metav1.LabelSelectorAsSelector(p.Spec.Canaries.Selector)
	if err != nil {
		return err
	}
	for _, wc := range withoutHosts(objects.WorkloadClusters, objects) {
		isCanary := slices.Contains(p.Spec.Canaries.Names, wc.Path()) || canaries.Matches(labels.Set(wc.Labels))
		if importance(wc) < unmarked && !isCanary && d.canStart(wc) && !d.omits(wc, objects) && len(d.EarlyWave) < maxNames {
			d.EarlyWave = append(d.EarlyWave, wc)
		}
	}
	d.AtOnce = max(2, len(objects.WorkloadClusters)/10) // As in the default wave.
	d.EarlySoak = text.Setting(p.Spec.CanarySoak(nil))
	return nil
}
