// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/window"
)

// compileProblems compiles an invalid Spec, and returns its problems.
func compileProblems(t *testing.T, spec window.Spec) window.Problems {
	t.Helper()
	calendar, _, err := window.Compile(spec)
	if err == nil || calendar != nil {
		t.Fatalf("for example %+v", spec)
	}
	var problems window.Problems
	if !errors.As(err, &problems) {
		t.Fatalf("no Problems: %v", err)
	}
	return problems
}

func TestInvalidSchedulesAreRejected(t *testing.T) {
	tests := map[string]struct{ schedule, want string }{
		"both day fields": {
			"0 2 1-7 * 0",
			"restricts day of month and day of week, and cron opens on days that match either of them; " +
				"use rrule: RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2;BYMINUTE=0",
		},
		"Friday the 13th": {
			"30 2,4 13 6,7 FRI",
			"restricts day of month and day of week, and cron opens on days that match either of them; " +
				"use rrule: RRULE:FREQ=MONTHLY;BYMONTH=6,7;BYMONTHDAY=13;BYDAY=FR;BYHOUR=2,4;BYMINUTE=30",
		},
		"both day fields every minute": {
			"* * 8-14 * 1",
			"restricts day of month and day of week, and cron opens on days that match either of them; " +
				"use rrule: RRULE:FREQ=MONTHLY;BYDAY=2MO;BYHOUR=2",
		},
		"#": {
			"0 2 * * SUN#1",
			`day of week "SUN#1" counts the weekdays of a month, which cron cannot do; ` +
				`use rrule: RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2;BYMINUTE=0`,
		},
		"L as a day": {
			"0 2 L * *",
			`day of month "L" means the last day, which cron cannot do; ` +
				`use rrule: RRULE:FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=2;BYMINUTE=0`,
		},
		"L as a weekday": {
			"0 2 * * 5L",
			`day of week "5L" means the last day, which cron cannot do; ` +
				`use rrule: RRULE:FREQ=MONTHLY;BYDAY=-1FR;BYHOUR=2;BYMINUTE=0`,
		},
		"W": {
			"0 2 15W * *",
			`day of month "15W" means the nearest weekday, which cron cannot do; use rrule with BYSETPOS`,
		},
		"?": {"0 2 ? * 0", `day of month "?" is not standard cron; write *`},
		"H": {
			"H 2 * * 0",
			`minute "H" means a random time, which is not supported; write minutes 0 to 59, for example 30`,
		},
		"@weekly": {"@weekly", "does not show the time of day; write 0 0 * * 0"},
		"six fields": {
			"0 0 2 * * 0",
			"needs 5 fields (minute, hour, day, month, weekday), and has 6; " +
				"write 0 2 * * 0, without the field for seconds",
		},
		"four fields": {
			"2 * * 0",
			"needs 5 fields (minute, hour, day, month, weekday), and has 4; write for example 0 2 * * 0",
		},
		"a zone": {
			"TZ=EST 0 2 * * 0",
			"has a time zone, which a schedule cannot have; write the time zone in timeZone",
		},
		"a zone with CRON_TZ": {
			"CRON_TZ=EST 0 2 * * 0",
			"has a time zone, which a schedule cannot have; write the time zone in timeZone",
		},
		"an hour of 24": {
			"* 7-24 * * 0-6",
			`hour "24" is out of range; write hours 0 to 23, for example 2`,
		},
		"from Saturday to Sunday": {
			"0 0 * * sat-sun",
			`day of week "sat-sun" is a range that ends before it starts; write 6,0`,
		},
		"from Monday to Sunday": {
			"30 10 * * 1-7",
			`day of week "1-7" has 7 for Sunday in a range, where it is not allowed; ` +
				`write * for every day, or for example 1-6,0`,
		},
		"from Friday to Sunday": {
			"0 0 * * 5-7",
			`day of week "5-7" has 7 for Sunday in a range, where it is not allowed; write 5-6,0`,
		},
		"from Sunday to Tuesday": {
			"0 0 * * 7-2",
			`day of week "7-2" has 7 for Sunday in a range, where it is not allowed; write 0-2`,
		},
		"over New Year": {
			"0 0 1 NOV-feb *",
			`month "NOV-feb" is a range that ends before it starts; write 11-12,1-2`,
		},
		"over midnight": {
			"0 22-4 * * *",
			`hour "22-4" is a range that ends before it starts; write 22-23,0-4`,
		},
		"only spaces": {" ", "is empty; write for example 0 2 * * 0"},
		"a line break": {
			"0 2 * * 0\n0 3 * * 0",
			"has a line break or another character that cron does not use; write for example 0 2 * * 0",
		},
		"an empty item": {
			"0,,5 2 * * 0",
			`minute "" is an empty item in a list; write minutes 0 to 59, for example 30`,
		},
		"a number with a sign": {"0 +2 * * 0", `hour "+2" is not valid; write hours 0 to 23, for example 2`},
		"an unknown weekday": {
			"0 2 * * Saturnday",
			`day of week "Saturnday" is not valid; write days 0 to 6 or SUN to SAT, for example SAT`,
		},
		"a step without a range": {"5/15 2 * * *", `minute "5/15" has a step without a range; write 5-59/15`},
		"a step of zero": {
			"*/0 2 * * *",
			`minute "*/0" has a step that is 0 or larger than its range; write a step from 1 to 59`,
		},
		"a step that is too large": {
			"*/90 2 * * *",
			`minute "*/90" has a step that is 0 or larger than its range; write a step from 1 to 59`,
		},
		"day 0": {"0 2 0 * *", `day of month "0" is out of range; write days 1 to 31, for example 15`},
		"month 13": {
			"0 2 1 13 *",
			`month "13" is out of range; write months 1 to 12 or JAN to DEC, for example 6`,
		},
		"weekday 8": {
			"0 2 * * 8",
			`day of week "8" is out of range; write days 0 to 6 or SUN to SAT, for example SAT`,
		},
		"a date that no year has": {"0 2 30 2 *", "is a date that no year has; write another day or month"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			ok := cron("0 2 * * *", hour)
			got := compileProblems(t, testSpec("UTC", ok, ok, cron(tc.schedule, hour)))
			want := window.Problems{{Field: "windows[2].schedule", Text: tc.schedule, Message: tc.want}}
			want[0].Message, want[0].Fix, _ = strings.Cut(tc.want, "; ")
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("problems (-want +got):\n%s", diff)
			}
		})
	}
}

