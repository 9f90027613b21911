// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// candidate returns an eligible cluster with three control plane machines.
func candidate(path string, edits ...func(*plan.Candidate)) plan.Candidate {
	member, _, _ := strings.Cut(path, "/")
	c := plan.Candidate{
		ID: strings.ReplaceAll(path, "/", "-"), Path: path, Member: member, Known: true, ControlPlaneReplicas: 3,
		ControlPlaneVersions: []string{"v1.33.4"}, WorkerVersions: []string{"v1.33.4"}, Architectures: []string{"amd64"},
	}
	for _, edit := range edits {
		edit(&c)
	}
	return c
}

func canary(c *plan.Candidate)   { c.CanaryMatch = true }
func atTarget(c *plan.Candidate) { c.AtTarget = true }
func unknown(c *plan.Candidate)  { c.Known = false }
func single(c *plan.Candidate)   { c.ControlPlaneReplicas = 1 }
func wave(i int) func(*plan.Candidate) {
	return func(c *plan.Candidate) { c.WaveMatches = append(c.WaveMatches, i) }
}

func at(versions ...string) func(*plan.Candidate) {
	return func(c *plan.Candidate) { c.ControlPlaneVersions, c.WorkerVersions = versions, versions }
}

func on(architectures ...string) func(*plan.Candidate) {
	return func(c *plan.Candidate) { c.Architectures = architectures }
}

var target = plan.Target{Text: "channel=1.33-classic/stable", Version: "v1.33.9"}

// numbered returns n clusters of one management cluster.
func numbered(member string, n int) []plan.Candidate {
	var all []plan.Candidate
	for i := range n {
		all = append(all, candidate(fmt.Sprintf("%s/ns/c%03d", member, i)))
	}
	return all
}

func members(p plan.Plan) map[string][]string {
	waves := map[string][]string{}
	for _, w := range p.Waves {
		waves[w.Name] = nil
		for _, c := range w.Clusters {
			waves[w.Name] = append(waves[w.Name], c.Path)
		}
	}
	return waves
}

func TestEachClusterIsInExactlyOneWave(t *testing.T) {
	rest := plan.WaveSpec{Name: "rest", Rest: true}
	for name, tc := range map[string]struct {
		in   plan.Input
		want map[string][]string
	}{
		"clusters alternate over management clusters, then by name": {
			in: plan.Input{
				NoCanaries: true, Waves: []plan.WaveSpec{rest},
				Candidates: []plan.Candidate{
					candidate("b/ns/1"), candidate("a/ns/3"), candidate("a/ns/1"), candidate("a/ns/2"), candidate("b/ns/2"),
				},
			},
			want: map[string][]string{"rest": {"a/ns/1", "b/ns/1", "a/ns/2", "b/ns/2", "a/ns/3"}},
		},
		"canaries are a wave of their own and come first": {
			in: plan.Input{
				Waves:      []plan.WaveSpec{rest},
				Candidates: []plan.Candidate{candidate("a/ns/1"), candidate("a/ns/2", canary, wave(0))},
			},
			want: map[string][]string{"canaries": {"a/ns/2"}, "rest": {"a/ns/1"}},
		},
		"the first wave that matches takes a cluster": {
			in: plan.Input{
				NoCanaries: true, Waves: []plan.WaveSpec{{Name: "one"}, {Name: "two"}, rest},
				Candidates: []plan.Candidate{
					candidate("a/ns/1", wave(1)), candidate("a/ns/2", wave(0), wave(1)), candidate("a/ns/3"),
				},
			},
			want: map[string][]string{"one": {"a/ns/2"}, "two": {"a/ns/1"}, "rest": {"a/ns/3"}},
		},
		"percent excludes canaries, rounds up and takes remaining clusters": {
			in: plan.Input{
				Waves: []plan.WaveSpec{{Name: "named"}, {Name: "third", Percent: 34}, rest},
				Candidates: []plan.Candidate{
					candidate("a/ns/0", canary), candidate("a/ns/1", wave(0)), candidate("a/ns/2"), candidate("a/ns/3"),
					candidate("a/ns/4"), candidate("a/ns/5"),
				},
			},
			want: map[string][]string{
				"canaries": {"a/ns/0"}, "named": {"a/ns/1"}, "third": {"a/ns/2", "a/ns/3"}, "rest": {"a/ns/4", "a/ns/5"},
			},
		},
		"clusters at the target count for the percentage but are not planned": {
			in: plan.Input{
				NoCanaries: true, Waves: []plan.WaveSpec{{Name: "half", Percent: 50}, rest},
				Candidates: []plan.Candidate{
					candidate("a/ns/1", atTarget), candidate("a/ns/2", atTarget), candidate("a/ns/3"), candidate("a/ns/4"),
				},
			},
			want: map[string][]string{"half": nil, "rest": {"a/ns/3", "a/ns/4"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			tc.in.Target = target
			planned, err := plan.Make(tc.in)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, members(planned)); diff != "" {
				t.Errorf("waves (-want +got):\n%s", diff)
			}
		})
	}
}

