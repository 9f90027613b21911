// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Expectation is what the team of a cluster is told about its upgrade.
type Expectation struct {
	Prediction

	// EarlierStart is in an earlier window, which the cluster gets if unmeasured machines are fast. It is usually zero.
	EarlierStart time.Time
}

// Expect predicts when the clusters of a committed rollout are upgraded, by their ID. It assumes that approvals are given and pauses end
// immediately, that other rollouts free their slots in time, and that management clusters stay as they are.
func Expect(f policy.Fleet, now time.Time) map[string]Expectation {
	f.Paused = false
	predictions := Predict(withoutOtherRollouts(f), now)
	for i := range f.Clusters {
		if c := &f.Clusters[i]; c.Rival != nil && !c.InFlight() && !predictions[c.ID].Start.Before(c.Rival.From) {
			delete(predictions, c.ID) // The other rollout goes first, and may leave nothing to do.
		}
	}
	fast := predictFastMachines(f, predictions, now)
	all := make(map[string]Expectation, len(predictions))
	for id, p := range predictions {
		e := Expectation{Prediction: p}
		if early, found := fast[id]; found && early.Start.Before(p.Window.Start) {
			e.EarlierStart = early.Start
		}
		all[id] = e
	}
	return all
}

// predictFastMachines assumes that unmeasured machines take a minute. With their timeout instead, a wave seems to need a second weekly
// window, and its teams would be told a date that is a week late. It returns nil if that cannot change any window.
func predictFastMachines(f policy.Fleet, usual map[string]Prediction, now time.Time) map[string]Prediction {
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
	return Predict(withoutOtherRollouts(f), now)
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
