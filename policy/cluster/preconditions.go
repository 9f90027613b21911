// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// deferredAt returns when a blocked cluster becomes Deferred. It is zero if the wait does not defer the cluster or is not
// stored yet. The cluster stays deferred until nothing blocks it.
func (s *clusterSnapshot) deferredAt(w policy.Waiting) time.Time {
	switch {
	case !policy.ReasonIs(w.Reason, policy.ReleasesSlot), !s.Reachable, s.Since.IsZero():
		return time.Time{}
	case s.Phase == policy.Deferred:
		return s.Since
	case !s.WaveOpen, s.Phase != policy.Pending, s.Reason != w.Reason:
		return time.Time{}
	}
	return s.Since.Add(deferBlockedAfter)
}

// waitForTurn returns the step for the intent Wait. It reports in advance anything that would block the start.
func (s *clusterSnapshot) waitForTurn() Step {
	defer func(started bool) { s.started = started }(s.started)
	s.started = false // The slot was released.
	turn := waiting(policy.ReasonWaiting, "its rollout has not started it yet%s", s.Deferral.ignored(s.now))
	return s.wait(cmp.Or(s.startBlocker(), s.nothingToRefresh(), s.Hold, turn))
}

// nothingToRefresh returns a wait if the next node group is unfinished but needs no refresh, because a machine is missing or
// not verified.
func (s *clusterSnapshot) nothingToRefresh() policy.Waiting {
	o, found := s.planned.next()
	if !found || o.hasPendingWork() || o.needsRefresh() {
		return policy.Waiting{}
	}
	return o.notStarted()
}

// notStarted is the wait of a cluster that has not started because of a node group in which there is nothing to upgrade.
func (o NodeGroup) notStarted() policy.Waiting {
	step := o.awaitVerification()
	if !policy.ReasonIs(step.Reason, policy.ReleasesSlot) { // No deadline would end this wait before the start.
		return policy.Waiting{Reason: policy.ReasonMachineNotProven, Message: step.Message, RequiresAction: step.Reason == policy.ReasonNotVerified}
	}
	return policy.Waiting{Reason: step.Reason, Message: step.Message}
}

func (s *clusterSnapshot) deletedOrPaused() policy.Waiting {
	switch {
	case s.Deleting:
		return waiting(policy.ReasonClusterDeleting, "the cluster is being deleted")
	case s.Paused:
		return waiting(policy.ReasonClusterPaused, "the cluster is paused")
	}
	return policy.Waiting{}
}

// awaitRefreshedAfter returns a wait until refreshedAfter, because a machine that is refreshed earlier would need another refresh.
func (s *clusterSnapshot) awaitRefreshedAfter() policy.Waiting {
	if s.started || !s.now.Before(s.NotBefore) {
		return policy.Waiting{}
	}
	w := waiting(policy.ReasonWaiting, "nothing starts before %s (refreshedAfter)", s.NotBefore.UTC().Format(time.RFC3339))
	w.Until = s.NotBefore
	return w
}

// managedTopology returns a wait if the cluster was moved to a ClusterClass after planning, and the policy refuses such
// clusters.
func managedTopology(refusedClass string) policy.Waiting {
	if refusedClass == "" {
		return policy.Waiting{}
	}
	return waiting(policy.ReasonManagedTopology, "the cluster was moved to ClusterClass %s after this rollout was planned: upgrade it "+
		"through spec.topology.version of its Cluster", refusedClass)
}

// notReady returns the first reason why one of the node groups cannot be upgraded.
func (all nodeGroups) notReady(allowSingleControlPlane bool) policy.Waiting {
	for _, o := range all {
		w := o.notReady()
		switch {
		case w.Reason != "":
			return w
		case o.PausedMachine != "":
			return waiting(policy.ReasonOwnerPaused, "machine %s of %s is paused", o.PausedMachine, o.ID())
		case o.Role == ControlPlane && o.needsAllForQuorum() && !o.done() && !allowSingleControlPlane:
			return waiting(policy.ReasonSingleControlPlane,
				"%s has no quorum without one machine, and %s", o.ID(), policy.NeedsConsentToDowntime)
		}
	}
	return policy.Waiting{}
}

// notReady returns a wait if the node group is missing, being deleted or paused.
func (o NodeGroup) notReady() policy.Waiting {
	switch {
	case !o.Present:
		return waiting(policy.ReasonOwnerMissing, "%s no longer exists", o.ID())
	case o.Deleting:
		return waiting(policy.ReasonOwnerPaused, "%s is being deleted", o.ID())
	case o.Paused != "":
		return waiting(policy.ReasonOwnerPaused, "%s is paused by %s", o.ID(), o.Paused)
	}
	return policy.Waiting{}
}

// upgradedByOthers returns the wait for a machine that another client is upgrading, or no wait if the name is empty.
func upgradedByOthers(machine string) policy.Waiting {
	if machine == "" {
		return policy.Waiting{}
	}
	return waiting(policy.ReasonForeignUpgrade, "machine %s is being upgraded by another client", machine)
}

// notHealthy returns a wait unless the cluster is known to be healthy.
func (s *clusterSnapshot) notHealthy() policy.Waiting {
	health := s.rules().health(s)
	if !health.Good() && s.Quorum != nil {
		health = *s.Quorum
	}
	if health.Status == True {
		return policy.Waiting{}
	}
	w := waiting(policy.ReasonHealthUnknown, "%s", cmp.Or(health.Message, "the health of the cluster is not known"))
	if health.Status == False {
		w = waiting(policy.ReasonClusterUnhealthy, "%s", cmp.Or(health.Message, "the cluster is not healthy"))
	}
	if s.Phase == policy.Deferred {
		w.RequiresAction = s.HealthNeedsAction || reached(s.illHealthOverdueAt(), s.now)
	}
	return w
}

// illHealthOverdueAt returns when a deferred cluster requires action even if no wave waits for it, or zero. Automatic recovery
// passes over such a cluster, and may not return to it for days.
func (s *clusterSnapshot) illHealthOverdueAt() time.Time {
	if !s.Recovery.Automatic || s.Phase != policy.Deferred || s.Reason != policy.ReasonClusterUnhealthy {
		return time.Time{}
	}
	return s.Since.Add(localPatience)
}

func (o NodeGroup) needsAllForQuorum() bool { return o.Replicas == 1 || o.Replicas == 2 }
