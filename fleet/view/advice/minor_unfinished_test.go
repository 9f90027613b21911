// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAcceptanceIsOfferedOnlyIfPatchesCanFollow(t *testing.T) {
	for name, tc := range map[string]struct {
		controlPlane []fleetv1.VersionCount
		want         int
	}{
		"an upgraded control plane":     {[]fleetv1.VersionCount{{Name: "v1.36.2", Count: 3}}, 1},
		"a half-upgraded control plane": {[]fleetv1.VersionCount{{Name: "v1.35.4", Count: 2}, {Name: "v1.36.2", Count: 1}}, 0},
	} {
		wc := &fleetv1.WorkloadCluster{Status: fleetv1.WorkloadClusterStatus{ControlPlane: &fleetv1.OwnerStatus{ByKubelet: tc.controlPlane}}}
		u := &abandonedUpgrade{clusters: []*fleetv1.WorkloadCluster{wc}}
		if got := u.accept(subject{}); len(got) != tc.want {
			t.Errorf("%s: got %d steps, want %d", name, len(got), tc.want)
		}
	}
}
