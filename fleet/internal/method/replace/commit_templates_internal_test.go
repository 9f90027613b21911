// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/method"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func TestAFirstCommitWithoutValuesMustChangeATemplate(t *testing.T) {
	for retries, want := range map[int32]bool{0: false, 1: true} {
		u := method.Upgrade{Object: &fleetv1.ClusterUpgrade{Status: fleetv1.ClusterUpgradeStatus{Retries: retries}}}
		c := &cluster.Commit{Phase: cluster.CommitPushed, Restores: true}
		if err := inspectTemplates(t.Context(), u, c); err != nil || c.Restores != want {
			t.Errorf("after %d retries: Restores is %t, want %t: %v", retries, c.Restores, want, err)
		}
	}
}
