// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
)

func TestStatusReportsKubeletAndTemplateVersions(t *testing.T) {
	type shown struct{ Kubelets, Template string }
	run := func(versions ...string) func(*workload.ClusterState) {
		return func(w *workload.ClusterState) {
			for i, v := range versions {
				w.Machines[i].KubeletVersion = v
			}
		}
	}
	for name, tc := range map[string]struct {
		change func(*workload.ClusterState)
		want   shown
	}{
		"kubelets match the template": {run("v1.33.4", "v1.33.4", "v1.33.4"), shown{"v1.33.4", ""}},
		"upgraded in place":           {run("v1.33.9", "v1.33.9", "v1.33.9"), shown{"v1.33.9", "v1.33.4"}},
		"half-way":                    {run("v1.33.9", "v1.33.4", "v1.33.4"), shown{"v1.33.4 (2), v1.33.9 (1)", "v1.33.4"}},
		"built by a vendor":           {run("v1.33.4+k8s1", "v1.33.4+k8s1", "v1.33.4+k8s1"), shown{"v1.33.4+k8s1", ""}},
		"a machine without a node":    {run("v1.33.4", "v1.33.4", ""), shown{"v1.33.4 (2), unknown (1)", ""}},
		"templates that differ": {func(w *workload.ClusterState) {
			run("v1.33.9", "v1.33.9", "v1.33.9")(w)
			w.Groups[1].Version = "v1.32.8"
		}, shown{"v1.33.9", "v1.33.4, v1.32.8"}},
		"no machines, as a new cluster": {func(w *workload.ClusterState) { w.Machines = nil }, shown{}},
		"more versions than a column holds": {func(w *workload.ClusterState) {
			for i := range 5 {
				w.Machines = append(w.Machines, machine(fmt.Sprint(i), "", fmt.Sprintf("v1.33.%d", i), ""))
			}
			w.Groups[0].Version = ""
		}, shown{"v1.33.9 (2), unknown (1), v1.33.0 (1), …", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			s := inventory.Status("mgmt-a", healthyState(tc.change))
			if diff := cmp.Diff(tc.want, shown{s.Kubelets, s.Template}); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
	long := inventory.Status("mgmt-a", healthyState(run(strings.Repeat("x", 600), strings.Repeat("y", 600)))).Kubelets
	if n := len([]rune(long)); n > fleetv1.MaxText {
		t.Errorf("%d characters, more than the hub's API takes", n)
	}
}
