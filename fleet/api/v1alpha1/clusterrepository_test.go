// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestTheSyncSettingsDefaultByTheTool(t *testing.T) {
	type settings struct {
		Timeout                time.Duration
		Reverts, RevertsIfSafe bool
	}
	slow := &fleetv1.GitOpsStatus{IntervalSeconds: 3660}
	for name, tc := range map[string]struct {
		spec string
		tool *fleetv1.GitOpsStatus
		want settings
	}{
		"no known tool":     {"{}", nil, settings{15 * time.Minute, false, true}},
		"intervals":         {"{}", slow, settings{76 * time.Minute, false, true}},
		"intervals of days": {"{}", &fleetv1.GitOpsStatus{IntervalSeconds: 2 * 86400}, settings{24 * time.Hour, false, true}},
		"a written timeout": {"{syncTimeout: 5m}", slow, settings{5 * time.Minute, false, true}},
		"Revert is written": {"{onSyncTimeout: Revert}", nil, settings{15 * time.Minute, true, true}},
		"Wait is written":   {"{onSyncTimeout: Wait}", nil, settings{15 * time.Minute, false, false}},
		"proposals":         {"{pushBranch: windlass, onSyncTimeout: Revert}", nil, settings{15 * time.Minute, false, false}},
	} {
		t.Run(name, func(t *testing.T) {
			var spec fleetv1.ClusterRepositorySpec
			if err := yaml.Unmarshal([]byte(tc.spec), &spec); err != nil {
				t.Fatal(err)
			}
			got := settings{spec.TimeoutOfSync(tc.tool), spec.RevertsOnTimeout(false), spec.RevertsOnTimeout(true)}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
