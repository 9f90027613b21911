// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"

// A cluster that was deferred because the engine waits is retried each hour. Its status then shows the steps of any start, but its
// required action lasts until a machine starts.

// retriesBlockedAttempt reports whether the status of an upgrade hides a required action behind its next attempt.
func retriesBlockedAttempt(cu *fleetv1.ClusterUpgrade) bool {
	b := cu.Status.BlockedAttempt
	return b != nil && b.RequiresAction && cu.Status.Until != fleetv1.UntilAct && !cu.Spec.Skip
}

// withBlockedAttempt returns a copy of such an upgrade that shows the cause of the action.
func withBlockedAttempt(cu *fleetv1.ClusterUpgrade) *fleetv1.ClusterUpgrade {
	shown := *cu
	shown.Status.Reason = cu.Status.BlockedAttempt.Reason
	shown.Status.Message = cu.Status.BlockedAttempt.Message
	shown.Status.Until = fleetv1.UntilAct
	return &shown
}
