// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// A user approves a wave that upgrades two clusters at once. If someone then raises that to 20, the approval must stop counting, while
// lowering it to one is harmless. This file collects the settings that an approval covers.

// ApprovalDigest returns the digest and the settings that an Approval of the rollout covers. They do not change as long as edits
// allow no more than was approved. Both are empty until the plan is committed.
func ApprovalDigest(h Hub, f policy.Fleet) (digest string, covered plan.Settings) {
	if h.Rollout.Status.Plan == nil {
		return "", plan.Settings{}
	}
	covered = Settings(h, f)
	if stored, err := plan.ParseSettings(h.Rollout.Status.Settings); err == nil {
		stored = stored.WithFullHashes(covered)
		covered = plan.Covered(stored, covered, approvalInputs{h, f}.isApproved())
		if digest := h.Rollout.Status.Digest; plan.IsFormat1Digest(digest) && !plan.Widens(stored, covered) && !plan.Widens(covered, stored) {
			return digest, covered // Existing Approvals reference this digest.
		}
	}
	return plan.Digest(string(h.Rollout.UID), h.Rollout.Status.Plan.Hash, covered), covered
}

// approvalInputs are the objects from which the requesters and the digest of a rollout follow.
type approvalInputs struct {
	Hub
	fleet policy.Fleet
}

// isApproved reports whether a user has approved a wave for the stored digest.
func (h approvalInputs) isApproved() bool {
	return slices.ContainsFunc(h.fleet.Approvals, func(a policy.Approval) bool {
		return !a.Rejected && a.Digest == h.Rollout.Status.Digest && !h.fleet.Requested(a.By)
	})
}

// Settings returns the current settings of a rollout. Those for which edits apply immediately come from the policy, and
// the others from the planned ClusterUpgrades.
func Settings(h Hub, f policy.Fleet) plan.Settings {
	s := plan.SettingsOf(f)
	if h.Policy == nil {
		return s
	}
	spec := &h.Policy.Spec
	s.AnyTime, s.Priority = value(spec.AnyTime) && len(spec.Calendars) == 0, int(value(spec.Priority))
	own := namedBy(h.Policy, h.Rollout, h.Calendars)
	s.ByCluster = slices.Sorted(slices.Values(own.byCluster))
	s.Regional = slices.Sorted(slices.Values(own.regional))
	s.PatchedBy = spec.PatchedBy
	s.Calendars, s.Checks = calendarSettings(h, f, own.common), checkSettings(h)
	if inherited, _ := (approvalInputs{h, f}).inheritedCalendars(); inherited != nil {
		s.CalendarChanges, s.LastCalendarChange = int(inherited.Changes), inherited.LastChange
	}
	if f.Trials.Enabled && !f.HasCanaries && !value(h.Rollout.Status.Plan).Migrated {
		s.Trials = &plan.TrialSettings{Soak: f.Expedite.Shorten(f.Trials.Soak), Approvals: f.Trials.Approvals}
	}
	frozen := planned(h)
	s.Order, s.MachinesAtOnce = policy.Order(frozen.Order), int(frozen.MaxConcurrentMachines)
	s.BeforeStart, s.DeferralMax = string(frozen.BeforeStart), value(frozen.DeferralMax).Duration
	s.SingleControlPlane = string(frozen.SingleControlPlane)
	s.AllowManagedTopology = frozen.ManagedTopology == fleetv1.ManagedTopologyAllow
	return s
}

// planned returns the settings that the clusters of the rollout were planned with.
func planned(h Hub) fleetv1.UpgradeSettings {
	for _, cu := range h.ClusterUpgrades {
		if cu.Spec.Rollout.UID == h.Rollout.UID && cu.Spec.Wave != fleetv1.WaveCatchUp {
			return cu.Spec.Upgrade
		}
	}
	return h.Policy.Spec.Settings()
}

// calendarSettings returns the common calendars of the policy, and those that select clusters of the rollout.
func calendarSettings(h Hub, f policy.Fleet, common []string) []plan.CalendarSettings {
	byName := ByName(h.Calendars)
	settings := func(name string, bound bool) plan.CalendarSettings {
		s := plan.CalendarSettings{Name: name, BySelector: bound}
		if cal := byName[name]; cal != nil {
			if _, err := h.Compiled.Compile(cal, ""); err == nil {
				s.Hash = plan.ContentHash(cal.Spec)
			}
		}
		return s
	}
	var list []plan.CalendarSettings
	for _, name := range common {
		list = append(list, settings(name, false))
	}
	bound := map[string]bool{}
	for _, c := range f.Calendars {
		bound[c.Name] = c.Name != "" && !slices.Contains(common, c.Name)
	}
	for _, name := range slices.Sorted(maps.Keys(bound)) {
		if bound[name] {
			list = append(list, settings(name, true))
		}
	}
	return list
}
