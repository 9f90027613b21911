// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
)

// Summary is the result of a simulated rollout, by wave and by day.
type Summary struct {
	Overview `json:",inline"`
	// From is when the simulation started. EndedAt is when the rollout ended. If it did not end, Stopped explains why.
	From    time.Time `json:"from"`
	EndedAt time.Time `json:"endedAt,omitzero"`
	Phase   string    `json:"phase"`
	Reason  string    `json:"reason,omitempty"`
	Message string    `json:"message"`
	Stopped string    `json:"stopped,omitempty"`
	// Peak is the highest number of clusters in progress at once.
	Peak int `json:"peak"`
	// Waves are in order. Days contains only days on which something happened.
	Waves []Wave `json:"waves"`
	Days  []Day  `json:"days"`
	// Late are the clusters that were deferred, failed or did not finish.
	Late []Cluster `json:"late,omitempty"`
}

// Wave is the result of a wave.
type Wave struct {
	Name      string    `json:"name"`
	Planned   int       `json:"planned"`
	Succeeded int       `json:"succeeded"`
	Failed    int       `json:"failed,omitempty"`
	Deferred  int       `json:"deferred,omitempty"`
	Begins    time.Time `json:"begins,omitzero"`
	Ends      time.Time `json:"ends,omitzero"`
	// Soaked is the end of the soak time: from then on the next wave may start.
	Soaked time.Time `json:"soaked,omitzero"`
	// Waiting is the reason for which the wave still waits when the simulation ends.
	Waiting string `json:"waiting,omitempty"`
	// Nights counts the days on which machines were upgraded.
	Nights int `json:"nights"`
}

// Day summarizes one day of a simulation.
type Day struct {
	Date   string `json:"date"`
	Begun  int    `json:"begun"`
	Done   int    `json:"done"`
	Failed int    `json:"failed,omitempty"`
	// Waves lists the waves in which clusters started, Happened lists the events of the day, and Waits explains why other clusters waited.
	Waves    []string `json:"waves,omitempty"`
	Happened []string `json:"happened,omitempty"`
	Waits    []Wait   `json:"waits,omitempty"`
}

// Cluster is one cluster with its phase, reason and message.
type Cluster struct {
	Path    string `json:"path"`
	Wave    string `json:"wave,omitempty"`
	Phase   string `json:"phase,omitempty"`
	Reason  string `json:"reason"`
	Message string `json:"message,omitempty"`
}

func (r *Rollout) summaryOf(t *Simulation) Summary {
	o := Summary{
		Overview: r.overviewOf(t), From: r.At, EndedAt: t.EndedAt, Phase: string(t.Phase), Message: t.Message,
		Reason: t.Reason, Stopped: t.Stopped, Peak: t.Peak, Days: t.days(),
	}
	for _, w := range t.Waves {
		if w.State.Planned > 0 || w.State.Succeeded > 0 {
			o.Waves = append(o.Waves, t.wave(w))
		}
	}
	for _, c := range t.Clusters {
		if c.Phase != policy.Succeeded {
			o.Late = append(o.Late, Cluster{
				Path: c.Path, Wave: c.Wave, Phase: string(cmp.Or(c.Phase, policy.Pending)), Reason: c.Reason, Message: c.Message,
			})
		}
	}
	return o
}

func (t *Simulation) wave(w simulate.WaveResult) Wave {
	wave := Wave{
		Name: w.Name, Planned: w.State.Planned, Succeeded: w.State.Succeeded, Failed: w.State.Failed,
		Deferred: w.State.Deferred, Ends: w.Complete, Soaked: w.SoakedUntil,
	}
	if w.State.Waiting != nil && w.Complete.IsZero() {
		wave.Waiting = policy.Cause(w.State.Waiting.Reason, w.State.Waiting.Message)
	}
	nights := map[string]bool{}
	for _, c := range t.Clusters {
		if c.Wave != w.Name {
			continue
		}
		wave.Begins = policy.Earlier(wave.Begins, c.Began)
		for _, s := range c.Spans {
			nights[dayOf(s.Start, t.zone)] = true
		}
	}
	wave.Nights = len(nights)
	return wave
}

// days returns the days on which something happened.
func (t *Simulation) days() []Day {
	byDate := map[string]*Day{}
	on := func(date string) *Day {
		if byDate[date] == nil {
			byDate[date] = &Day{Date: date}
		}
		return byDate[date]
	}
	for _, c := range t.Clusters {
		if !c.Began.IsZero() {
			day := on(dayOf(c.Began, t.zone))
			day.Begun++
			if !slices.Contains(day.Waves, c.Wave) {
				day.Waves = append(day.Waves, c.Wave)
			}
		}
		switch {
		case c.Ended.IsZero():
		case c.Phase == policy.Succeeded:
			on(dayOf(c.Ended, t.zone)).Done++
		case c.Phase == policy.Failed:
			on(dayOf(c.Ended, t.zone)).Failed++
		}
	}
	for _, e := range t.Log {
		if e.Kind == simulate.EventEntry {
			day := on(dayOf(e.At, t.zone))
			day.Happened = append(day.Happened, e.Text)
		}
	}
	for date, waits := range t.waits.waits {
		if len(waits) > 0 {
			on(date).Waits = t.waits.ofDay(date)
		}
	}
	var all []Day
	for _, date := range slices.Sorted(maps.Keys(byDate)) {
		all = append(all, *byDate[date])
	}
	return all
}

// dayOf returns the date of a time in a time zone.
func dayOf(at time.Time, zone *time.Location) string { return at.In(zone).Format(time.DateOnly) }

// count returns the number of clusters that end in a phase.
func (t *Simulation) count(phase policy.ClusterPhase) (n int) {
	for _, c := range t.Clusters {
		if c.Phase == phase {
			n++
		}
	}
	return n
}

// outcome returns the final phase in words. A rollout that only leaves out clusters, such as held ones, has no failures.
func (t *Simulation) outcome() string {
	hasFailed := func(a policy.ArtifactState) bool { return a.Evidence == policy.EvidenceFailed }
	if t.Phase == policy.PhaseCompletedWithFailures && t.count(policy.Failed) == 0 && !slices.ContainsFunc(t.Artifacts, hasFailed) {
		return "Partially completed"
	}
	return text.Words(t.Phase)
}
