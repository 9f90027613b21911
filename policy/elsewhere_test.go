// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// found is a cluster that was at the target when its turn came, or whose marks say so.
const found = done + " UpgradedElsewhere"

// TestLaw15AClusterThatSomebodyElseUpgradedShowsNothingAboutOthers: whoever may annotate its machines could say so.
func TestLaw15AClusterThatSomebodyElseUpgradedShowsNothingAboutOthers(t *testing.T) {
	noCanaries := func(f *policy.Fleet) { f.HasCanaries, f.Waves[0].Canary = false, false }
	for name, tc := range map[string]stateCase{
		"the only canary": {
			[]int{1, 3}, sets(found), decided{"Halted", "NothingProven", "canaries", "", "NothingProven"},
		},
		"one of two canaries": {
			[]int{2, 3}, sets(found, done), decided{"Progressing", "Progressing", "w1", "c2=Run", "MaxConcurrency"},
		},
		"its version is not what canaries prove": {
			[]int{2, 2},
			sets("Run Succeeded settled v1.33.4 UpgradedElsewhere", done, done),
			decided{"Progressing", "Progressing", "w1", "c3=Run", ""},
		},
		"a first wave without canaries": {
			[]int{2, 1}, with(sets(found, found), noCanaries), decided{"Halted", "NothingProven", "canaries", "", "NothingProven"},
		},
		"a later wave is passed": {
			[]int{1, 1, 1}, sets(done, found), decided{"Progressing", "Progressing", "w2", "c2=Run", ""},
		},
		"nobody is left who has to know": {[]int{1, 1}, sets(found, found), decided{"Succeeded", "Succeeded", "", "", ""}},
	} {
		t.Run(name, tc.check)
	}
}

// TestAPersonMayAcceptACanaryThatSomebodyElseUpgraded: the halt says so, and its version is proven then.
func TestAPersonMayAcceptACanaryThatSomebodyElseUpgraded(t *testing.T) {
	f := build(fleet(1, 3), sets(found), func(f *policy.Fleet) { f.Clusters[0].EndedAt = noon })
	d := policy.Decide(f, noon)
	if !strings.Contains(d.Message, "another client upgraded a/ns/c0") || len(d.Proven) > 0 ||
		!strings.Contains(d.Message, "Resume to accept that as evidence") {
		t.Errorf("%s: %s, proven %v", d, d.Message, d.Proven)
	}
	if o := policy.Act(f, policy.Action{Name: "a", Verb: policy.VerbResume}, noon); o.Refused {
		t.Errorf("refused: %s", o.Message)
	}
	f.ResumedAt = noon.Add(time.Minute)
	if d := policy.Decide(f, noon.Add(time.Hour)); d.Phase != policy.PhaseProgressing || intents(d)["c1"] != policy.Run ||
		d.Proven["amd64"] != "v1.33.9" {
		t.Errorf("%s: %s, proven %v", d, d.Message, d.Proven)
	}
}

// TestWithoutACanaryToUpgradeTheFirstClusterGoesAlone: the canaries were at the target when the rollout was planned.
func TestWithoutACanaryToUpgradeTheFirstClusterGoesAlone(t *testing.T) {
	for name, c := range map[string]struct {
		state func(*policy.Fleet)
		want  int
	}{
		"at first": {sets(), 1}, "in flight": {sets("Run Progressing"), 0}, "after one that shows nothing": {sets(found), 1},
		"afterwards": {sets(done), 3},
	} {
		if d := policy.Decide(build(fleet(0, 4), c.state, concurrency(3), func(f *policy.Fleet) {
			f.Proven = map[string]string{"amd64": "v1.33.9"}
		}), noon); len(d.Intents) != c.want {
			t.Errorf("%s: %s: %s", name, d, d.Message)
		}
	}
}
