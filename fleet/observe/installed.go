// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file compares the snaps in the inventory with a target, as capi.Machine.Runs does for one machine. A plan includes a cluster
// unless it is known to run the target. A new machine about which nothing is known does not make its cluster behind, though: an
// autoscaler would cause a rollout or a required action every day.

// runsSnap reports whether the machines of a node group are known to run the target, provided that their kubelets fit it.
func runsSnap(o fleetv1.OwnerStatus, t plan.Target) bool {
	want, revisions := protocol.RevisionOf(t.Text), value(o.Snap).Revisions
	if want != "" && len(revisions) > 0 {
		return !slices.ContainsFunc(revisions, func(r fleetv1.RevisionCount) bool { return r.Revision != want })
	}
	return all(o.ByRelease, func(last string) bool { return !needsRefresh(last, t) })
}

// needsRefresh reports whether a machine whose kubelet fits the target needs a refresh, given the target of its last one.
func needsRefresh(last string, t plan.Target) bool {
	if last == t.Text {
		return false
	}
	otherSource := last != unknown && protocol.RevisionOf(last) == "" // A refresh by revision keeps the channel.
	return otherSource || !identifiedByVersion(t)
}

func isChannel(t plan.Target) bool { return strings.HasPrefix(t.Text, string(protocol.Channel)+"=") }

func identifiedByVersion(t plan.Target) bool { return isChannel(t) && !version.OnlyMinor(t.Version) }

// lacksSnap reports whether node groups whose kubelets fit the target are behind it nevertheless.
func lacksSnap(target fleetv1.Target, groups []fleetv1.OwnerStatus) bool {
	t := Target(target)
	if identifiedByVersion(t) {
		return !HasRevisions(target, groups)
	}
	refreshed := slices.DeleteFunc(slices.Clone(groups), func(o fleetv1.OwnerStatus) bool { return !slices.Contains(names(o.ByRelease), t.Text) })
	return slices.ContainsFunc(groups, func(o fleetv1.OwnerStatus) bool {
		switch {
		case runsSnap(o, t):
			return false
		case len(refreshed) == 0, !all(o.ByRelease, func(last string) bool { return last == t.Text || last == unknown }):
			return true
		case isChannel(t):
			installed := oldestKubelet(refreshed[:1])
			return !all(o.ByKubelet, func(kubelet string) bool { return version.Fits(kubelet, installed) })
		}
		return value(o.Snap).Installs != t.Text
	})
}

// HasRevisions reports whether node groups run the snap revisions of a target, or later ones. It is true for a target without
// revisions. Machines of an unknown revision count only if that of no machine is known.
func HasRevisions(t fleetv1.Target, groups []fleetv1.OwnerStatus) bool {
	c := compareRevisions(t.Snap(), t.Version, groups...)
	if c.current > 0 {
		return c.older == 0
	}
	return c.unverified() == 0
}

// revisionComparison counts machines by their revision in relation to a target.
type revisionComparison struct{ current, older, unknown int32 }

func (c revisionComparison) unverified() int32 { return c.older + c.unknown }

func compareRevisions(want *fleetv1.SnapTarget, wantVersion string, groups ...fleetv1.OwnerStatus) (c revisionComparison) {
	if want == nil {
		return c
	}
	for _, o := range groups {
		if all(o.ByKubelet, func(kubelet string) bool { return version.Newer(kubelet, wantVersion) }) {
			continue // It runs a later release.
		}
		if o.Snap == nil { // An earlier release has written the inventory.
			c.unknown += o.Replicas
			continue
		}
		for _, r := range o.Snap.Revisions {
			switch least := want.RevisionFor(r.Architecture); {
			case least == "":
			case r.Revision == "":
				c.unknown += r.Machines
			case protocol.RevisionAtLeast(r.Revision, least):
				c.current += r.Machines
			default:
				c.older += r.Machines
			}
		}
	}
	return c
}

// UnverifiedRevisions counts the machines of node groups that are not known to run the revisions of a version, or later ones. It
// returns 0 if want is nil.
func UnverifiedRevisions(want *fleetv1.SnapTarget, wantVersion string, groups ...fleetv1.OwnerStatus) int32 {
	return compareRevisions(want, wantVersion, groups...).unverified()
}

func mayLackRevisions(wc *fleetv1.WorkloadCluster, t fleetv1.Target, order policy.Order) bool {
	want := t.Snap()
	return want != nil && UnverifiedRevisions(want, t.Version, OwnersOf(wc, order)...) > 0
}

// carried reports how many of the machines that the order includes got their snap from this target.
func carried(wc *fleetv1.WorkloadCluster, t plan.Target, order policy.Order) version.Carried {
	some, every := false, true
	for _, o := range OwnersOf(wc, order) {
		some = some || slices.Contains(names(o.ByRelease), t.Text) || joinedAhead(o, t)
		every = every && all(o.ByRelease, func(last string) bool { return last == t.Text })
	}
	switch {
	case !some:
		return version.CarriedByNone
	case every:
		return version.CarriedByAll
	}
	return version.CarriedBySome
}

// joinedAhead reports whether a node group may have new machines that installed a later patch than the target's, because the channel
// has moved. They need no refresh, so they are not downgraded.
func joinedAhead(o fleetv1.OwnerStatus, t plan.Target) bool {
	if o.Snap == nil || !identifiedByVersion(t) || !t.RefreshedAfter.IsZero() {
		return false
	}
	ahead := !all(o.ByKubelet, func(kubelet string) bool { return !version.Newer(kubelet, t.Version) })
	return ahead && slices.Contains(names(o.ByRelease), unknown)
}
