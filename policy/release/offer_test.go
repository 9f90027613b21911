// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func waiting(w *policy.Waiting) []string {
	if w == nil || w.Reason == "" {
		return nil
	}
	return []string{w.Reason, w.Message}
}

func hold(f *fixture) []string { return waiting(f.Hold(f.lastRollout())) }

func TestARolloutPausesWhileItsCatalogDoesNotOfferIt(t *testing.T) {
	const stops = "; no further machine starts"
	rolling := func() *fixture {
		f := withSnaps()
		f.publish(100, v8, "200")
		f.start(v8, "200")
		return f
	}
	scenarios{
		"the catalog offers it":                {unchanged, ""},
		"an unreachable source pauses nothing": {func(f *fixture) { f.Catalog.Failing = true }, ""},
		"a newer release pauses nothing":       {func(f *fixture) { f.publish(1, v9, "300") }, ""},
		"the catalog is missing": {
			func(f *fixture) { f.Catalog = release.Catalog{Unavailable: "does not exist"} }, "CatalogUnavailable; VersionCatalog main does not exist" + stops,
		},
		"it has another source":   {func(f *fixture) { f.Catalog.Outdated = true }, "CatalogNotRead; VersionCatalog main has not been read yet" + stops},
		"it lacks the version":    {func(f *fixture) { f.Catalog.Seen = nil }, "VersionWithdrawn; VersionCatalog main does not have v1.33.8" + stops},
		"the source has reverted": {(*fixture).withdrawNewest, "VersionWithdrawn; the source of VersionCatalog main has withdrawn v1.33.8" + stops},
		"a user has accepted the version": {func(f *fixture) {
			f.withdrawNewest()
			f.accept(v8)
		}, ""},
		"the policy names the version": {func(f *fixture) {
			f.withdrawNewest()
			f.name(v8)
		}, ""},
		"the source has reverted for one architecture": {
			func(f *fixture) { f.Catalog.Seen[1].Offered = true },
			"VersionWithdrawn; the source of VersionCatalog main has withdrawn v1.33.8 for some architectures" + stops,
		},
		"an earlier catalog has withdrawn it": {
			func(f *fixture) { f.Catalog.Inherited = []release.Exclusion{{Version: v8}} },
			"VersionWithdrawn; the source of an earlier VersionCatalog has withdrawn v1.33.8" + stops,
		},
		"the store has returned to an earlier revision": {
			func(f *fixture) { f.start(v8, "210") }, "VersionWithdrawn; VersionCatalog main has withdrawn revisionAmd64=210 of v1.33.8" + stops,
		},
		"an expired revision is not withdrawn": {func(f *fixture) { f.start(v8, "190") }, ""},
	}.run(t, rolling, hold)
}

func TestOnlyABlockOfItsOwnReleaseHaltsARollout(t *testing.T) {
	moved := func() *fixture {
		f := withSnaps()
		f.start(v7)
		f.publish(1, v8, "200")
		return f
	}
	scenarios{
		"nothing is blocked":         {unchanged, ""},
		"its own version is blocked": {func(f *fixture) { f.block(v7) }, "VersionCatalog main blocks v1.33.7"},
		"the version in the channel is blocked, so it waits for the next release": {func(f *fixture) { f.block(v8) }, ""},
		"so it does with a catalog without a source": {func(f *fixture) {
			f.Catalog.FromStore = false
			f.block(v8)
		}, ""},
		"and if an earlier catalog has blocked what the new one omits": {func(f *fixture) {
			f.Catalog.FromStore = false
			f.Catalog.Inherited = []release.Exclusion{{Version: v9, Blocked: true}}
		}, ""},
		"a rollout of revisions decides for each cluster": {func(f *fixture) {
			f.block(v8)
			f.start(v7, "100")
		}, ""},
	}.run(t, moved, func(f *fixture) []string { return []string{f.Block(f.lastRollout().Target)} })
}

func TestACatalogWithholdsANamedVersion(t *testing.T) {
	named := func() *fixture {
		f := withImages()
		f.name(v8)
		f.publish(1, v8, "eu-b")
		return f
	}
	scenarios{
		"it has all values":     {unchanged, ""},
		"its image is blocked":  {func(f *fixture) { f.block(v8, "eu-b") }, "VersionBlocked; VersionCatalog main blocks image=eu-b of v1.33.8"},
		"a region has no image": {func(f *fixture) { f.addCluster("us-1", v7, "us-a") }, `ValueMissing; v1.33.8 has no value "image" for us-1`},
	}.run(t, named, func(f *fixture) []string { return waiting(new(f.WhyWithheld(v8))) })
}
