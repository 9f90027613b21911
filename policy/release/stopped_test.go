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
		policy.ReasonClusterPaused:              "could not continue (ClusterPaused)",
		policy.ReasonOwnerPaused:                "could not continue (OwnerPaused)",
		policy.ReasonDeferredByOwner:            "could not continue (DeferredByOwner)",
		policy.ReasonWouldNotFinishBeforeFreeze: "could not continue (WouldNotFinishBeforeFreeze)",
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
