// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// No user has asked for the default check, so it must not stop the patches of a cluster that the hub has no way to read. Such a cluster
// is verified by its nodes alone, and fleet/view/advice requires action for it. An outage of a cluster that the hub has read before is
// Unknown, as for any other check.

// whyOnlyNodes returns why the default check does not read a cluster. It is empty if it does.
func whyOnlyNodes(mc *fleetv1.ManagementCluster, wc *fleetv1.WorkloadCluster, r BuiltinRequest) string {
	wasRead := r.Baseline != nil && !r.Baseline.Unread // A restored hub has the baseline, but not the condition.
	switch {
	case !mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead):
		return "management cluster " + mc.Name + " is registered without workload access"
	case wc.NeverReached() && !wasRead:
		return "the hub has never reached the API of the cluster"
	case isUnread(r.Baseline) && !r.Spec.RecordsBaseline:
		// Access was granted after the upgrade had started. Without a baseline, any older fault would count against the release.
		return "the hub could not read the workloads before the upgrade"
	}
	return ""
}

func isUnread(b *fleetv1.Baseline) bool { return b != nil && b.Unread }

// onlyNodes is the result of a default check that does not read its cluster.
func onlyNodes(why string, r BuiltinRequest) Result {
	result := newResult(fleetv1.CheckPassed, "only the nodes are checked, because %s", why)
	if r.Spec.RecordsBaseline || r.KeepsBaseline {
		result.Baseline = &fleetv1.Baseline{Unread: true}
	}
	return result
}
