// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy/release"
)

// catalogOf converts a catalog, which may be nil.
func catalogOf(c *fleetv1.VersionCatalog) release.Catalog {
	if c == nil {
		return release.Catalog{Unavailable: whyUnavailable(nil)}
	}
	converted := release.Catalog{
		Name: c.Name, Exists: true, Unavailable: whyUnavailable(c), CreatedAt: c.CreationTimestamp.Time,
		HasSource: c.Spec.Source != "", FromStore: c.Spec.Source == fleetv1.SourceSnap,
		ReadAt: fleetv1.Instant(c.Status.ReadAt), Failing: c.Status.Failures > 0,
		Outdated: hasOutdatedStatus(c), Edited: c.Status.ObservedGeneration != c.Generation,
		KeepsValuesFor: c.Spec.Retention(), KeepsRevisionsFor: stored.RevisionRetention(c),
		Listed: make([]release.Listed, 0, len(c.Spec.Versions)), Seen: make([]release.Seen, 0, len(c.Status.Versions)),
	}
	for _, v := range c.Spec.Versions {
		converted.Listed = append(converted.Listed, release.Listed{
			Version: v.Version, Blocked: v.Blocked, Accepted: v.Accepted, BlockedValues: v.BlockedValues,
		})
	}
	for i := range c.Status.Versions {
		converted.Seen = append(converted.Seen, seenOf(&c.Status.Versions[i]))
	}
	return converted
}

// policyCatalog is catalogOf with the exclusions that a policy has kept from earlier catalogs.
func policyCatalog(p *fleetv1.RolloutPolicy, c *fleetv1.VersionCatalog) release.Catalog {
	converted := catalogOf(c)
	converted.Name = cmp.Or(p.Spec.Target.Catalog(), converted.Name)
	for _, e := range p.Status.Excluded {
		if converted.Unavailable != "" || e.CatalogUID != c.UID {
			converted.Inherited = append(converted.Inherited, release.Exclusion{Version: e.Version, Blocked: e.Blocked})
		}
	}
	return converted
}

// whyUnavailable returns why a catalog cannot be used at all, or an empty string if it can.
func whyUnavailable(c *fleetv1.VersionCatalog) string {
	if c == nil {
		return "does not exist"
	}
	if why := cmp.Or(c.Spec.WhyUnknown(), c.Status.Unreadable); why != "" {
		return "cannot be decoded: " + why
	}
	return ""
}

// hasOutdatedStatus reports whether the status is that of another source, or of an earlier release that did not record which
// versions a source withdrew.
func hasOutdatedStatus(c *fleetv1.VersionCatalog) bool {
	s := &c.Status
	wentBackwards := value(meta.FindStatusCondition(s.Conditions, fleetv1.ReadyCondition)).Reason == fleetv1.SourceWentBackwardsReason
	lacksWithdrawals := wentBackwards && s.ReadAt == nil && s.Failures == 0
	return s.Source != c.Spec.Source || lacksWithdrawals
}

func seenOf(v *fleetv1.SeenVersion) release.Seen {
	s := release.Seen{Version: v.Version, FirstSeen: v.FirstSeen.Time, Published: v.Published, Offered: v.Offered, Withdrawn: v.Withdrawn}
	if len(v.Values) > 0 {
		s.ValuesSince = func() map[string]time.Time {
			ages := make(map[string]time.Time, len(v.Values))
			for _, age := range v.Values {
				ages[age.Fingerprint] = age.Since.Time
			}
			return ages
		}
	}
	if len(v.Revisions) > 0 {
		s.Revisions = sync.OnceValue(func() (history []release.RevisionSet) {
			for _, p := range v.Revisions {
				values := p.ReleaseValues()
				revisions := revisionsOf(&fleetv1.SnapTarget{Revisions: fleetv1.RevisionsIn(values)})
				history = append(history, release.RevisionSet{Revisions: revisions, Pairs: pairs(values), Since: p.Since.Time})
			}
			return history
		})
	}
	return s
}

// Excluded returns status.excluded of the policy: the blocked and withdrawn versions of its catalog, and those of
// earlier catalogs that the current one does not override.
func (s Series) Excluded() []fleetv1.ExcludedVersion {
	c := catalogOf(s.Catalog)
	if c.Unavailable != "" {
		return s.Policy.Status.Excluded
	}
	all := slices.DeleteFunc(slices.Clone(s.Policy.Status.Excluded), func(e fleetv1.ExcludedVersion) bool {
		return e.CatalogUID == s.Catalog.UID || c.Overrides(release.Exclusion{Version: e.Version, Blocked: e.Blocked})
	})
	for _, e := range c.Exclusions() {
		all = append(all, fleetv1.ExcludedVersion{Version: e.Version, CatalogUID: s.Catalog.UID, Blocked: e.Blocked})
	}
	slices.SortStableFunc(all, func(a, b fleetv1.ExcludedVersion) int { return release.NewestFirst(a.Version, b.Version) })
	return all[:min(len(all), fleetv1.MaxCatalogVersions)]
}

// StaleSince returns when a catalog without a source last got a release or a value, if that is months ago. Otherwise it is zero.
func StaleSince(c *fleetv1.VersionCatalog, now time.Time) time.Time {
	return new(catalogOf(c)).StaleSince(now)
}

// WithListed returns the versions of a catalog with those that it lists now, newest first. New ones were first seen now.
func WithListed(c *fleetv1.VersionCatalog, published []string, now time.Time) []fleetv1.SeenVersion {
	return stored.SeenVersions(c, published, now)
}
