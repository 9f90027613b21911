// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// large returns a half-upgraded fleet of 10,000 clusters in 20 waves and 50 management clusters.
func large() policy.Fleet {
	f := policy.Fleet{Committed: true, HasCanaries: true, OnMovedHalt: true, Members: map[string]policy.Member{}}
	for m := range 50 {
		f.Members[fmt.Sprintf("m%d", m)] = policy.Member{Ready: true, Upgrade: true, MaxConcurrentClusters: 3}
	}
	for i := range 20 {
		f.Waves = append(f.Waves, policy.Wave{Name: fmt.Sprintf("w%d", i), Canary: i == 0, Planned: 500, MaxConcurrency: 100})
	}
	for i := range 10_000 {
		id := fmt.Sprintf("c%05d", i)
		f.Clusters = append(f.Clusters, policy.Cluster{
			ID: id, Path: "ns/" + id, Member: fmt.Sprintf("m%d", i%50), Wave: i / 500, Intent: policy.Wait,
			Phase: policy.Pending,
		})
		switch c := &f.Clusters[i]; {
		case i < 5000:
			c.Intent, c.Phase, c.Settled = policy.Run, policy.Succeeded, true
			c.Versions = map[string]string{"amd64": "v1.33.9"}
		case i < 5050:
			c.Intent, c.Phase = policy.Run, policy.Progressing
		}
	}
	return f
}

// BenchmarkDecide10k decides for 10,000 clusters in 20 waves.
func BenchmarkDecide10k(b *testing.B) {
	f := large()
	b.ReportAllocs()
	for b.Loop() {
		if d := policy.Decide(f, noon); len(d.Intents) != 50 {
			b.Fatalf("%d intents", len(d.Intents))
		}
	}
}

// largeWithTimes adds calendars, a Freeze, limits, approvals and work of varying duration to the large fleet.
func largeWithTimes() policy.Fleet {
	f := large()
	f.Calendars = map[string]policy.Calendar{}
	for k := range 40 {
		c := opens(fmt.Sprintf("zone-%d", k), "0 2 * * *", 11*time.Hour)
		f.Calendars[c.Name] = c
	}
	f.Limits = []policy.Limit{{Max: 3}, {Label: "site", Max: 2}}
	f.ReserveBudget, f.Digest, f.LastWaiting = true, "d1", &policy.Waiting{Reason: policy.ReasonMaxConcurrency, Since: noon.Add(-48 * time.Hour)}
	f.Freezes = []policy.Freeze{{Name: "xmas", All: true, From: noon.Add(20 * 24 * time.Hour), Until: noon.Add(40 * 24 * time.Hour)}}
	for i := range f.Waves {
		w := &f.Waves[i]
		w.Approvals, w.MaxFailures, w.StartedAt = 1, 100, noon.Add(-time.Duration(20-i)*24*time.Hour)
		f.Approvals = append(f.Approvals, policy.Approval{By: "alice", Wave: w.Name, Digest: "d1", Verified: true})
	}
	for i := range f.Clusters {
		c := &f.Clusters[i]
		c.Calendars = []string{fmt.Sprintf("zone-%d", i%40)}
		c.Groups = []string{c.Member, fmt.Sprintf("site-%d", i%97)}
		c.Work = []policy.Work{{Machines: 3, Each: 20 * time.Minute}, {Machines: 20 + i%7, AtOnce: 2, Each: time.Duration(i%11+5) * time.Minute}}
	}
	return f
}

// BenchmarkDecide10kWithCalendars decides for 10,000 clusters with 40 calendars, a Freeze, approvals and limits.
func BenchmarkDecide10kWithCalendars(b *testing.B) {
	f := largeWithTimes()
	b.ReportAllocs()
	for b.Loop() {
		if d := policy.Decide(f, noon); len(d.Intents) == 0 {
			b.Fatalf("%s", d)
		}
	}
}
