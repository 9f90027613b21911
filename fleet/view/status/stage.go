// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Stage is how far a cluster has come in one rollout. It depends on nothing but the two stored objects, so that it stays when the rollout
// has ended. Its values appear in the URLs and the style sheet of the dashboard.
type Stage string

// The values of Stage.
const (
	StageFailed Stage = "failed"
	// StageUpgrading means that machines are being upgraded or verified. That includes the last machine before a stop.
	StageUpgrading Stage = "upgrading"
	// StageHolding means that the upgrade has started, and that no machine changes for now.
	StageHolding  Stage = "holding"
	StageDeferred Stage = "deferred"
	// StageWaiting includes the wait for a merge or for a GitOps tool.
	StageWaiting Stage = "waiting"
	StageSkipped Stage = "skipped"
	// StageNotFinished means that the rollout has ended before the cluster had a result.
	StageNotFinished Stage = "not-finished"
	StageIneligible  Stage = "ineligible"
	StageRemoved     Stage = "removed"
	StageUpgraded    Stage = "upgraded"
)

// IsPlanned reports whether the rollout is going to upgrade the cluster, or is doing so.
func (s Stage) IsPlanned() bool {
	return slices.Contains([]Stage{StageUpgrading, StageHolding, StageDeferred, StageWaiting}, s)
}

func (s Stage) isFinal() bool { return !s.IsPlanned() && s != StageNotFinished }

func stageOf(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) Stage {
	switch phase := cu.Status.Phase; {
	case cu.Spec.Ineligible != nil:
		return StageIneligible
	case phase == fleetv1.UpgradeSucceeded:
		return StageUpgraded
	case phase == fleetv1.UpgradeRemoved:
		return StageRemoved
	case phase == fleetv1.UpgradeFailed:
		return StageFailed
	case phase == fleetv1.UpgradeSkipped:
		return StageSkipped
	case ro.Status.EndedAt != nil:
		return StageNotFinished
	case changesMachines(cu):
		return StageUpgrading
	case phase == fleetv1.UpgradeHolding && !awaitsGit(cu):
		return StageHolding
	case phase == fleetv1.UpgradeDeferred && !awaitsGit(cu):
		return StageDeferred
	}
	return StageWaiting
}

// awaitsGit reports whether an upgrade waits for its commit to be merged or applied. No machine changes until then.
func awaitsGit(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.AwaitedProposal() != nil || cu.Status.Reason == policy.ReasonWaitingForSync
}

// changesMachines includes an upgrade that has been stopped, while it finishes a machine. One that was only requested does not start.
func changesMachines(cu *fleetv1.ClusterUpgrade) bool {
	s := &cu.Status
	if s.Phase != fleetv1.UpgradeHolding {
		return !awaitsGit(cu) && (s.Phase == fleetv1.UpgradeProgressing || s.Phase == fleetv1.UpgradeVerifying)
	}
	isObserved := s.Reason != policy.ReasonMemberUnreachable
	return isObserved && slices.ContainsFunc(s.Machines, func(m fleetv1.MachineProgress) bool {
		return m.Name == s.CurrentMachine && m.StartedAt != nil && m.EndedAt == nil && m.State != string(protocol.Requested)
	})
}
