// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build unix

package simulate_test

import (
	"fmt"
	"maps"
	"runtime"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// scalingCases change a scaledScenario. One with a Step runs together with another version of its policy.
var scalingCases = map[string]func(*scenario){
	"plain":    func(*scenario) {},
	"deadline": func(s *scenario) { s.Fleet.Waves[0].Deadline = 700 * time.Hour },
	"canary":   func(s *scenario) { s.Fleet.HasCanaries, s.Fleet.Waves[0].Canary = true, true },
	"catchUp":  func(s *scenario) { s.Fleet.Waves[0].ClosedAt = s.From },
	"checks": func(s *scenario) {
		s.Fleet.CheckRules = []policy.CheckRule{{Name: "smoke", At: policy.Finally}}
		s.events(simulate.Event{At: s.From, Kind: simulate.CheckFails, Name: "smoke", Cluster: s.Fleet.Clusters[0].Path})
	},
	"reserved": func(s *scenario) {
		w := &s.Fleet.Waves[0]
		s.Fleet.ReserveBudget, w.MaxFailures, w.MaxConcurrency = true, w.MaxConcurrency, w.Planned
	},
	"concurrent": func(s *scenario) { s.Step = "v1.32.1" },
	"unreachable": func(s *scenario) {
		s.Fleet.Unreachable.MaxUnknown = -1
		s.events(simulate.Event{At: at("01 22:00"), Kind: simulate.MemberSilent, Member: "m-0"},
			simulate.Event{At: at("05 12:00"), Kind: simulate.MemberBack, Member: "m-0"})
	},
	"workersWithin": func(s *scenario) { s.each(func(c *policy.Cluster) { c.Work[0].WorkersWithin = time.Hour }) },
	"log":           func(s *scenario) { s.Brief = false },
	"hubDown": func(s *scenario) {
		s.events(simulate.Event{At: at("01 23:00"), Kind: simulate.HubDown}, simulate.Event{At: at("01 23:30"), Kind: simulate.HubBack})
	},
	"waits": func(s *scenario) {
		frozen := map[string]bool{}
		for i, c := range s.Fleet.Clusters {
			frozen[c.ID] = i%10 == 0
		}
		s.Fleet.Freezes = []policy.Freeze{{Name: "sale", Until: at("05 12:00"), Clusters: frozen}}
	},
}

// scaledScenario has 50 clusters in each management cluster. It upgrades 5% at a time, so the number of windows is the same for each size.
func scaledScenario(clusters int, namespace string) *scenario {
	paths := make([]string, clusters)
	for i := range paths {
		paths[i] = fmt.Sprintf("m-%d/%s/%d", i/50, namespace, i)
	}
	s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: clusters / 20}, paths...).catchUp().
		calendar("nights", nightly("Europe/Berlin", 6*time.Hour))
	s.Brief, s.Fleet.Limits = true, []policy.Limit{{Max: 3}}
	for i := range s.Fleet.Clusters {
		c := &s.Fleet.Clusters[i]
		c.Groups, c.Work[0].Each, c.Work[1].Each = []string{c.Member}, time.Duration(8+i%5)*time.Minute, time.Duration(6+i%7)*time.Minute
	}
	return s
}

func scaledInputs(clusters int, change func(*scenario)) []simulate.Input {
	s := scaledScenario(clusters, "shop")
	if change(s); s.Step == "" {
		return []simulate.Input{s.Input}
	}
	other := scaledScenario(clusters, "bank")
	other.Step = "v1.33.1"
	return []simulate.Input{s.Input, other.Input}
}

// runToSuccess returns the number of whole decisions.
func runToSuccess(tb testing.TB, ins []simulate.Input) (decisions int) {
	tb.Helper()
	for _, r := range simulate.RunAll(ins) {
		if decisions += r.Decisions; r.Phase != policy.PhaseSucceeded {
			tb.Fatalf("%s: %s", r.Phase, r.Stopped)
		}
	}
	return decisions
}

func TestWholeDecisionsDoNotGrowWithTheFleet(t *testing.T) {
	t.Parallel()
	for name, change := range scalingCases {
		if small, large := runToSuccess(t, scaledInputs(200, change)), runToSuccess(t, scaledInputs(600, change)); large > small*3/2 {
			t.Errorf("%s: %d whole decisions for 200 clusters, and %d for 600", name, small, large)
		}
	}
}

// BenchmarkScaling reports the CPU time of each case for 200 and for 2,000 clusters, and their ratio.
func BenchmarkScaling(b *testing.B) {
	for _, name := range slices.Sorted(maps.Keys(scalingCases)) {
		b.Run(name, func(b *testing.B) {
			few, many := scaledInputs(200, scalingCases[name]), scaledInputs(2_000, scalingCases[name])
			var small, large float64
			for b.Loop() {
				small += cpuMilliseconds(b, few, 5)
				large += cpuMilliseconds(b, many, 1)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(small/float64(b.N), "cpu-ms/200")
			b.ReportMetric(large/float64(b.N), "cpu-ms/2000")
			b.ReportMetric(large/small, "ratio")
		})
	}
}

// cpuMilliseconds returns the mean CPU time of a number of simulations.
func cpuMilliseconds(b *testing.B, ins []simulate.Input, times int) float64 {
	b.Helper()
	used := func() int64 {
		var usage syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
			b.Fatal(err)
		}
		return usage.Utime.Nano() + usage.Stime.Nano()
	}
	runtime.GC()
	start := used()
	for range times {
		runToSuccess(b, ins)
	}
	return float64(used()-start) / 1e6 / float64(times)
}
