// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// layers lists every package outside test, from the bottom. A package may import only those before it, so no decision can read a view.
// docs/development/architecture.md says what each is for.
var layers = strings.Fields(`
	config

	policy/text policy/version policy/window policy policy/plan policy/cluster policy/release policy/simulate

	engine/protocol engine/capi engine/outbound engine/process engine/member engine/safety engine/k8sd engine/canonical
	engine/machine engine/orchestrate engine

	fleet/api/v1alpha1 fleet/kube
	fleet/cluster/nodeimage fleet/cluster/obstacle fleet/cluster/workload fleet/cluster/evidence
	fleet/model/stored fleet/model fleet/model/outcome
	fleet/remote/member fleet/remote/drive fleet/remote/git fleet/remote/commit
	fleet/controller/load fleet/controller/approval fleet/controller/calendar fleet/controller/freeze fleet/controller/catalog fleet/controller/check
	fleet/controller/inventory fleet/controller/rollout
	fleet/controller/upgrade/method fleet/controller/upgrade/inplace fleet/controller/upgrade/replace fleet/controller/upgrade
	fleet/view/hubstate fleet/view/advice fleet/view/next fleet/view/status fleet/view/metrics fleet/view/notify
	fleet

	cmd/internal/program cmd/windlass-hub cmd/windlass-engine
	cmd/windlass/term cmd/windlass/input cmd/windlass/setup cmd/windlass/findings cmd/windlass/checkout cmd/windlass/forecast
	cmd/windlass/diagnose cmd/windlass/draft cmd/windlass/act cmd/windlass/show cmd/windlass/history cmd/windlass/board
	cmd/windlass/cli cmd/windlass
	cmd/tools/release cmd/tools/dev
`)

func TestEachPackageImportsOnlyLowerLayers(t *testing.T) {
	for _, problem := range layerProblems(layers, importsByPackage(t)) {
		t.Error(problem)
	}
}

func TestLayerProblemsAreFound(t *testing.T) {
	const low, high = module + "/low", module + "/high"
	for name, tc := range map[string]struct {
		direct map[string][]string
		want   []string
	}{
		"a downward import":    {direct: map[string][]string{low: {"time"}, high: {low}, module + "/test/x": {high}}},
		"an upward import":     {direct: map[string][]string{low: {high}, high: nil}, want: []string{"low imports high, which is not below it"}},
		"a package is new":     {direct: map[string][]string{low: nil, high: nil, low + "er": nil}, want: []string{"lower has no layer"}},
		"a package is deleted": {direct: map[string][]string{low: nil}, want: []string{"high does not exist"}},
	} {
		if diff := cmp.Diff(tc.want, layerProblems([]string{"low", "high"}, tc.direct)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func layerProblems(layers []string, direct map[string][]string) (problems []string) {
	for _, layer := range layers {
		if _, exists := direct[module+"/"+layer]; !exists {
			problems = append(problems, layer+" does not exist")
		}
	}
	for _, pkg := range slices.Sorted(maps.Keys(direct)) {
		if under(pkg, module+"/test") {
			continue
		}
		level := slices.Index(layers, short(pkg))
		if level < 0 {
			problems = append(problems, short(pkg)+" has no layer")
			continue
		}
		for _, imported := range slices.Compact(slices.Sorted(slices.Values(direct[pkg]))) {
			if under(imported, module) && !slices.Contains(layers[:level], short(imported)) {
				problems = append(problems, fmt.Sprintf("%s imports %s, which is not below it", short(pkg), short(imported)))
			}
		}
	}
	return problems
}
