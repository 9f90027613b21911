// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestWorkloadAccessIsSuggestedWhereLeasesCannotBeRead(t *testing.T) {
	for name, c := range map[string]struct {
		edit func(*fixture)
		want []string
	}{
		"the provider refreshes": {func(*fixture) {}, []string{
			"windlass register mgmt-a -n fleet --member-context=… --workload-access=Read --namespaces=shop",
		}},
		"the hub refreshes":     {func(w *fixture) { w.mgmtA.Spec.Refresh = fleetv1.RefreshK8sd }, nil},
		"an agent refreshes":    {func(w *fixture) { w.mgmtA.Spec.Engine = fleetv1.EngineAgent }, nil},
		"workloads can be read": {func(w *fixture) { w.mgmtA.Spec.WorkloadAccess = fleetv1.WorkloadAccessRead }, nil},
		"there is no quorum":    {func(w *fixture) { w.eu1.Status.ControlPlane.Replicas = 1 }, nil},
		"machines are replaced": {func(w *fixture) { w.eu1.Status.ControlPlane.Snap = nil }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t)
			if err := yaml.Unmarshal([]byte(`{controlPlane: {replicas: 3, snap: {}}}`), &w.eu1.Status); err != nil {
				t.Fatal(err)
			}
			c.edit(w)
			var got []string
			for _, s := range w.diagnose(t).Findings {
				if s.Rule == "UnreadLeases" {
					got = append(got, s.Steps[0].Command("", ""))
				}
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
