// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/window"
)

// Predictions returns when each cluster of a committed rollout is expected to start and to end, by the name of its ClusterUpgrade.
func Predictions(f policy.Fleet, now time.Time) map[string]fleetv1.Prediction {
	predictions, zones := simulate.Expect(f, now), zonesOf(f)
	all := make(map[string]fleetv1.Prediction, len(predictions))
	for id, p := range predictions {
		text := WindowText(p.Window, zones[id])
		if text != "" && p.Window.End.IsZero() {
			text += " – open end"
		}
		all[id] = fleetv1.Prediction{
			StartAt: fleetv1.WholeSeconds(p.Start), EndAt: fleetv1.WholeSeconds(p.End), EarlierStartAt: fleetv1.WholeSeconds(p.EarlierStart), Window: text,
		}
	}
	return all
}

// ETA returns when the last planned wave is expected to be complete, or nil if that is unknown.
func ETA(h Hub) *metav1.Time {
	var last *metav1.Time
	for _, cu := range h.ClusterUpgrades {
		if cu.Spec.Rollout.UID != h.Rollout.UID || cu.Spec.Ineligible != nil || cu.Spec.Wave == fleetv1.WaveCatchUp ||
			policy.ClusterPhase(cu.Status.Phase).Ended() {
			continue
		}
		p := cu.Spec.Predicted
		if p == nil && cu.Status.Phase == fleetv1.UpgradeVerifying { // It has no machine left to predict.
			continue
		}
		if p == nil || p.EndAt == nil {
			return nil
		}
		if last == nil || last.Before(p.EndAt) {
			last = p.EndAt
		}
	}
	return last
}

// zonesOf returns the time zone of each cluster's first calendar.
func zonesOf(f policy.Fleet) map[string]*time.Location {
	zones := make(map[string]*time.Location, len(f.Clusters))
	for i := range f.Clusters {
		zones[f.Clusters[i].ID] = FirstZone(&f, f.Clusters[i].Calendars)
	}
	return zones
}

// FirstZone returns the time zone of the first valid calendar, or UTC.
func FirstZone(f *policy.Fleet, calendars []string) *time.Location {
	for _, key := range calendars {
		if hours := f.Calendars[key].Hours; hours != nil {
			return hours.Location()
		}
	}
	return time.UTC
}

// WindowText formats a maintenance window in local time, such as "Sat 2026-12-05 02:00 CET – 06:00 CET". It returns an
// empty string for no window, and only the start for a window that never ends.
func WindowText(s window.Span, zone *time.Location) string {
	if s.Start.IsZero() || zone == nil {
		return ""
	}
	const day, hour = "Mon 2006-01-02", "15:04 MST"
	from, to := s.Start.In(zone), s.End.In(zone)
	switch {
	case s.End.IsZero():
		return from.Format(day + " " + hour)
	case from.Format(day) == to.Format(day):
		return fmt.Sprintf("%s – %s", from.Format(day+" "+hour), to.Format(hour))
	}
	return fmt.Sprintf("%s – %s", from.Format(day+" "+hour), to.Format(day+" "+hour))
}
