// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"strings"
)

// The canary is on AWS, and the other clusters are on Azure. All install the artifact v1.35.6, but each provider looks up an image of its
// own, and no canary has booted that of Azure. An artifact therefore needs a pass for each lookup (invariant "Canaries go first").
//
// That only decides who goes first. The hub does not see which image a lookup finds, so it cannot tell a bad image from a bad version: a
// failure stops all lookups of the artifact.

const lookupSeparator = " and "

// JoinLookups returns Cluster.Lookup for the lookups of a cluster's node groups. A node group without one has an empty string.
func JoinLookups(lookups []string) string {
	return strings.Join(Distinct(Filter(lookups, func(lookup string) bool { return lookup != "" })), lookupSeparator)
}

// WithLookup names an artifact together with a lookup, which may be empty.
func WithLookup(artifact, lookup string) string {
	if lookup == "" {
		return artifact
	}
	return artifact + " for " + lookup
}

// shareResults applies the result of each lookup to the other lookups of its artifact.
func (as *artifacts) shareResults() {
	for _, a := range as.all {
		lookups := as.byName[a.Name]
		failed := First(lookups, func(other *artifact) bool { return other.failure != nil })
		switch {
		case a.failure != nil:
		case failed != nil: // Its own evidence stays, since a retry can undo that failure.
			a.failure = failed.failure
			a.failedIn = failed.failedIn
			a.undone = failed.undone
			a.first = nil
			a.soakWait = nil
		case a.Evidence == EvidenceUntested && a.first == nil:
			if passed := First(lookups, a.isCoveredBy); passed != nil {
				a.record(EvidencePassed, passed.Cluster)
			}
		}
	}
}

// isCoveredBy reports whether the artifact has passed in a cluster that has all of these lookups, and further ones.
func (a *artifact) isCoveredBy(other *artifact) bool {
	if !other.passed() {
		return false
	}
	tried := strings.Split(other.Lookup, lookupSeparator)
	return a.Lookup == "" || Every(strings.Split(a.Lookup, lookupSeparator), func(lookup string) bool { return slices.Contains(tried, lookup) })
}
