// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy/window"
	"github.com/windlass-dev/windlass/test/snapshot"
)

func TestAMomentHasItsDistanceFromNow(t *testing.T) {
	b, _ := newTest(t, snapshot.Hub{})
	for d, want := range map[time.Duration]string{0: "just now", 2 * time.Second: "in 2s", -59 * time.Second: "59s ago", 47 * time.Hour: "in 47h"} {
		if got := b.moment(noon.Add(d)).Text; got != want {
			t.Errorf("%s: %q, want %q", d, got, want)
		}
	}
}

func TestTicksAreRoundTimes(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	start := time.Date(2027, 3, 27, 10, 7, 3, 0, berlin) // the clocks change in the next night
	for length, want := range map[time.Duration][]string{
		40 * time.Second:     {"10:07:05", "10:07:10", "10:07:15", "10:07:20", "10:07:25", "10:07:30", "10:07:35", "10:07:40"},
		20 * time.Minute:     {"10:10", "10:15", "10:20", "10:25"},
		30 * time.Hour:       {"Sat 12:00", "Sat 18:00", "Sun 00:00", "Sun 06:00", "Sun 12:00"},
		10 * 24 * time.Hour:  {"Mon 29 Mar", "Wed 31 Mar", "Fri 2 Apr", "Sun 4 Apr"},
		300 * 24 * time.Hour: {"May 2027", "Jul 2027", "Sep 2027", "Nov 2027"},
	} {
		var got []string
		for _, tick := range newAxis(window.Span{Start: start, End: start.Add(length)}, start, berlin).Ticks {
			got = append(got, tick.Text)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", length, diff)
		}
	}
}

func TestAnAxisFitsAnyDuration(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		zone, err := time.LoadLocation(rapid.SampledFrom([]string{"UTC", "Europe/Berlin", "Asia/Kolkata", "America/Santiago"}).Draw(t, "zone"))
		if err != nil {
			t.Fatal(err)
		}
		from := noon.Add(time.Duration(rapid.Int64Range(0, 365*86400).Draw(t, "start")) * time.Second)
		to := from.Add(time.Duration(rapid.Int64Range(10, 20*365*86400).Draw(t, "length")) * time.Second)
		a := newAxis(fit(from, to), noon, zone)
		if used := a.x(to) - a.x(from); used < 0.9*width || len(a.Ticks) < 2 || len(a.Ticks) > 10 {
			t.Fatalf("%v of the axis is used, with the ticks %v", used, a.Ticks)
		}
	})
}
