// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

func TestAFreezeOfAPatchPolicyCoversItsClustersInAMinorUpgrade(t *testing.T) {
	selecting := func(name, cluster string) *fleetv1.RolloutPolicy {
		p := anyTime()
		p.Name = name
		p.Spec.Clusters = fleetv1.ClusterSelection{Selector: selector("name", cluster)}
		return p
	}
	linked := []string{"staging", "production"}
	for name, tc := range map[string]struct{ patchedBy, frozen, want []string }{
		"staging":                     {patchedBy: linked, frozen: []string{"staging"}, want: []string{"a"}},
		"production":                  {patchedBy: linked, frozen: []string{"production"}, want: []string{"b"}},
		"both":                        {patchedBy: linked, frozen: linked, want: []string{"a", "b"}},
		"a policy outside patchedBy":  {patchedBy: linked, frozen: []string{"other"}},
		"a rollout without patchedBy": {frozen: linked},
	} {
		t.Run(name, func(t *testing.T) {
			minor := anyTime()
			minor.Spec.PatchedBy = tc.patchedBy
			h := hubOf(minor, nil, seen("mgmt-a/shop/a"), seen("mgmt-a/shop/b"))
			h.Policies = []*fleetv1.RolloutPolicy{minor, selecting("staging", "a"), selecting("production", "b"), selecting("other", "a")}
			h.Freezes = []*fleetv1.Freeze{freeze("fleet", "fz", fleetv1.FreezeScope{Policies: tc.frozen})}
			var got []string
			for _, f := range model.Fleet(h).Freezes {
				got = slices.Sorted(maps.Keys(f.Clusters))
				if f.All {
					got = append(got, "all")
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("frozen clusters (-want +got):\n%s", diff)
			}
		})
	}
}
