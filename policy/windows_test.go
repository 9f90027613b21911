// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

func TestClusterStartsWhenWindowOpensWithoutAnEvent(t *testing.T) {
	f := build(fleet(1, 1), sets(done), calendars(opens("tea", "0 16 * * *", time.Hour)), work(1, 10*time.Minute))
	d := policy.Decide(f, utc("2026-12-01T15:30:00Z"))
	want := outcome{Waiting: "WindowClosed until 2026-12-01T16:00:00Z", Recheck: "2026-12-01T16:00:00Z"}
	if diff := cmp.Diff(want, outcomeOf(d)); diff != "" {
		t.Fatalf("before the edge (-want +got):\n%s", diff)
	}
	store(&f, d, utc("2026-12-01T15:30:00Z"))
	want = outcome{Intents: "c1=Run until 2026-12-01T16:50:00Z", Recheck: "2026-12-01T16:50:00.000000001Z"}
	if diff := cmp.Diff(want, outcomeOf(policy.Decide(f, d.Recheck))); diff != "" {
		t.Errorf("at the edge (-want +got):\n%s", diff)
	}
}

func TestNoCalendarAllowsAnyTimeAndMissingCalendarIsClosed(t *testing.T) {
	open := opens("open", "0 0 * * *", 24*time.Hour)
	broken := policy.Calendar{Name: "broken", Message: "windows[0].schedule: …"}
	zoneless := policy.Calendar{Name: "local", Message: "no time zone"}
	lost := func(f *policy.Fleet) { delete(f.Calendars, "open") }
	for name, tc := range map[string]struct {
		edit func(*policy.Fleet)
		want outcome
	}{
		"none that applies is any time":                 {calendars(), outcome{Intents: "c1=Run"}},
		"open all day":                                  {calendars(open), outcome{Intents: "c1=Run"}},
		"a calendar that is gone is closed":             {with(calendars(open), lost), outcome{Waiting: "CalendarInvalid act"}},
		"one that cannot be read is closed":             {calendars(broken), outcome{Waiting: "CalendarInvalid act"}},
		"one without the cluster's time zone is closed": {calendars(zoneless), outcome{Waiting: "CalendarInvalid act"}},
		"without hours or a reason it is closed":        {calendars(policy.Calendar{Name: "empty"}), outcome{Waiting: "CalendarInvalid act"}},
		"an open one beside it opens nothing":           {calendars(open, broken), outcome{Waiting: "CalendarInvalid act"}},
	} {
		t.Run(name, timeCase{build(fleet(1, 1), sets(done), tc.edit), "2026-12-01T12:00:00Z", tc.want}.check)
	}
}

// tenMinutes opens on the first of the month from 02:00 to 02:10.
func tenMinutes() policy.Calendar {
	return calendarOf("monthly", window.Spec{
		Windows:    []window.Recurrence{{Schedule: "0 2 1 * *", Duration: 15 * time.Minute}},
		Exclusions: []window.Exclusion{{Schedule: "10 2 1 * *", Duration: 15 * time.Minute}},
	})
}

