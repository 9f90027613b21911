// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy/plan"
)

func TestWhenAPolicyIsOutpaced(t *testing.T) {
	const day, never = 24 * time.Hour, -1
	daily := func(count int) []int { return slices.Repeat([]int{1}, count) }
	for name, c := range map[string]struct {
		// lasted has the days for which each replaced value was current, the oldest first. staging has the days until it was verified.
		lasted, staging []int
		minAge, keep    int
		want            bool
	}{
		"a correction":                         {lasted: []int{90, 2}, minAge: 3, keep: 30},
		"a correction of the first image":      {lasted: []int{2}, minAge: 3, keep: 30},
		"six daily images":                     {lasted: daily(6), minAge: 3, keep: 30},
		"seven daily images":                   {lasted: daily(7), minAge: 3, keep: 30, want: true},
		"one of them has qualified":            {lasted: slices.Concat(daily(7), []int{3}, daily(6)), minAge: 3, keep: 30},
		"less than twice a long minAge":        {lasted: daily(13), minAge: 7, keep: 30},
		"twice a long minAge":                  {lasted: daily(14), minAge: 7, keep: 30, want: true},
		"the catalog remembers less than that": {lasted: daily(29), minAge: 20, keep: 30, want: true},
		"no minAge":                            {lasted: daily(20), keep: 30},
		"staging is slower than the pipeline":  {lasted: []int{7}, staging: []int{5}, minAge: 3, keep: 30, want: true},
		"staging is fast enough":               {lasted: []int{7, 7}, staging: []int{1, 1}, minAge: 3, keep: 30},
		"staging always had the first image":   {lasted: []int{90, 2}, staging: []int{never, 1}, minAge: 3, keep: 30},
		"staging has no results":               {lasted: []int{4, 4, 4}, staging: []int{never, never, never}, minAge: 3, keep: 30, want: true},
	} {
		s := &State{
			Policy:  Policy{Following: &plan.Following{MinAge: time.Duration(c.minAge) * day}},
			Catalog: Catalog{KeepsValuesFor: time.Duration(c.keep) * day},
		}
		if c.staging != nil {
			s.After = &Status{}
		}
		var replaced []Edition
		at := time.Date(2027, 1, 4, 0, 0, 0, 0, time.UTC)
		for i, days := range c.lasted {
			e := Edition{Target: Target{Version: "v1.35.9", Fingerprint: at.Format(time.DateOnly)}, Since: at, ReplacedAt: at.AddDate(0, 0, days)}
			if c.staging != nil && c.staging[i] != never {
				s.After.Verified = append(s.After.Verified, Verification{Version: "v1.35.9", Values: e.Target.Fingerprint, At: at.AddDate(0, 0, c.staging[i])})
			}
			replaced = slices.Insert(replaced, 0, e)
			at = e.ReplacedAt
		}
		if got := (pace{s}).isOutpaced(replaced); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
