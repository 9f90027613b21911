// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/window"
)

// The time zone of the calendar is Europe/Berlin.
func TestInvalidRRulesAreRejected(t *testing.T) {
	const start = "DTSTART:20261018T023000\n"
	tests := map[string]struct{ rrule, want string }{
		"only DTSTART": {
			"DTSTART:20261018T023000",
			`"DTSTART:20261018T023000": has no line RRULE; write for example RRULE:FREQ=WEEKLY;BYDAY=SU;BYHOUR=2`,
		},
		"another time zone than that of the calendar": {
			"DTSTART;TZID=Asia/Tokyo:20261018T023000\nRRULE:FREQ=DAILY",
			`"DTSTART;TZID=Asia/Tokyo:20261018T023000": has another time zone than the calendar, which is in Europe/Berlin; ` +
				`remove TZID, or set timeZone: Asia/Tokyo`,
		},
		"an unknown time zone": {
			"DTSTART;TZID=EST:20261018T023000\nRRULE:FREQ=DAILY",
			`"DTSTART;TZID=EST:20261018T023000": has another time zone than the calendar, which is in Europe/Berlin; ` +
				`remove TZID`,
		},
		"DTSTART in UTC": {
			"DTSTART:20261018T003000Z\nRRULE:FREQ=DAILY",
			`"DTSTART:20261018T003000Z": is in UTC, but the calendar is in Europe/Berlin; write DTSTART:20261018T023000`,
		},
		"DTSTART without a time": {
			"DTSTART;VALUE=DATE:20261018\nRRULE:FREQ=DAILY",
			`"DTSTART;VALUE=DATE:20261018": has no time of day; write DTSTART:20261018T020000`,
		},
		"two DTSTART": {
			start + start + "RRULE:FREQ=DAILY",
			`"DTSTART:20261018T023000": is a second DTSTART; remove one of them`,
		},
		"two RRULE": {
			start + "RRULE:FREQ=DAILY\nRRULE:FREQ=WEEKLY",
			`"RRULE:FREQ=WEEKLY": is a second RRULE; add a window for each rule`,
		},
		"EXRULE": {
			start + "RRULE:FREQ=DAILY\nEXRULE:FREQ=WEEKLY",
			`"EXRULE:FREQ=WEEKLY": is not supported in rrule; add an exclusion with its own rrule`,
		},
		"DURATION": {
			start + "DURATION:PT1H\nRRULE:FREQ=DAILY",
			`"DURATION:PT1H": is not supported in rrule; write duration next to rrule`,
		},
		"SUMMARY": {
			start + "RRULE:FREQ=DAILY\nSUMMARY:nights",
			`"SUMMARY:nights": is not supported in rrule; write DTSTART, RRULE, EXDATE or RDATE`,
		},
		"RDATE with a period": {
			start + "RRULE:FREQ=DAILY\nRDATE;VALUE=PERIOD:20261018T023000/PT1H",
			`"RDATE;VALUE=PERIOD:20261018T023000/PT1H": has a VALUE that is not supported; ` +
				`write VALUE=DATE or VALUE=DATE-TIME`,
		},
		"RDATE without a time": {
			start + "RRULE:FREQ=DAILY\nRDATE:20261018",
			`"20261018": has no time of day; write 20261018T020000`,
		},
		"a date that no year has": {
			"DTSTART:20260229T023000\nRRULE:FREQ=DAILY",
			`"20260229T023000": is not a date or time in the format of RFC 5545; ` +
				`write a local time such as 20261018T023000`,
		},
		"a time in UTC with a time zone": {
			start + "RRULE:FREQ=DAILY\nEXDATE;TZID=Europe/Berlin:20261018T003000Z",
			`"20261018T003000Z": does not match the parameters of its line; write a local time such as 20261018T023000`,
		},
		"a year that is too late": {
			"DTSTART:22000101T023000\nRRULE:FREQ=DAILY",
			`"22000101T023000": is too far away; write a year from 1900 to 2199`,
		},
		"FREQ=HOURLY": {
			start + "RRULE:FREQ=HOURLY;INTERVAL=6",
			`"FREQ=HOURLY": is not supported; write FREQ=DAILY with BYHOUR and BYMINUTE`,
		},
		"an unknown FREQ": {
			start + "RRULE:FREQ=FORTNIGHTLY",
			`"FREQ=FORTNIGHTLY": is not a frequency; write DAILY, WEEKLY, MONTHLY or YEARLY`,
		},
		"no FREQ": {
			start + "RRULE:BYDAY=SU",
			`"BYDAY=SU": has no FREQ; add FREQ=DAILY, WEEKLY, MONTHLY or YEARLY`,
		},
		"a part twice": {
			start + "RRULE:FREQ=DAILY;FREQ=WEEKLY",
			`"FREQ=WEEKLY": is a second FREQ; remove one of them`,
		},
		"an interval of zero": {
			start + "RRULE:FREQ=DAILY;INTERVAL=0",
			`"INTERVAL=0": is out of range; write a number from 1 to 99999`,
		},
		"an hour of 24": {
			start + "RRULE:FREQ=DAILY;BYHOUR=24",
			`"BYHOUR=24": has a value that is not a number in range; write numbers from 0 to 23`,
		},
		"day 0": {
			start + "RRULE:FREQ=MONTHLY;BYMONTHDAY=0",
			`"BYMONTHDAY=0": has a value that is not a number in range; ` +
				`write numbers from 1 to 31, or from -31 to -1 to count from the end`,
		},
		"an unknown weekday": {
			start + "RRULE:FREQ=WEEKLY;BYDAY=SUN",
			`"BYDAY=SUN": has a value that is not a weekday; ` +
				`write SU, MO, TU, WE, TH, FR or SA, with a number only in a month or year, for example 1SU`,
		},
		"the first Sunday of a week": {
			start + "RRULE:FREQ=WEEKLY;BYDAY=1SU",
			`"FREQ=WEEKLY;BYDAY=1SU": has BYDAY=1SU, and its number needs a month or year; ` +
				`write FREQ=MONTHLY without BYWEEKNO`,
		},
		"the sixth Sunday of a month": {
			start + "RRULE:FREQ=MONTHLY;BYDAY=6SU",
			`"FREQ=MONTHLY;BYDAY=6SU": has BYDAY=6SU, and no month has so many weeks; ` +
				`write a number from 1 to 5, or from -5 to -1`,
		},
		"a week number with FREQ=MONTHLY": {
			start + "RRULE:FREQ=MONTHLY;BYWEEKNO=3",
			`"FREQ=MONTHLY;BYWEEKNO=3": has BYWEEKNO or BYYEARDAY, which FREQ=MONTHLY does not allow; write FREQ=YEARLY`,
		},
		"a day of the month with FREQ=WEEKLY": {
			start + "RRULE:FREQ=WEEKLY;BYMONTHDAY=3",
			`"FREQ=WEEKLY;BYMONTHDAY=3": has BYMONTHDAY, which FREQ=WEEKLY does not allow; write FREQ=MONTHLY`,
		},
		"BYSETPOS alone": {
			start + "RRULE:FREQ=MONTHLY;BYSETPOS=1",
			`"FREQ=MONTHLY;BYSETPOS=1": has BYSETPOS, but nothing to choose from; add BYDAY or another BY part`,
		},
		"UNTIL and COUNT": {
			start + "RRULE:FREQ=DAILY;COUNT=3;UNTIL=20261224",
			`"FREQ=DAILY;COUNT=3;UNTIL=20261224": has both UNTIL and COUNT; remove one of them`,
		},
		"UNTIL before DTSTART": {
			start + "RRULE:FREQ=DAILY;UNTIL=20261017",
			`"DTSTART:20261018T023000\nRRULE:FREQ=DAILY;UNTIL=20261017": never starts; check DTSTART, UNTIL and EXDATE`,
		},
		"EXDATE for the only start": {
			start + "RRULE:FREQ=DAILY;COUNT=1\nEXDATE:20261018T023000",
			"\"DTSTART:20261018T023000\\nRRULE:FREQ=DAILY;COUNT=1\\nEXDATE:20261018T023000\": never starts; check DTSTART, UNTIL and EXDATE",
		},
		"no time of day": {
			"RRULE:FREQ=DAILY",
			`"FREQ=DAILY": has no time of day; add a line such as DTSTART:20261018T023000 before it, or add BYHOUR`,
		},
		"no day": {
			"RRULE:FREQ=WEEKLY;BYHOUR=2",
			"\"FREQ=WEEKLY;BYHOUR=2\": does not specify a day; add a line such as DTSTART:20261018T023000 before it, or add BYDAY",
		},
		"INTERVAL without DTSTART": {
			"RRULE:FREQ=DAILY;BYHOUR=2;INTERVAL=2",
			`"FREQ=DAILY;BYHOUR=2;INTERVAL=2": has INTERVAL or COUNT, but no DTSTART to count from; ` +
				`add a line such as DTSTART:20261018T023000 before it`,
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			got := compileProblems(t, testSpec("Europe/Berlin", rrule(tc.rrule, hour))).Error()
			if diff := cmp.Diff("windows[0].rrule: "+tc.want, got); diff != "" {
				t.Errorf("message (-want +got):\n%s", diff)
			}
		})
	}
}

