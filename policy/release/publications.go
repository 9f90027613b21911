// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// The hub writes ami-b to the specs of eu-1, and the upgrade then fails. The inventory shows ami-b from that write on, so going by the
// specs would report the cluster as patched. And once the catalog drops a release, nothing there shows that a cluster has missed it.
//
// This file therefore lists the releases of both the catalog and the rollouts, and compares each cluster with them by its upgrades as
// well as its specs. The lag and the reports use the result.

// publication is a release that the catalog, a rollout or the policy still has.
type publication struct {
	Published

	target Target
	// rollout is set if the catalog does not have it. It then counts as published at the creation of that rollout.
	rollout *Record
	// isFixedTarget means that it is the current target of a policy without follow.
	isFixedTarget bool
}

// minorPublications is the clusters of a policy that run one minor version, with its releases, the newest first.
type minorPublications struct {
	clusters     []*Workload
	publications []publication
}

// publicationsByMinor starts with the newest minor version.
func (s *State) publicationsByMinor(now time.Time) (all []minorPublications) {
	clusters := map[int][]*Workload{}
	for _, w := range s.Fleet.Selected() {
		minor := MinorNumber(s.Settings.ReleaseMinor(w))
		clusters[minor] = append(clusters[minor], w)
	}
	for _, minor := range slices.Backward(slices.Sorted(maps.Keys(clusters))) {
		all = append(all, minorPublications{clusters[minor], s.publications(minor, now)})
	}
	return all
}

func (s *State) publications(minor int, now time.Time) []publication {
	listed := s.listedPublications(minor, now)
	all := slices.Clone(listed)
	for i, r := range s.releases() {
		same := func(p publication) bool {
			return p.Version == r.Version && slices.Equal(p.target.Pairs, r.Target.Pairs)
		}
		if MinorNumber(r.Version) != minor || slices.ContainsFunc(listed, same) {
			continue
		}
		recalled := len(s.findings(UseCountAsBehind, r.Target, FromCatalog)) > 0
		published := Published{Version: r.Version, VersionSince: r.CreatedAt, Since: r.CreatedAt, Blocked: recalled}
		all = append(all, publication{Published: published, target: r.Target, rollout: r, isFixedTarget: i == 0 && !s.follows()})
	}
	if s.follows() { // Otherwise the last edit of the target counts, even if it has lowered the version.
		slices.SortStableFunc(all, func(a, b publication) int { return version.CompareReleases(b.Version, a.Version) })
	} else if named, found := s.Settings.unstartedVersion(minor, s.releases()); found && !s.Policy.OneVersion {
		target := s.Target(named.Version)
		named.Blocked = s.Block(target) != ""
		all = slices.Insert(all, 0, publication{Published: named, target: target})
	}
	return all
}

// unstartedVersion returns the entry of target.versions for a minor version if it has no rollout, for example because none of its
// clusters is eligible. No object has the time of that edit, so it counts from the first of the rollouts, which is the newest.
func (s Settings) unstartedVersion(minor int, rollouts []*Record) (named Published, found bool) {
	v := policy.First(s.Versions, func(v string) bool { return MinorNumber(v) == minor })
	if v == "" || slices.ContainsFunc(rollouts, func(r *Record) bool { return r.Version == v }) {
		return Published{}, false
	}
	since := s.CreatedAt
	if len(rollouts) > 0 {
		since = rollouts[0].CreatedAt
	}
	return Published{Version: v, VersionSince: since, Since: since}, true
}

// listedPublications returns the current and the retained values of each version in the catalog that the policy follows.
func (s *State) listedPublications(minor int, now time.Time) (all []publication) {
	if !s.follows() {
		return nil
	}
	var versions []plan.Release
	for _, seen := range slices.DeleteFunc(s.Catalog.ofMinor(minor), s.Catalog.isAhead) {
		versions = append(versions, plan.Release{Version: seen.Version, FirstSeen: seen.FirstSeen})
	}
	for _, v := range s.ofOwnDistribution(versions) {
		current := Edition{Target: s.Target(v.Version), Since: s.KnownSince(v.Version, now)}
		for _, e := range slices.Insert(s.retained(current.Target), 0, current) {
			blocked := s.Catalog.Excludes(v.Version, e.Target.Pairs...) || !s.Settings.MaxVersions.allow(v.Version)
			published := Published{Version: v.Version, VersionSince: v.FirstSeen, Since: e.Since, Blocked: blocked}
			all = append(all, publication{Published: published, target: e.Target})
		}
	}
	return all
}

// completeArtifact returns what a cluster installs from a release, or an empty string if a value is missing.
func (t Target) completeArtifact(w *Workload) string {
	if !t.Resolver.Complete(w) {
		return ""
	}
	return t.artifact(w)
}

