// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/plan"
)

func TestAClusterWithAWrongImageStaysWithItsWrittenVersion(t *testing.T) {
	const written = "v1.33.9"
	type result struct{ Minor, Refusal string }
	for name, c := range map[string]struct {
		controlPlane, workers, target string
		snap                          bool
		want                          result
	}{
		"an older control plane":            {controlPlane: "v1.32.9", workers: "v1.32.9", target: written, want: result{"v1.33", ""}},
		"a later patch corrects it":         {controlPlane: "v1.32.9", workers: written, target: "v1.33.10", want: result{"v1.33", ""}},
		"no patch of the image's version":   {controlPlane: "v1.32.9", workers: "v1.32.9", target: "v1.32.10", want: result{"v1.33", "Downgrade"}},
		"no next minor version":             {controlPlane: "v1.32.9", workers: written, target: "v1.34.2", want: result{"v1.33", "SkewTooWide"}},
		"a much older control plane":        {controlPlane: "v1.31.9", workers: written, target: written, want: result{"v1.33", "SkewTooWide"}},
		"a newer control plane":             {controlPlane: "v1.34.2", workers: written, target: written, want: result{"v1.33", "Downgrade"}},
		"a newer image allows no minor":     {controlPlane: "v1.34.2", workers: "v1.34.2", target: "v1.34.3", want: result{"v1.33", "MinorUpgradeNotAllowed"}},
		"older workers":                     {controlPlane: written, workers: "v1.31.9", target: written, want: result{"v1.33", ""}},
		"newer workers":                     {controlPlane: written, workers: "v1.34.2", target: written, want: result{"v1.33", ""}},
		"newer workers and a later patch":   {controlPlane: written, workers: "v1.34.2", target: "v1.33.10", want: result{"v1.33", "Downgrade"}},
		"a snap that was upgraded in place": {controlPlane: "v1.34.2", workers: "v1.34.2", target: "v1.34.3", snap: true, want: result{"v1.34", ""}},
		"such a snap is not downgraded":     {controlPlane: "v1.34.2", workers: "v1.34.2", target: written, snap: true, want: result{"v1.34", "Downgrade"}},
	} {
		t.Run(name, func(t *testing.T) {
			s, wc := seriesAt(written, fleetv1.Target{ClusterAPI: &fleetv1.ClusterAPITarget{}})
			wc.Status.ControlPlane.ByKubelet[0].Name = c.controlPlane
			wc.Status.Pools[0].ByKubelet[0].Name = c.workers
			if c.snap {
				wc.Status.ControlPlane.Snap = &fleetv1.SnapStatus{}
				wc.Status.Pools[0].Snap = &fleetv1.SnapStatus{}
			}
			s.Policy.Spec.Target = fleetv1.Target{Version: c.target, ClusterAPI: &fleetv1.ClusterAPITarget{}}
			in, err := model.PlanInput(&s.Policy.Spec, s.Policy.Spec.Target, s.Snapshot)
			if err != nil {
				t.Fatal(err)
			}
			p, err := plan.Make(in)
			if err != nil {
				t.Fatal(err)
			}
			got := result{Minor: model.ReleaseMinor(s.Policy, wc)}
			for _, refused := range p.Ineligible {
				got.Refusal = refused.Reason
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
