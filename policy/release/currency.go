// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Clusters run v1.35.4, and a catalog has v1.35.7, so they are three patches behind. But the newest entry is not always the right measure:
// it may be blocked, belong to another distribution, or be the last one that a pipeline added before it stopped months ago. This file
// finds the release with which windlass versions and the metrics compare a running version.

// Currency compares a version that clusters run with the catalogs of their namespace, whichever policies select them.
type Currency struct {
	// Related are the catalogs with releases of its minor version and distribution. Catalog is the one of them with Newest, or else the first.
	Related []*Catalog
	Catalog *Catalog
	// Newest is the newest of those releases that is not blocked, withdrawn or abandoned. PatchesBehind is the difference of the patch
	// numbers, or 1 for a later build. Both are unset if the version has no patch.
	Newest        string
	PatchesBehind int
	Blocked       bool
	// Stale means that Newest is unknown: a stale catalog can show that clusters are behind, but not that they are current.
	Stale bool
}

// CurrencyOf compares a version with the catalogs. snap means that the clusters run the snap, whose catalogs then replace the others.
// abandoned are the versions that their policies no longer install.
func CurrencyOf(running string, snap bool, catalogs []*Catalog, abandoned []string, now time.Time) Currency {
	related := func(v Seen) bool {
		return SameMinor(v.Version, running) && version.SameDistribution(v.Version, running)
	}
	result, stale := Currency{Related: relatedCatalogs(catalogs, related, snap)}, false
	for _, c := range result.Related {
		result.Catalog = cmp.Or(result.Catalog, c)
		result.Blocked = result.Blocked || c.blocks(running)
		i := slices.IndexFunc(c.Seen, func(v Seen) bool { return related(v) && c.isInstallable(v) && !slices.Contains(abandoned, v.Version) })
		if i < 0 || version.OnlyMinor(running) {
			continue
		}
		switch newest := c.Seen[i].Version; {
		case version.CompareReleases(newest, running) <= 0 && !c.StaleSince(now).IsZero():
			stale = true
		case result.Newest == "", version.CompareReleases(newest, result.Newest) > 0:
			result.Catalog = c
			result.Newest = newest
		}
	}
	result.Stale = stale && result.Newest == ""
	if result.Newest != "" && version.CompareReleases(result.Newest, running) > 0 {
		result.PatchesBehind = max(1, patchNumber(result.Newest)-patchNumber(running))
	}
	return result
}

func relatedCatalogs(all []*Catalog, related func(Seen) bool, snap bool) []*Catalog {
	all = policy.Filter(all, func(c *Catalog) bool { return slices.ContainsFunc(c.Seen, related) })
	if ofSnap := policy.Filter(all, func(c *Catalog) bool { return c.FromStore }); snap && len(ofSnap) > 0 {
		return ofSnap
	}
	return policy.Filter(all, func(c *Catalog) bool { return !c.FromStore })
}

func patchNumber(text string) (patch int) {
	var major, minor int
	_, _ = fmt.Sscanf(strings.TrimPrefix(text, "v"), "%d.%d.%d", &major, &minor, &patch) // The patch is 0 if it is missing.
	return patch
}

// NewestRevisions returns the newest snap revisions of a version that are neither blocked nor withdrawn, or nil.
func (c *Catalog) NewestRevisions(v string) Revisions {
	newest, _ := policy.Last(c.revisions(v), func(set RevisionSet) bool { return !c.Excludes(v, set.Pairs...) })
	return newest.Revisions
}

// StandingOf compares only the snap revisions of node groups with these. It is Unknown if no machine reports one.
func (want Revisions) StandingOf(groups []NodeGroup) Standing {
	standing := Unknown
	for _, g := range groups {
		for _, r := range cmp.Or(g.Snap, &Snap{}).Revisions {
			if isOlderRevision(r.Revision, want[r.Architecture]) {
				return Lacks
			}
			if r.Revision != "" {
				standing = Has
			}
		}
	}
	return standing
}
