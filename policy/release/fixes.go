// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A user expedites v1.35.9 for a vulnerability, while the upgrade to v1.36.2 awaits its approval. That upgrade would bring the
// vulnerability back. Version numbers do not show which release of v1.36 has the fix, so the user has to name it.

// maxFixes limits Status.Fixes.
const maxFixes = 16

// fixReachesAllAfter is the time after which each new version is taken to have a fix: Kubernetes patches all its minor versions monthly.
// Without a limit, naming a release would itself be a fix that the next minor upgrade asks about.
const fixReachesAllAfter = 30 * 24 * time.Hour

// Fix is a release that an Expedite action has named.
type Fix struct {
	// Release is a Target.Name.
	Release string
	At      time.Time
}

func (f Fix) version() string {
	v, _, _ := strings.Cut(f.Release, "@")
	return v
}

// LastFixes returns the last fix of each minor version, the highest minor version first.
func LastFixes(all []Fix) []Fix {
	all = slices.SortedFunc(slices.Values(all), func(a, b Fix) int {
		return cmp.Or(cmp.Compare(MinorNumber(b.Release), MinorNumber(a.Release)), b.At.Compare(a.At), NewestFirst(a.version(), b.version()), cmp.Compare(a.Release, b.Release))
	})
	all = slices.CompactFunc(all, func(a, b Fix) bool { return SameMinor(a.Release, b.Release) })
	return all[:min(len(all), maxFixes)]
}

// isIn reports whether a target of the same minor version is that release, or a later one.
func (f Fix) isIn(t Target) bool {
	v, values, _ := strings.Cut(f.Release, "@")
	if order := version.CompareReleases(t.Version, v); order != 0 {
		return order > 0
	}
	if values == "" || t.CoveredBy(values) || t.Fingerprint == t.Resolver.Current().Fingerprint {
		return true
	}
	return slices.ContainsFunc(t.Resolver.History(), func(e Edition) bool { return e.Target.Fingerprint == t.Fingerprint && e.Since.After(f.At) })
}

// LacksFix returns why a release may lack a fix that was expedited in a patch policy. The reason is empty if it has them all.
func (m MinorPolicy) LacksFix(t Target) policy.Waiting {
	var all []Fix
	for _, l := range m.State.Links {
		all = append(all, l.Status.Fixes...)
	}
	all = LastFixes(all)
	patch := policy.First(all, func(f Fix) bool { return MinorNumber(f.Release) == m.minor()-1 })
	named := policy.First(all, func(f Fix) bool { return MinorNumber(f.Release) == m.minor() })
	isMuchLater := m.State.Catalog.seen(t.Version).FirstSeen.After(patch.At.Add(fixReachesAllAfter))
	switch {
	case patch.At.After(named.At) && !isMuchLater:
		why := refusal(policy.ReasonFixNotNamed, "%s was expedited, and %s may lack its fix; no further cluster starts until you name the release of %s that has it",
			patch.version(), t.Version, MinorName(m.minor()))
		why.RequiresAction = true
		return why
	case named.Release != "" && !named.isIn(t):
		return refusal(policy.ReasonYieldsToExpedited, "the minor upgrade waits for the expedited release of %s, or for a later one", named.version())
	}
	return policy.Waiting{}
}
