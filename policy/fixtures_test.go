// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/window"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// fleet returns a committed rollout with waves of the given sizes, a concurrency of 1 and the management cluster "a". The
// first wave holds the canaries. Clusters are named c0, c1, … in plan order.
func fleet(sizes ...int) policy.Fleet {
	f := policy.Fleet{
		Committed: true, HasCanaries: true, OnMovedHalt: true,
		Members: map[string]policy.Member{"a": {Ready: true, Upgrade: true}},
	}
	for i, size := range sizes {
		name := fmt.Sprintf("w%d", i)
		if i == 0 {
			name = plan.CanaryWave
		}
		f.Waves = append(f.Waves, policy.Wave{Name: name, Canary: i == 0, Planned: size, MaxConcurrency: 1})
		for range size {
			id := fmt.Sprintf("c%d", len(f.Clusters))
			f.Clusters = append(f.Clusters, policy.Cluster{
				ID: id, Path: "a/ns/" + id, Member: "a", Wave: i, Intent: policy.Wait, Phase: policy.Pending,
			})
		}
	}
	return f
}

// set sets the state of a cluster from a description such as "Run Progressing", "Withdraw Failed settled" or "Run Pending
// ClaimedByOther".
func set(f *policy.Fleet, i int, words string) {
	c := &f.Clusters[i]
	for k, word := range strings.Fields(words) {
		switch {
		case k == 0:
			c.Intent = policy.Intent(word)
		case k == 1:
			c.Phase = policy.ClusterPhase(word)
		case word == "settled":
			c.Settled = true
		case word == "returning":
			c.ReleasingSlot = true
		case strings.HasPrefix(word, "v"):
			c.Versions = map[string]string{"amd64": word}
		default:
			c.Reason = word
		}
	}
}

const done = "Run Succeeded settled v1.33.9"

// sets applies set in plan order.
func sets(words ...string) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		for i, w := range words {
			if w != "" {
				set(f, i, w)
			}
		}
	}
}

func with(edits ...func(*policy.Fleet)) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		for _, edit := range edits {
			edit(f)
		}
	}
}

func build(f policy.Fleet, edits ...func(*policy.Fleet)) policy.Fleet {
	for _, edit := range edits {
		edit(&f)
	}
	return f
}

func concurrency(n int) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		for i := range f.Waves {
			f.Waves[i].MaxConcurrency = n
		}
	}
}

func failures(n int) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		for i := 1; i < len(f.Waves); i++ {
			f.Waves[i].MaxFailures = n
		}
	}
}

// inWave changes one wave.
func inWave(i int, change func(*policy.Wave)) func(*policy.Fleet) {
	return func(f *policy.Fleet) { change(&f.Waves[i]) }
}

// catchUp adds the implicit last wave.
func catchUp(f *policy.Fleet) {
	f.Waves = append(f.Waves, policy.Wave{Name: "catch-up", CatchUp: true, MaxConcurrency: 1})
}

// is gives a cluster the state that the text describes (see set).
func is(i int, words string) func(*policy.Fleet) { return func(f *policy.Fleet) { set(f, i, words) } }

// succeeds marks a cluster as succeeded and healthy at the given minute after noon.
func succeeds(i int, minute int) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		set(f, i, done)
		f.Clusters[i].EndedAt = noon.Add(time.Duration(minute) * time.Minute)
		f.Clusters[i].Health, f.Clusters[i].HealthSince = policy.Healthy, f.Clusters[i].EndedAt
	}
}

// health changes the health of a cluster at the given minute after noon.
func health(i int, health policy.Health, minute int) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		f.Clusters[i].Health, f.Clusters[i].HealthSince = health, noon.Add(time.Duration(minute)*time.Minute)
	}
}

// utc parses a time such as 2026-12-05T02:00:00Z.
func utc(text string) time.Time {
	instant, err := time.Parse(time.RFC3339, text)
	if err != nil {
		panic(err)
	}
	return instant
}

// opens returns a UTC calendar with one recurring window.
func opens(name, schedule string, duration time.Duration) policy.Calendar {
	return calendarOf(name, window.Spec{Windows: []window.Recurrence{{Schedule: schedule, Duration: duration}}})
}

func calendarOf(name string, spec window.Spec) policy.Calendar {
	hours, _, err := window.Compile(spec)
	if err != nil {
		panic(err)
	}
	return policy.Calendar{Name: name, Hours: hours}
}

// calendars applies the given calendars to every cluster of the fleet.
func calendars(given ...policy.Calendar) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		f.Calendars = map[string]policy.Calendar{}
		for _, c := range given {
			f.Calendars[c.Name] = c
			for i := range f.Clusters {
				f.Clusters[i].Calendars = append(f.Clusters[i].Calendars, c.Name)
			}
		}
	}
}

// work gives each cluster machines of one role, one at a time.
func work(machines int, each time.Duration) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		for i := range f.Clusters {
			f.Clusters[i].Work = []policy.Work{{Machines: machines, AtOnce: 1, Each: each}}
		}
	}
}

func freezes(given ...policy.Freeze) func(*policy.Fleet) {
	return func(f *policy.Fleet) { f.Freezes = given }
}

func only(ids ...string) map[string]bool {
	set := map[string]bool{}
	for _, id := range ids {
		set[id] = true
	}
	return set
}

func cloneFleet(f policy.Fleet) policy.Fleet {
	f.Clusters = slices.Clone(f.Clusters)
	return f
}
