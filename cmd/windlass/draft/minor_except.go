// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// operators maps the operators of the command line to a LabelSelector, as far as that can express them.
var operators = map[selection.Operator]metav1.LabelSelectorOperator{
	selection.Equals: metav1.LabelSelectorOpIn, selection.DoubleEquals: metav1.LabelSelectorOpIn, selection.In: metav1.LabelSelectorOpIn,
	selection.NotEquals: metav1.LabelSelectorOpNotIn, selection.NotIn: metav1.LabelSelectorOpNotIn,
	selection.Exists: metav1.LabelSelectorOpExists, selection.DoesNotExist: metav1.LabelSelectorOpDoesNotExist,
}

func (d *drafter) parseExceptions() error {
	for _, given := range d.Except {
		if strings.TrimSpace(given) == "" {
			d.warn("an empty --except keeps no cluster behind")
			continue
		}
		s, err := labels.Parse(given)
		if err != nil || len(d.matching(s)) == 0 {
			return fmt.Errorf("--except %q must be a label selector that matches a cluster, for example team=bank", given)
		}
		d.except = append(d.except, s)
	}
	return nil
}

func (d *drafter) matching(s labels.Selector) []*fleetv1.WorkloadCluster {
	return slices.DeleteFunc(slices.Clone(d.objects.WorkloadClusters), func(wc *fleetv1.WorkloadCluster) bool { return !s.Matches(labels.Set(wc.Labels)) })
}

func (d *drafter) staysBehind(wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(d.except, func(s labels.Selector) bool { return s.Matches(labels.Set(wc.Labels)) })
}

// warnOfStaying names every cluster that stays behind, which reveals a misspelled label value.
func (d *drafter) warnOfStaying(f *fleet) {
	var staying []*fleetv1.WorkloadCluster
	for _, s := range f.stages {
		staying = append(staying, s.staying...)
	}
	if len(staying) > 0 {
		d.warn("--except keeps " + term.Plural(len(staying), "cluster") + " behind: " + strings.Join(pathsOf(staying), ", "))
	}
	for _, wc := range staying {
		if started := d.unfinished[wc.Name].Version; started != "" {
			d.warn(wc.Path() + " gets no patches until its upgrade to " + started + " is finished. Remove it from --except")
		}
	}
}

// restrictions returns the part of spec.clusters that omits clusters of the patch policies.
func (d *drafter) restrictions(f *fleet) (clusters fleetv1.ClusterSelection) {
	except := fleetv1.ClusterExceptions{Names: f.omitted}
	for _, s := range d.except {
		if selector, fits := labelSelector(s); fits {
			except.Selectors = append(except.Selectors, selector)
		} else {
			except.Names = append(except.Names, pathsOf(d.matching(s))...)
		}
	}
	if except.Names = distinct(except.Names); len(except.Names)+len(except.Selectors) > 0 {
		clusters.Except = &except
	}
	clusters.ContinuouslyApplied = f.continuouslyApplied()
	return clusters
}

// continuouslyApplied is Include only if all stages write that. The default omits such clusters too, but requires action, so the draft
// keeps an Omit that any stage has written.
func (f *fleet) continuouslyApplied() fleetv1.ContinuouslyApplied {
	result := fleetv1.ContinuouslyAppliedInclude
	for _, s := range f.stages {
		own := s.Spec.Clusters.ContinuouslyApplied
		if own == fleetv1.ContinuouslyAppliedOmit {
			return own
		}
		if own == "" {
			result = ""
		}
	}
	return result
}

// labelSelector converts a selector, unless that compares numbers.
func labelSelector(s labels.Selector) (converted metav1.LabelSelector, fits bool) {
	requirements, _ := s.Requirements()
	for _, r := range requirements {
		values := r.ValuesUnsorted()
		_, hasKey := converted.MatchLabels[r.Key()]
		switch operator := operators[r.Operator()]; {
		case operator == "":
			return converted, false
		case operator == metav1.LabelSelectorOpIn && len(values) == 1 && !hasKey:
			converted.MatchLabels = labels.Merge(converted.MatchLabels, labels.Set{r.Key(): values[0]})
		default:
			converted.MatchExpressions = append(converted.MatchExpressions, metav1.LabelSelectorRequirement{Key: r.Key(), Operator: operator, Values: values})
		}
	}
	return converted, true
}

func distinct(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }
