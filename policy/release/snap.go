// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// The revisions 4100 and 4200 of the snap can both have the kubelet v1.35.6, so a cluster with the right version may still lack a
// release.
//
// This file compares the snaps in the inventory with a target, as the engine does for one machine. A new machine about which nothing is
// known does not make its cluster lack a release: an autoscaler would cause a rollout or a required action every day.

// unconfirmed stands in NodeGroup.Refreshes for a refresh without a known result, which may have installed any source.
const unconfirmed = "unconfirmed"

// Revisions maps an architecture to a revision of the snap.
type Revisions map[string]string

// revisionComparison counts machines by their revision in relation to a target.
type revisionComparison struct{ current, older, unknown int }

func (want Revisions) compare(wantVersion string, groups []NodeGroup) (c revisionComparison) {
	if want == nil {
		return c
	}
	for _, g := range groups {
		if policy.Every(g.Kubelets, func(kubelet string) bool { return version.Newer(kubelet, wantVersion) }) {
			continue // It runs a later release.
		}
		if g.Snap == nil {
			c.unknown += g.Replicas
			continue
		}
		for _, r := range g.Snap.Revisions {
			switch least := want[r.Architecture]; {
			case least == "":
			case r.Revision == "":
				c.unknown += r.Machines
			case isOlderRevision(r.Revision, least):
				c.older += r.Machines
			default:
				c.current += r.Machines
			}
		}
	}
	return c
}

// Unverified counts the machines of node groups that are not known to run these revisions of a version, or later ones.
func (want Revisions) Unverified(wantVersion string, groups []NodeGroup) int {
	c := want.compare(wantVersion, groups)
	return c.older + c.unknown
}

// InstalledIn reports whether node groups run these revisions of a version, or later ones. Machines of an unknown revision count
// only if that of no machine is known.
func (want Revisions) InstalledIn(wantVersion string, groups []NodeGroup) bool {
	c := want.compare(wantVersion, groups)
	return c.older == 0 && (c.current > 0 || c.unknown == 0)
}

// HasRevisions reports whether node groups count as running the snap revisions of a target. Unless a user has asked for them, only a
// machine that is known to run an older one lacks them: a new policy would otherwise refresh a whole fleet that may be up to date.
func (t Target) HasRevisions(groups []NodeGroup) bool {
	if t.RevisionsByDefault {
		return t.Revisions.compare(t.Version, groups).older == 0
	}
	return t.Revisions.InstalledIn(t.Version, groups)
}

// isOlderRevision is false unless both revisions are known. The store numbers them in the order of their uploads. That of a local
// file, such as x1, counts as older.
func isOlderRevision(a, b string) bool {
	have, haveErr := strconv.Atoi(a)
	want, wantErr := strconv.Atoi(b)
	atLeast := haveErr == nil && wantErr == nil && have >= want
	return a != "" && b != "" && !atLeast
}

// identifiedByVersion reports whether the version of a kubelet shows that its machine has the target.
func (t Target) identifiedByVersion() bool { return t.Channel != "" && !version.OnlyMinor(t.Version) }

// runsSnap reports whether the machines of a node group are known to run the target, provided that their kubelets fit it.
func (t Target) runsSnap(g NodeGroup) bool {
	if t.Revision != "" && g.Snap != nil && len(g.Snap.Revisions) > 0 {
		return policy.Every(g.Snap.Revisions, func(r RevisionCount) bool { return r.Revision == t.Revision })
	}
	return !slices.ContainsFunc(g.Refreshes, t.NeedsRefreshAfter)
}

// NeedsRefreshAfter reports whether a machine whose kubelet fits the target needs a refresh, given the target of its last one.
func (t Target) NeedsRefreshAfter(last string) bool {
	if last == t.Plan.Text {
		return false
	}
	otherSource := last != Unreported && !strings.HasPrefix(last, "revision=") // A refresh by revision keeps the channel.
	return otherSource || !t.identifiedByVersion()
}

// lacksSnap reports whether node groups whose kubelets fit the target lack it nevertheless.
func (t Target) lacksSnap(groups []NodeGroup) bool {
	groups = slices.Clone(groups)
	for i := range groups {
		groups[i].Kubelets = withoutUnreported(groups[i].Kubelets)
	}
	if t.identifiedByVersion() {
		return !t.HasRevisions(groups)
	}
	first := slices.IndexFunc(groups, func(g NodeGroup) bool { return slices.Contains(g.Refreshes, t.Plan.Text) })
	return slices.ContainsFunc(groups, func(g NodeGroup) bool {
		switch {
		case t.runsSnap(g):
			return false
		case first < 0, !policy.Every(withoutUnreported(g.Refreshes), func(last string) bool { return last == t.Plan.Text }):
			return true
		case t.Channel != "":
			installed := OldestKubelet(groups[first : first+1])
			return !policy.Every(g.Kubelets, func(kubelet string) bool { return version.Fits(kubelet, installed) })
		}
		return g.Snap == nil || g.Snap.Installs != t.Plan.Text
	})
}

// carried reports how many machines of the node groups got their snap from the target.
func (t Target) carried(groups []NodeGroup) version.Carried {
	some, all := false, true
	for _, g := range groups {
		some = some || slices.Contains(g.Refreshes, t.Plan.Text) || t.joinedAhead(g)
		all = all && policy.Every(g.Refreshes, func(last string) bool { return last == t.Plan.Text })
	}
	switch {
	case !some:
		return version.CarriedByNone
	case all:
		return version.CarriedByAll
	}
	return version.CarriedBySome
}

// joinedAhead reports whether a node group may have new machines that installed a later patch than the target's, because the channel
// has moved. They need no refresh, so they are not downgraded.
func (t Target) joinedAhead(g NodeGroup) bool {
	if g.Snap == nil || !t.identifiedByVersion() || !t.Plan.RefreshedAfter.IsZero() {
		return false
	}
	ahead := slices.ContainsFunc(g.Kubelets, func(kubelet string) bool { return version.Newer(kubelet, t.Version) })
	// An unconfirmed refresh may have installed that patch too. The upgrade checks each machine before it refreshes it.
	unknownSource := slices.Contains(g.Refreshes, Unreported) || slices.Contains(g.Refreshes, unconfirmed)
	return ahead && unknownSource
}
