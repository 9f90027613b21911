// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

func TestOnlyAnUpgradeThatK8sdDoesNotCompleteRequiresAction(t *testing.T) {
	type result struct{ Waits, Action bool }
	missing := []string{"node"}
	for name, tc := range map[string]struct {
		k8sd  K8sd
		phase policy.ClusterPhase
		want  result
	}{
		"k8sd is about to count a Node": {K8sd{State: K8sdCountsNodes, Missing: missing}, policy.Holding, result{Waits: true}},
		"it has not for ten minutes":    {K8sd{State: K8sdCountsNodes, Missing: missing}, policy.Deferred, result{Waits: true, Action: true}},
		"the hub has nothing to add":    {K8sd{State: K8sdCountsNodes, MayWrite: true}, policy.Deferred, result{Waits: true, Action: true}},
		"it never will":                 {K8sd{State: K8sdStuck, Missing: missing}, policy.Holding, result{Waits: true, Action: true}},
		"the hub adds the Node":         {K8sd{State: K8sdStuck, Missing: missing, MayWrite: true}, policy.Deferred, result{}},
		"a user has run the command":    {K8sd{State: K8sdUpgradesFeatures}, policy.Deferred, result{Waits: true}},
		"unread":                        {K8sd{Unread: "timeout"}, policy.Deferred, result{Waits: true}},
	} {
		t.Run(name, func(t *testing.T) {
			s := clusterSnapshot{K8sd: tc.k8sd, Phase: tc.phase, Reason: policy.ReasonWaitingForK8sd}
			w := s.k8sdBlocker()
			if diff := cmp.Diff(tc.want, result{w.Reason != "", w.RequiresAction}); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAFinishedUpgradeIsDeletedWhileTheControlPlaneIsRefreshed(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*Observation)
		action Action
		want   Action
	}{
		"a machine is refreshed":    {change: func(*Observation) {}, want: DeleteK8sdUpgrade},
		"another write is due":      {change: func(*Observation) {}, action: SetPermission, want: SetPermission},
		"the hub may not delete it": {change: func(o *Observation) { o.K8sd.MayWrite = false }},
		"the Upgrade is open":       {change: func(o *Observation) { o.K8sd.State = K8sdUpgradesFeatures }},
		"the cluster is paused":     {change: func(o *Observation) { o.Paused = true }},
		"another has the claim":     {change: func(o *Observation) { o.Claim.State = ClaimOther }},
		"a worker is refreshed":     {change: func(o *Observation) { o.Groups[0].Role = Workers }},
		"no machine is refreshed":   {change: func(o *Observation) { o.Groups[0].Machines = nil }},
	} {
		t.Run(name, func(t *testing.T) {
			s := clusterSnapshot{
				Access: true, Claim: Claim{State: ClaimOurs}, K8sd: K8sd{State: K8sdObstructs, MayWrite: true},
				Groups: []NodeGroup{{Role: ControlPlane, Machines: []Machine{{InFlight: true}}}},
			}
			tc.change(&s.Observation)
			if diff := cmp.Diff(tc.want, s.withIdleWrite(Step{Action: tc.action}).Action); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