func TestProblemNamesTheFieldValueAndFix(t *testing.T) {
	ok := cron("0 2 * * *", hour)
	const want = "windows[2].schedule: \"0 0 * * sat-sun\": day of week \"sat-sun\" is a range that ends before it starts; write 6,0; " +
		"windows[3].schedule: \"30 10 * * 1-7\": day of week \"1-7\" has 7 for Sunday in a range, where it is not allowed; write * for " +
		"every day, or for example 1-6,0"
	got := compileProblems(t, testSpec("UTC", ok, ok, cron("0 0 * * sat-sun", hour), cron("30 10 * * 1-7", hour))).Error()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("message (-want +got):\n%s", diff)
	}
}

// Each unusual expression is compared with an ordinary equivalent.
func TestUnusualSchedulesAreAccepted(t *testing.T) {
	for schedule, same := range map[string]string{
		"0 2 * * 7":         "0 2 * * 0",
		"0 2 * * 6,7":       "0 2 * * 0,6",
		"0 2 * * Mon-FRI":   "0 2 * * 1-5",
		"0 2 1 jan-Mar *":   "0 2 1 1,2,3 *",
		"  0\t2  *  * SUN ": "0 2 * * 0",
		"*/30 2 * * *":      "0,30 2 * * *",
		"10-50/20 2 * * *":  "10,30,50 2 * * *",
		"00 02 * * *":       "0 2 * * *",
		"0 2 * * 0-6":       "0 2 * * *",
		"0 2 * JUL *":       "0 2 * 7 *",
	} {
		t.Run(schedule, func(t *testing.T) {
			want := openings(compile(t, testSpec("Europe/Berlin", cron(same, 15*time.Minute))), "2026-01-01T00:00Z", 50)
			got := openings(compile(t, testSpec("Europe/Berlin", cron(schedule, 15*time.Minute))), "2026-01-01T00:00Z", 50)
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("openings (-want +got):\n%s", diff)
			}
		})
	}
}

// Only names of regions are passed to time.LoadLocation.
func TestInvalidTimeZonesAreRejected(t *testing.T) {
	const (
		region = "is not the name of a region (upper and lower case matter)"
		fixed  = "is a fixed offset or an abbreviation, which does not follow clock changes"
		local  = "depends on the machine that the hub runs on"
	)
	for name, tc := range map[string]struct{ zone, want string }{
		"Local":           {"Local", local},
		"local":           {"local", local},
		"EST":             {"EST", fixed},
		"GMT+2":           {"GMT+2", fixed},
		"UTC+02:00":       {"UTC+02:00", fixed},
		"Etc/GMT-2":       {"Etc/GMT-2", fixed},
		"EST5EDT":         {"EST5EDT", fixed},
		"+02:00":          {"+02:00", fixed},
		"a schedule":      {"UTC 0 2 * * *", region},
		"a path up":       {"../../etc/passwd", region},
		"a path inside":   {"Europe/../../etc/passwd", region},
		"a path from /":   {"/etc/localtime", region},
		"lower case":      {"europe/berlin", region},
		"a line break":    {"Europe/Berlin\n", region},
		"a blank":         {" Europe/Berlin", region},
		"leap seconds":    {"right/Europe/Berlin", region},
		"utc":             {"utc", region},
		"a country":       {"Japan", region},
		"an empty half":   {"Europe/", region},
		"a backslash":     {`Europe\Berlin`, region},
		"an unknown area": {"Mars/Phobos", region},
		"an unknown city": {"Europe/Atlantis", "is not in the time zone data (" + window.ZoneData() + ")"},
	} {
		t.Run(name, func(t *testing.T) {
			want := window.Problems{{Field: "timeZone", Text: tc.zone, Message: tc.want, Fix: "write a region such as Europe/Berlin, or UTC"}}
			if diff := cmp.Diff(want, compileProblems(t, testSpec(tc.zone, cron("0 2 * * *", hour)))); diff != "" {
				t.Errorf("problems (-want +got):\n%s", diff)
			}
		})
	}
}

