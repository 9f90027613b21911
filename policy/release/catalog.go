// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A user blocks v1.35.6, and later points the policy to another catalog that lists it. If only the current catalog counted, that edit
// would silently install the blocked version. The policy therefore keeps what earlier catalogs have excluded (Catalog.Inherited), until
// the current one accepts the version.
//
// A version is excluded in two ways: a user blocks it, or its source withdraws it by going back to an older one. Accepting a version
// lifts a withdrawal, but not a block in the same catalog.

// staleAfter has room for three monthly patch releases.
const staleAfter = 90 * 24 * time.Hour

// Catalog is a VersionCatalog. Only its methods interpret blocks and withdrawals.
type Catalog struct {
	Name string
	// Exists is false if a policy names none, or one that is missing. Unavailable is why it cannot be used, such as "does not exist".
	Exists      bool
	Unavailable string
	CreatedAt   time.Time
	// HasSource means that the hub reads releases for it, and FromStore that they come from the snap store.
	HasSource, FromStore bool
	// ReadAt is the last successful read of the source, and Failing means that a later one has failed.
	ReadAt  time.Time
	Failing bool
	// Outdated means that Seen is from another source, and Edited that it does not reflect the last edit.
	Outdated, Edited bool
	// KeepsValuesFor and KeepsRevisionsFor are how long it remembers those that were replaced.
	KeepsValuesFor, KeepsRevisionsFor time.Duration

	// Listed are the versions in its spec. Seen are all that it has, the newest first.
	Listed []Listed
	Seen   []Seen
	// Inherited are the exclusions that a policy has kept from earlier catalogs.
	Inherited []Exclusion
	// Architectures returns the CPU architectures of the clusters for which the catalog is read. If it is nil or returns none, all count.
	Architectures func() []string
}

// Listed is what a user has declared about a version.
type Listed struct {
	Version           string
	Blocked, Accepted bool
	// BlockedValues have the form NAME=VALUE.
	BlockedValues []string
}

// Seen is what the hub has recorded about a version.
type Seen struct {
	Version   string
	FirstSeen time.Time
	// Published means that the source has had it, Offered that it still has, and Withdrawn that it has gone back to an older one.
	Published, Offered, Withdrawn bool
	// ValuesSince returns the age of its values, by their entry in Target.Fingerprint. Revisions returns its snap revisions, the oldest
	// first. Both are nil if it has none.
	ValuesSince func() map[string]time.Time
	Revisions   func() []RevisionSet
}

// RevisionSet is the snap revisions that a version has had since a time.
type RevisionSet struct {
	Revisions Revisions
	// Pairs has the same revisions as NAME=VALUE.
	Pairs []string
	Since time.Time
}

// Exclusion is a version that a catalog has blocked, or else withdrawn.
type Exclusion struct {
	Version string
	Blocked bool
}

// matches reports whether a block of one version applies to another, which may be a build of it.
func matches(blocked, v string) bool { return v == blocked || strings.HasPrefix(v, blocked+"+") }

func (c *Catalog) blocks(v string) bool {
	return slices.ContainsFunc(c.Listed, func(l Listed) bool { return l.Blocked && matches(l.Version, v) })
}

func (c *Catalog) accepts(v string) bool {
	return slices.ContainsFunc(c.Listed, func(l Listed) bool { return l.Accepted && l.Version == v })
}

// blockedValue returns the first of some values of a version that is blocked, or an empty string.
func (c *Catalog) blockedValue(v string, pairs []string) string {
	return policy.First(pairs, func(pair string) bool {
		return slices.ContainsFunc(c.Listed, func(l Listed) bool { return l.Version == v && slices.Contains(l.BlockedValues, pair) })
	})
}

// inherits reports whether an earlier catalog has excluded a version in this way, and the current one has not accepted it.
func (c *Catalog) inherits(v string, blocked bool) bool {
	excludes := func(e Exclusion) bool {
		if blocked {
			return e.Blocked && matches(e.Version, v)
		}
		return e == Exclusion{Version: v}
	}
	lifted := c.Unavailable == "" && c.accepts(v)
	return !lifted && slices.ContainsFunc(c.Inherited, excludes)
}

// Block returns why a version or one of some values of it is blocked, or an empty string if none is.
func (c *Catalog) Block(v string, pairs ...string) string {
	switch {
	case c.blocks(v):
		return fmt.Sprintf("VersionCatalog %s blocks %s", c.Name, v)
	case c.inherits(v, true):
		return fmt.Sprintf("an earlier VersionCatalog has blocked %s (accepted: true in spec.versions of VersionCatalog %s lifts that)", v, c.Name)
	}
	if pair := c.blockedValue(v, pairs); pair != "" {
		return fmt.Sprintf("VersionCatalog %s blocks %s of %s", c.Name, pair, v)
	}
	return ""
}

// withdrawal returns why a version counts as withdrawn, or an empty string if it does not.
func (c *Catalog) withdrawal(v string) string {
	switch {
	case c.accepts(v):
	case c.seen(v).Withdrawn:
		return fmt.Sprintf("the source of VersionCatalog %s has withdrawn %s", c.Name, v)
	case c.inherits(v, false):
		return "the source of an earlier VersionCatalog has withdrawn " + v
	}
	return ""
}

