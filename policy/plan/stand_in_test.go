// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/plan"
)

func TestAStandInTakesThePlaceOfTheCanaries(t *testing.T) {
	blocked := func(c *plan.Candidate) { c.Blocked = true }
	manages := func(c *plan.Candidate) { c.Manages = 1 }
	type result struct {
		StandIn string
		Waves   map[string][]string
	}
	for name, tc := range map[string]struct {
		candidates []plan.Candidate
		noCanaries bool
		want       result
	}{
		"the first cluster of the first wave": {
			candidates: []plan.Candidate{candidate("a/ns/1"), candidate("a/ns/2", wave(0))},
			want:       result{"a/ns/2", map[string][]string{"canaries": {"a/ns/2"}, "early": nil, "rest": {"a/ns/1"}}},
		},
		"for a canary at the target": {
			candidates: []plan.Candidate{candidate("a/ns/1", canary, atTarget), candidate("a/ns/2")},
			want:       result{"a/ns/2", map[string][]string{"canaries": {"a/ns/2"}, "early": nil, "rest": nil}},
		},
		"a cluster that is not blocked": {
			candidates: []plan.Candidate{candidate("a/ns/1", blocked), candidate("a/ns/2")},
			want:       result{"a/ns/2", map[string][]string{"canaries": {"a/ns/2"}, "early": nil, "rest": {"a/ns/1"}}},
		},
		"the first if all are blocked": {
			candidates: []plan.Candidate{candidate("a/ns/1", blocked), candidate("a/ns/2", blocked)},
			want:       result{"a/ns/1", map[string][]string{"canaries": {"a/ns/1"}, "early": nil, "rest": {"a/ns/2"}}},
		},
		"no cluster that manages others": {
			candidates: []plan.Candidate{candidate("a/ns/1", manages)},
			want:       result{"", map[string][]string{"early": nil, "rest": {"a/ns/1"}}},
		},
		"none beside a planned canary": {
			candidates: []plan.Candidate{candidate("a/ns/1"), candidate("a/ns/2", canary)},
			want:       result{"", map[string][]string{"canaries": {"a/ns/2"}, "early": nil, "rest": {"a/ns/1"}}},
		},
		"none without canaries": {
			candidates: []plan.Candidate{candidate("a/ns/1")}, noCanaries: true,
			want: result{"", map[string][]string{"early": nil, "rest": {"a/ns/1"}}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			p, err := plan.Make(plan.Input{
				Target: target, Candidates: tc.candidates, StandIn: true, NoCanaries: tc.noCanaries,
				Waves: []plan.WaveSpec{{Name: "early"}, {Name: "rest", Rest: true}},
			})
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, result{p.StandIn, members(p)}); diff != "" {
				t.Errorf("plan (-want +got):\n%s", diff)
			}
		})
	}
}
