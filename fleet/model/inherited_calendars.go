// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"maps"
	"math/big"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// A minor upgrade is approved for Sunday. Its clusters have that calendar from two patch policies, and someone sets anyTime in one of
// them. The rollout as a whole has the same calendars as before, so its status records which calendar applies to which cluster.

// maxInheritedCalendars is the limit of InheritedCalendars.Calendars.
const maxInheritedCalendars = 200

// InheritedCalendars returns the next status.inheritedCalendars of the Rollout.
func InheritedCalendars(h Hub, f policy.Fleet) *fleetv1.InheritedCalendars {
	in := approvalInputs{h, f}
	next, _ := in.inheritedCalendars()
	if stored := h.Rollout.Status.InheritedCalendars; stored != nil && next.Changes == stored.Changes && in.keepsApproval() {
		next.Calendars = stored.Calendars // A calendar that was added since the approval may be removed again.
	}
	return next
}

// keepsApproval reports whether the stored digest is approved, and still is that of the rollout.
func (h approvalInputs) keepsApproval() bool {
	return h.fleet.Digest == h.Rollout.Status.Digest && h.isApproved()
}

// inheritedCalendars compares the calendars of each cluster with the stored ones. If a cluster has lost one, editors are the requesters
// of the patch policies that were edited since.
func (h approvalInputs) inheritedCalendars() (next *fleetv1.InheritedCalendars, editors []string) {
	stored := h.Rollout.Status.InheritedCalendars
	if !h.Policy.HasPatchPolicies() || h.Rollout.Status.Plan == nil {
		return stored.DeepCopy(), nil
	}
	patchPolicies, err := patchPoliciesOf(&h.Policy.Spec, h.Policies)
	if err != nil { // The rollout is paused until that is corrected, and the calendars are compared then.
		return stored.DeepCopy(), nil
	}
	before := value(stored)
	next = &fleetv1.InheritedCalendars{Changes: before.Changes, LastChange: before.LastChange}
	for _, p := range patchPolicies {
		s := &p.Spec
		hash := fleetv1.PolicyHash{Name: p.Name, Hash: plan.ContentHash(s.Clusters, s.Calendars, s.CalendarsByCluster)}
		next.Policies = append(next.Policies, hash)
		if by := value(s.Change).RequestedBy; by != "" && !slices.Contains(before.Policies, hash) {
			editors = append(editors, by)
		}
	}
	applied, lost := h.compareCalendars(before.Calendars)
	next.Calendars = applied
	if lost == "" {
		return next, nil
	}
	next.Changes++
	next.LastChange = fleetv1.BoundTo(fleetv1.MaxText, lost)
	return next, editors
}

// compareCalendars returns the calendars that apply now. lost describes the first stored one that no longer applies to a cluster that
// can still start, or is empty.
func (h approvalInputs) compareCalendars(stored []fleetv1.AppliedCalendar) (applied []fleetv1.AppliedCalendar, lost string) {
	before, now := map[string]*big.Int{}, map[string]*big.Int{}
	for _, c := range stored {
		before[c.Name] = new(big.Int).SetBytes(c.Clusters)
	}
	upgrades, lostBy := ByName(h.ClusterUpgrades), map[string][]string{}
	for i := range h.fleet.Clusters {
		c := &h.fleet.Clusters[i]
		position := int(upgrades[c.ID].Spec.Position)
		names := calendarNames(h.fleet, c)
		// Such a cluster does not start. It keeps its entries, in case it returns with fewer calendars.
		cannotStart := c.Removed || c.Phase == policy.Succeeded || slices.Contains(c.Calendars, policy.NoCalendar)
		for name, clusters := range before {
			switch {
			case clusters.Bit(position) == 0, slices.Contains(names, name):
			case cannotStart:
				names = append(names, name)
			default:
				lostBy[name] = append(lostBy[name], c.Path)
			}
		}
		for _, name := range names {
			if now[name] == nil {
				now[name] = new(big.Int)
			}
			now[name].SetBit(now[name], position, 1)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(now)) {
		applied = append(applied, fleetv1.AppliedCalendar{Name: name, Clusters: now[name].Bytes()})
	}
	if len(lostBy) > 0 {
		name := slices.Min(slices.Collect(maps.Keys(lostBy)))
		lost = fmt.Sprintf("calendar %s no longer applies to %s", name, policy.JoinNames(lostBy[name]))
	}
	return applied[:min(len(applied), maxInheritedCalendars)], lost
}

// calendarNames returns the names of the calendars of a cluster. Those of a deleted cluster are unknown.
func calendarNames(f policy.Fleet, c *policy.Cluster) (names []string) {
	for _, key := range c.Calendars {
		if name := f.Calendars[key].Name; name != "" && !c.Removed {
			names = append(names, name)
		}
	}
	return names
}
