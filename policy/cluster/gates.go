// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"github.com/windlass-dev/windlass/policy"
)

// The Cluster eu-2 is paused. A rollout cannot see that, because it reads only the hub. The upgrade of eu-2 therefore evaluates this table
// while it waits for its turn, and reports the first closed gate in its status. The rollout then passes over the cluster, without giving it
// a slot. The same table is evaluated again before each node group starts.

// blocker is a gate with its rule. Its scope is always one cluster.
type blocker struct {
	policy.Gate

	// wait returns the zero value if the gate is open.
	wait func(*clusterSnapshot) policy.Waiting
}

// Gates describes the conditions that the upgrade of a cluster checks before it starts, in the order in which Next evaluates them.
func Gates() []policy.Gate {
	all := make([]policy.Gate, 0, len(blockers))
	for _, b := range blockers {
		b.FoundByUpgrade = true
		all = append(all, b.Gate)
	}
	return all
}

// startBlocker returns the first reason why the cluster cannot start. It needs no write, so a blocked cluster occupies no slot.
func (s *clusterSnapshot) startBlocker() policy.Waiting {
	for i := range blockers {
		if w := blockers[i].wait(s); w.Reason != "" {
			return w
		}
	}
	return policy.Waiting{}
}

// blockers has the most important reason first.
var blockers = []blocker{
	{
		Name: "it is neither paused nor being deleted", Reasons: []string{policy.ReasonClusterDeleting, policy.ReasonClusterPaused},
		wait: (*clusterSnapshot).deletedOrPaused,
	},
	{
		Name: "its owner has not deferred it", BypassedBy: policy.BypassDeferral, Reasons: []string{policy.ReasonDeferredByOwner},
		wait: func(s *clusterSnapshot) policy.Waiting { return s.Deferral.wait(s.now, s.WaveOpen) },
	},
	{
		Name: "no fault of its own has stopped an earlier attempt", Reasons: reasonsWith(policy.Local),
		wait: (*clusterSnapshot).awaitLocalCause,
	},
	{
		Name: "the time in refreshedAfter has come", Reasons: []string{policy.ReasonWaiting},
		wait: (*clusterSnapshot).awaitRefreshedAfter,
	},
	{
		Name: "the policy allows its ClusterClass", Reasons: []string{policy.ReasonManagedTopology},
		wait: func(s *clusterSnapshot) policy.Waiting { return managedTopology(s.RefusedClass) },
	},
	{
		Name:    "its node groups can be upgraded",
		Reasons: []string{policy.ReasonOwnerMissing, policy.ReasonOwnerPaused, policy.ReasonSingleControlPlane},
		wait: func(s *clusterSnapshot) policy.Waiting {
			return s.quorumWithoutUnjoined(s.planned.notReady(s.AllowSingleControlPlane))
		},
	},
	{
		Name:    "no other upgrade changes its machines",
		Reasons: []string{policy.ReasonForeignUpgrade, policy.ReasonEarlierUpgradeUnfinished},
		wait:    func(s *clusterSnapshot) policy.Waiting { return s.rules().conflict(s) },
	},
	{ // invariant "Version safety"
		Name: "its version skew allows the next node group", Reasons: []string{policy.ReasonSkewTooWide, policy.ReasonControlPlaneBehind},
		wait: (*clusterSnapshot).versionSkew,
	},
	{
		Name: "its upgrade is not known to fail", BypassedBy: policy.BypassObstacles, Reasons: []string{policy.ReasonKnownObstacle},
		wait: (*clusterSnapshot).knownObstacle,
	},
	{
		Name: "its upgrade method can work",
		Reasons: []string{
			policy.ReasonProviderAbsent, policy.ReasonEngineAbsent, policy.ReasonDrainNotPermitted,
			policy.ReasonControlPlaneStuck, policy.ReasonClusterUnhealthy,
			policy.ReasonVersionRefused, policy.ReasonCommitRefused, policy.ReasonRepositoryRefused, policy.ReasonRepositoryUnreachable,
			policy.ReasonReadingRepository, policy.ReasonSyncBlocked, policy.ReasonPushRejected,
		},
		wait: func(s *clusterSnapshot) policy.Waiting { return s.rules().methodBlocker(s) },
	},
	{
		Name: "it is healthy", BypassedBy: policy.BypassHealth, Reasons: []string{policy.ReasonClusterUnhealthy, policy.ReasonHealthUnknown},
		wait: (*clusterSnapshot).notHealthy,
	},
	{
		Name: "k8sd has no unfinished upgrade", Reasons: []string{policy.ReasonWaitingForK8sd},
		wait: (*clusterSnapshot).k8sdBlocker,
	},
	{
		Name: "all control plane machines have joined", Reasons: []string{policy.ReasonClusterUnhealthy},
		wait: (*clusterSnapshot).joinBlocker,
	},
	{
		Name: "its next attempt is due", Reasons: reasonsWith(policy.ShowsAtWork),
		wait: (*clusterSnapshot).retryBackoff,
	},
	{
		Name: "the hub may run its checks", BypassedBy: policy.BypassChecks, Reasons: []string{policy.ReasonAccessReadOnly},
		wait: (*clusterSnapshot).deniedCheck,
	},
	{
		Name: "the checks before its upgrade have passed", BypassedBy: policy.BypassChecks, Reasons: []string{policy.ReasonCheckBlocked},
		wait: (*clusterSnapshot).stillBlockedByCheck,
	},
}

func reasonsWith(trait policy.Trait) (names []string) {
	for _, r := range policy.Reasons() {
		if policy.ReasonIs(r.Name, trait) {
			names = append(names, r.Name)
		}
	}
	return names
}
