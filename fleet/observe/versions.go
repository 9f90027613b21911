// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// FleetVersion groups the clusters of a namespace whose oldest kubelet has the same version, and compares that with a
// catalog.
type FleetVersion struct {
	Namespace string   `json:"namespace"`
	Version   string   `json:"version"`
	Clusters  []string `json:"clusters"`
	// Catalog is empty if none has releases of this minor version and distribution.
	Catalog string `json:"catalog,omitempty"`
	// Newest is the newest release of the minor version that is not blocked or withdrawn. PatchesBehind is the difference of the patch numbers, or 1
	// for a later build. Both are unset if Version has no patch.
	Newest        string    `json:"newest,omitempty"`
	PatchesBehind int       `json:"patchesBehind"`
	Blocked       bool      `json:"blocked,omitempty"`
	EndOfLife     time.Time `json:"endOfLife,omitzero"`
	// Stale means that Newest is unknown, because the catalog has had no new release for months.
	Stale bool `json:"stale,omitempty"`
	// OldRevision has the clusters with an older snap revision than the catalog has for Version, and UnknownRevision those that show none.
	OldRevision     []string `json:"oldRevision,omitempty"`
	UnknownRevision []string `json:"unknownRevision,omitempty"`
}

// OldestKubelet returns the oldest version that a machine of a cluster runs, or an empty string if none is known. It
// has no patch if it is that of a hosted control plane whose provider does not report one.
func OldestKubelet(wc *fleetv1.WorkloadCluster) (oldest string) {
	return oldestKubelet(OwnersOf(wc, policy.ControlPlaneFirst))
}

func oldestKubelet(groups []fleetv1.OwnerStatus) (oldest string) {
	for _, o := range groups {
		for _, v := range o.ByKubelet {
			if o.Hosted && capi.ProviderOf(o.Kind).ChoosesPatch {
				v.Name = version.MinorOf(v.Name)
			}
			older := oldest == "" || version.CompareReleases(v.Name, oldest) < 0 || version.OnlyMinor(oldest) && !version.LaterMinor(v.Name, oldest)
			if minorNumber(v.Name) >= 0 && older {
				oldest = v.Name
			}
		}
	}
	return oldest
}

// FleetVersions is FleetVersionsAt without regard to the age of the catalogs.
func FleetVersions(clusters []*fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog) []FleetVersion {
	return FleetVersionsAt(clusters, catalogs, time.Time{})
}

// FleetVersionsAt groups clusters by version, the newest first. A stale catalog can show that they are behind, but not that they are current.
func FleetVersionsAt(clusters []*fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog, now time.Time) []FleetVersion {
	type kind struct {
		namespace, version, controlPlane string
		snap                             bool
	}
	compared, groups := map[kind]FleetVersion{}, map[[3]string]FleetVersion{}
	catalogs = slices.SortedFunc(slices.Values(catalogs), func(a, b *fleetv1.VersionCatalog) int { return strings.Compare(a.Name, b.Name) })
	for _, wc := range clusters {
		k := kind{wc.Namespace, cmp.Or(OldestKubelet(wc), unknown), value(wc.Status.ControlPlane).Kind, SupportsInPlace(wc)}
		v, found := compared[k]
		if !found {
			v = compare(FleetVersion{Namespace: k.namespace, Version: k.version}, catalogs, wc, now)
			compared[k] = v
		}
		key := [3]string{v.Namespace, v.Version, v.Catalog}
		v.EndOfLife = policy.Earlier(v.EndOfLife, groups[key].EndOfLife)
		v.Clusters = groups[key].Clusters
		v.Clusters = append(v.Clusters, wc.Path())
		v.OldRevision = groups[key].OldRevision
		v.UnknownRevision = groups[key].UnknownRevision
		groups[key] = v.withRevisionOf(wc, catalogs)
	}
	for _, v := range groups {
		slices.Sort(v.Clusters)
		slices.Sort(v.OldRevision)
		slices.Sort(v.UnknownRevision)
	}
	return slices.SortedFunc(maps.Values(groups), func(a, b FleetVersion) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), version.CompareReleases(b.Version, a.Version), cmp.Compare(a.Version, b.Version), cmp.Compare(a.Catalog, b.Catalog))
	})
}

