// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/util/sets"
)

var operators = map[selection.Operator]metav1.LabelSelectorOperator{
	selection.Equals: metav1.LabelSelectorOpIn, selection.DoubleEquals: metav1.LabelSelectorOpIn, selection.In: metav1.LabelSelectorOpIn,
	selection.NotEquals: metav1.LabelSelectorOpNotIn, selection.NotIn: metav1.LabelSelectorOpNotIn,
	selection.Exists: metav1.LabelSelectorOpExists, selection.DoesNotExist: metav1.LabelSelectorOpDoesNotExist,
}

// parseSelector accepts the syntax of kubectl; metav1.ParseToLabelSelector lacks the operator != of it.
func parseSelector(text string) (*metav1.LabelSelector, error) {
	if text == "" {
		return nil, nil //nolint:nilnil // all clusters
	}
	invalid := fmt.Errorf("--selector %q must be a label selector without empty values, for example region=eu-west-1", text)
	parsed, err := labels.ParseToRequirements(text)
	if err != nil || len(parsed) == 0 {
		return nil, invalid
	}
	s := &metav1.LabelSelector{}
	for _, r := range parsed {
		switch operator, values := operators[r.Operator()], r.Values().List(); {
		case operator == "" || slices.Contains(values, ""):
			return nil, invalid
		case operator == metav1.LabelSelectorOpIn && len(values) == 1 && s.MatchLabels[r.Key()] == "":
			metav1.AddLabelToSelector(s, r.Key(), values[0])
		default:
			s.MatchExpressions = append(s.MatchExpressions, metav1.LabelSelectorRequirement{Key: r.Key(), Operator: operator, Values: values})
		}
	}
	return s, nil
}

// covers reports whether each requirement of the general selector follows from one of the specific selector.
func covers(general, specific *metav1.LabelSelector) bool {
	for _, g := range requirements(general) {
		if !slices.ContainsFunc(requirements(specific), func(s metav1.LabelSelectorRequirement) bool { return s.Key == g.Key && implies(s, g) }) {
			return false
		}
	}
	return true
}

// implies compares two requirements for the same label.
func implies(s, g metav1.LabelSelectorRequirement) bool {
	const in, notIn = metav1.LabelSelectorOpIn, metav1.LabelSelectorOpNotIn
	type pair [2]metav1.LabelSelectorOperator
	switch (pair{s.Operator, g.Operator}) {
	case pair{in, in}:
		return sets.New(g.Values...).HasAll(s.Values...)
	case pair{in, notIn}:
		return !sets.New(g.Values...).HasAny(s.Values...)
	case pair{in, metav1.LabelSelectorOpExists}, pair{metav1.LabelSelectorOpDoesNotExist, notIn}:
		return true
	}
	return s.Operator == g.Operator && sets.New(s.Values...).HasAll(g.Values...)
}

func requirements(s *metav1.LabelSelector) []metav1.LabelSelectorRequirement {
	if s == nil {
		return nil
	}
	all := slices.Clone(s.MatchExpressions)
	for key, value := range s.MatchLabels {
		all = append(all, metav1.LabelSelectorRequirement{Key: key, Operator: metav1.LabelSelectorOpIn, Values: []string{value}})
	}
	return all
}
