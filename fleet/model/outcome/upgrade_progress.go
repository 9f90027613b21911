// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
)

// OnlyProgress reports whether a status change is routine progress that a hub could recover from the cluster after a
// crash.
func OnlyProgress(before, after fleetv1.ClusterUpgradeStatus) bool {
	sameReleases := func(a, b fleetv1.OwnerProgress) bool {
		return a.PreviousRelease == b.PreviousRelease && a.ClearedAt.Equal(b.ClearedAt) && a.TemplateSince.Equal(b.TemplateSince)
	}
	return isRoutine(before) && isRoutine(after) && before.ObservedGeneration == after.ObservedGeneration &&
		before.StartedAt.Equal(after.StartedAt) && before.LastError == after.LastError && after.Attempts <= max(1, before.Attempts) &&
		(wasGranted(before) || !wasGranted(after)) && slices.EqualFunc(before.Owners, after.Owners, sameReleases)
}

// isRoutine reports whether a status is one that every upgrade passes through.
func isRoutine(s fleetv1.ClusterUpgradeStatus) bool {
	if s.Phase == fleetv1.UpgradeVerifying {
		return !policy.ReasonIs(s.Reason, policy.RunsChecks) // CheckRun names depend on the status.
	}
	return s.Phase == fleetv1.UpgradeProgressing && policy.ReasonIs(s.Reason, policy.NormalProgress)
}

// wasGranted reports whether this rollout requested the upgrade, as opposed to another client
// (invariant "Unknown is never success").
func wasGranted(s fleetv1.ClusterUpgradeStatus) bool {
	return stored.FirstWrite(&s).Started()
}

// Refused returns the status after a step whose write was rejected. The step counts neither as a request nor as a
// rewrite.
func Refused(before, after fleetv1.ClusterUpgradeStatus) fleetv1.ClusterUpgradeStatus {
	after.Rewrites, after.Owners = min(before.Rewrites, after.Rewrites), slices.Clone(after.Owners)
	for _, previous := range before.Owners {
		if i := slices.IndexFunc(after.Owners, func(o fleetv1.OwnerProgress) bool { return o.Kind == previous.Kind && o.Name == previous.Name }); i >= 0 {
			after.Owners[i].GrantedAt, after.Owners[i].TemplateSince = previous.GrantedAt, previous.TemplateSince
			after.Owners[i].Write = previous.Write
		}
	}
	return after
}
