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
	slow, manual := &fleetv1.GitOpsStatus{IntervalSeconds: 3660}, &fleetv1.GitOpsStatus{ManualSync: true}
	for name, tc := range map[string]struct {
		spec        string
		tool        *fleetv1.GitOpsStatus
		wantTimeout time.Duration
		wantReverts bool
	}{
		"no known tool":             {"{}", nil, 15 * time.Minute, true},
		"intervals":                 {"{}", slow, 76 * time.Minute, true},
		"intervals of days":         {"{}", &fleetv1.GitOpsStatus{IntervalSeconds: 2 * 86400}, 24 * time.Hour, true},
		"a written timeout":         {"{syncTimeout: 5m}", slow, 5 * time.Minute, true},
		"a tool that syncs by hand": {"{}", manual, 15 * time.Minute, false},
		"Revert is written for it":  {"{onSyncTimeout: Revert}", manual, 15 * time.Minute, true},
		"Wait is written":           {"{onSyncTimeout: Wait}", nil, 15 * time.Minute, false},
		"proposals":                 {"{pushBranch: windlass, onSyncTimeout: Revert}", nil, 15 * time.Minute, false},
	} {
		t.Run(name, func(t *testing.T) {
			var spec fleetv1.ClusterRepositorySpec
			if err := yaml.Unmarshal([]byte(tc.spec), &spec); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(fleetv1.SyncSettings{Timeout: tc.wantTimeout, Reverts: tc.wantReverts}, spec.Sync(tc.tool)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
