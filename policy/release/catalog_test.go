// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestABlockOutlastsItsCatalog(t *testing.T) {
	const build = "v1.33.7+rke2r1"
	inherit := func(f *fixture) { f.Catalog.Inherited = []release.Exclusion{{Version: v7, Blocked: true}} }
	scenarios{
		"a version blocks its builds":             {func(f *fixture) { f.block(v7) }, "VersionCatalog main blocks " + build},
		"a build blocks no other":                 {func(f *fixture) { f.block("v1.33.7+rke2r2") }, ""},
		"a minor version blocks no patch":         {func(f *fixture) { f.block("v1.33") }, ""},
		"an image is blocked":                     {func(f *fixture) { f.block(build, "eu-a") }, "VersionCatalog main blocks image=eu-a of " + build},
		"another image is blocked":                {func(f *fixture) { f.block(build, "eu-b") }, ""},
		"the image of another version is blocked": {func(f *fixture) { f.block(v8, "eu-a") }, ""},
		"an earlier catalog has blocked it": {
			inherit, "an earlier VersionCatalog has blocked " + build + " (accepted: true in spec.versions of VersionCatalog main lifts that)",
		},
		"accepting it lifts that": {func(f *fixture) {
			inherit(f)
			f.accept(build)
		}, ""},
	}.run(t, withImages, func(f *fixture) []string { return []string{f.Catalog.Block(build, "image=eu-a")} })
}

func TestAPolicyRecordsExcludedVersions(t *testing.T) {
	withdrawn := func() *fixture {
		f := withImages()
		f.publish(1, v8, "eu-b")
		f.withdrawNewest()
		f.Catalog.Inherited = []release.Exclusion{{Version: v9, Blocked: true}}
		return f
	}
	scenarios{
		"a withdrawal and an earlier block":   {unchanged, "{v1.33.8 false}; earlier {v1.33.9 true}"},
		"a blocked image excludes no version": {func(f *fixture) { f.block(v7, "eu-a") }, "{v1.33.8 false}; earlier {v1.33.9 true}"},
		"the withdrawn version is accepted":   {func(f *fixture) { f.accept(v8) }, "earlier {v1.33.9 true}"},
		"the earlier block is lifted":         {func(f *fixture) { f.accept(v9) }, "{v1.33.8 false}"},
		"the earlier block is repeated":       {func(f *fixture) { f.block(v9) }, "{v1.33.9 true}; {v1.33.8 false}"},
	}.run(t, withdrawn, func(f *fixture) (all []string) {
		for _, e := range f.Catalog.Exclusions() {
			all = append(all, fmt.Sprint(e))
		}
		for _, e := range slices.DeleteFunc(f.Catalog.Inherited, f.Catalog.Overrides) {
			all = append(all, fmt.Sprint("earlier ", e))
		}
		return all
	})
}

func TestACatalogWithoutASourceIsStaleAfter90Days(t *testing.T) {
	then := ago(1000).Add(90 * 24 * time.Hour)
	scenarios{
		"it has had no release": {unchanged, "1000h"},
		"it has had a version":  {func(f *fixture) { f.publish(999, v8) }, ""},
		"it has had an image":   {func(f *fixture) { f.publish(999, v7, "eu-b") }, ""},
		"it has a source":       {func(f *fixture) { f.Catalog.HasSource = true }, ""},
	}.run(t, withImages, func(f *fixture) []string {
		if since := f.Catalog.StaleSince(then); !since.IsZero() {
			return []string{age(since)}
		}
		return nil
	})
}