func TestLongTimeZoneIsTruncatedInTheMessage(t *testing.T) {
	got := compileProblems(t, testSpec(strings.Repeat("Europe/", 1500), cron("0 2 * * *", hour))).Error()
	if len(got) > 400 || !strings.Contains(got, "…") {
		t.Errorf("a message of %d bytes: %.400s", len(got), got)
	}
}

func TestDurationIsRequiredAndLimited(t *testing.T) {
	const fix = "; write a duration from 15m to 744h, for example 4h"
	for text, want := range map[string]string{
		"0s":     `windows[0].duration: is missing` + fix,
		"-1h":    `windows[0].duration: "-1h": is negative` + fix,
		"30s":    `windows[0].duration: "30s": is shorter than 15m` + fix,
		"14m59s": `windows[0].duration: "14m59s": is shorter than 15m` + fix,
		"10000h": `windows[0].duration: "10000h": is longer than 744h` + fix,
	} {
		t.Run(text, func(t *testing.T) {
			duration, err := time.ParseDuration(text)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want, compileProblems(t, testSpec("UTC", cron("0 2 * * *", duration))).Error()); diff != "" {
				t.Errorf("message (-want +got):\n%s", diff)
			}
		})
	}
	compile(t, testSpec("UTC", cron("0 2 * * *", window.MinDuration), cron("0 2 * * *", window.MaxDuration)))
}

// A missing value never means that the calendar is always open.
func TestIncompleteCalendarsAreRejected(t *testing.T) {
	const noWindow = `windows: has no window, so the calendar would never open; ` +
		`add a window, for example {schedule: "0 2 * * 6", duration: 4h}`
	for name, tc := range map[string]struct {
		spec window.Spec
		want string
	}{
		"no windows": {
			testSpec("UTC"), noWindow,
		},
		"windows that are an empty list": {
			window.Spec{Windows: []window.Recurrence{}},
			noWindow,
		},
		"an rrule without its days": {
			testSpec("UTC", rrule("RRULE:FREQ=WEEKLY;BYDAY=;BYHOUR=2", hour)),
			`windows[0].rrule: "BYDAY=": has no name or no value; write parts as NAME=value, with semicolons between them`,
		},
		"a window without a schedule": {
			testSpec("UTC", cron("", hour)), `windows[0]: has neither schedule nor rrule; write for example schedule: "0 2 * * 6"`,
		},
		"a window with both": {
			testSpec("UTC", window.Recurrence{Schedule: "0 2 * * *", RRule: "FREQ=DAILY;BYHOUR=2", Duration: hour}),
			"windows[0]: has both schedule and rrule; remove one of them",
		},
		"an empty exclusion": {
			window.Spec{Windows: []window.Recurrence{cron("0 2 * * *", hour)}, Exclusions: []window.Exclusion{{}}},
			"exclusions[0]: has neither a schedule nor a date; write schedule or rrule with duration, or from and to",
		},
		"an exclusion with both": {
			window.Spec{Windows: []window.Recurrence{cron("0 2 * * *", hour)}, Exclusions: []window.Exclusion{
				{Recurrence: cron("0 2 * * *", hour), From: "2026-12-24", To: "2026-12-24"},
			}},
			"exclusions[0]: has both a schedule and a date; remove one of them",
		},
		"all problems, not only the first one": {
			window.Spec{
				TimeZone: "EST", Windows: []window.Recurrence{cron("x 2 * * *", 0), cron("0 2 * * *", hour)},
				Exclusions: []window.Exclusion{{From: "4", To: "24:00"}},
			},
			`timeZone: "EST": is a fixed offset or an abbreviation, which does not follow clock changes; write a region such ` +
				`as Europe/Berlin, or UTC; windows[0].schedule: "x 2 * * *": minute "x" is not valid; write minutes 0 to 59, ` +
				`for example 30; windows[0].duration: is missing; write a duration from 15m to 744h, for example 4h; ` +
				`exclusions[0].from: "4": is neither a time with its zone nor a date; write a time such as ` +
				`2026-12-24T18:00:00Z, or a date such as 2026-12-24; exclusions[0].to: "24:00": is neither a time with its ` +
				`zone nor a date; write a time such as 2026-12-24T18:00:00Z, or a date such as 2026-12-24`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, compileProblems(t, tc.spec).Error()); diff != "" {
				t.Errorf("message (-want +got):\n%s", diff)
			}
		})
	}
}
