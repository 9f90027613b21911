// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"

	"github.com/windlass-dev/windlass/fleet/model"
)

// namedCalendars returns the calendars that apply because a policy names them, and not through their selectors.
func (r *Rollout) namedCalendars() []string {
	names, _ := r.Policy.Spec.CalendarsOf(r.Hub.Rollout, r.Hub.Calendars)
	for _, p := range r.Hub.PatchPolicies(r.Hub.Policy) {
		common, _ := p.Spec.CalendarsOf(r.Hub.Rollout, r.Hub.Calendars)
		names = slices.Concat(names, common)
	}
	return names
}

// addEarlierPasses shows a minor upgrade that its release has passed staging in an earlier rollout, whose upgrades its Hub lacks.
func addEarlierPasses(s *Series, r *Rollout) {
	if !r.Policy.HasPatchPolicies() {
		return
	}
	hub := r.Hub
	hub.Rollouts = s.state.Rollouts
	hub.ClusterUpgrades = s.state.ClusterUpgrades
	awaited := map[string]string{}
	for _, c := range model.Fleet(hub).Clusters {
		awaited[c.ID] = c.Others.AwaitedStage
	}
	for i := range r.Fleet.Clusters {
		c := &r.Fleet.Clusters[i]
		c.Others.AwaitedStage = awaited[c.ID]
	}
}
