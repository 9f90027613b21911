// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// OnlyProgress reports whether all goes well in both statuses, and the later one has nothing that a hub needs after a crash
// and cannot read from the cluster.
func OnlyProgress(before, after fleetv1.ClusterUpgradeStatus) bool {
	sameReleases := func(a, b fleetv1.OwnerProgress) bool {
		return a.PreviousRelease == b.PreviousRelease && a.ClearedAt.Equal(b.ClearedAt) && a.TemplateSince.Equal(b.TemplateSince)
	}
	return goesWell(before) && goesWell(after) && before.ObservedGeneration == after.ObservedGeneration &&
		before.StartedAt.Equal(after.StartedAt) && before.LastError == after.LastError && after.Attempts <= max(1, before.Attempts) &&
		(wasGranted(before) || !wasGranted(after)) && slices.EqualFunc(before.Owners, after.Owners, sameReleases)
}

// goesWell reports whether a status is one that every upgrade passes through.
func goesWell(s fleetv1.ClusterUpgradeStatus) bool {
	checking := s.Reason == policy.ReasonChecking || s.Reason == policy.ReasonCheckUnknown // the names of the runs depend on the status
	return s.Phase == fleetv1.UpgradeVerifying && !checking || s.Phase == fleetv1.UpgradeProgressing && slices.Contains([]string{
		policy.ReasonStarting, policy.ReasonUpgrading, policy.ReasonWaitingForOwner, policy.ReasonMachineNotProven, policy.ReasonEngineWaits,
	}, s.Reason)
}

// wasGranted tells an upgrade by this rollout from one by somebody else (law 3).
func wasGranted(s fleetv1.ClusterUpgradeStatus) bool {
	return slices.ContainsFunc(s.Owners, func(o fleetv1.OwnerProgress) bool { return o.GrantedAt != nil })
}

// Refused is the status after a step whose write was refused: it has granted nothing, and has written nothing again.
func Refused(before, after fleetv1.ClusterUpgradeStatus) fleetv1.ClusterUpgradeStatus {
	after.Rewrites, after.Owners = min(before.Rewrites, after.Rewrites), slices.Clone(after.Owners)
	for _, was := range before.Owners {
		if i := slices.IndexFunc(after.Owners, func(o fleetv1.OwnerProgress) bool { return o.Kind == was.Kind && o.Name == was.Name }); i >= 0 {
			after.Owners[i].GrantedAt, after.Owners[i].TemplateSince = was.GrantedAt, was.TemplateSince
		}
	}
	return after
}
