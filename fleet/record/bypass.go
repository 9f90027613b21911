// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package record

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// bypassedWindows describes, by name, the upgrades that a user's action or merge has let work while their calendars were closed. The condition
// OutsideWindow covers only work without such a bypass.
func bypassedWindows(h observe.Hub, upgrades []*fleetv1.ClusterUpgrade) map[string]string {
	if !slices.ContainsFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return bypassOf(cu) != "" }) {
		return nil
	}
	f := observe.Fleet(h)
	f.Expedite = policy.Expedite{}
	timetable, byName, found := policy.NewTimetable(f, h.Rollout.CreationTimestamp.Time), observe.ByName(upgrades), map[string]string{}
	for _, c := range f.Clusters {
		cu := byName[c.ID]
		if cu == nil || len(c.Calendars) == 0 || bypassOf(cu) == "" {
			continue
		}
		start := cu.Status.StartedAt.Time
		if isProposed(cu) {
			start = cu.Status.Commit.AppliedAt.Time
		}
		switch open := timetable.Window(&policy.Cluster{ID: c.ID, Calendars: c.Calendars}, start); {
		case !open.Contains(start):
			found[c.ID] = "it started while its calendars were closed, at " + start.UTC().Format(time.RFC3339) + ", " + bypassOf(cu)
		case bypassOf(cu) == byMerge: // Its pools have waited for a window.
		case cu.Status.EndedAt != nil && !open.Contains(cu.Status.EndedAt.Time):
			found[c.ID] = "it continued after its maintenance window, which closed at " + open.End.UTC().Format(time.RFC3339) + ", " + bypassOf(cu)
		}
	}
	return found
}

const byMerge = "because its pull request was merged"

func isProposed(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.Commit != nil && cu.Status.Commit.Proposal != nil
}

// bypassOf says why a started upgrade was not bound by its calendars; empty if it was.
func bypassOf(cu *fleetv1.ClusterUpgrade) string {
	switch urgent := cu.Spec.Urgent; {
	case cu.Status.StartedAt == nil, isProposed(cu) && cu.Status.Commit.AppliedAt == nil:
	case urgent != nil && slices.Contains(urgent.Bypass, fleetv1.BypassCalendar) && cu.Status.StartedAt.Before(&urgent.Until):
		return "because of upgrade-now"
	case cu.Spec.AnyTime:
		return "because of an expedited release"
	case isProposed(cu):
		return byMerge
	}
	return ""
}
