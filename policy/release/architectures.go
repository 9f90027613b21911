// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A snap channel moves separately for each architecture. If it has v1.35.6 for amd64 and v1.35.5 for arm64, either the arm64 build is
// late, or it was withdrawn. This file tells them apart by whether v1.35.6 has ever had that architecture.

// isAhead reports whether a snap channel still has an older release for an architecture that counts.
func (c *Catalog) isAhead(v Seen) bool {
	return c.isPartlyWithdrawn(v) || len(c.awaitedArchitectures(v)) > 0
}

// olderOffers returns the older releases that the channel of a version has for some architecture.
func (c *Catalog) olderOffers(v Seen) []Seen {
	if !c.FromStore || !v.Published || v.Withdrawn {
		return nil
	}
	return policy.Filter(c.Seen, func(other Seen) bool {
		return other.Offered && SameMinor(other.Version, v.Version) && version.CompareReleases(other.Version, v.Version) < 0
	})
}

// isPartlyWithdrawn reports whether the channel has an older release, and no late build explains that.
func (c *Catalog) isPartlyWithdrawn(v Seen) bool {
	return slices.ContainsFunc(c.olderOffers(v), func(older Seen) bool { return len(c.lacks(v, older)) == 0 })
}

// lacks returns the architectures that an older release has, and that a version has never had.
func (c *Catalog) lacks(v, older Seen) (architectures []string) {
	own, others := c.revisions(v.Version), c.revisions(older.Version)
	if len(own) == 0 || len(others) == 0 {
		return nil
	}
	for architecture := range others[len(others)-1].Revisions {
		if own[len(own)-1].Revisions[architecture] == "" {
			architectures = append(architectures, architecture)
		}
	}
	return architectures
}

// awaitedArchitectures returns the late builds of a version that some cluster needs. A machine of an unknown architecture may need any.
func (c *Catalog) awaitedArchitectures(v Seen) (late []string) {
	for _, older := range c.olderOffers(v) {
		late = append(late, c.lacks(v, older)...)
	}
	slices.Sort(late)
	if late = slices.Compact(late); len(late) == 0 || c.Architectures == nil {
		return late
	}
	used := c.Architectures()
	if len(used) == 0 || slices.Contains(used, Unreported) {
		return late
	}
	return policy.Filter(late, func(architecture string) bool { return slices.Contains(used, architecture) })
}
