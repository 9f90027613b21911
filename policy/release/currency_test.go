// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestAVersionIsComparedWithTheCatalogsOfItsNamespace(t *testing.T) {
	type result struct {
		Catalog, Newest string
		Behind          int
		Blocked, Stale  bool
	}
	catalog := func(name string, versions ...string) *release.Catalog {
		c := &release.Catalog{Name: name, CreatedAt: noon.AddDate(-1, 0, 0), HasSource: name != "stale", FromStore: name == "snap"}
		for _, v := range versions {
			c.Seen = append(c.Seen, release.Seen{Version: v})
		}
		return c
	}
	blocking := catalog("main", v9, v8, v7)
	blocking.Listed = []release.Listed{{Version: v9, Blocked: true}}
	for name, c := range map[string]struct {
		running  string
		snap     bool
		catalogs []*release.Catalog
		want     result
	}{
		"it is the newest": {v7, false, []*release.Catalog{catalog("main", "v1.34.2", v7)}, result{Catalog: "main", Newest: v7}},
		"the catalog with the newest patch counts": {
			v7, false, []*release.Catalog{catalog("main", v8), catalog("other", v9)}, result{Catalog: "other", Newest: v9, Behind: 2},
		},
		"a blocked release does not count": {v7, false, []*release.Catalog{blocking}, result{Catalog: "main", Newest: v8, Behind: 1}},
		"it is blocked itself":             {v9, false, []*release.Catalog{blocking}, result{Catalog: "main", Newest: v8, Blocked: true}},
		"a later build counts as a patch": {
			v7 + "+rke2r1", false, []*release.Catalog{catalog("main", v9, v7+"+rke2r2")}, result{Catalog: "main", Newest: v7 + "+rke2r2", Behind: 1},
		},
		"it has no patch":                                {"v1.33", false, []*release.Catalog{catalog("main", v9)}, result{Catalog: "main"}},
		"a stale catalog shows that it is behind":        {v7, false, []*release.Catalog{catalog("stale", v8)}, result{Catalog: "stale", Newest: v8, Behind: 1}},
		"a stale catalog cannot show that it is current": {v7, false, []*release.Catalog{catalog("stale", v7)}, result{Catalog: "stale", Stale: true}},
		"the snap has its own catalog":                   {v7, true, []*release.Catalog{catalog("main", v9), catalog("snap", v7)}, result{Catalog: "snap", Newest: v7}},
		"that of the snap is for no other cluster":       {v7, false, []*release.Catalog{catalog("snap", v9)}, result{}},
	} {
		t.Run(name, func(t *testing.T) {
			currency := release.CurrencyOf(c.running, c.snap, c.catalogs, nil, noon)
			got := result{Newest: currency.Newest, Behind: currency.PatchesBehind, Blocked: currency.Blocked, Stale: currency.Stale}
			if currency.Catalog != nil {
				got.Catalog = currency.Catalog.Name
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestARevisionIsComparedWithTheNewestUnblockedOne(t *testing.T) {
	scenarios{
		"it is the newest":     {unchanged, "Has"},
		"there is a newer one": {func(f *fixture) { f.publish(1, v7, "110") }, "Lacks"},
		"that one is blocked": {func(f *fixture) {
			f.publish(1, v7, "110")
			f.block(v7, "110")
		}, "Has"},
		"no machine reports one": {func(f *fixture) { f.install("eu-1", v7, "") }, "Unknown"},
	}.run(t, withSnaps, func(f *fixture) []string {
		return []string{string(f.Catalog.NewestRevisions(v7).StandingOf(f.Workload("eu-1").Groups))}
	})
}
