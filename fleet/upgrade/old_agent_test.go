// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Such an agent skips a machine whose release is the target, writes no record, and rejects unknown fields of a plan.
func TestAnAgentOfAnEarlierReleaseInstallsARevisionByChannel(t *testing.T) {
	done := map[string]string{keys.Release: target, keys.Status: protocol.StatusDone}
	w := stateWith(healthy("cp-1", "", "v1.33.9", done), healthy("cp-2", "", "v1.33.9", map[string]string{keys.Release: target}))
	grant := cluster.Step{Action: cluster.GrantOwner, Owner: "CK8sControlPlane/cp"}
	cu := planned("v1.33.9")
	knownPlan := patchesOf(t, cu, w, grant)["cp"][protocol.PlanKey]
	cu.Spec.Snap = &fleetv1.SnapTarget{Revisions: []fleetv1.SnapRevision{{Architecture: "amd64", Revision: "4002"}}}
	type result struct {
		Verified int
		Patched  []string
		Plan     string
	}
	request := func() result {
		patches := patchesOf(t, cu, w, grant)
		return result{observe(cu, reachable, w, ours).Observation.Owners[0].Verified(), slices.Sorted(maps.Keys(patches)), patches["cp"][protocol.PlanKey]}
	}
	if diff := cmp.Diff(result{0, []string{"cp", "cp-1", "cp-2"}, knownPlan}, request()); diff != "" {
		t.Errorf("with the releases of an earlier upgrade (-want +got):\n%s", diff)
	}
	w.Owners[0].Annotations = map[string]string{protocol.HolderKey: ours.Holder.String()}
	if diff := cmp.Diff(result{1, []string{"cp"}, knownPlan}, request()); diff != "" {
		t.Errorf("after the agent has refreshed cp-1, and a template has restored the release of cp-2 (-want +got):\n%s", diff)
	}
}