// compare compares a version with all catalogs that have its minor version and distribution, and names the one with the newest release.
func compare(v FleetVersion, catalogs []*fleetv1.VersionCatalog, wc *fleetv1.WorkloadCluster, now time.Time) FleetVersion {
	stale := false
	for _, c := range v.catalogs(catalogs, SupportsInPlace(wc)) {
		end := EndOfSupport(c, wc, version.MinorOf(v.Version))
		v.Catalog, v.Blocked, v.EndOfLife = cmp.Or(v.Catalog, c.Name), v.Blocked || c.Blocks(v.Version), policy.Earlier(v.EndOfLife, end)
		i := slices.IndexFunc(c.Status.Versions, func(seen fleetv1.SeenVersion) bool { return v.related(seen) && installable(c, seen) })
		if i < 0 || version.OnlyMinor(v.Version) {
			continue
		}
		switch newest := c.Status.Versions[i].Version; {
		case version.CompareReleases(newest, v.Version) <= 0 && !StaleSince(c, now).IsZero():
			stale = true
		case v.Newest == "", version.CompareReleases(newest, v.Newest) > 0:
			v.Catalog, v.Newest = c.Name, newest
		}
	}
	v.Stale = stale && v.Newest == ""
	if v.Newest != "" && version.CompareReleases(v.Newest, v.Version) > 0 {
		v.PatchesBehind = max(1, patchNumber(v.Newest)-patchNumber(v.Version))
	}
	return v
}

func (v FleetVersion) related(seen fleetv1.SeenVersion) bool {
	return minorNumber(seen.Version) == minorNumber(v.Version) && version.SameDistribution(seen.Version, v.Version)
}

// catalogs returns those with related releases. Catalogs of the snap are only for clusters that run it, and replace the others there.
func (v FleetVersion) catalogs(all []*fleetv1.VersionCatalog, snap bool) []*fleetv1.VersionCatalog {
	var ofSnap, others []*fleetv1.VersionCatalog
	for _, c := range all {
		switch {
		case c.Namespace != v.Namespace, !slices.ContainsFunc(c.Status.Versions, v.related):
		case c.Spec.Source == fleetv1.SourceSnap:
			ofSnap = append(ofSnap, c)
		default:
			others = append(others, c)
		}
	}
	if snap && len(ofSnap) > 0 {
		return ofSnap
	}
	return others
}

func installable(c *fleetv1.VersionCatalog, v fleetv1.SeenVersion) bool {
	return !c.Blocks(v.Version) && (!v.Withdrawn || c.Accepts(v.Version)) && !aheadOfChannel(c, v)
}

func patchNumber(text string) (patch int) {
	var major, minor int
	_, _ = fmt.Sscanf(strings.TrimPrefix(text, "v"), "%d.%d.%d", &major, &minor, &patch) // The patch is 0 if it is missing.
	return patch
}

// WithListed returns the versions of a catalog with those that it lists now, newest first. New ones were first seen
// now.
func WithListed(c *fleetv1.VersionCatalog, published []string, now time.Time) []fleetv1.SeenVersion {
	seen := map[string]fleetv1.SeenVersion{}
	add := func(v string, isPublished bool) {
		i := slices.IndexFunc(c.Status.Versions, func(old fleetv1.SeenVersion) bool { return old.Version == v })
		entry := fleetv1.SeenVersion{Version: v, FirstSeen: *fleetv1.WholeSeconds(now), Published: isPublished || seen[v].Published, Values: seenValues(c, v, now)}
		entry.History = valueHistory(c, v, now)
		if i >= 0 {
			old := c.Status.Versions[i]
			entry.FirstSeen, entry.Offered, entry.Withdrawn = old.FirstSeen, old.Offered && entry.Published, old.Withdrawn
			entry.Revisions = old.Revisions
		}
		entry.Revisions = RevisionHistory(c, entry, listedRevisions(c, v), now)
		seen[v] = withOffer(entry, published, now)
	}
	for _, old := range c.Status.Versions {
		if old.Published && c.Status.Source == c.Spec.Source {
			add(old.Version, true)
		}
	}
	for _, v := range published {
		add(v, true)
	}
	for _, v := range c.Spec.Versions {
		if !v.Blocked || c.Spec.Source == "" { // A version that is blocked before its release has no age yet.
			add(v.Version, false)
		}
	}
	all := slices.SortedFunc(maps.Values(seen), func(a, b fleetv1.SeenVersion) int {
		return cmp.Or(version.CompareReleases(b.Version, a.Version), strings.Compare(b.Version, a.Version))
	})
	return all[:min(len(all), fleetv1.MaxCatalogVersions)]
}

// withOffer records whether a version is among the newest releases. One that returns after its withdrawal starts to age again.
func withOffer(v fleetv1.SeenVersion, published []string, now time.Time) fleetv1.SeenVersion {
	if slices.ContainsFunc(published, func(other string) bool { return version.MinorOf(other) == version.MinorOf(v.Version) }) {
		v.Offered = slices.Contains(published, v.Version)
	}
	if v.Offered && v.Withdrawn {
		v.Withdrawn, v.FirstSeen = false, *fleetv1.WholeSeconds(now)
	}
	return v
}