func TestMakeRejectsInvalidOrIncompleteInput(t *testing.T) {
	rest := []plan.WaveSpec{{Name: "rest", Rest: true}}
	for name, tc := range map[string]struct {
		in     plan.Input
		reason string
		names  string
	}{
		"left over clusters are named, ten of them": {
			in: plan.Input{
				NoCanaries: true, Waves: []plan.WaveSpec{{Name: "tenth", Percent: 10}}, Candidates: numbered("a", 20),
			},
			reason: policy.ReasonClustersInNoWave, names: "a/ns/c002, a/ns/c003, a/ns/c004, a/ns/c005, a/ns/c006, a/ns/c007, " +
				"a/ns/c008, a/ns/c009, a/ns/c010, a/ns/c011 and 8 more (18 in total)",
		},
		"a canary that is not there": {
			in: plan.Input{
				Waves: rest, Candidates: []plan.Candidate{candidate("a/ns/1", canary)}, AbsentCanaries: []string{"a/ns/typo"},
			},
			reason: policy.ReasonClusterNotFound, names: "a/ns/typo",
		},
		"no canary at all": {
			in:     plan.Input{Waves: rest, Candidates: numbered("a", 2)},
			reason: policy.ReasonClusterNotFound, names: "none: true",
		},
		"an ineligible canary": {
			in:     plan.Input{Waves: rest, Candidates: []plan.Candidate{candidate("a/ns/1", canary, single)}},
			reason: policy.ReasonCanaryIneligible, names: "a/ns/1 (its control plane would lose quorum)",
		},
		"an unknown cluster name": {
			in: plan.Input{
				NoCanaries: true, Waves: rest, Candidates: numbered("a", 2), AbsentNames: []string{"a/ns/x"},
			},
			reason: policy.ReasonClusterNotFound, names: "a/ns/x",
		},
		"no cluster": {
			in:     plan.Input{NoCanaries: true, Waves: rest},
			reason: policy.ReasonNoClusters, names: "no cluster",
		},
		"versions that are not known": {
			in: plan.Input{
				NoCanaries: true, Waves: rest, Candidates: []plan.Candidate{candidate("a/ns/1", unknown)},
			},
			reason: policy.ReasonInventoryIncomplete, names: "a/ns/1",
		},
		"versions that cannot be read": {
			in: plan.Input{
				NoCanaries: true, Waves: rest, Candidates: []plan.Candidate{candidate("a/ns/1", at("?"))},
			},
			reason: policy.ReasonInventoryIncomplete, names: "a/ns/1",
		},
		"zero concurrency": {
			in: plan.Input{NoCanaries: true, Candidates: numbered("a", 2), Waves: []plan.WaveSpec{
				{Name: "rest", Rest: true, MaxConcurrency: plan.Amount{Percent: true}},
			}},
			reason: policy.ReasonInvalid, names: "wave rest",
		},
	} {
		t.Run(name, func(t *testing.T) {
			tc.in.Target = target
			planned, err := plan.Make(tc.in)
			var why *plan.Error
			if !errors.As(err, &why) || why.Reason != tc.reason || !strings.Contains(why.Message, tc.names) {
				t.Errorf("got plan %v, error %v; want %s naming %q", planned, err, tc.reason, tc.names)
			}
		})
	}
	if _, err := plan.Make(plan.Input{Target: plan.Target{Version: "stable"}}); err == nil {
		t.Error("a target without a version is planned")
	}
}

