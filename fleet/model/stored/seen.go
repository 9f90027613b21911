// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// The code in seen*.go maintains status.versions of a VersionCatalog: since when it has each version and each value, and which
// values it had before.

// SeenVersions returns the versions of a catalog with those that it lists now, newest first. New ones were first seen
// now.
func SeenVersions(c *fleetv1.VersionCatalog, published []string, now time.Time) []fleetv1.SeenVersion {
	seen := map[string]fleetv1.SeenVersion{}
	add := func(v string, isPublished bool) {
		i := slices.IndexFunc(c.Status.Versions, func(old fleetv1.SeenVersion) bool { return old.Version == v })
		entry := fleetv1.SeenVersion{Version: v, FirstSeen: *fleetv1.WholeSeconds(now), Published: isPublished || seen[v].Published, Values: valueAges(c, v, now)}
		entry.History = valueHistory(c, v, now)
		if i >= 0 {
			old := c.Status.Versions[i]
			entry.FirstSeen, entry.Offered, entry.Withdrawn = old.FirstSeen, old.Offered && entry.Published, old.Withdrawn
			entry.Revisions = old.Revisions
		}
		entry.Revisions = SeenRevisions(c, entry, listedRevisions(c, v), now)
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

// valueAges returns the ages of the current values of a version. Those that the status of the catalog lacks start now.
func valueAges(c *fleetv1.VersionCatalog, v string, now time.Time) []fleetv1.SeenValue {
	var ages []fleetv1.SeenValue
	for _, fingerprint := range fleetv1.Fingerprints(c.ValuesOf(v)) {
		age, old := fleetv1.SeenValue{Fingerprint: fingerprint, Since: *fleetv1.WholeSeconds(now)}, seenVersion(c, v).Values
		if i := slices.IndexFunc(old, func(seen fleetv1.SeenValue) bool { return seen.Fingerprint == fingerprint }); i >= 0 {
			age = old[i]
		}
		ages = append(ages, age)
	}
	return ages
}

// valueHistory returns SeenVersion.History, including current values that the status of the catalog lacks. It is nil if
// spec.keepValuesFor is 0s.
func valueHistory(c *fleetv1.VersionCatalog, v string, now time.Time) []fleetv1.PublishedValues {
	current := c.ValuesOf(v)
	if c.Spec.Retention() == 0 || len(current) == 0 {
		return nil
	}
	all := slices.Clone(seenVersion(c, v).History)
	if len(all) == 0 {
		since := time.Time{}
		for _, age := range valueAges(c, v, now) {
			since = policy.Later(since, age.Since.Time)
		}
		all = append(all, published(current, since))
	}
	return withCurrent(all, current, c.Spec.Retention(), now)
}

// withCurrent makes a history end with the current values, and drops those that have expired or were recalled.
func withCurrent(all []fleetv1.PublishedValues, current []fleetv1.ReleaseValue, keep time.Duration, now time.Time) []fleetv1.PublishedValues {
	switch last := len(all) - 1; {
	case last < 0:
		all = append(all, published(current, now))
	case !slices.Equal(fleetv1.Fingerprints(all[last].ReleaseValues()), fleetv1.Fingerprints(current)):
		all[last].ReplacedAt = fleetv1.WholeSeconds(now)
		all = append(all, published(current, now))
	}

	var publications []release.Publication
	for _, p := range all {
		converted := release.Publication{Since: p.Since.Time, ReplacedAt: fleetv1.Instant(p.ReplacedAt)}
		for _, entry := range p.ReleaseValues() {
			converted.Entries = append(converted.Entries, entry.Pair()+" "+entry.Clusters.String())
		}
		publications = append(publications, converted)
	}
	var kept []fleetv1.PublishedValues
	for _, i := range release.Retained(publications, keep, now) {
		kept = append(kept, all[i])
	}
	return kept
}

func published(values []fleetv1.ReleaseValue, since time.Time) fleetv1.PublishedValues {
	p := fleetv1.PublishedValues{Since: metav1.NewTime(since.Truncate(time.Second))}
	for _, v := range values {
		p.Values = append(p.Values, fleetv1.PublishedValue(v))
	}
	return p
}

// ValueHistory returns the publications of the values of a version, the oldest first. It ends with the current ones, even if the status
// lacks them. Values expire only when the catalog is reconciled, so that all readers agree without a clock.
func ValueHistory(c *fleetv1.VersionCatalog, v string) []fleetv1.PublishedValues {
	history := seenVersion(c, v).History
	if len(history) == 0 {
		return nil
	}
	return valueHistory(c, v, history[len(history)-1].Since.Time)
}

// RevisionHistory returns the snap revisions that a version has had, the oldest first.
func RevisionHistory(c *fleetv1.VersionCatalog, v string) []fleetv1.PublishedValues {
	return seenVersion(c, v).Revisions
}

// seenVersion returns the zero value for a version that the status lacks.
func seenVersion(c *fleetv1.VersionCatalog, v string) fleetv1.SeenVersion {
	if i := slices.IndexFunc(c.Status.Versions, func(s fleetv1.SeenVersion) bool { return s.Version == v }); i >= 0 {
		return c.Status.Versions[i]
	}
	return fleetv1.SeenVersion{}
}
