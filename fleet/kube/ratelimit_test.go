// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube_test

import (
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"

	"github.com/windlass-dev/windlass/fleet/kube"
)

func TestWritesOfOneObjectAreASecondApart(t *testing.T) {
	now := clocktesting.NewFakeClock(time.Date(2026, 11, 30, 0, 0, 0, 0, time.UTC))
	limiter := kube.WriteLimiter[string]{Clock: now}
	for _, step := range []struct {
		what   string
		after  time.Duration
		writes bool
		want   time.Duration
	}{
		{what: "nothing was written yet", writes: true, want: 0},
		{what: "just after a write", want: kube.WriteInterval},
		{what: "a little later", after: 300 * time.Millisecond, want: 700 * time.Millisecond},
		{what: "a second after the write", after: 700 * time.Millisecond, writes: true, want: 0},
		{what: "just after the second write", want: kube.WriteInterval},
	} {
		now.Step(step.after)
		if got := limiter.Wait("a"); got != step.want {
			t.Errorf("%s: wait %s, want %s", step.what, got, step.want)
		}
		if got := limiter.Wait("b"); got != 0 {
			t.Errorf("%s: another object waits %s", step.what, got)
		}
		if step.writes {
			limiter.Wrote("a")
		}
	}
}

func TestRequeueAtIsLimited(t *testing.T) {
	now := time.Date(2026, 11, 30, 0, 0, 0, 0, time.UTC)
	for wait, want := range map[time.Duration]time.Duration{
		-time.Hour: time.Millisecond, 0: time.Millisecond, time.Minute: time.Minute, 24 * time.Hour: 5 * time.Minute,
	} {
		if got := kube.RequeueAt(now.Add(wait), now); got != want {
			t.Errorf("in %s: %s, want %s", wait, got, want)
		}
	}
	if got := kube.RequeueAt(time.Time{}, now); got != 0 {
		t.Errorf("without a time: %s, want 0", got)
	}
}
