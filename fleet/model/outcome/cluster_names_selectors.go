// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/text"
)

// UnmatchedSelectors has a message for each selector in spec.clusters.except that matches no cluster, or lists a value that no cluster
// has. They stop nothing, because a label such as upgrade=later may be there to be set when it is needed.
func UnmatchedSelectors(s model.Series) (messages []string) {
	selectors := exceptionsOf(&s.Policy.Spec).Selectors
	if len(selectors) == 0 {
		return nil
	}
	existing := labelsOf(s.WorkloadClusters)
	for i := range selectors {
		selector, err := metav1.LabelSelectorAsSelector(&selectors[i])
		if err != nil {
			continue // The policy is Invalid.
		}
		field := fmt.Sprintf("spec.clusters.except.selectors[%d]: ", i)
		absent := slices.DeleteFunc(wantedLabels(selectors[i]), existing.Has)
		for _, label := range absent {
			messages = append(messages, field+"no cluster has the label "+label+didYouMean(text.Nearest(label, sets.List(existing))))
		}
		matches := func(wc *fleetv1.WorkloadCluster) bool { return selector.Matches(labels.Set(wc.Labels)) }
		if len(absent) == 0 && !slices.ContainsFunc(s.WorkloadClusters, matches) {
			messages = append(messages, field+"no cluster matches "+selector.String())
		}
	}
	return messages
}

// labelsOf returns all labels of some clusters as key=value.
func labelsOf(clusters []*fleetv1.WorkloadCluster) sets.Set[string] {
	all := sets.New[string]()
	for _, wc := range clusters {
		for key, value := range wc.Labels {
			all.Insert(key + "=" + value)
		}
	}
	return all
}

// wantedLabels returns the labels that a selector looks for as key=value.
func wantedLabels(s metav1.LabelSelector) (all []string) {
	for _, key := range slices.Sorted(maps.Keys(s.MatchLabels)) {
		all = append(all, key+"="+s.MatchLabels[key])
	}
	for _, r := range s.MatchExpressions {
		if r.Operator != metav1.LabelSelectorOpIn {
			continue
		}
		for _, value := range r.Values {
			all = append(all, r.Key+"="+value)
		}
	}
	return all
}