func TestIneligibleClustersAreListedAndNotPlanned(t *testing.T) {
	for name, tc := range map[string]struct {
		edit   func(*plan.Candidate)
		target plan.Target
		order  policy.Order
		want   string
	}{
		"suited":                    {edit: at("v1.33.4"), target: target},
		"one control plane machine": {edit: single, target: target, want: policy.ReasonSingleControlPlane},
		"two control plane machines": {
			edit: func(c *plan.Candidate) { c.ControlPlaneReplicas = 2 }, target: target,
			want: policy.ReasonSingleControlPlane,
		},
		"a small control plane with WorkersOnly": {edit: single, target: target, order: policy.WorkersOnly},
		"nodes that are to be drained and cannot be": {
			edit: func(c *plan.Candidate) { c.DrainNotPermitted = true }, target: target, want: policy.ReasonDrainNotPermitted,
		},
		"an unsupported cluster": {
			edit: func(c *plan.Candidate) { c.Unsupported = "has a MachinePool" }, target: target,
			want: policy.ReasonUnsupported,
		},
		"a revision of another architecture": {
			edit: on("arm64"), target: plan.Target{Text: "revision=5", Version: "v1.33.9", Architecture: "amd64"},
			want: policy.ReasonOtherArchitecture,
		},
		"a revision for one of two architectures": {
			edit:   on("amd64", "arm64"),
			target: plan.Target{Text: "revision=5", Version: "v1.33.9", Architecture: "amd64"},
			want:   policy.ReasonOtherArchitecture,
		},
		"a minor that is not allowed": {
			edit: at("v1.32.4"), target: target, want: policy.ReasonMinorUpgradeNotAllowed,
		},
		"ahead of the target": {edit: at("v1.34.0"), target: target, want: policy.ReasonDowngrade},
		"two minors behind": {
			edit: at("v1.31.0"), target: plan.Target{Text: target.Text, Version: "v1.33", MinorUpgrade: true},
			want: policy.ReasonSkewTooWide,
		},
		"an older revision": {
			edit: at("v1.33.10"), target: plan.Target{Text: "revision=5", Version: "v1.33.9"}, want: policy.ReasonDowngrade,
		},
	} {
		t.Run(name, func(t *testing.T) {
			planned, err := plan.Make(plan.Input{
				Target: tc.target, Order: tc.order, NoCanaries: true, Waves: []plan.WaveSpec{{Name: "rest", Rest: true}},
				Candidates: []plan.Candidate{candidate("a/ns/1", tc.edit)},
			})
			if err != nil {
				t.Fatal(err)
			}
			got := ""
			if len(planned.Ineligible) > 0 {
				got = planned.Ineligible[0].Reason
			}
			if got != tc.want || planned.Waves[0].Planned+len(planned.Ineligible) != 1 {
				t.Errorf("ineligible %q (%d planned), want %q: %v", got, planned.Waves[0].Planned, tc.want, planned.Ineligible)
			}
		})
	}
}

