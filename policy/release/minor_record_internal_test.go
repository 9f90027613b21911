// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

func TestWhatEndsAMinorUpgrade(t *testing.T) {
	const before, after = "v1.35.4", "v1.36.2"
	start := time.Date(2027, 1, 2, 22, 0, 0, 0, time.UTC)
	record := MinorUpgrade{Version: after, Policy: "minor", Since: start}
	failedCheck := MinorUpgrade{Version: after, Policy: "minor", Since: start, CheckFailed: true}
	upgrade := func(phase policy.ClusterPhase, reason string) *Upgrade {
		return &Upgrade{
			Policy: "minor", Version: after, AllowsMinor: true, RaisesMinor: true, Written: true,
			Phase: phase, Reason: reason, StartedAt: start, EndedAt: start.Add(time.Hour),
		}
	}
	tests := map[string]struct {
		stored   MinorUpgrade
		upgrade  *Upgrade
		kubelets []string
		unready  bool
		want     MinorUpgrade
	}{
		"a worker that joins late starts none":          {kubelets: []string{before, after}},
		"a success ends it, despite such a worker":      {stored: record, upgrade: upgrade(policy.Succeeded, ""), kubelets: []string{before, after}},
		"it outlasts its ClusterUpgrade":                {stored: record, kubelets: []string{before, after}, want: record},
		"a ClusterUpgrade implies it":                   {upgrade: upgrade(policy.Skipped, ""), kubelets: []string{before, after}, want: record},
		"it holds before the inventory shows a machine": {stored: record, upgrade: upgrade(policy.Progressing, ""), kubelets: []string{before}, want: record},
		"a full revert ends it":                         {stored: record, upgrade: upgrade(policy.Failed, ""), kubelets: []string{before}},
		"an acceptance ends it":                         {stored: MinorUpgrade{Accepted: true}, upgrade: upgrade(policy.Skipped, ""), kubelets: []string{before, after}},
		"a completion by hand ends it":                  {stored: record, upgrade: upgrade(policy.Skipped, ""), kubelets: []string{after}},
		"an unready last machine is no completion":      {stored: record, kubelets: []string{after}, unready: true, want: record},
		"a failed check is no completion":               {stored: record, upgrade: upgrade(policy.Failed, policy.ReasonCheckFailed), kubelets: []string{after}, want: failedCheck},
		"a failed check outlasts its ClusterUpgrade":    {stored: failedCheck, kubelets: []string{after}, want: failedCheck},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			w := &Workload{MinorUpgrade: tt.stored, Ready: !tt.unready, Groups: []NodeGroup{{Version: before, Kubelets: tt.kubelets}}}
			var history timeline
			if tt.upgrade != nil {
				history.upgrades = []*Upgrade{tt.upgrade}
			}
			if diff := cmp.Diff(tt.want, minorHistoryOf(w, history).unfinished()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