// TestRRules lists the local times in Berlin at which a calendar opens.
func TestRRules(t *testing.T) {
	const start = "DTSTART;TZID=Europe/Berlin:20260105T220000\n" // a Monday
	tests := map[string]struct {
		rrule string
		want  []string
	}{
		"day and time are those of DTSTART": {start + "RRULE:FREQ=WEEKLY", []string{"01-05 22:00", "01-12 22:00", "01-19 22:00"}},
		"a rule without DTSTART":            {"FREQ=MONTHLY;BYDAY=-1FR;BYHOUR=20;BYMINUTE=15", []string{"01-30 20:15", "02-27 20:15", "03-27 20:15"}},
		"every other week, which starts on Monday": {
			start + "RRULE:FREQ=WEEKLY;INTERVAL=2;BYDAY=SU,MO", []string{"01-05 22:00", "01-11 22:00", "01-19 22:00", "01-25 22:00"},
		},
		"every other week, which starts on Sunday": {
			start + "RRULE:FREQ=WEEKLY;INTERVAL=2;WKST=SU;BYDAY=SU,MO", []string{"01-05 22:00", "01-18 22:00", "01-19 22:00", "02-01 22:00"},
		},
		"the last workday of a month": {
			start + "RRULE:FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1", []string{"01-30 22:00", "02-27 22:00", "03-31 22:00"},
		},
		"the first and last time of two weeks": {
			start + "RRULE:FREQ=WEEKLY;BYDAY=TU,WE;BYHOUR=1,3,5;BYSETPOS=1,-1", []string{"01-06 01:00", "01-07 05:00", "01-13 01:00", "01-14 05:00"},
		},
		"COUNT includes dates of EXDATE": {
			start + "RRULE:FREQ=DAILY;COUNT=3\nEXDATE:20260106T220000", []string{"01-05 22:00", "01-07 22:00"},
		},
		"UNTIL with a date, included":       {start + "RRULE:FREQ=DAILY;UNTIL=20260106", []string{"01-05 22:00", "01-06 22:00"}},
		"UNTIL with a local time, included": {start + "RRULE:FREQ=DAILY;UNTIL=20260106T220000", []string{"01-05 22:00", "01-06 22:00"}},
		"UNTIL with a UTC time, included":   {start + "RRULE:FREQ=DAILY;UNTIL=20260106T210000Z", []string{"01-05 22:00", "01-06 22:00"}},
		"UNTIL with an earlier UTC time":    {start + "RRULE:FREQ=DAILY;UNTIL=20260106T205959Z", []string{"01-05 22:00"}},
		"RDATE and EXDATE": {
			start + "RRULE:FREQ=YEARLY;COUNT=1\nRDATE:20260110T030000,20260111T030000\nRDATE:20260112T020000Z\nEXDATE:20260111T030000",
			[]string{"01-05 22:00", "01-10 03:00", "01-12 03:00"},
		},
		"EXDATE in UTC": {
			start + "RRULE:FREQ=DAILY;COUNT=2\nEXDATE:20260106T210000Z", []string{"01-05 22:00"},
		},
		"the 31st, which some months do not have": {
			"DTSTART:20260131T020000\nRRULE:FREQ=MONTHLY", []string{"01-31 02:00", "03-31 02:00", "05-31 02:00"},
		},
		"the day before the last one of a month": {"RRULE:FREQ=MONTHLY;BYMONTHDAY=-2;BYHOUR=2", []string{"01-30 02:00", "02-27 02:00", "03-30 02:00"}},
		"weeks of the year, on the weekday of DTSTART": {
			start + "RRULE:FREQ=YEARLY;BYWEEKNO=10,20", []string{"03-02 22:00", "05-11 22:00"},
		},
		"days of the year": {start + "RRULE:FREQ=YEARLY;BYYEARDAY=100,-1", []string{"04-10 22:00", "12-31 22:00"}},
		"Sundays of the year": {
			start + "RRULE:FREQ=YEARLY;BYDAY=2SU,-1SU", []string{"01-11 22:00", "12-27 22:00"},
		},
		"the second Sunday of some months": {
			start + "RRULE:FREQ=YEARLY;BYMONTH=3,4;BYDAY=2SU", []string{"03-08 22:00", "04-12 22:00"},
		},
		"Friday the 13th": {
			start + "RRULE:FREQ=MONTHLY;BYMONTHDAY=13;BYDAY=FR", []string{"02-13 22:00", "03-13 22:00", "11-13 22:00"},
		},
		"in lower case": {"rrule:freq=weekly;byday=we;byhour=4", []string{"01-07 04:00", "01-14 04:00"}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			calendar := compile(t, testSpec("Europe/Berlin", rrule(tc.rrule, hour)))
			var got []string
			for _, opening := range window.NewSet(calendar).Openings(at("2026-01-01T00:00Z"), len(tc.want)) {
				got = append(got, opening.Start.In(calendar.Location()).Format("01-02 15:04"))
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("starts (-want +got):\n%s", diff)
			}
		})
	}
}

