// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v4/pkg/chart/common"

	"github.com/windlass-dev/windlass/config"
)

func TestTheDashboardIsExposedOnlyBehindAProxy(t *testing.T) {
	const own = "Deployment RoleBinding ServiceAccount "
	chart := must(config.Chart("1.2.3", image, "registry.example.com/windlass-dashboard:1"))
	for values, c := range map[string]struct{ kinds, problem string }{
		"":                   {},
		"namespaces: [bank]": {kinds: own},
		"namespaces: [bank], sidecar: {image: proxy}":                       {kinds: own + "Service"},
		"namespaces: [bank], address: '::', allowFrom: [{podSelector: {}}]": {kinds: own + "Service NetworkPolicy"},
		"namespaces: [bank], address: 0.0.0.0":                              {problem: "set dashboard.allowFrom"},
		"namespaces: [bank], address: 0.0.0.0, sidecar: {image: proxy}":     {problem: "would bypass the login"},
		"namespaces: [bnak]":            {problem: "use one of fleet, bank"},
		"namespaces: [bank], image: ''": {problem: "needs an image"},
	} {
		text, err := config.Manifests(chart, must(common.ReadValues([]byte("{namespaces: [fleet, bank], dashboard: {"+values+"}}"))))
		if c.problem != "" {
			if err == nil || !strings.Contains(err.Error(), c.problem) {
				t.Errorf("%s: %v, want %q", values, err, c.problem)
			}
			continue
		}
		var got, want []string
		for _, o := range objects(t, must(text, err)) {
			if o.GetName() == "windlass-dashboard" {
				got = append(got, o.GetNamespace()+"/"+o.GetKind())
			}
		}
		for kind := range strings.FieldsSeq(c.kinds) {
			want = append(want, "bank/"+kind)
		}
		slices.Sort(got)
		slices.Sort(want)
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", values, diff)
		}
	}
}
