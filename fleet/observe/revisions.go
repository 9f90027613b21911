// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// With follow.revisions, the values of a release are its snap revisions. This file records them, and channel.go decides which
// clusters can install them.

const (
	// keepRevisionsFor is the least time for which replaced revisions stay installable.
	keepRevisionsFor = 60 * 24 * time.Hour
	// architectureDelay is how long the architectures of one release may be published apart.
	architectureDelay = 24 * time.Hour
)

// RevisionHistory returns SeenVersion.Revisions with the revisions that are offered now. Other architectures keep their last one.
func RevisionHistory(c *fleetv1.VersionCatalog, v fleetv1.SeenVersion, offered []fleetv1.ReleaseValue, now time.Time) *[]fleetv1.PublishedValues {
	history := slices.Clone(value(v.Revisions))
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
	return withCurrent(history, current, max(keepRevisionsFor, value(c.Spec.KeepValuesFor).Duration), now)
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

func followsRevisions(p *fleetv1.RolloutPolicy) bool {
	return p != nil && value(p.Spec.Target.Follow).Revisions
}

// revisionsProblem returns why a policy cannot follow revisions. The reason is empty if it can, or does not.
func (s Series) revisionsProblem() policy.Waiting {
	const field = "spec.target.follow.revisions: "
	if !followsRevisions(s.Policy) || s.Catalog == nil {
		return policy.Waiting{}
	}
	channel, source := value(s.Policy.Spec.Target.Channel), s.Catalog.Spec.Source
	switch _, risk, _ := strings.Cut(channel, "/"); {
	case source != "" && source != fleetv1.SourceSnap:
		return refusal(policy.ReasonInvalid, field+"VersionCatalog %s has source %s, which has no revisions; use source: Snap", s.Catalog.Name, source)
	case source != "" && risk != "" && risk != "stable":
		return refusal(policy.ReasonInvalid, field+"source Snap has no revisions of channel %q; use ${minor}-classic/stable", channel)
	case s.After != nil && !followsRevisions(s.After):
		return refusal(policy.ReasonInvalid, field+"policy %s in follow.after verifies no revisions; set follow.revisions: true there too", s.After.Name)
	}
	return policy.Waiting{}
}

// snapArchitecturesOf returns the known architectures of a cluster's machines.
func snapArchitecturesOf(wc *fleetv1.WorkloadCluster) []string {
	if wc == nil || wc.Status.ControlPlane == nil {
		return nil
	}
	return slices.DeleteFunc(distinct(architecturesOf(wc)), func(name string) bool { return name == unknown })
}

// revisionsFor returns the revisions for the architectures of a cluster by the names of their values, and the missing names.
func revisionsFor(snap *fleetv1.SnapTarget, wc *fleetv1.WorkloadCluster) (own map[string]string, missing []string) {
	if snap == nil {
		return nil, nil
	}
	own = map[string]string{}
	for _, architecture := range snapArchitecturesOf(wc) {
		if v := fleetv1.RevisionValue(architecture, snap.RevisionFor(architecture)); v.Value != "" {
			own[v.Name] = v.Value
		} else {
			missing = append(missing, v.Name)
		}
	}
	return own, missing
}

// currentRevisions returns the revisions that a catalog has for a version.
func currentRevisions(c *fleetv1.VersionCatalog, v string) *fleetv1.SnapTarget {
	return &fleetv1.SnapTarget{Revisions: fleetv1.RevisionsIn(c.RevisionsOf(v))}
}

// isOlderRevision is false unless both revisions are known. The store numbers them in the order of their uploads.
func isOlderRevision(a, b string) bool {
	return a != "" && b != "" && !protocol.RevisionAtLeast(a, b)
}

// withdrawnRevision returns a revision of a target from which the catalog has gone back, as NAME=VALUE; empty if there is none.
func (f followedCatalog) withdrawnRevision(t fleetv1.Target) string {
	history := value(f.seen(t.Version).Revisions)
	for _, r := range value(t.Snap()).Revisions {
		older, kept := false, false // The history drops a recalled revision from its middle, and an expired one from its start.
		for _, p := range history {
			other := (&fleetv1.SnapTarget{Revisions: fleetv1.RevisionsIn(p.ReleaseValues())}).RevisionFor(r.Architecture)
			older = older || isOlderRevision(other, r.Revision)
			kept = kept || other == r.Revision
		}
		if older && !kept {
			return fleetv1.RevisionValue(r.Architecture, r.Revision).Pair()
		}
	}
	return ""
}

// withRevisionOf adds a cluster to OldRevision or UnknownRevision, by the newest unblocked revisions of its version.
func (v FleetVersion) withRevisionOf(wc *fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog) FleetVersion {
	i := slices.IndexFunc(catalogs, func(c *fleetv1.VersionCatalog) bool { return c.Namespace == v.Namespace && c.Name == v.Catalog })
	if i < 0 || !SupportsInPlace(wc) {
		return v
	}
	var newest *fleetv1.SnapTarget
	for _, p := range value(followedCatalog{catalog: catalogs[i]}.seen(v.Version).Revisions) {
		if values := p.ReleaseValues(); catalogs[i].BlockedValue(v.Version, values) == "" {
			newest = &fleetv1.SnapTarget{Revisions: fleetv1.RevisionsIn(values)}
		}
	}
	var installed []fleetv1.RevisionCount
	for _, o := range OwnersOf(wc, policy.ControlPlaneFirst) {
		installed = append(installed, value(o.Snap).Revisions...)
	}
	isOld := func(r fleetv1.RevisionCount) bool {
		return isOlderRevision(r.Revision, newest.RevisionFor(r.Architecture))
	}
	switch {
	case newest == nil:
	case slices.ContainsFunc(installed, isOld):
		v.OldRevision = append(v.OldRevision, wc.Path())
	case !slices.ContainsFunc(installed, hasKnownRevision):
		v.UnknownRevision = append(v.UnknownRevision, wc.Path())
	}
	return v
}

func hasKnownRevision(r fleetv1.RevisionCount) bool { return r.Revision != "" }
