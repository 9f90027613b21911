// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
)

func TestNextWaveReturnsTheWaveThatStartsWithinNotice(t *testing.T) {
	nights := opens("nights", "0 2 * * *", 4*time.Hour)
	waits := with(sets(done), calendars(nights))
	frozen := func(until string) policy.Freeze {
		return policy.Freeze{Name: "stop", All: true, Until: utc(until)}
	}
	soaks := with(succeeds(0, 0), inWave(0, func(w *policy.Wave) { w.Soak = time.Hour }))
	for name, c := range map[string]struct {
		edit  func(*policy.Fleet)
		now   string
		begin string // the start of wave w1, if that is within Notice
		again string
	}{
		"its window opens in 15 minutes": {edit: waits, now: "2026-12-05T01:45:00Z", begin: "2026-12-05T02:00:00Z"},
		"in less":                        {edit: waits, now: "2026-12-05T01:57:00Z", begin: "2026-12-05T02:00:00Z"},
		"in more":                        {edit: waits, now: "2026-12-05T01:00:00Z", again: "2026-12-05T01:45:00Z"},
		"it starts now":                  {edit: waits, now: "2026-12-05T02:00:00Z"},
		"it has started":                 {edit: with(waits, is(1, "Run Progressing")), now: "2026-12-05T01:50:00Z"},
		"the wave before soaks until then": {
			edit: soaks, now: "2026-12-01T12:50:00Z", begin: "2026-12-01T13:00:00Z",
		},
		"the window is closed when the soak ends": {
			edit: with(soaks, calendars(nights)), now: "2026-12-01T12:50:00Z", again: "2026-12-02T01:45:00Z",
		},
		"it is frozen until later": {
			edit: with(waits, freezes(frozen("2026-12-05T03:00:00Z"))), now: "2026-12-05T01:50:00Z", again: "2026-12-05T02:45:00Z",
		},
		"until the window opens": {
			edit: with(waits, freezes(frozen("2026-12-05T02:00:00Z"))), now: "2026-12-05T01:50:00Z", begin: "2026-12-05T02:00:00Z",
		},
		"approvals are missing": {
			edit: with(waits, inWave(1, func(w *policy.Wave) { w.Approvals = 1 })), now: "2026-12-05T01:50:00Z",
		},
		"the policy is paused": {
			edit: with(waits, func(f *policy.Fleet) { f.Paused = true }), now: "2026-12-05T01:50:00Z",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f, now := build(fleet(1, 2), c.edit), utc(c.now)
			wave, at, again := policy.NextWave(f, policy.Decide(f, now), now)
			if want := map[bool]string{true: "w1"}[c.begin != ""]; wave != want || text(at) != c.begin {
				t.Errorf("wave %q begins at %q, want %q at %q", wave, text(at), want, c.begin)
			}
			if c.again != "" && text(again) != c.again {
				t.Errorf("looks again at %q, want %q", text(again), c.again)
			}
		})
	}
}

func text(at time.Time) string {
	if at.IsZero() {
		return ""
	}
	return at.Format(time.RFC3339)
}

// A caller that calls NextWave again at the returned time gets timely notice of every wave that starts without an event.
func TestNextWaveAnnouncesEveryScheduledWave(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := drawStarts(t)
		begins, d := w.now, policy.Decide(w.fleet, w.now)
		for !d.Begins && !d.Recheck.IsZero() && d.Recheck.Sub(w.now) < 100*time.Hour {
			begins = d.Recheck
			d = policy.Decide(w.fleet, begins)
		}
		if !d.Begins || begins.Equal(w.now) {
			return
		}
		now := w.now
		wave, at, again := policy.NextWave(w.fleet, policy.Decide(w.fleet, now), now)
		for wave == "" && again.After(now) {
			now = again
			wave, at, again = policy.NextWave(w.fleet, policy.Decide(w.fleet, now), now)
		}
		if reported := policy.Later(w.now, begins.Add(-policy.Notice)); wave != d.Current || !at.Equal(begins) || !now.Equal(reported) {
			t.Fatalf("at %s it says that wave %q begins at %s; it is %s at %s, to be told at %s", now, wave, at, d.Current, begins, reported)
		}
	})
}
