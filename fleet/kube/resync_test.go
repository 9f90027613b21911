// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/utils/clock"
)

type recordingClock struct {
	clock.PassiveClock

	period time.Duration
}

func (c *recordingClock) Resync(period time.Duration) { c.period = period }

func TestOnlyASchedulerGetsThePeriodApartFromTheDeadline(t *testing.T) {
	now := time.Date(2026, time.September, 1, 12, 0, 0, 0, time.UTC)
	until := func(due time.Time) func(clock.PassiveClock) time.Duration {
		return func(c clock.PassiveClock) time.Duration { return ResyncUntil(c, due, now) }
	}
	everyMinute := func(wait time.Duration) func(clock.PassiveClock) time.Duration {
		return func(c clock.PassiveClock) time.Duration { return ResyncEvery(c, time.Minute, wait) }
	}
	type durations struct{ InHub, WithScheduler, Period time.Duration }
	for name, tc := range map[string]struct {
		requeue func(clock.PassiveClock) time.Duration
		want    durations
	}{
		"only a period":                {everyMinute(0), durations{time.Minute, 0, time.Minute}},
		"a deadline within the period": {everyMinute(time.Second), durations{time.Second, time.Second, time.Minute}},
		"a deadline after the period":  {everyMinute(time.Hour), durations{time.Minute, time.Hour, time.Minute}},
		"nothing is due":               {until(time.Time{}), durations{}},
		"it is overdue":                {until(now.Add(-time.Hour)), durations{time.Millisecond, time.Millisecond, 5 * time.Minute}},
		"it is due in an hour":         {until(now.Add(time.Hour)), durations{5 * time.Minute, time.Hour, 5 * time.Minute}},
	} {
		t.Run(name, func(t *testing.T) {
			recorder := &recordingClock{}
			got := durations{InHub: tc.requeue(clock.RealClock{}), WithScheduler: tc.requeue(recorder)}
			got.Period = recorder.period
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