// Excludes reports whether a version with some values is blocked or withdrawn.
func (c *Catalog) Excludes(v string, pairs ...string) bool {
	return c.Block(v, pairs...) != "" || c.withdrawal(v) != ""
}

// WithdrawnRevision returns a revision of a target from which the catalog has gone back, as NAME=VALUE. It is empty if there is
// none, or if the whole version is withdrawn.
func (c *Catalog) WithdrawnRevision(t Target) string {
	if len(t.Revisions) == 0 || c.withdrawal(t.Version) != "" {
		return ""
	}
	history := c.revisions(t.Version)
	for _, architecture := range slices.Sorted(maps.Keys(t.Revisions)) {
		own := t.Revisions[architecture]
		// The history drops a recalled revision from its middle, and an expired one from its start.
		older := slices.ContainsFunc(history, func(r RevisionSet) bool { return isOlderRevision(r.Revisions[architecture], own) })
		kept := slices.ContainsFunc(history, func(r RevisionSet) bool { return r.Revisions[architecture] == own })
		if older && !kept {
			return "revision" + strings.ToUpper(architecture[:1]) + architecture[1:] + "=" + own
		}
	}
	return ""
}

// isMissing reports whether the catalog does not exist, or has no status yet, as during a restore.
func (c *Catalog) isMissing() bool {
	isUnread := c.Edited && len(c.Seen) == 0
	return !c.Exists || isUnread
}

// seen returns the zero value for a version that the catalog does not have.
func (c *Catalog) seen(v string) Seen {
	return policy.First(c.Seen, func(s Seen) bool { return s.Version == v })
}

func (c *Catalog) revisions(v string) []RevisionSet {
	if history := c.seen(v).Revisions; history != nil {
		return history()
	}
	return nil
}

// has reports whether the catalog lists a version, or its current source has published it.
func (c *Catalog) has(v string) bool {
	published := c.seen(v).Published && !c.Outdated
	return published || slices.ContainsFunc(c.Listed, func(l Listed) bool { return l.Version == v })
}

// isInstallable ignores inherited exclusions, which belong to one policy.
func (c *Catalog) isInstallable(v Seen) bool {
	withdrawn := v.Withdrawn && !c.accepts(v.Version)
	return !c.blocks(v.Version) && !withdrawn && !c.isAhead(v)
}

// ofMinor returns the versions of a minor version, the newest first.
func (c *Catalog) ofMinor(minor int) []Seen {
	return policy.Filter(c.Seen, func(v Seen) bool { return MinorNumber(v.Version) == minor })
}

// valuesSince returns when the current values of a target last changed. Those that the hub has not recorded start now.
func (c *Catalog) valuesSince(t Target, now time.Time) (since time.Time) {
	if history := c.revisions(t.Version); t.Revisions != nil && len(history) > 0 {
		return history[len(history)-1].Since
	}
	var recorded map[string]time.Time
	if ages := c.seen(t.Version).ValuesSince; ages != nil {
		recorded = ages()
	}
	for _, fingerprint := range t.fingerprints() {
		since = policy.Later(since, cmp.Or(recorded[fingerprint], now.Truncate(time.Second)))
	}
	return since
}

// Exclusions returns the versions that the catalog itself blocks or has withdrawn.
func (c *Catalog) Exclusions() (all []Exclusion) {
	for _, l := range c.Listed {
		if l.Blocked {
			all = append(all, Exclusion{Version: l.Version, Blocked: true})
		}
	}
	for _, v := range c.Seen {
		if v.Withdrawn && !c.accepts(v.Version) {
			all = append(all, Exclusion{Version: v.Version})
		}
	}
	return all
}

// OpenWithdrawals returns the withdrawn versions that a user has neither blocked nor accepted.
func (c *Catalog) OpenWithdrawals() (all []string) {
	for _, e := range c.Exclusions() {
		if !e.Blocked && !c.blocks(e.Version) {
			all = append(all, e.Version)
		}
	}
	return all
}

// HasMinor reports whether a minor version has a release that is neither blocked nor withdrawn.
func (c *Catalog) HasMinor(minor int) bool {
	return slices.ContainsFunc(c.ofMinor(minor), func(v Seen) bool { return !c.Excludes(v.Version) })
}

// Overrides reports whether the catalog accepts an inherited exclusion, or repeats it.
func (c *Catalog) Overrides(e Exclusion) bool {
	repeats := e.Blocked && c.blocks(e.Version)
	return repeats || c.accepts(e.Version)
}

// StaleSince returns when a catalog without a source last got a release or a value, if that is months ago. Otherwise it is zero.
func (c *Catalog) StaleSince(now time.Time) time.Time {
	if c.HasSource {
		return time.Time{}
	}
	last := c.CreatedAt
	for _, v := range c.Seen {
		last = policy.Later(last, v.FirstSeen)
		if v.ValuesSince == nil {
			continue
		}
		for _, since := range v.ValuesSince() {
			last = policy.Later(last, since)
		}
	}
	if now.Sub(last) < staleAfter {
		return time.Time{}
	}
	return last
}
