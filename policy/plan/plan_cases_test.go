// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// planned creates a plan for the clusters. Canaries are disabled unless one of the clusters is a canary.
func planned(t *testing.T, to plan.Target, waves []plan.WaveSpec, clusters ...plan.Candidate) (plan.Plan, error) {
	t.Helper()
	in := plan.Input{Target: to, NoCanaries: true, Waves: waves, Candidates: clusters}
	for _, c := range clusters {
		in.NoCanaries = in.NoCanaries && !c.CanaryMatch
	}
	return plan.Make(in)
}

func planErrorOf(t *testing.T, err error) *plan.Error {
	t.Helper()
	var why *plan.Error
	if !errors.As(err, &why) {
		t.Fatalf("got %v, want a PlanError", err)
	}
	return why
}

// The rule applies regardless of the cluster's current version.
func TestClusterWithAClusterClassRequiresAllowManagedTopology(t *testing.T) {
	classed := func(c *plan.Candidate) { c.ClusterClass = "quick-start" }
	in := plan.Input{
		Target: target, NoCanaries: true, Waves: []plan.WaveSpec{{Name: "rest", Rest: true}},
		Candidates: []plan.Candidate{candidate("a/ns/1", classed), candidate("a/ns/2", classed, atTarget), candidate("a/ns/3")},
	}
	type outcome struct{ Planned, AtTarget, Ineligible []string }
	for name, c := range map[string]struct {
		allow bool
		want  outcome
	}{
		"refused": {false, outcome{Planned: []string{"a/ns/3"}, Ineligible: []string{
			"a/ns/1 ManagedTopology", "a/ns/2 ManagedTopology",
		}}},
		"allowed": {true, outcome{Planned: []string{"a/ns/1", "a/ns/3"}, AtTarget: []string{"a/ns/2"}}},
	} {
		t.Run(name, func(t *testing.T) {
			in.AllowManagedTopology = c.allow
			planned, err := plan.Make(in)
			if err != nil {
				t.Fatal(err)
			}
			got := outcome{Planned: members(planned)["rest"], AtTarget: planned.AtTarget}
			for _, i := range planned.Ineligible {
				got.Ineligible = append(got.Ineligible, i.Path+" "+i.Reason)
				if !strings.Contains(i.Message, "ClusterClass quick-start") || !strings.Contains(i.Message, "managedTopology: Allow") {
					t.Errorf("the message does not say why, or what to do: %s", i.Message)
				}
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestWaveAndLimitPercentagesApplyToSmallFleets(t *testing.T) {
	type wave struct{ Planned, MaxConcurrency, MaxFailures int }
	for clusters, want := range map[int][]wave{
		5:   {{1, 1, 0}, {4, 1, 0}},
		199: {{20, 5, 2}, {179, 44, 17}},
		200: {{20, 5, 2}, {180, 45, 18}},
		201: {{21, 5, 2}, {180, 45, 18}},
	} {
		t.Run(fmt.Sprintf("%d clusters", clusters), func(t *testing.T) {
			quarter, tenth := plan.Amount{Value: 25, Percent: true}, plan.Amount{Value: 10, Percent: true}
			result, err := planned(t, target, []plan.WaveSpec{
				{Name: "tenth", Percent: 10, MaxConcurrency: quarter, MaxFailures: tenth},
				{Name: "rest", Rest: true, MaxConcurrency: quarter, MaxFailures: tenth},
			}, numbered("a", clusters)...)
			if err != nil {
				t.Fatal(err)
			}
			var got []wave
			for _, w := range result.Waves {
				got = append(got, wave{w.Planned, w.MaxConcurrency, w.MaxFailures})
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("waves (-want +got):\n%s", diff)
			}
		})
	}
}

func TestPlanRequiresItsCanaries(t *testing.T) {
	rest := []plan.WaveSpec{{Name: "rest", Rest: true}}
	can, a, b := candidate("m/ns/can-1", canary), candidate("m/ns/a"), candidate("m/ns/b")
	t.Run("a canary that is absent is named, and nothing is planned", func(t *testing.T) {
		result, err := plan.Make(plan.Input{
			Target: target, Waves: rest, Candidates: []plan.Candidate{can, a, b}, AbsentCanaries: []string{"m/ns/can-typo"},
		})
		why := planErrorOf(t, err)
		if why.Reason != policy.ReasonClusterNotFound || !strings.Contains(why.Message, "m/ns/can-typo") ||
			strings.Contains(why.Message, "m/ns/can-1") {
			t.Errorf("%s: %s", why.Reason, why.Message)
		}
		if diff := cmp.Diff(plan.Plan{}, result); diff != "" {
			t.Errorf("there is a plan (-want +got):\n%s", diff)
		}
	})
	t.Run("canaries at the target form an empty first wave and verify their version", func(t *testing.T) {
		at := candidate("m/ns/can-1", canary, atTarget)
		at.Kubelets = map[string]string{"amd64": "v1.33.9"}
		result, err := planned(t, target, rest, at, a, b)
		if err != nil {
			t.Fatal(err)
		}
		want := []plan.Wave{
			{Name: "canaries", Canary: true, Selected: 1, MaxConcurrency: 1},
			{Name: "rest", Selected: 2, Planned: 2, MaxConcurrency: 1, Clusters: []plan.Cluster{
				{ID: "m-ns-a", Path: "m/ns/a", Member: "m", Position: 1}, {ID: "m-ns-b", Path: "m/ns/b", Member: "m", Position: 2},
			}},
		}
		if diff := cmp.Diff(want, result.Waves); diff != "" {
			t.Errorf("waves (-want +got):\n%s", diff)
		}
		if diff := cmp.Diff(map[string]string{"amd64": "v1.33.9"}, result.Verified); diff != "" {
			t.Errorf("proven (-want +got):\n%s", diff)
		}
	})
	t.Run("an unverified canary is upgraded first", func(t *testing.T) {
		result, err := planned(t, target, rest, can, a, b)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff([]string{"m/ns/can-1"}, members(result)["canaries"]); diff != "" {
			t.Errorf("canaries (-want +got):\n%s", diff)
		}
	})
}

func TestWavesRunInListOrder(t *testing.T) {
	t.Run("1, 2, 10 and not 1, 10, 2", func(t *testing.T) {
		result, err := planned(t, target, []plan.WaveSpec{{Name: "1"}, {Name: "2"}, {Name: "10"}},
			candidate("m/ns/z", wave(0)), candidate("m/ns/y", wave(1)), candidate("m/ns/x", wave(2)))
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, w := range result.Waves {
			for _, c := range w.Clusters {
				got = append(got, fmt.Sprintf("%d %s %s", c.Position, w.Name, c.Path))
			}
		}
		if diff := cmp.Diff([]string{"1 1 m/ns/z", "2 2 m/ns/y", "3 10 m/ns/x"}, got); diff != "" {
			t.Errorf("order (-want +got):\n%s", diff)
		}
	})
	t.Run("the first match wins, and later waves count the overlap", func(t *testing.T) {
		result, err := planned(t, target, []plan.WaveSpec{{Name: "one"}, {Name: "half", Percent: 50}, {Name: "two"}},
			candidate("m/ns/0", canary, wave(0)), candidate("m/ns/1", wave(0), wave(2)), candidate("m/ns/2", wave(2)),
			candidate("m/ns/3", wave(2)), candidate("m/ns/4", wave(2)))
		if err != nil {
			t.Fatal(err)
		}
		want := map[string][]string{
			"canaries": {"m/ns/0"}, "one": {"m/ns/1"}, "half": {"m/ns/2", "m/ns/3"}, "two": {"m/ns/4"},
		}
		if diff := cmp.Diff(want, members(result)); diff != "" {
			t.Errorf("waves (-want +got):\n%s", diff)
		}
		lost := map[string]int{}
		for _, w := range result.Waves {
			lost[w.Name] = w.TakenBefore
		}
		if diff := cmp.Diff(map[string]int{"canaries": 0, "one": 1, "half": 0, "two": 3}, lost); diff != "" {
			t.Errorf("taken before (-want +got):\n%s", diff)
		}
	})
	for name, tc := range map[string]struct {
		waves    []plan.WaveSpec
		wantText string
	}{
		"two waves of one name":             {[]plan.WaveSpec{{Name: "w"}, {Name: "v"}, {Name: "w"}}, "waves[2]: two waves are named w"},
		"a wave named as that of canaries":  {[]plan.WaveSpec{{Name: "canaries", Rest: true}}, "waves[0]: canaries"},
		"a wave named as that of catch-up":  {[]plan.WaveSpec{{Name: "v"}, {Name: "catch-up"}}, "waves[1]: catch-up"},
		"waves after the one that has rest": {[]plan.WaveSpec{{Name: "v", Rest: true}, {Name: "w"}}, "waves[0]: v has rest: true, and w"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := planned(t, target, tc.waves, candidate("m/ns/1", wave(0)))
			if why := planErrorOf(t, err); why.Reason != policy.ReasonInvalid || !strings.Contains(why.Message, tc.wantText) {
				t.Errorf("%s: %s", why.Reason, why.Message)
			}
		})
	}
}

func TestCatchUpIsAValidNameForTheOnlyWave(t *testing.T) {
	result, err := planned(t, target, []plan.WaveSpec{{Name: "catch-up", Rest: true}}, numbered("m", 2)...)
	if err != nil || len(result.Waves) != 1 || result.Waves[0].Planned != 2 {
		t.Errorf("%v, %v", result.Waves, err)
	}
}

// named returns a candidate with the given identity.
func named(id, member, namespace, name string) plan.Candidate {
	c := candidate(member + "/" + namespace + "/" + name)
	c.ID = id
	return c
}

func TestRecreatedClusterChangesThePlan(t *testing.T) {
	rest := []plan.WaveSpec{{Name: "rest", Rest: true}}
	before, err := planned(t, target, rest, named("m-c1-aaaaaaaaaa", "m", "ns", "c1"))
	if err != nil {
		t.Fatal(err)
	}
	after, err := planned(t, target, rest, named("m-c1-bbbbbbbbbb", "m", "ns", "c1"))
	if err != nil {
		t.Fatal(err)
	}
	if before.Hash == after.Hash || after.Waves[0].Clusters[0].ID != "m-c1-bbbbbbbbbb" {
		t.Errorf("the plan of the new cluster is that of the old: %s, %v", after.Hash, after.Waves[0].Clusters)
	}
	both, err := planned(t, target, rest, named("m-c1-bbbbbbbbbb", "m", "ns", "c1"),
		named("m-c1-aaaaaaaaaa", "m", "ns", "c1"))
	if err != nil {
		t.Fatal(err)
	}
	if got := both.Waves[0].Clusters; len(got) != 2 || got[0].ID != "m-c1-aaaaaaaaaa" {
		t.Errorf("two clusters of one path are %v", got)
	}
}

func TestClustersWithTheSameNameAreDistinguished(t *testing.T) {
	rest := []plan.WaveSpec{{Name: "rest", Rest: true}}
	result, err := planned(t, target, rest, named("1", "m1", "a-b", "c"), named("2", "m1", "a", "b-c"),
		named("3", "m2", "a-b", "c"))
	if err != nil {
		t.Fatal(err)
	}
	want := []plan.Cluster{
		{ID: "1", Path: "m1/a-b/c", Member: "m1", Position: 1},
		{ID: "3", Path: "m2/a-b/c", Member: "m2", Position: 2},
		{ID: "2", Path: "m1/a/b-c", Member: "m1", Position: 3},
	}
	if diff := cmp.Diff(want, result.Waves[0].Clusters); diff != "" {
		t.Errorf("clusters (-want +got):\n%s", diff)
	}
	first := named("2", "m1", "a", "b-c")
	single(&first)
	result, err = planned(t, target, rest, named("1", "m1", "a-b", "c"), first, named("3", "m2", "a-b", "c"))
	if err != nil {
		t.Fatal(err)
	}
	if len(result.Ineligible) != 1 || result.Ineligible[0].Path != "m1/a/b-c" || result.Waves[0].Planned != 2 {
		t.Errorf("what is wrong with one touches others: %v, %d planned", result.Ineligible, result.Waves[0].Planned)
	}
}