func TestPlanCountsAndLimits(t *testing.T) {
	planned, err := plan.Make(plan.Input{
		Target: plan.Target{Text: target.Text, Version: "v1.33", MinorUpgrade: true},
		Waves: []plan.WaveSpec{{
			Name: "rest", Rest: true, MaxConcurrency: plan.Amount{Value: 50, Percent: true},
			MaxFailures: plan.Amount{Value: 34, Percent: true},
		}},
		Candidates: []plan.Candidate{
			candidate("a/ns/0", canary, atTarget, func(c *plan.Candidate) {
				c.Kubelets = map[string]string{"amd64": "v1.33.4"}
			}),
			candidate("a/ns/1"), candidate("a/ns/2", at("v1.32.1")), candidate("b/ns/1"), candidate("b/ns/2", single),
			candidate("b/ns/3", atTarget),
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	type counts struct {
		Patch, Minor, Total, Planned, Selected, MaxConcurrency, MaxFailures int
		AtTarget                                                            []string
		Ineligible                                                          int
		Proven                                                              map[string]string
		Positions                                                           []int
	}
	rest := planned.Waves[1]
	got := counts{
		planned.Patch, planned.Minor, planned.Total, rest.Planned, rest.Selected, rest.MaxConcurrency, rest.MaxFailures, planned.AtTarget,
		len(planned.Ineligible), planned.Verified, nil,
	}
	for _, c := range rest.Clusters {
		got.Positions = append(got.Positions, c.Position)
	}
	want := counts{
		Patch: 2, Minor: 1, Total: 6, Planned: 3, Selected: 5, MaxConcurrency: 1, MaxFailures: 1,
		AtTarget: []string{"a/ns/0", "b/ns/3"}, Ineligible: 1, Proven: map[string]string{"amd64": "v1.33.4"},
		Positions: []int{1, 2, 3},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// The plan does not depend on the order of the inventory, each selected cluster appears once, and different plans have different hashes.
func TestPlansAreDeterministicPartitions(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		in := plan.Input{Target: target, NoCanaries: rapid.Bool().Draw(t, "noCanaries")}
		for i := range rapid.IntRange(1, 40).Draw(t, "clusters") {
			c := candidate(fmt.Sprintf("m%d/ns/c%02d", rapid.IntRange(0, 3).Draw(t, "member"), i))
			c.CanaryMatch = i == 0 || rapid.IntRange(0, 9).Draw(t, "canary") == 0
			c.AtTarget = rapid.IntRange(0, 4).Draw(t, "atTarget") == 0
			if !c.CanaryMatch && rapid.IntRange(0, 4).Draw(t, "single") == 0 {
				single(&c)
			}
			for w := range 2 {
				if rapid.Bool().Draw(t, "matches") {
					wave(w)(&c)
				}
			}
			in.Candidates = append(in.Candidates, c)
		}
		in.Waves = []plan.WaveSpec{
			{Name: "w0"},
			{Name: "w1"},
			{Name: "w2", Percent: rapid.IntRange(1, 100).Draw(t, "percent")},
			{Name: "w3", Rest: true},
		}
		planned, err := plan.Make(in)
		if err != nil {
			var why *plan.Error
			if in.NoCanaries || !errors.As(err, &why) || why.Reason != policy.ReasonCanaryIneligible {
				t.Fatal(err)
			}
			return
		}
		seen := map[string]int{}
		position := 0
		for _, w := range planned.Waves {
			for _, c := range w.Clusters {
				seen[c.Path]++
				if position++; c.Position != position {
					t.Fatalf("%s has position %d, want %d", c.Path, c.Position, position)
				}
			}
		}
		for _, c := range planned.Ineligible {
			seen[c.Path]++
		}
		for _, path := range planned.AtTarget {
			seen[path]++
		}
		if len(seen) != len(in.Candidates) || planned.Total != len(in.Candidates) {
			t.Fatalf("%d of %d clusters are in the plan", len(seen), len(in.Candidates))
		}
		for path, times := range seen {
			if times != 1 {
				t.Fatalf("%s is in %d places", path, times)
			}
		}
		shuffled := in
		shuffled.Candidates = append([]plan.Candidate(nil), in.Candidates...)
		rand.New(rand.NewPCG(1, uint64(len(in.Candidates)))).Shuffle(len(shuffled.Candidates), func(i, j int) {
			shuffled.Candidates[i], shuffled.Candidates[j] = shuffled.Candidates[j], shuffled.Candidates[i]
		})
		again, err := plan.Make(shuffled)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(planned, again); diff != "" {
			t.Fatalf("the order of listing changed the plan:\n%s", diff)
		}
		in.Waves[3].MaxConcurrency = plan.Amount{Value: 77}
		other, err := plan.Make(in)
		if err != nil || other.Hash == planned.Hash {
			t.Fatalf("another limit, the same hash %s (%v)", other.Hash, err)
		}
	})
}
