// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// The rollout of v1.35.6 is half done when its catalog changes. If the catalog counted only at the start, the remaining clusters would
// get a release that is known to be bad. A block by a user therefore halts the rollout (Block). A withdrawal by the source, or a catalog
// that is unavailable, may be temporary, and only pauses it (Hold).
//
// This file applies the catalog to one policy: which releases it may install, and whether that of a rollout is still among them.

// Target returns what a new rollout of a version installs.
func (s *State) Target(v string) Target {
	return s.Fleet.Target(v, s.allowsMinorUpgradeTo(MinorNumber(v)))
}

// inChannel returns the releases that the policy's channel installs now, on any architecture, or nil if the policy has no such channel.
func (s *State) inChannel(minor int) []Seen {
	c := &s.Catalog
	if !c.Exists || !s.Settings.OnlyNewest {
		return nil
	}
	all := c.ofMinor(minor)
	if offered := policy.Filter(all, func(v Seen) bool { return v.Offered }); c.FromStore && len(offered) > 0 {
		return offered
	}
	for _, e := range c.Inherited { // Omitting a release from a catalog does not remove it from the channel.
		newest := len(all) == 0 || version.Newer(e.Version, all[0].Version)
		if MinorNumber(e.Version) == minor && c.inherits(e.Version, true) && newest {
			return []Seen{{Version: e.Version}}
		}
	}
	return all[:min(1, len(all))]
}

// published returns the versions of a step. Those that must not be installed, for whatever reason, are Blocked.
func (s *State) published(minor int) (all []plan.Release) {
	c, versions := &s.Catalog, s.inChannel(minor)
	if len(versions) == 0 || s.Settings.FollowsRevisions {
		versions = c.ofMinor(minor)
	}
	for _, v := range versions {
		r := plan.Release{Version: v.Version, FirstSeen: v.FirstSeen, Ahead: c.isAhead(v), Blocked: c.Excludes(v.Version)}
		r.Awaits = strings.Join(c.awaitedArchitectures(v), " and ")
		if v.Published && !c.accepts(v.Version) {
			r.Confirmed = c.ReadAt
		}
		if r.Blocked || c.has(v.Version) {
			all = append(all, r)
		}
	}
	return s.ofOwnDistribution(all)
}

// ofOwnDistribution omits the releases whose form fits no cluster of the policy, such as v1.34.2+rke2r1 for kubeadm. If none fits, it
// keeps all, so that the policy reports why its clusters are ineligible.
func (s *State) ofOwnDistribution(all []plan.Release) []plan.Release {
	if !slices.ContainsFunc(all, func(r plan.Release) bool { return strings.ContainsAny(r.Version, "+-") }) {
		return all
	}
	own := policy.Filter(all, func(r plan.Release) bool { return s.Fleet.Accepts(r.Version) })
	if len(own) == 0 {
		return all
	}
	return own
}

// newestUnblocked returns the newest release after last that the catalog does not block, and why it is excluded nevertheless, if it is.
func (s *State) newestUnblocked(minor int, last string) (v, why string) {
	all := slices.DeleteFunc(append(s.Catalog.ofMinor(minor), s.inChannel(minor)...), func(v Seen) bool {
		older := last != "" && version.CompareReleases(v.Version, last) <= 0
		return older || s.Catalog.blocks(v.Version) || !s.Settings.MaxVersions.allow(v.Version)
	})
	if len(all) == 0 {
		return "", ""
	}
	v = slices.MaxFunc(all, func(a, b Seen) int { return version.CompareReleases(a.Version, b.Version) }).Version
	return v, cmp.Or(s.Catalog.Block(v), s.Catalog.withdrawal(v))
}

