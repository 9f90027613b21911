// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/window"
)

func TestPredictReturnsTheTimesAndWindowOfEachCluster(t *testing.T) {
	night := func(day string) window.Span {
		start := at(day + " 22:00")
		return window.Span{Start: start, End: start.Add(4 * time.Hour)}
	}
	took := 100*time.Minute + 10*time.Second
	first, second := at("01 22:00"), at("01 22:00").Add(took)
	for name, tc := range map[string]struct {
		edit func(*policy.Fleet)
		want map[string]simulate.Prediction
	}{
		"one after another, as many as fit into a night": {
			want: map[string]simulate.Prediction{
				"eu-shop-1": {Start: first, End: first.Add(took), Window: night("01")},
				"us-shop-1": {Start: second, End: second.Add(took), Window: night("01")},
				"eu-shop-2": {Start: second.Add(took), End: at("02 23:20").Add(10 * time.Second), Window: night("01")},
			},
		},
		"approvals are taken as given": {
			edit: func(f *policy.Fleet) { f.Waves[0].Approvals = 2 },
			want: map[string]simulate.Prediction{
				"eu-shop-1": {Start: first, End: first.Add(took), Window: night("01")},
				"us-shop-1": {Start: second, End: second.Add(took), Window: night("01")},
				"eu-shop-2": {Start: second.Add(took), End: at("02 23:20").Add(10 * time.Second), Window: night("01")},
			},
		},
		"a cluster that cannot be reached has none": {
			edit: func(f *policy.Fleet) { f.Members["us"] = policy.Member{Upgrade: true, Message: "it is unreachable"} },
			want: map[string]simulate.Prediction{
				"eu-shop-1": {Start: first, End: first.Add(took), Window: night("01")},
				"eu-shop-2": {Start: second, End: second.Add(took), Window: night("01")},
			},
		},
		"a halted rollout predicts nothing": {
			edit: func(f *policy.Fleet) { f.Stopped = policy.PhaseHalted },
			want: map[string]simulate.Prediction{},
		},
		"a partial upgrade continues with its remaining machines": {
			edit: func(f *policy.Fleet) {
				c := &f.Clusters[0]
				c.Intent, c.Phase = policy.Hold, policy.Holding
				c.Work = []policy.Work{{Machines: 1, AtOnce: 1, Each: 20 * time.Minute}}
			},
			want: map[string]simulate.Prediction{
				"eu-shop-1": {Start: first, End: first.Add(20*time.Minute + 10*time.Second), Window: night("01")},
				"us-shop-1": {
					Start: first.Add(20*time.Minute + 10*time.Second), End: first.Add(20*time.Minute + 10*time.Second + took),
					Window: night("01"),
				},
				"eu-shop-2": {
					Start: first.Add(20*time.Minute + 10*time.Second + took),
					End:   first.Add(20*time.Minute + 10*time.Second + 2*took), Window: night("01"),
				},
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 1}, "eu/shop/1", "us/shop/1", "eu/shop/2").
				catchUp().calendar("nights", nightly("UTC", 4*time.Hour))
			if tc.edit != nil {
				tc.edit(&s.Fleet)
			}
			if diff := cmp.Diff(tc.want, simulate.Predict(s.Fleet, s.From)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestRunDoesNotChangeItsInput(t *testing.T) {
	s, again := sixClusters(), sixClusters()
	first := simulate.Run(s.Input)
	if diff := cmp.Diff(again.Fleet, s.Fleet); diff != "" {
		t.Errorf("the fleet was changed:\n%s", diff)
	}
	if diff := cmp.Diff(first.Timeline(), simulate.Run(s.Input).Timeline()); diff != "" {
		t.Errorf("the second run differs:\n%s", diff)
	}
}

// BenchmarkSimulate500 simulates 500 clusters of 12 management clusters over several weeks.
func BenchmarkSimulate500(b *testing.B) {
	paths := clusterPaths(500, 12)
	s := newScenario().canaries(paths[0]).wave(policy.Wave{Name: "early", MaxConcurrency: 5}, paths[1:50]...).
		wave(policy.Wave{Name: "rest", MaxConcurrency: 10, MaxFailures: 5}, paths[50:]...).catchUp().
		calendar("nights", nightly("Europe/Berlin", 4*time.Hour))
	b.ReportAllocs()
	for b.Loop() {
		if r := simulate.Run(s.Input); r.Phase != policy.PhaseSucceeded {
			b.Fatalf("%s: %s", r.Phase, r.Stopped)
		}
	}
}

// BenchmarkPredict10k predicts all of 10,000 clusters.
func BenchmarkPredict10k(b *testing.B) {
	s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 100}, clusterPaths(10_000, 50)...).catchUp().
		calendar("nights", nightly("Europe/Berlin", 4*time.Hour))
	b.ReportAllocs()
	for b.Loop() {
		if got := len(simulate.Predict(s.Fleet, s.From)); got != len(s.Fleet.Clusters) {
			b.Fatalf("only %d predictions", got)
		}
	}
}

func TestPredictSkipsAFleetWithAClusterAboveTheLimit(t *testing.T) {
	s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 2}, clusterPaths(2, 1)...).catchUp()
	if got := simulate.Predict(s.Fleet, s.From); len(got) != 2 {
		t.Fatalf("%d predictions within the limit, want 2", len(got))
	}
	s.Fleet.Clusters[0].Work = []policy.Work{{Machines: simulate.MaxMachines + 1, AtOnce: simulate.MaxMachines}}
	if got := simulate.Predict(s.Fleet, s.From); len(got) != 0 {
		t.Errorf("%d predictions above the limit, want none", len(got))
	}
}
