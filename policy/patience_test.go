// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

func TestWaitsAreTimedWhileWorkIsAllowed(t *testing.T) {
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	ago := func(hours int) time.Time { return now.Add(-time.Duration(hours) * time.Hour) }
	stopped := &policy.Waiting{Reason: policy.ReasonSoakStopped, Since: ago(1)}
	clocks := func(hours int, since time.Time, overdue bool) []policy.WaitClock {
		return []policy.WaitClock{{Reason: policy.ReasonSoakStopped, Clock: policy.Clock{Elapsed: time.Duration(hours) * time.Hour, Since: since}, Overdue: overdue}}
	}
	progressed := policy.Fleet{Clusters: []policy.Cluster{{LastProgressAt: now}}}
	for name, c := range map[string]struct {
		fleet        policy.Fleet
		waiting      *policy.Waiting
		stored, want []policy.WaitClock
		recheck      time.Time
		action       bool
	}{
		"a new wait":                     {waiting: stopped, want: clocks(0, now, false), recheck: ago(-2)},
		"a covered wait":                 {waiting: &policy.Waiting{Reason: policy.ReasonMaxConcurrency}},
		"an interruption keeps the time": {stored: clocks(0, ago(1), false), want: clocks(1, time.Time{}, false)},
		"two periods add up":             {waiting: stopped, stored: clocks(1, ago(1), false), want: clocks(1, ago(1), true), action: true},
		"a Freeze stops the clock": {
			fleet: policy.Fleet{Freezes: []policy.Freeze{{All: true, Until: ago(-5)}}}, waiting: stopped,
			stored: clocks(0, ago(1), false), want: clocks(1, time.Time{}, false), recheck: ago(-5),
		},
		"a Freeze without an end does not": {
			fleet: policy.Fleet{Freezes: []policy.Freeze{{All: true}}}, waiting: stopped, stored: clocks(0, ago(2), false), want: clocks(0, ago(2), true), action: true,
		},
		"progress resets a wait that has ended": {fleet: progressed, stored: clocks(3, time.Time{}, true)},
		"progress keeps a wait that lasts": {
			fleet: progressed, waiting: stopped, stored: clocks(0, ago(1), false), want: clocks(0, ago(1), false), recheck: ago(-1),
		},
	} {
		t.Run(name, func(t *testing.T) {
			d, got := policy.TimeWaits(c.fleet, policy.Decision{Waiting: c.waiting}, c.stored, func(*policy.Cluster) bool { return false }, now)
			if diff := cmp.Diff(c.want, got) + cmp.Diff(c.recheck, d.Recheck) + cmp.Diff(c.action, d.Waiting != nil && d.Waiting.RequiresAction); diff != "" {
				t.Errorf("clocks, next check and required action (-want +got):\n%s", diff)
			}
		})
	}
}