func TestMachineStartsOnlyIfItCanFinishInTheWindow(t *testing.T) {
	edits := []func(*policy.Fleet){sets(done), calendars(tenMinutes()), work(40, 8*time.Minute)}
	withState := func(words string) []func(*policy.Fleet) { return append(edits, sets(done, words)) }
	until := func(text string) func(*policy.Fleet) {
		return func(f *policy.Fleet) { f.Clusters[1].NotAfter = utc(text) }
	}
	for name, tc := range map[string]timeCase{
		"an 8-minute machine starts a minute into the window": {
			build(fleet(1, 1), edits...), "2026-12-01T02:01:00Z",
			outcome{Intents: "c1=Run until 2026-12-01T02:02:00Z", Recheck: "2026-12-01T02:02:00.000000001Z"},
		},
		"it starts exactly at the deadline": {
			build(fleet(1, 1), edits...), "2026-12-01T02:02:00Z",
			outcome{Intents: "c1=Run until 2026-12-01T02:02:00Z", Recheck: "2026-12-01T02:02:00.000000001Z"},
		},
		"three minutes after it opened none does": {
			build(fleet(1, 1), edits...), "2026-12-01T02:03:00Z",
			outcome{Waiting: "NotEnoughTimeLeft until 2027-01-01T02:00:00Z", Recheck: "2026-12-01T02:10:00Z"},
		},
		"a started cluster is held after the deadline": {
			build(fleet(1, 1), append(withState("Run Progressing"), until("2026-12-01T02:02:00Z"))...), "2026-12-01T02:03:00Z",
			outcome{
				Intents: "c1=Hold until 2026-12-01T02:02:00Z", Holds: "c1:NotEnoughTimeLeft until 2027-01-01T02:00:00Z",
				Recheck: "2026-12-01T02:10:00Z",
			},
		},
		"after the window, it waits for the next one": {
			build(fleet(1, 1), withState("Hold Holding")...), "2026-12-01T02:10:00Z",
			outcome{
				Waiting: "WindowClosed until 2027-01-01T02:00:00Z", Holds: "c1:WindowClosed until 2027-01-01T02:00:00Z",
				Recheck: "2027-01-01T02:00:00Z",
			},
		},
		"it continues in the next window": {
			build(fleet(1, 1), withState("Hold Progressing")...), "2027-01-01T02:00:00Z",
			outcome{Intents: "c1=Run until 2027-01-01T02:02:00Z", Recheck: "2027-01-01T02:02:00.000000001Z"},
		},
		"verification needs no window": {
			build(fleet(1, 1), append(withState("Run Verifying"), until("2026-12-01T02:02:00Z"))...), "2026-12-01T03:00:00Z", outcome{},
		},
		"no window within a year is long enough": {
			build(fleet(1, 1), sets(done), calendars(tenMinutes()), work(1, 11*time.Minute)), "2026-12-01T02:01:00Z",
			outcome{Waiting: "WindowTooShort act", Recheck: "2026-12-01T02:10:00Z"},
		},
		"a short window is also reported while closed": {
			build(fleet(1, 1), sets(done), calendars(tenMinutes()), work(1, 11*time.Minute)), "2026-12-01T12:00:00Z",
			outcome{Waiting: "WindowTooShort act", Recheck: "2027-01-01T02:00:00Z"},
		},
		"a part of a second counts as one": {
			build(fleet(1, 1), sets(done), calendars(tenMinutes()), work(1, 8*time.Minute+time.Millisecond)),
			"2026-12-01T02:00:00Z",
			outcome{Intents: "c1=Run until 2026-12-01T02:01:59Z", Recheck: "2026-12-01T02:01:59.000000001Z"},
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestStartDeadlineIsWrittenOnlyWhenItChanges(t *testing.T) {
	edits := []func(*policy.Fleet){
		sets(done, "Run Progressing"), calendars(opens("nights", "0 2 * * *", 4*time.Hour)), work(3, 30*time.Minute),
	}
	until := func(instant time.Time) func(*policy.Fleet) {
		return func(f *policy.Fleet) { f.Clusters[1].NotAfter = instant }
	}
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		edit func(*policy.Fleet)
		want string
	}{
		"it is as it was":                  {until(utc("2026-12-01T05:30:00Z")), ""},
		"the same instant in another zone": {until(utc("2026-12-01T05:30:00Z").In(berlin)), ""},
		"none was written": {
			func(*policy.Fleet) {}, "c1=Run until 2026-12-01T05:30:00Z",
		},
		"machines became slower": {
			with(until(utc("2026-12-01T05:30:00Z")), work(3, time.Hour)), "c1=Run until 2026-12-01T05:00:00Z",
		},
		"a Freeze starts during the window": {
			with(until(utc("2026-12-01T05:30:00Z")), freezes(policy.Freeze{Name: "x", All: true, From: utc("2026-12-01T05:00:00Z")})),
			"c1=Run until 2026-12-01T04:30:00Z",
		},
		"a freeze of new clusters does not count": {
			with(until(utc("2026-12-01T05:30:00Z")), freezes(policy.Freeze{
				Name: "x", All: true, From: utc("2026-12-01T05:00:00Z"), NewClustersOnly: true,
			})), "",
		},
		"the calendar was removed": {
			with(until(utc("2026-12-01T05:30:00Z")), func(f *policy.Fleet) { f.Clusters[1].Calendars = nil }), "c1=Run",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := build(fleet(1, 1), append(edits, tc.edit)...)
			if got := outcomeOf(policy.Decide(f, utc("2026-12-01T03:00:00Z"))).Intents; got != tc.want {
				t.Errorf("intents %q, want %q", got, tc.want)
			}
			checkStable(t, f, utc("2026-12-01T03:00:00Z"))
		})
	}
}

func TestSlotFreedAfterTheWindowStartsNoCluster(t *testing.T) {
	nights := calendars(opens("nights", "0 2 * * *", 2*time.Hour))
	closed := "WindowClosed until 2026-12-02T02:00:00Z"
	for name, tc := range map[string]timeCase{
		"the slot is freed five seconds late": {
			build(fleet(1, 2), sets(done, done, "Wait Pending"), nights), "2026-12-01T04:00:05Z",
			outcome{Waiting: closed, Recheck: "2026-12-02T02:00:00Z"},
		},
		"a pending cluster releases its slot": {
			build(fleet(1, 2), sets(done, "Run Pending"), nights), "2026-12-01T04:00:05Z",
			outcome{Intents: "c1=Wait", Waiting: "MaxConcurrency", Recheck: "2026-12-02T02:00:00Z"},
		},
		"when that is confirmed both wait for the window": {
			build(fleet(1, 2), sets(done), nights), "2026-12-01T04:00:05Z",
			outcome{Waiting: closed, Recheck: "2026-12-02T02:00:00Z"},
		},
		"a started cluster keeps its slot": {
			build(fleet(1, 2), sets(done, "Run Progressing"), nights), "2026-12-01T04:00:05Z",
			outcome{Intents: "c1=Hold", Waiting: "MaxConcurrency", Holds: "c1:" + closed, Recheck: "2026-12-02T02:00:00Z"},
		},
		"at the very end it is closed": {
			build(fleet(1, 1), sets(done), nights), "2026-12-01T04:00:00Z",
			outcome{Waiting: closed, Recheck: "2026-12-02T02:00:00Z"},
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestClusterStartsOnlyWhileAllItsCalendarsAreOpen(t *testing.T) {
	early, late := opens("early", "0 1 * * *", 3*time.Hour), opens("late", "0 3 * * *", 3*time.Hour)
	for name, tc := range map[string]timeCase{
		"one is closed": {
			build(fleet(1, 1), sets(done), calendars(early, late)), "2026-12-01T02:00:00Z",
			outcome{Waiting: "WindowClosed until 2026-12-01T03:00:00Z", Recheck: "2026-12-01T03:00:00Z"},
		},
		"both are open": {
			build(fleet(1, 1), sets(done), calendars(early, late)), "2026-12-01T03:00:00Z",
			outcome{Intents: "c1=Run until 2026-12-01T04:00:00Z", Recheck: "2026-12-01T04:00:00Z"},
		},
		"they never are": {
			build(fleet(1, 1), sets(done), calendars(early, opens("noon", "0 12 * * *", time.Hour))),
			"2026-12-01T02:00:00Z",
			outcome{Waiting: "WindowClosed act"},
		},
	} {
		t.Run(name, tc.check)
	}
}

func TestWindowWaitIncludesLocalTime(t *testing.T) {
	eu := calendarOf("eu-nights", window.Spec{
		TimeZone: "Europe/Berlin", Windows: []window.Recurrence{{Schedule: "0 3 * * 6", Duration: 4 * time.Hour}},
	})
	f := build(fleet(1, 2), sets(done), calendars(eu), work(1, 5*time.Minute))
	for now, want := range map[string]string{
		"2026-12-01T12:00:00Z": "the next maintenance window opens at 2026-12-05T02:00:00Z (Sat 03:00 Europe/Berlin), calendar eu-nights",
		"2026-12-05T05:58:00Z": "the window closes at 2026-12-05T06:00:00Z (Sat 07:00 Europe/Berlin), too soon for a machine that " +
			"takes 5m; the next one that is long enough opens at 2026-12-12T02:00:00Z (Sat 03:00 Europe/Berlin), calendar eu-nights",
	} {
		if got := policy.Decide(f, utc(now)).Waiting.Message; got != want {
			t.Errorf("at %s: %q, want %q", now, got, want)
		}
	}
}

func TestWaveReportsEarliestExpiringWaitAndCountsAllReasons(t *testing.T) {
	weekly, daily := opens("weekly", "0 2 * * 6", 4*time.Hour), opens("daily", "0 2 * * *", 4*time.Hour)
	f := build(fleet(1, 5), sets(done, "Wait Pending ClaimedByOther"), calendars(weekly, daily))
	for i := range f.Clusters {
		f.Clusters[i].Calendars = []string{"weekly"}
	}
	f.Clusters[4].Calendars = []string{"daily"}
	d := policy.Decide(f, noon)
	want := outcome{
		Waiting: "WindowClosed until 2026-12-02T02:00:00Z", Holds: "c1:ClaimedByOther", Recheck: "2026-12-02T02:00:00Z",
	}
	if diff := cmp.Diff(want, outcomeOf(d)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	words := "the next maintenance window opens at 2026-12-02T02:00:00Z (Wed 02:00 UTC), calendar daily; 5 clusters waiting: another rollout is upgrading it (1), waits for its maintenance window (4)"
	if d.Waiting.Message != words {
		t.Errorf("message %q, want %q", d.Waiting.Message, words)
	}
	checkStable(t, f, noon)
}

func TestConcurrencyLimitHoldsInSharedWindowAcrossRestarts(t *testing.T) {
	f := build(fleet(1, 500),
		sets(done), concurrency(20), calendars(opens("nights", "0 2 * * *", 4*time.Hour)), work(3, 20*time.Minute),
	)
	now := utc("2026-12-01T02:00:00Z")
	begun := map[string]bool{}
	for minute := range 60 {
		d := policy.Decide(f, now) // A restarted hub has no other state.
		for _, change := range d.Intents {
			begun[change.ID] = true
		}
		store(&f, d, now)
		if again := policy.Decide(f, now); len(again.Intents) > 0 {
			t.Fatalf("minute %d: a restart starts more: %s", minute, again)
		}
		inFlight := 0
		for i := range f.Clusters {
			c := &f.Clusters[i]
			switch {
			case c.Intent != policy.Run || c.Settled:
				continue
			case minute%20 == 19:
				set(&f, i, done)
			default:
				c.Phase = policy.Progressing
			}
			inFlight++
		}
		if inFlight > 20 {
			t.Fatalf("minute %d: %d in flight", minute, inFlight)
		}
		now = now.Add(time.Minute)
	}
	if len(begun) != 60 {
		t.Errorf("%d clusters began in an hour of three rounds of 20", len(begun))
	}
}

func TestRemainingClustersStartInTheNextWeeklyWindow(t *testing.T) {
	f := build(fleet(1, 6),
		sets(done), concurrency(2), calendars(opens("sat", "0 2 * * 6", time.Hour)), work(1, 10*time.Minute),
	)
	for _, week := range []struct{ now, want string }{
		{"2026-12-05T02:30:00Z", "c1=Run c2=Run"},
		{"2026-12-05T03:30:00Z", ""},
		{"2026-12-12T02:30:00Z", "c3=Run c4=Run"},
		{"2026-12-12T03:00:00Z", ""},
		{"2027-06-26T02:30:00Z", "c5=Run c6=Run"},
	} {
		d := policy.Decide(f, utc(week.now))
		var got []string
		for _, change := range d.Intents {
			got = append(got, fmt.Sprintf("%s=%s", change.ID, change.Intent))
		}
		if words := strings.Join(got, " "); words != week.want {
			t.Fatalf("%s: %q, want %q", week.now, words, week.want)
		}
		store(&f, d, utc(week.now))
		for i := range f.Clusters {
			if f.Clusters[i].Intent == policy.Run {
				set(&f, i, done)
			}
		}
	}
}

// No machine starts exactly when a window opens, so waiting for the next window would never help. The message reports this
// in advance, with the durations.
func TestWindowAsLongAsOneMachineIsTooShort(t *testing.T) {
	hours := func(minutes int) func(*policy.Fleet) {
		return calendars(opens("nights", "0 2 * * *", time.Duration(minutes)*time.Minute))
	}
	waits := func(minutes int) policy.Fleet {
		return build(fleet(1, 1), sets(done), hours(minutes), work(3, time.Hour))
	}
	holds := func(minutes int) policy.Fleet {
		return build(fleet(1, 1), sets(done, "Hold Holding"), hours(minutes), work(3, time.Hour))
	}
	tooShort := func(recheck string) outcome { return outcome{Waiting: "WindowTooShort act", Recheck: recheck} }
	for name, tc := range map[string]timeCase{
		"before the window":             {waits(60), "2026-12-01T00:00:00Z", tooShort("2026-12-01T02:00:00Z")},
		"exactly when the window opens": {waits(60), "2026-12-01T02:00:00Z", tooShort("2026-12-01T03:00:00Z")},
		"a moment later":                {waits(60), "2026-12-01T02:00:01Z", tooShort("2026-12-01T03:00:00Z")},
		"also of some seconds more":     {waits(60), "2026-12-01T02:00:01Z", tooShort("2026-12-01T03:00:00Z")},
		"an hour after it has closed":   {waits(60), "2026-12-01T04:00:00Z", tooShort("2026-12-02T02:00:00Z")},
		"a minute more is long enough": {
			waits(61), "2026-12-01T02:00:59Z",
			outcome{Intents: "c1=Run until 2026-12-01T02:01:00Z", Recheck: "2026-12-01T02:01:00.000000001Z"},
		},
		"until the end of the extra minute": {
			waits(61), "2026-12-01T02:01:00Z",
			outcome{Intents: "c1=Run until 2026-12-01T02:01:00Z", Recheck: "2026-12-01T02:01:00.000000001Z"},
		},
		"then it waits for the next one": {
			waits(61), "2026-12-01T02:01:01Z",
			outcome{Waiting: "NotEnoughTimeLeft until 2026-12-02T02:00:00Z", Recheck: "2026-12-01T03:01:00Z"},
		},
		"also for a started cluster": {
			holds(60), "2026-12-01T02:00:01Z",
			outcome{Waiting: "WindowTooShort act", Holds: "c1:WindowTooShort act", Recheck: "2026-12-01T03:00:00Z"},
		},
	} {
		t.Run(name, tc.check)
	}
	words := "no window within a year is long enough for a machine that takes 1h, plus 1m to start: the longest lasts 1h, " +
		"calendar nights"
	if got := policy.Decide(waits(60), noon).Waiting.Message; got != words {
		t.Errorf("message %q, want %q", got, words)
	}
}

func TestWindowWaitSkipsWindowsThatAreTooShort(t *testing.T) {
	hours := calendarOf("hours", window.Spec{Windows: []window.Recurrence{
		{Schedule: "0 2 * * *", Duration: time.Hour}, {Schedule: "0 2 * * 6", Duration: 4 * time.Hour},
	}})
	f := build(fleet(1, 1), sets(done), calendars(hours), work(1, 2*time.Hour))
	timeCase{f, "2026-12-01T12:00:00Z", outcome{
		Waiting: "WindowClosed until 2026-12-05T02:00:00Z", Recheck: "2026-12-02T02:00:00Z",
	}}.check(t)
	words := "the next maintenance window opens at 2026-12-02T02:00:00Z (Wed 02:00 UTC), calendar hours; the first window long enough for a machine that takes " +
		"2h opens at 2026-12-05T02:00:00Z (Sat 02:00 UTC)"
	if got := policy.Decide(f, noon).Waiting.Message; got != words {
		t.Errorf("message %q, want %q", got, words)
	}
}
