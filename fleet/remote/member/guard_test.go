// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAGuardIsOutdatedUntilItAnswersTheProbe(t *testing.T) {
	for name, c := range map[string]struct {
		class                      string
		registered, confined, want bool
	}{
		"an earlier guard":      {class: "aws", registered: true, confined: true, want: true},
		"no guard":              {class: "aws", confined: true},
		"no ClusterClass":       {registered: true, confined: true, want: true},
		"no admission policies": {class: "aws", registered: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := serve(t, func(s *server) {
				s.clusters = []string{"eu-1"}
				s.class = c.class
			})
			s.confined.Store(c.confined)
			h := newHub(t, kubeconfigFor(s))
			h.edit(func(spec *fleetv1.ManagementClusterSpec) {
				upgrades(spec)
				spec.GuardVersions = c.registered
			})
			before := h.reconcile().GuardOutdated
			s.guarded.Store(true)
			if diff := cmp.Diff([]bool{c.want, false}, []bool{before, h.reconcile().GuardOutdated}); diff != "" {
				t.Errorf("guardOutdated before and after a new registration (-want +got):\n%s", diff)
			}
		})
	}
}
