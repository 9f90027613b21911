// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The snap store gets revision 4200 for amd64 in the morning, and 4201 for arm64 in the evening. They are one build, so they become one
// release, whose minAge counts from the evening. This file keeps that history of revisions for each version of a catalog.

const (
	// keepRevisionsFor is the least time for which replaced revisions stay installable.
	keepRevisionsFor = 60 * 24 * time.Hour
	// architectureDelay is how long the architectures of one release may be published apart.
	architectureDelay = 24 * time.Hour
)

// SeenRevisions returns SeenVersion.Revisions with the revisions that are offered now. Other architectures keep their last one.
func SeenRevisions(c *fleetv1.VersionCatalog, v fleetv1.SeenVersion, offered []fleetv1.ReleaseValue, now time.Time) []fleetv1.PublishedValues {
	history := slices.Clone(v.Revisions)
	last := len(history) - 1
	var current []fleetv1.ReleaseValue
	for _, r := range fleetv1.RevisionsIn(slices.Concat(offered, valuesAt(history, last))) {
		current = append(current, fleetv1.RevisionValue(r.Architecture, r.Revision))
	}
	if len(current) == 0 {
		return nil
	}
	if completesLast(history, current, now) {
		history = history[:last]
	}
	return withCurrent(history, current, RevisionRetention(c), now)
}

// RevisionRetention returns how long the catalog keeps replaced revisions.
func RevisionRetention(c *fleetv1.VersionCatalog) time.Duration {
	return max(keepRevisionsFor, c.Spec.Retention())
}

func valuesAt(history []fleetv1.PublishedValues, i int) []fleetv1.ReleaseValue {
	if i < 0 {
		return nil
	}
	return history[i].ReleaseValues()
}

// completesLast reports whether revisions only add further architectures to a recent publication. They then take its place, so
// that one build does not get a rollout for each architecture.
func completesLast(history []fleetv1.PublishedValues, current []fleetv1.ReleaseValue, now time.Time) bool {
	last := len(history) - 1
	if last < 0 || now.Sub(history[last].Since.Time) >= architectureDelay || slices.Equal(valuesAt(history, last), current) {
		return false
	}
	added := slices.DeleteFunc(valuesAt(history, last), func(v fleetv1.ReleaseValue) bool { return slices.Contains(valuesAt(history, last-1), v) })
	replaced := func(v fleetv1.ReleaseValue) bool { return !slices.Contains(current, v) }
	return len(added) > 0 && !slices.ContainsFunc(added, replaced)
}

// listedRevisions returns the values of a version in spec.versions, unless the snap store is the source of its revisions.
func listedRevisions(c *fleetv1.VersionCatalog, v string) []fleetv1.ReleaseValue {
	if c.Spec.Source == fleetv1.SourceSnap && c.Status.ReadAt != nil {
		return nil
	}
	return c.ValuesOf(v)
}
