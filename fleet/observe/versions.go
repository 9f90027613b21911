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
}

// OldestKubelet returns the oldest version that a machine of a cluster runs, or an empty string if none is known. It
// has no patch if it is that of a hosted control plane whose provider does not report one.
func OldestKubelet(wc *fleetv1.WorkloadCluster) (oldest string) {
	for _, o := range OwnersOf(wc, policy.ControlPlaneFirst) {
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

// FleetVersions groups clusters by version, the newest first.
func FleetVersions(clusters []*fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog) []FleetVersion {
	type kind struct {
		namespace, version string
		snap               bool
	}
	compared, groups := map[kind]FleetVersion{}, map[[3]string]FleetVersion{}
	catalogs = slices.SortedFunc(slices.Values(catalogs), func(a, b *fleetv1.VersionCatalog) int { return strings.Compare(a.Name, b.Name) })
	for _, wc := range clusters {
		k := kind{wc.Namespace, cmp.Or(OldestKubelet(wc), unknown), SupportsInPlace(wc)}
		v, found := compared[k]
		if !found {
			v = compare(FleetVersion{Namespace: k.namespace, Version: k.version}, catalogs, k.snap)
			compared[k] = v
		}
		key := [3]string{v.Namespace, v.Version, v.Catalog}
		v.Clusters = groups[key].Clusters
		v.Clusters = append(v.Clusters, wc.Path())
		groups[key] = v
	}
	for _, v := range groups {
		slices.Sort(v.Clusters)
	}
	return slices.SortedFunc(maps.Values(groups), func(a, b FleetVersion) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), version.CompareReleases(b.Version, a.Version), cmp.Compare(a.Version, b.Version), cmp.Compare(a.Catalog, b.Catalog))
	})
}

// compare compares a version with the first catalog that has its minor version and distribution. A snap catalog is
// preferred for clusters that run the snap.
func compare(v FleetVersion, catalogs []*fleetv1.VersionCatalog, snap bool) FleetVersion {
	related := func(seen fleetv1.SeenVersion) bool {
		return minorNumber(seen.Version) == minorNumber(v.Version) && version.SameDistribution(seen.Version, v.Version)
	}
	var c *fleetv1.VersionCatalog
	for _, other := range catalogs {
		ofSnap := other.Spec.Source == fleetv1.SourceSnap
		if other.Namespace == v.Namespace && (snap || !ofSnap) && slices.ContainsFunc(other.Status.Versions, related) &&
			(c == nil || ofSnap && c.Spec.Source != fleetv1.SourceSnap) {
			c = other
		}
	}
	if c == nil {
		return v
	}
	v.Catalog, v.Blocked = c.Name, c.Blocks(v.Version)
	v.EndOfLife, _ = time.Parse(time.DateOnly, c.EndOfLife(version.MinorOf(v.Version)))
	i := slices.IndexFunc(c.Status.Versions, func(seen fleetv1.SeenVersion) bool {
		return related(seen) && installable(c, seen)
	})
	if i < 0 || version.OnlyMinor(v.Version) {
		return v
	}
	if v.Newest = c.Status.Versions[i].Version; version.CompareReleases(v.Newest, v.Version) > 0 {
		v.PatchesBehind = max(1, patchNumber(v.Newest)-patchNumber(v.Version))
	}
	return v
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
		if i >= 0 {
			old := c.Status.Versions[i]
			entry.FirstSeen, entry.Offered, entry.Withdrawn = old.FirstSeen, old.Offered && entry.Published, old.Withdrawn
		}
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
