// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/window"
)

// Predictions predicts when the clusters of a committed rollout are upgraded, by the name of their ClusterUpgrade. It
// assumes that approvals are given and pauses end immediately, that other rollouts free their slots in time, and that
// management clusters stay as they are.
func Predictions(f policy.Fleet, now time.Time) map[string]fleetv1.Prediction {
	f.Paused = false
	predictions := simulate.Predict(withoutOtherRollouts(f), now)
	for i := range f.Clusters {
		if c := &f.Clusters[i]; c.Rival != nil && !c.InFlight() && !predictions[c.ID].Start.Before(c.Rival.From) {
			delete(predictions, c.ID) // The other rollout goes first, and may leave nothing to do.
		}
	}
	fast, zones := predictFastMachines(f, predictions, now), zonesOf(f)
	all := make(map[string]fleetv1.Prediction, len(predictions))
	for id, p := range predictions {
		text := WindowText(p.Window, zones[id])
		if text != "" && p.Window.End.IsZero() {
			text += " – open end"
		}
		prediction := fleetv1.Prediction{StartAt: fleetv1.WholeSeconds(p.Start), EndAt: fleetv1.WholeSeconds(p.End), Window: text}
		if early, found := fast[id]; found && early.Start.Before(p.Window.Start) {
			prediction.EarlierStartAt = fleetv1.WholeSeconds(early.Start)
		}
		all[id] = prediction
	}
	return all
}

// predictFastMachines assumes that unmeasured machines take a minute. With their timeout instead, a wave seems to need a second weekly
// window, and its teams would be told a date that is a week late. It returns nil if that cannot change any window.
func predictFastMachines(f policy.Fleet, usual map[string]simulate.Prediction, now time.Time) map[string]simulate.Prediction {
	isUnmeasured := func(c policy.Cluster) bool {
		return !usual[c.ID].Start.IsZero() && slices.ContainsFunc(c.Work, func(w policy.Work) bool { return w.Unmeasured })
	}
	awaitsWindow := func(c policy.Cluster) bool { return usual[c.ID].Window.Start.After(now) }
	if !slices.ContainsFunc(f.Clusters, isUnmeasured) || !slices.ContainsFunc(f.Clusters, awaitsWindow) {
		return nil
	}
	f.Clusters = slices.Clone(f.Clusters)
	for i := range f.Clusters {
		work := slices.Clone(f.Clusters[i].Work)
		for k, w := range work {
			if w.Unmeasured {
				work[k].Each = min(w.Each, w.Sync+time.Minute)
			}
		}
		f.Clusters[i].Work = work
	}
	return simulate.Predict(withoutOtherRollouts(f), now)
}

// withoutOtherRollouts frees the slots and the clusters that other rollouts take. Those are not simulated, so they would never finish,
// and no wave behind such a cluster would have a date.
func withoutOtherRollouts(f policy.Fleet) policy.Fleet {
	f.Clusters = slices.Clone(f.Clusters)
	for i := range f.Clusters {
		f.Clusters[i].Rival = nil
	}
	f.OtherActive = 0
	f.BesideActive = 0
	f.Limits = slices.Clone(f.Limits)
	for i := range f.Limits {
		f.Limits[i].Elsewhere = nil
	}
	f.Members = maps.Clone(f.Members)
	for name, m := range f.Members {
		m.Active = 0 // The simulation counts the clusters of this rollout again.
		f.Members[name] = m
	}
	return f
}

// ETA returns when the last planned wave is expected to be complete, or nil if that is unknown.
func ETA(h Hub) *metav1.Time {
	var last *metav1.Time
	for _, cu := range h.Upgrades {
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
