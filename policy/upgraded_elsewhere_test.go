// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// upgradedElsewhere describes a cluster that was already at the target, at least according to its annotations.
const upgradedElsewhere = done + " UpgradedElsewhere"

// Anyone who can annotate the cluster's machines could fake the upgrade.
func TestClusterUpgradedByAnotherClientIsNotEvidence(t *testing.T) {
	noCanaries := func(f *policy.Fleet) { f.HasCanaries, f.Waves[0].Canary = false, false }
	for name, tc := range map[string]stateCase{
		"the only canary": {
			[]int{1, 3}, sets(upgradedElsewhere), decided{"Halted", "NothingProven", "canaries", "", "NothingProven"},
		},
		"one of two canaries": {
			[]int{2, 3}, sets(upgradedElsewhere, done), decided{"Progressing", "Progressing", "w1", "c2=Run", "MaxConcurrency"},
		},
		"its version does not count as verified": {
			[]int{2, 2},
			sets("Run Succeeded settled v1.33.4 UpgradedElsewhere", done, done),
			decided{"Progressing", "Progressing", "w1", "c3=Run", ""},
		},
		"a first wave without canaries": {
			[]int{2, 1}, with(sets(upgradedElsewhere, upgradedElsewhere), noCanaries), decided{"Halted", "NothingProven", "canaries", "", "NothingProven"},
		},
		"a later wave is passed": {
			[]int{1, 1, 1}, sets(done, upgradedElsewhere), decided{"Progressing", "Progressing", "w2", "c2=Run", ""},
		},
		"no remaining cluster needs evidence": {[]int{1, 1}, sets(upgradedElsewhere, upgradedElsewhere), decided{"Succeeded", "Succeeded", "", "", ""}},
	} {
		t.Run(name, tc.check)
	}
}

// The halt message suggests a resume, after which the canary's version counts as verified.
func TestResumeAcceptsCanaryUpgradedByAnotherClient(t *testing.T) {
	f := build(fleet(1, 3), sets(upgradedElsewhere), func(f *policy.Fleet) { f.Clusters[0].EndedAt = noon })
	d := policy.Decide(f, noon)
	if !strings.Contains(d.Message, "another client upgraded a/ns/c0") || len(d.Verified) > 0 ||
		!strings.Contains(d.Message, "Resume to accept that as evidence") {
		t.Errorf("%s: %s, proven %v", d, d.Message, d.Verified)
	}
	if o := policy.Act(f, policy.Action{Name: "a", Verb: policy.VerbResume}, noon); o.Refused {
		t.Errorf("refused: %s", o.Message)
	}
	f.ResumedAt = noon.Add(time.Minute)
	if d := policy.Decide(f, noon.Add(time.Hour)); d.Phase != policy.PhaseProgressing || intents(d)["c1"] != policy.Run ||
		d.Verified["amd64"] != "v1.33.9" {
		t.Errorf("%s: %s, proven %v", d, d.Message, d.Verified)
	}
}

func TestFirstClusterRunsAloneIfCanariesWereAlreadyAtTarget(t *testing.T) {
	for name, c := range map[string]struct {
		state func(*policy.Fleet)
		want  int
	}{
		"at first": {sets(), 1}, "in progress": {sets("Run Progressing"), 0}, "after one that shows nothing": {sets(upgradedElsewhere), 1},
		"afterwards": {sets(done), 3},
	} {
		if d := policy.Decide(build(fleet(0, 4), c.state, concurrency(3), func(f *policy.Fleet) {
			f.Verified = map[string]string{"amd64": "v1.33.9"}
		}), noon); len(d.Intents) != c.want {
			t.Errorf("%s: %s: %s", name, d, d.Message)
		}
	}
}
