// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
)

func TestUnmatchedSelectors(t *testing.T) {
	const field = "spec.clusters.except.selectors[0]: "
	for selector, want := range map[string][]string{
		"team=shop":           nil,
		"team in (shop,bank)": nil,
		"team notin (web)":    nil,
		"team=shpo":           {field + "no cluster has the label team=shpo (did you mean team=shop?)"},
		"taem=shop":           {field + "no cluster has the label taem=shop (did you mean team=shop?)"},
		"team in (shop,bnak)": {field + "no cluster has the label team=bnak (did you mean team=bank?)"},
		"upgrade=later":       {field + "no cluster has the label upgrade=later"},
		"team=shop,tier=prod": {field + "no cluster matches team=shop,tier=prod"},
		"frozen":              {field + "no cluster matches frozen"},
	} {
		parsed, err := metav1.ParseToLabelSelector(selector)
		if err != nil {
			t.Fatal(err)
		}
		s := series()
		s.WorkloadClusters[0].Labels = map[string]string{"team": "shop"}
		s.WorkloadClusters[1].Labels = map[string]string{"team": "bank", "tier": "prod"}
		s.Policy.Spec.Clusters.Except = &fleetv1.ClusterExceptions{Selectors: []metav1.LabelSelector{*parsed}}
		if diff := cmp.Diff(want, outcome.UnmatchedSelectors(s)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", selector, diff)
		}
	}
}
