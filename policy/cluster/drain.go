// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A drain can take longer than the progress deadline without any fault, as when a pool gives its batch jobs hours with
// nodeDrainTimeoutSeconds. The upgrade waits for such a drain, but only while the new nodes work: if evicted Pods do not become ready on
// them, the release may be why a PodDisruptionBudget blocks the drain.

// Drain is the oldest drain that Cluster API has in progress. The zero value means that there is none.
type Drain struct {
	// Message names the Machine and the remaining Pods.
	Machine, Message string
	// EndsAt is when its nodeDrainTimeoutSeconds expires, or zero without one.
	Since, EndsAt time.Time
}

// Deletion is the oldest deletion of a machine that waits for something else than its drain. The zero value means that there is none.
type Deletion struct {
	// Message names the Machine and what it waits for.
	Message string
	Since   time.Time
}

// removal returns why an old machine is still there; the zero value if none is being removed.
func (o *Observation) removal() policy.Waiting {
	switch {
	case o.Drain.Machine != "":
		return policy.Waiting{Reason: policy.ReasonDrainBlocked, Message: o.Drain.Message}
	case o.Deletion.Message != "":
		return policy.Waiting{Reason: policy.ReasonDeletionBlocked, Message: o.Deletion.Message}
	}
	return policy.Waiting{}
}

// awaitsDrain reports whether the upgrade waits for a drain that its node group still allows. That time counts toward no deadline.
func (s *clusterSnapshot) awaitsDrain() bool {
	return s.now.Before(s.Drain.EndsAt) && s.newNodesWork()
}

// newNodesWork is false if a drain may be blocked because evicted Pods do not become ready on the upgraded nodes.
func (s *clusterSnapshot) newNodesWork() bool {
	return s.NewPods.Status != False && !slices.ContainsFunc(s.UpgradedMachines(), func(m Machine) bool { return !m.Verified.Good() })
}

// UpgradedMachines returns the machines that have got the target.
func (o *Observation) UpgradedMachines() (all []Machine) {
	for _, group := range o.Groups {
		for _, m := range group.Machines {
			fromEarlierPatch := m.Created.IsZero() && version.Downgrades(group.Version, m.Kubelet) // A channel keeps its name.
			if m.Release == group.Target && !fromEarlierPatch {
				all = append(all, m)
			}
		}
	}
	return all
}

// NeedsNewPods reports whether the next step depends on NewPods and Recovery.OtherPodsUnread.
func (o *Observation) NeedsNewPods(now time.Time) bool {
	if o.StartedAt.IsZero() || Final(o.Phase) || o.attemptFailedLocally() {
		return false
	}
	if m, found := nodeGroups(o.Groups).quarantined(); found {
		return o.Recovery.Automatic && m.Cause == policy.ReasonDrainBlocked
	}
	switch {
	case o.removal().Reason == "", o.Intent != policy.Run:
		return false
	case now.Before(o.Drain.EndsAt):
		return max(now.Sub(o.Drain.Since), o.Worked.At(now)) >= o.ProgressDeadline
	}
	return o.Recovery.Automatic && o.Worked.At(now) >= o.ProgressDeadline
}

func (d Drain) step() Step {
	return Step{
		Phase: policy.Progressing, Reason: policy.ReasonUpgrading, CurrentMachine: d.Machine, WaitUntil: d.EndsAt,
		Message: fmt.Sprintf("%s; its nodeDrainTimeoutSeconds allows that until %s", d.Message, d.EndsAt.UTC().Format(time.RFC3339)),
	}
}

// DrainNotPermitted is the message of an upgrade in place that waits with policy.ReasonDrainNotPermitted.
const DrainNotPermitted = "its nodes must be drained, and the hub may not read the kubeconfig Secrets of its management cluster: " +
	"its registration lacks --drain"
