// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestOnlyAUserStopOfSingleClustersGivesWayToANewerRelease(t *testing.T) {
	want := map[string]string{
		policy.ReasonPaused:                     "",
		policy.ReasonPatchPolicyPaused:          "",
		policy.ReasonFrozen:                     "",
		policy.ReasonAwaitingApproval:           "",
		policy.ReasonApprovalRejected:           "",
		policy.ReasonClusterPaused:              "could not continue (is paused in Cluster API)",
		policy.ReasonOwnerPaused:                "could not continue (a node group or a machine is paused)",
		policy.ReasonDeferredByOwner:            "could not continue (is deferred by its cluster owner)",
		policy.ReasonWouldNotFinishBeforeFreeze: "could not continue (would not finish before a Freeze)",
	}
	got, p := map[string]string{}, &release.Policy{Recovers: true}
	for _, r := range policy.Reasons() {
		if policy.ReasonIs(r.Name, policy.UserStop) {
			got[r.Name] = p.WhyStopped(release.Rollout{Running: true, Planned: true, Phase: policy.PhaseProgressing, Reason: r.Name, RequiresAction: true})
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