// Block returns why a target is blocked, or an empty string if it is not. For a rollback, see Blocks.
func (s *State) Block(t Target) string {
	if s.Policy.Catalog == "" {
		return ""
	}
	if why := s.Catalog.Block(t.Version, t.Pairs...); why != "" {
		return why
	}
	if t.Revisions != nil { // Each cluster is compared with the channel, unless it is refreshed by revision.
		return ""
	}
	for _, v := range s.inChannel(MinorNumber(t.Version)) {
		why := s.Catalog.Block(v.Version)
		// A rollout that has noticed the move installs nothing from the channel, so the block of another release need not halt it.
		waitsForNext := why != "" && s.Channel(s.newRecord(t)).hasMovedTo(v.Version)
		if why != "" && !waitsForNext {
			return why + ", which the channel now installs"
		}
	}
	return ""
}

// Hold returns why a rollout pauses because the catalog does not offer its target, that is above follow.maxVersions, or a witness has
// suspended it. It is nil if none of these applies.
func (s *State) Hold(r *Record) *policy.Waiting {
	if r.isRollback() && r.Undoes.Partial { // The previous patch need not be in any catalog.
		return nil
	}
	hold := s.whyNotOffered(r.Target)
	if !r.isRollback() || r.isCorrection() { // Any other rollback gives no node a newer version.
		hold = cmp.Or(s.Settings.MaxVersions.Exceeded(r.Version), hold)
	}
	if hold.Reason == "" && !r.isRollback() {
		hold = cmp.Or(s.suspension(UseContinue, r.Target), s.ownSuspension(r), s.undoneByOthers(r))
	}
	if hold.Reason == "" {
		return nil
	}
	hold.RequiresAction = policy.RequiresAction(hold.Reason)
	if hold.Reason == policy.ReasonVersionSuspended {
		hold.RequiresAction = !slices.ContainsFunc(s.Links, func(l Link) bool { return l.ReportsFaultOf(r.Target.Version) })
	}
	return new(pausing(hold))
}

func withdrawn(why string) policy.Waiting { return refusal(policy.ReasonVersionWithdrawn, "%s", why) }

func pausing(w policy.Waiting) policy.Waiting {
	w.Message += "; no further machine starts"
	return w
}

// whyNotOffered has no reason if the catalog offers a target.
func (s *State) whyNotOffered(t Target) policy.Waiting {
	c, own, name := &s.Catalog, t.Version, "VersionCatalog "+s.Policy.Catalog
	switch {
	case s.Policy.Catalog == "":
		return policy.Waiting{}
	case c.Unavailable != "":
		return policy.Waiting{Reason: policy.ReasonCatalogUnavailable, Message: name + " " + c.Unavailable}
	case c.accepts(own), !s.follows():
		return policy.Waiting{}
	case c.withdrawal(own) != "":
		return withdrawn(c.withdrawal(own))
	case c.WithdrawnRevision(t) != "":
		return withdrawn(name + " has withdrawn " + c.WithdrawnRevision(t) + " of " + own)
	case c.isPartlyWithdrawn(c.seen(own)):
		return withdrawn("the source of " + name + " has withdrawn " + own + " for some architectures")
	case c.has(own) && c.seen(own).Version != "":
		return policy.Waiting{}
	case c.Outdated, c.Edited:
		return policy.Waiting{Reason: policy.ReasonCatalogNotRead, Message: name + " has not been read yet"}
	case c.Failing:
		return withdrawn(name + " does not have " + own + ", and its last read has failed")
	}
	return withdrawn(name + " does not have " + own)
}

// WhyWithheld returns why the catalog keeps a version that the policy names from starting. The reason is empty if it does not.
func (s *State) WhyWithheld(v string) policy.Waiting {
	if s.follows() || s.Policy.Catalog == "" {
		return policy.Waiting{}
	}
	if why := s.Catalog.Block(v, s.Target(v).Pairs...); why != "" {
		return policy.Waiting{Reason: policy.ReasonVersionBlocked, Message: why}
	}
	_, why := s.MissingValues(v)
	return why
}

// KnownSince returns since when the catalog has a version with its current values.
func (s *State) KnownSince(v string, now time.Time) time.Time {
	if !s.Catalog.Exists {
		return now
	}
	return policy.Later(s.Catalog.seen(v).FirstSeen, s.Catalog.valuesSince(s.Target(v), now))
}
