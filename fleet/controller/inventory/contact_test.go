// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
)

func TestTheContactIsOneBoundedLine(t *testing.T) {
	for name, tc := range map[string]struct{ annotation, want string }{
		"a team":              {"Shop team, #shop-oncall", "Shop team, #shop-oncall"},
		"only spaces":         {" \n", ""},
		"several lines":       {"Shop team\r\n  +49 30 1234\n", "Shop team +49 30 1234"},
		"control characters":  {"shop\x1b[2J\u202eteam", "shop [2J team"},
		"more than the limit": {strings.Repeat("ü", 129), strings.Repeat("ü", 127) + "…"},
	} {
		t.Run(name, func(t *testing.T) {
			s := inventory.Status("mgmt-a", healthyState(func(w *workload.ClusterState) {
				w.Cluster.Annotations = map[string]string{fleetv1.ContactAnnotation: tc.annotation}
			}))
			if diff := cmp.Diff(tc.want, s.Contact); diff != "" {
				t.Errorf("contact (-want +got):\n%s", diff)
			}
		})
	}
}