// isInstalled reports whether a cluster has the values of a release. The inventory shows them as soon as they are written, so while an
// upgrade is in progress, held or has failed, the cluster counts as having those of its earlier upgrades.
func (p publication) isInstalled(w *Workload, history timeline, order policy.Order) bool {
	t, last := p.target, history.lastArtifact()
	succeeded := history.where(func(u *Upgrade) bool { return u.ClusterUID == w.UID && u.succeeded() && u.RolledBackBy == "" }).upgrades
	if p.rollout != nil && slices.ContainsFunc(succeeded, func(u *Upgrade) bool { return u.RolloutUID == p.rollout.UID }) {
		return !p.isFixedTarget || t.Resolver.Installed(w) // An owner may have changed its values since.
	}
	if last.isIncomplete() && t.hasValues() {
		name := t.artifact(w)
		if name == last.Artifact {
			return false
		}
		if slices.ContainsFunc(succeeded, func(u *Upgrade) bool { return u.Artifact == name }) {
			return true
		}
	}
	if !t.Resolver.Installed(w) {
		return false
	}
	// Machines of an unknown revision count as new ones, unless the last upgrade may not have reached them.
	if last != nil && !last.succeeded() {
		return t.Revisions.Unverified(t.Version, w.Included(order)) == 0
	}
	return t.HasRevisions(w.Included(order))
}

// isIncomplete reports whether an upgrade, which may be nil, is in progress, is held or has failed.
func (u *Upgrade) isIncomplete() bool {
	return u != nil && (u.Phase == policy.Progressing || u.Phase == policy.Holding || u.failed())
}

// ClusterLag is a cluster that lacks a release.
type ClusterLag struct {
	Lag     Lag
	Cluster *Workload
}

// Lags returns LagOf for the clusters of the policy that lack a release, with the longest lag first.
func (s *State) Lags(now time.Time) (all []ClusterLag) {
	if s.Policy.OnlyMinorUpgrade { // The patch policies count the lag.
		return nil
	}
	timelines, lostCatalog := s.timelines(), s.follows() && s.Catalog.isMissing()
	for _, group := range s.publicationsByMinor(now) {
		var releases []Published
		for _, p := range group.publications {
			releases = append(releases, p.Published)
		}
		for _, w := range group.clusters {
			in := LagInput{
				Kubelet: OldestKubelet(w.Included(s.Settings.Order)), Releases: releases, CreatedAt: w.CreatedAt,
				Installed: func(i int) bool {
					p, last := group.publications[i], timelines[w.ID].lastStarted()
					hadIt := last.hidesImage(p.Version, &s.Status) && p.Since.Before(last.StartedAt)
					return hadIt || p.isInstalled(w, timelines[w.ID], s.Settings.Order)
				},
				Artifact: func(i int) string { return group.publications[i].target.completeArtifact(w) },
				skips:    w.SkipsRebuild,
			}
			var lag Lag
			if s.Status.Lag != nil {
				lag = s.Status.Lag(w.ID)
				in.Recorded = new(lag)
			}
			if in.Kubelet != "" && !version.OnlyMinor(in.Kubelet) && !lostCatalog {
				lag = continuedLag(&s.Status, w, in, now.Truncate(time.Second))
			}
			if !lag.Since.IsZero() {
				lag.Since = lag.Since.UTC()
				all = append(all, ClusterLag{lag, w})
			}
		}
	}
	slices.SortFunc(all, func(a, b ClusterLag) int {
		return cmp.Or(a.Lag.Since.Compare(b.Lag.Since), cmp.Compare(a.Cluster.ID, b.Cluster.ID))
	})
	return all
}

// continuedLag returns the lag of a cluster. One that is new to the policy keeps the lag that it had in another one, as after a rename.
func continuedLag(status *Status, w *Workload, in LagInput, now time.Time) Lag {
	lag := LagOf(in, now)
	isRecorded := in.Recorded != nil && !in.Recorded.Since.IsZero()
	if lag.Since.IsZero() || isRecorded || status.InheritedLag == nil {
		return lag
	}
	if inherited := status.InheritedLag(w.ID); !inherited.Since.IsZero() {
		in.Recorded = &inherited
		return LagOf(in, now)
	}
	return lag
}

// OnEarlierMinor returns the IDs of the policy's clusters that have not reached the minor version of each target.
func OnEarlierMinor(s *State, targets []string) (ids []string) {
	for _, w := range s.Fleet.Selected() {
		kubelet := OldestKubelet(w.Included(s.Settings.Order))
		if slices.ContainsFunc(targets, func(v string) bool { return version.LaterMinor(v, kubelet) }) {
			ids = append(ids, w.ID)
		}
	}
	return ids
}

// ReleaseTimes returns when the catalog got each release that the policy could give a cluster within the minor version of v, the
// oldest first. New values are a release only if they change what that cluster installs.
func (s *State) ReleaseTimes(w *Workload, v string, now time.Time) []time.Time {
	byArtifact := map[string]time.Time{}
	add := func(t Target, since time.Time) {
		name := t.completeArtifact(w)
		if _, seen := byArtifact[name]; !seen && name != "" && s.Catalog.Block(t.Version, t.Pairs...) == "" {
			byArtifact[name] = since
		}
	}
	for _, seen := range s.Catalog.ofMinor(MinorNumber(v)) {
		if !s.follows() && seen.Version != v {
			continue
		}
		current := s.Target(seen.Version)
		if s.Settings.UsesValues {
			for _, e := range current.Resolver.History() {
				add(e.Target, e.Since)
			}
		}
		add(current, s.KnownSince(seen.Version, now))
	}
	return slices.SortedFunc(maps.Values(byArtifact), time.Time.Compare)
}
