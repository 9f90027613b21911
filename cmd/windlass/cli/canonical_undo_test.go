// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// undoneSituation has installed one revision, and then one that snapd has undone.
func undoneSituation(t *testing.T, controlPlane int, workloadAccess bool) *situation {
	t.Helper()
	s := snapSituation(t, snapCluster("eu-1", controlPlane, virtual.Snap{Held: true}))
	s.allowDowntime("eu-1")
	s.PublishSnap(guideVersion)
	s.applySnapDraft(s.saveDraft(withField(withWaits(s.prints("policy new --follow"), "1h", "1m"), "recovery: Manual")))
	s.Run(90 * time.Minute)
	s.prints("status", "!unknown", "!broken")
	s.BreakSnap(s.PublishSnap(guidePatch), virtual.RefreshFails)
	s.RunUntil(6*time.Hour, func() bool { return len(s.Node("eu-1-cp-1").Requests) == 2 })
	if !workloadAccess {
		s.RevokeWorkloadAccess("mgmt-eu")
	}
	s.Run(20 * time.Minute)
	return s
}

func TestCanonicalUndoneRefreshIsReportedWithItsFix(t *testing.T) {
	for name, tc := range map[string]struct {
		controlPlane   int
		workloadAccess bool
	}{"stopped": {1, true}, "likely": {3, true}, "unknown": {1, false}} {
		t.Run(name, func(t *testing.T) {
			s := undoneSituation(t, tc.controlPlane, tc.workloadAccess)
			s.record("status")
			s.record("explain eu-1")
			golden.Equal(t, "testdata/canonical-undone-"+name+".txt", s.recorded.String())
			s.Run(time.Hour)
			for _, command := range []string{"status", "status patches", "status --all", "explain eu-1"} {
				s.prints(command, "sudo snap restart k8s.k8sd", "!1 up to date")
			}
			s.Annotate("mgmt-eu", "Machine", "eu-1-cp-1", map[string]string{protocol.InstalledKey: "{}"})
			s.Run(time.Minute)
			s.prints("status", "!nconfirmed", "!broken", "!sudo snap restart")
		})
	}
}
