// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window_test

import (
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy/window"
)

// mornings and nights are never open together.
func mornings(t testing.TB) *window.Calendar {
	return compile(t, testSpec("Europe/Berlin", cron("0 8 * * *", 2*hour)))
}

// A search of 45 years has thousands of steps, and every decision needs its result.
func TestCalendarsThatAreNeverOpenTogetherAreSearchedOnce(t *testing.T) {
	now := at("2026-09-26T03:00Z")
	frozen := window.Span{Start: now.AddDate(0, 0, -1), End: now.AddDate(0, 0, 20)}
	for name, set := range map[string]window.Set{
		"closed now":                            window.NewSet(nights(t), mornings(t)),
		"closed and frozen now":                 window.NewSet(nights(t), mornings(t)).Except(frozen),
		"frozen while it is open":               window.NewSet(nights(t), untilOctober(t)).Except(frozen),
		"three, of which two are open together": window.NewSet(nights(t), weekends(t), mornings(t)),
	} {
		t.Run(name, func(t *testing.T) {
			if steps := window.Steps(set, now); steps < 1000 {
				t.Fatalf("the first search needs only %d steps, so this tests nothing", steps)
			}
			if opening, found := set.Next(now); found {
				t.Fatalf("opens at %s", opening.Start)
			}
			const searches, maxSteps = 500, 32
			for k := range searches {
				later := now.Add(time.Duration(k) * time.Minute)
				if _, found := set.Next(later); found {
					t.Fatal("the second result is different")
				}
				if steps := window.Steps(set, later); steps > maxSteps {
					t.Fatalf("%s later the search needs %d steps again", later.Sub(now), steps)
				}
			}
		})
	}
}

// untilOctober is open together with nights until the end of September.
func untilOctober(t testing.TB) *window.Calendar {
	return compile(t, testSpec("UTC", cron("0 8 * * *", hour), rrule("DTSTART:20260901T030000\nRRULE:FREQ=DAILY;UNTIL=20260930T030000", hour)))
}

func TestTheCacheOfASetDoesNotChangeResults(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		specs := []window.Spec{drawRare(t), drawRare(t)}
		newSet := func() window.Set {
			var calendars []*window.Calendar
			for _, spec := range specs {
				calendar, _, err := window.Compile(spec)
				if err != nil {
					t.Skip(err)
				}
				calendars = append(calendars, calendar)
			}
			return window.NewSet(calendars...)
		}
		used := newSet()
		for range rapid.IntRange(2, 6).Draw(t, "searches") {
			now, set, fresh := drawInstant(t), used, newSet()
			if rapid.Bool().Draw(t, "frozen") {
				out := drawSpan(t)
				set, fresh = set.Except(out), fresh.Except(out)
			}
			if diff := cmp.Diff(querySet(fresh, now), querySet(set, now)); diff != "" {
				t.Fatalf("at %s (-new +used):\n%s", now, diff)
			}
		}
	})
}

// drawRare draws a calendar that may be open on few days, so that searches are long.
func drawRare(t *rapid.T) window.Spec {
	schedule := rapid.SampledFrom([]string{
		"0 2 * * *", "0 8 * * *", "0 2 29 2 *", "0 3 * 12 *", "0 2 * * 1", "0 2 13 * *", "30 23 31 * *", "0 5 1 6 *",
	}).Draw(t, "schedule")
	return testSpec(rapid.SampledFrom(zones).Draw(t, "zone"), cron(schedule, rapid.SampledFrom(durations).Draw(t, "duration")))
}

type queryResults struct {
	Open, Closes, Opens, Fits bool
	ClosesAt, FitsAt          time.Time
	Next                      window.Span
}

func querySet(s window.Set, now time.Time) queryResults {
	var a queryResults
	a.Open = s.Open(now)
	a.ClosesAt, a.Closes = s.ClosesAt(now)
	a.Next, a.Opens = s.Next(now)
	a.FitsAt, _, a.Fits = s.Fits(now, 3*hour)
	return a
}

// TestASetIsSafeForConcurrentUse needs the race detector.
func TestASetIsSafeForConcurrentUse(t *testing.T) {
	now, a, b, c := at("2026-09-26T03:00Z"), nights(t), mornings(t), weekends(t)
	var wg sync.WaitGroup
	for k := range 8 {
		wg.Go(func() {
			set := window.NewSet(a, b)
			if k%2 == 0 {
				set = window.NewSet(a, b, c)
			}
			for i := range 20 {
				if _, found := set.Next(now.AddDate(0, 0, i)); found {
					t.Error("it opens")
				}
			}
		})
	}
	wg.Wait()
}

func TestACalendarDoesNotKeepOthersInMemory(t *testing.T) {
	now, first := at("2026-09-26T03:00Z"), nights(t)
	gone := make(chan struct{})
	func() {
		other := mornings(t)
		runtime.AddCleanup(other, func(ch chan struct{}) { close(ch) }, gone)
		window.NewSet(first, other).Next(now)
	}()
	for range 10 {
		runtime.GC()
		select {
		case <-gone:
			return
		default:
		}
	}
	select {
	case <-gone:
	case <-time.After(10 * time.Second):
		t.Error("it is still in memory")
	}
	runtime.KeepAlive(first)
}
