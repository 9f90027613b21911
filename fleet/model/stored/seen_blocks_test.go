// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
)

func TestTheStatusKeepsThePeriodAndTheReasonOfEachBlock(t *testing.T) {
	type blocks = []fleetv1.RecordedBlock
	const v = "v1.34.2"
	now := time.Date(2026, 9, 2, 0, 0, 0, 0, time.UTC)
	today, yesterday := fleetv1.WholeSeconds(now), fleetv1.WholeSeconds(now.Add(-24*time.Hour))
	blocked := fleetv1.ListedVersion{Version: v, Blocked: true, BlockReason: "new"}
	for name, c := range map[string]struct {
		listed       fleetv1.ListedVersion
		observed     int64
		stored, want blocks
	}{
		"an edit adds one":                {blocked, 1, nil, blocks{{Version: v, From: today, Reason: "new"}}},
		"an earlier hub has not timed it": {blocked, 2, nil, blocks{{Version: v, Reason: "new"}}},
		"a restored catalog has no times": {blocked, 0, nil, blocks{{Version: v, Reason: "new"}}},
		"a reason is added later":         {blocked, 1, blocks{{Version: v, From: yesterday}}, blocks{{Version: v, From: yesterday, Reason: "new"}}},
		"the first reason stays":          {blocked, 1, blocks{{Version: v, Reason: "old"}}, blocks{{Version: v, Reason: "old"}}},
		"it is removed":                   {fleetv1.ListedVersion{Version: v}, 1, blocks{{Version: v}}, blocks{{Version: v, Until: today}}},
		"it returns": {
			blocked, 1, blocks{{Version: v, Until: yesterday}}, blocks{{Version: v, Until: yesterday}, {Version: v, From: today, Reason: "new"}},
		},
		"the reason is about the second image": {
			fleetv1.ListedVersion{Version: v, BlockedValues: []string{"image=a", "image=b"}, BlockReason: "new"},
			1,
			blocks{{Version: v, Value: "image=a", From: yesterday}},
			blocks{{Version: v, Value: "image=a", From: yesterday}, {Version: v, Value: "image=b", From: today, Reason: "new"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			catalog := &fleetv1.VersionCatalog{Status: fleetv1.VersionCatalogStatus{ObservedGeneration: c.observed, Blocks: c.stored}}
			catalog.Generation = 2
			catalog.Spec.Versions = []fleetv1.ListedVersion{c.listed}
			if diff := cmp.Diff(c.want, stored.CatalogBlocks(catalog, now)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if got := stored.LacksBlocks(catalog); got != (c.stored == nil) {
				t.Errorf("LacksBlocks returns %t", got)
			}
		})
	}
}
