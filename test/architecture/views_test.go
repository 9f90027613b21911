// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"go/ast"
	"path"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// views are the packages that print the status of clusters.
var views = []string{
	"cmd/windlass/board", "cmd/windlass/cli", "cmd/windlass/history", "cmd/windlass/show", "fleet/view/metrics",
}

// sourcesOfStatus are the names from which fleet/view/status derives its facts. Each lists the views that use it for another fact.
var sourcesOfStatus = map[string][]string{
	"Incidents":        nil,
	"UndoneRefresh":    nil,
	"NextReleases":     nil,
	"LagGrace":         nil,
	"Abandons":         nil,
	"HealthyCondition": {"cmd/windlass/show/inventory.go"},        // An inventory has no hub.
	"Lags":             {"cmd/windlass/cli/versions_releases.go"}, // It groups them by policy.
	"NewFinder":        nil,
}

func TestViewsDeriveNoStatusOfTheirOwn(t *testing.T) {
	files := productFiles(t)
	for source, allowed := range sourcesOfStatus {
		var got []string
		for name, file := range files {
			if slices.Contains(views, path.Dir(name)) && hasNode(file, usesSource(source)) {
				got = append(got, name)
			}
		}
		slices.Sort(got)
		if diff := cmp.Diff(allowed, got); diff != "" {
			t.Errorf("the views that use %s (-allowed +found); print a field of status.Cluster instead:\n%s", source, diff)
		}
	}
}

// usesSource ignores the fields of the same name in the reports, such as Report.Incidents.
func usesSource(name string) func(string, ast.Node) bool {
	return func(_ string, node ast.Node) bool {
		if call, is := node.(*ast.CallExpr); is {
			return lastName(call.Fun) == name
		}
		field, is := node.(*ast.SelectorExpr)
		return is && field.Sel.Name == name && slices.Contains([]string{"Status", "fleetv1", "release"}, lastName(field.X))
	}
}

func TestSourcesOfStatusAreFound(t *testing.T) {
	for code, want := range map[string]bool{`s.Series(p).Lags(now)`: true, `_ = wc.Status.Lags`: true, `_ = r.Lags`: false} {
		if got := hasNode(parseSource(t, "package p; func f() { "+code+" }"), usesSource("Lags")); got != want {
			t.Errorf("%s: found is %t, want %t", code, got, want)
		}
	}
}
