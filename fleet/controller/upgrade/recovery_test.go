// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func TestOnlyAMachineWithTheTargetJoinsLate(t *testing.T) {
	for name, c := range map[string]struct {
		doneAtFailure int32
		stuck         bool
		verifiedNow   int
		want          bool
	}{
		"the first machine has joined":            {0, true, 1, true},
		"the first machine was deleted":           {0, true, 0, false},
		"the second machine has joined":           {1, true, 2, true},
		"the second machine was deleted":          {1, true, 1, false},
		"it has failed between two rebuilds":      {0, false, 0, false},
		"all new machines had joined":             {1, false, 1, true},
		"all had joined, and the spec is old now": {1, false, 0, false},
	} {
		failed := &fleetv1.ClusterUpgradeStatus{Owners: []fleetv1.OwnerProgress{{Name: "md", Done: c.doneAtFailure, GrantedAt: &metav1.Time{}}}}
		if c.stuck {
			failed.Machines = []fleetv1.MachineProgress{{Owner: "md", Release: "target"}}
		}
		verified := slices.Repeat([]cluster.Machine{{Verified: cluster.Verdict{Status: cluster.True}}}, c.verifiedNow)
		if diff := cmp.Diff(c.want, hasJoined(failed, []cluster.NodeGroup{{Name: "md", Target: "target", Replicas: 3, Machines: verified}})); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
