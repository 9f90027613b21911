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

// shareResults applies the result of each scope to the other scopes of its artifact. stored has the passes of earlier decisions and
// rollouts, whose clusters need not be in this one.
func (as *artifacts) shareResults(stored []ArtifactState) {
	for _, a := range as.all {
		scopes := as.byName[a.Name]
		failed := First(scopes, func(other *artifact) bool { return other.failure != nil })
		switch {
		case a.failure != nil:
		case failed != nil: // Its own evidence stays, since a retry can undo that failure.
			a.failure = failed.failure
			a.failedIn = failed.failedIn
			a.undone = failed.undone
			a.first = nil
			a.soakWait = nil
		case a.Evidence == EvidenceUntested && a.first == nil:
			known := slices.Clone(stored)
			for _, other := range scopes {
				known = append(known, other.ArtifactState)
			}
			a.coverBy(known)
		}
	}
}

// includesLookups reports whether a cluster with the first lookups has all of the second.
func includesLookups(tried, needed string) bool {
	all := strings.Split(tried, lookupSeparator)
	return needed == "" || Every(strings.Split(needed, lookupSeparator), func(lookup string) bool { return slices.Contains(all, lookup) })
}
