// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// logStep logs a write before it is sent. Those that only maintain the hub's own annotations are at the debug level.
func logStep(ctx context.Context, step cluster.Step) {
	logger := log.FromContext(ctx)
	if slices.Contains([]cluster.Action{cluster.TakeClaim, cluster.SetPermission, cluster.Settle, cluster.ReleaseClaim}, step.Action) {
		logger = logger.V(1)
	}
	logger.Info("acting", "action", step.Action, "reason", step.Reason, "message", step.Message,
		"phase", step.Phase, "owner", step.Group, "machine", step.CurrentMachine)
}

// logStatusChange logs the end of an upgrade or a new wait, given the status that was stored before.
func logStatusChange(ctx context.Context, before, after *fleetv1.ClusterUpgradeStatus) {
	logger := log.FromContext(ctx)
	continuesWait := isWaiting(before) && after.Reason == before.Reason
	switch {
	case cluster.Final(policy.ClusterPhase(after.Phase)):
		if after.Phase != before.Phase {
			logger.Info("cluster upgrade ended", "phase", after.Phase, "reason", after.Reason, "message", after.Message)
		}
	case isWaiting(after) && !continuesWait:
		logger.Info("cluster is waiting", "phase", after.Phase, "reason", after.Reason, "message", after.Message, "until", after.Until)
	}
}

// isWaiting reports whether a cluster waits for a reason of its own. One that only waits for its turn is covered by the line of its
// rollout, so a Freeze of a large fleet does not log each pending cluster.
func isWaiting(s *fleetv1.ClusterUpgradeStatus) bool {
	switch {
	case s.Phase == fleetv1.UpgradePending:
		return s.Reason != policy.ReasonWaiting && s.Reason != policy.ReasonStarting
	case s.Phase == fleetv1.UpgradeHolding, s.Phase == fleetv1.UpgradeDeferred, s.Reason == policy.ReasonWaitingForMerge:
		return true
	}
	return s.BlockedSince != nil || s.Until == fleetv1.UntilAct
}
