// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory_test

import (
	"crypto/sha256"
	"fmt"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
)

func TestTheHistoryOfAnImageSurvivesThatItIsNoLongerHidden(t *testing.T) {
	status := func(image string, followed bool) *fleetv1.WorkloadClusterStatus {
		return &fleetv1.WorkloadClusterStatus{ControlPlane: &fleetv1.OwnerStatus{Name: "cp", MachineTemplate: "cp", KubeletSource: &fleetv1.KubeletSource{
			Type: fleetv1.KubeletTemplate, Images: []fleetv1.ImageField{{Field: "template", Value: image, Role: fleetv1.ImageRoleImage}}, FollowedVersion: followed,
		}}}
	}
	stored := status(fmt.Sprintf("(hidden %.4x)", sha256.Sum256([]byte("Linux (a)"))), true)
	for image, want := range map[string]bool{"Linux (a)": true, "Linux (b)": false} {
		next := status(image, false)
		inventory.AddSourceHistory(next, stored, nil)
		if got := next.ControlPlane.KubeletSource.FollowedVersion; got != want {
			t.Errorf("%s: followedVersion is %t, want %t", image, got, want)
		}
	}
}
