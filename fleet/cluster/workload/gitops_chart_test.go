// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"testing"
)

func TestFluxIgnoresTheFilesOfAPackagedChart(t *testing.T) {
	const ours, source = "https://git.example.com/team/fleet", "sourceRef: {kind: GitRepository, name: git, namespace: flux}, "
	for name, tc := range map[string]struct {
		url, chart string
		files      []string
		want       string
	}{
		"a values file":          {ours, "chart: ./chart, valuesFiles: [./eu.yaml]", []string{"a.yaml", "eu.yaml"}, hr + " ignores a commit to eu.yaml"},
		"the values of a chart":  {ours, "chart: chart/", []string{"chart/values.yaml"}, "reconcileStrategy to Revision"},
		"a template":             {ours, "chart: .", []string{"templates/a.yaml"}, "templates/a.yaml"},
		"each revision":          {ours, "chart: chart, reconcileStrategy: Revision", []string{"chart/values.yaml"}, ""},
		"a marked chart version": {ours, "chart: chart", []string{"chart/values.yaml", "chart/Chart.yaml"}, ""},
		"inline values":          {ours, "chart: .", []string{"clusters/eu.yaml"}, ""},
		"another repository":     {"https://git.example.com/team/charts", "chart: .", []string{"values.yaml"}, ""},
		"an unread repository":   {"", "chart: .", []string{"values.yaml"}, ""},
	} {
		all := objects{hr: "spec: {chart: {spec: {" + source + tc.chart + "}}}"}
		if tc.url != "" {
			all["GitRepository flux/git"] = "spec: {url: '" + tc.url + "'}"
		}
		if tool, _ := read(t, helm, all); !matches(tc.want, tool.Ignores(tc.files)) {
			t.Errorf("%s: got %q, want %q", name, tool.Ignores(tc.files), tc.want)
		}
	}
}