func TestCompileWarnsAboutLikelyMistakes(t *testing.T) {
	const start = "DTSTART:20261018T023000\n" // a Sunday
	excluded := func(spec window.Spec, exclusions ...window.Exclusion) window.Spec {
		spec.Exclusions = exclusions
		return spec
	}
	tests := map[string]struct {
		spec window.Spec
		want string
	}{
		"a window that is longer than the time to the next one": {
			testSpec("UTC", rrule("DTSTART:20260926T050000\nRRULE:FREQ=WEEKLY;BYDAY=SA,SU", 38*hour)),
			"windows[0].duration: \"38h\": is longer than the 24h from one start (Sat 2026-09-26 05:00) to the next (Sun 2026-09-27 05:00), " +
				"so the occurrences merge; write at most 24h",
		},
		"the same with cron": {
			testSpec("UTC", cron("30 3,4 * * *", 2*hour)),
			"windows[0].duration: \"2h\": is longer than the 1h from one start (Fri 2027-01-01 03:30) to the next (Fri 2027-01-01 04:30), so " +
				"the occurrences merge; write at most 1h",
		},
		"whole days do not overlap": {testSpec("Europe/Berlin", cron("0 0 * * *", 24*hour)), ""},
		"a DTSTART that does not match": {
			testSpec("UTC", rrule(start+"RRULE:FREQ=WEEKLY;BYDAY=MO", hour)),
			"windows[0].rrule: \"DTSTART:20261018T023000\\nRRULE:FREQ=WEEKLY;BYDAY=MO\": has DTSTART at Sun 2026-10-18 02:30, which its RRULE " +
				"does not match, so no window starts then; write a DTSTART that matches its RRULE",
		},
		"an EXDATE without effect": {
			testSpec("UTC", rrule(start+"RRULE:FREQ=WEEKLY\nEXDATE:20261025T023001", hour)),
			"windows[0].rrule: \"DTSTART:20261018T023000\\nRRULE:FREQ=WEEKLY\\nEXDATE:20261025T023001\": has EXDATE at Sun 2026-10-25 02:30:01, " +
				"which matches no occurrence; write the start time of an occurrence",
		},
		"exclusions that cover everything": {
			excluded(testSpec("UTC", cron("0 2 * * *", hour)), window.Exclusion{Recurrence: cron("0 1 * * *", 3*hour)}),
			"exclusions: cover all windows, so the calendar never opens; shorten or remove one of them",
		},
		"exclusions that do not cover everything": {
			excluded(testSpec("UTC", rrule("RRULE:FREQ=DAILY;BYHOUR=2;UNTIL=20251231", hour)), window.Exclusion{From: "2026-01-01", To: "2026-12-31"}), "",
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			_, warnings, err := window.Compile(tc.spec)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, warnings.Error()); diff != "" {
				t.Errorf("warnings (-want +got):\n%s", diff)
			}
		})
	}
}
