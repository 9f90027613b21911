// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/window"
)

// except returns a calendar that is always open, with one exclusion.
func except(zone, from, to string) window.Spec {
	return window.Spec{
		TimeZone: zone, Windows: []window.Recurrence{cron("0 0 * * *", 48*hour)},
		Exclusions: []window.Exclusion{{From: from, To: to}},
	}
}

// exceptDays returns a calendar that is always open, with a recurring exclusion.
func exceptDays(zone, rule string, duration time.Duration) window.Spec {
	spec := except(zone, "", "")
	spec.Exclusions[0].Recurrence = rrule(rule, duration)
	return spec
}

func TestExclusionsCloseTheCalendar(t *testing.T) {
	tests := map[string]struct {
		spec   window.Spec
		probes [][]probe
	}{
		"dates are whole local days": {
			except("Europe/Berlin", "2026-12-24", "2026-12-26"),
			[][]probe{
				open("2026-12-23T22:59:59Z"), closed("2026-12-23T23:00Z", "2026-12-26T22:59:59Z"), open("2026-12-26T23:00Z"),
			},
		},
		"a recurring date is that whole local day": {
			exceptDays("Europe/Berlin", "DTSTART;VALUE=DATE:20200501\nRRULE:FREQ=YEARLY\nRDATE;VALUE=DATE:20270506", hour),
			[][]probe{
				open("2027-04-30T21:59:59Z"), closed("2027-04-30T22:00Z", "2027-05-01T21:59:59Z"), open("2027-05-01T22:00Z"),
				closed("2027-05-05T22:00Z", "2027-05-06T21:59:59Z"), open("2027-05-06T22:00Z"),
			},
		},
		"recurring dates end at midnight also if the clock changes": {
			exceptDays("Europe/Berlin", "DTSTART:20201024\nRRULE:FREQ=YEARLY", 48*hour),
			[][]probe{open("2026-10-23T21:59:59Z"), closed("2026-10-23T22:00Z", "2026-10-25T22:59:59Z"), open("2026-10-25T23:00Z")},
		},
		"a day of 23 hours": {
			except("Europe/Berlin", "2026-03-29", "2026-03-29"),
			[][]probe{open("2026-03-28T22:59:59Z"), closed("2026-03-28T23:00Z", "2026-03-29T21:59:59Z"), open("2026-03-29T22:00Z")},
		},
		"a day that starts at one o'clock": {
			except("Africa/Cairo", "2026-04-24", "2026-04-24"),
			[][]probe{open("2026-04-23T21:59:59Z"), closed("2026-04-23T22:00Z", "2026-04-24T20:59:59Z"), open("2026-04-24T21:00Z")},
		},
		"a day before one that starts at one o'clock": {
			except("Africa/Cairo", "2026-04-23", "2026-04-23"),
			[][]probe{open("2026-04-22T21:59:59Z"), closed("2026-04-22T22:00Z", "2026-04-23T21:59:59Z"), open("2026-04-23T22:00Z")},
		},
		"a day whose last hour comes twice": {
			except("Africa/Cairo", "2026-10-29", "2026-10-29"),
			[][]probe{open("2026-10-28T20:59:59Z"), closed("2026-10-28T21:00Z", "2026-10-29T21:59:59Z"), open("2026-10-29T22:00Z")},
		},
		"a day that the region skipped": {
			except("Pacific/Apia", "2011-12-30", "2011-12-30"), [][]probe{open("2011-12-30T09:59:59Z", "2011-12-30T10:00Z")},
		},
		"a midnight that the clock skips": {
			except("America/Toronto", "1919-03-31", "1919-03-31"),
			[][]probe{open("1919-03-31T04:29:59Z"), closed("1919-03-31T04:30Z", "1919-04-01T03:59:59Z"), open("1919-04-01T04:00Z")},
		},
		"a midnight that comes twice": {
			except("America/St_Johns", "2010-11-06", "2010-11-06"),
			[][]probe{
				open("2010-11-06T02:29:59Z"), closed("2010-11-06T02:30Z", "2010-11-07T02:30:30Z", "2010-11-07T03:29:59Z"),
				open("2010-11-07T03:30Z"),
			},
		},
		"the time To is not excluded": {
			except("Europe/Berlin", "2026-12-24T18:00:00+01:00", "2026-12-24T18:00:30.5Z"),
			[][]probe{
				open("2026-12-24T16:59:59Z"), closed("2026-12-24T17:00Z", "2026-12-24T18:00:30.4Z"), open("2026-12-24T18:00:30.5Z"),
			},
		},
		"one that recurs": {
			window.Spec{
				TimeZone: "Europe/Berlin", Windows: []window.Recurrence{cron("0 22 * * *", 6*hour)},
				Exclusions: []window.Exclusion{{Recurrence: rrule("RRULE:FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=0", 24*hour)}},
			},
			[][]probe{open("2026-10-29T22:30Z"), closed("2026-10-30T23:00Z", "2026-10-31T22:59Z"), open("2026-10-31T23:00Z")},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			expect(t, compile(t, tc.spec), slices.Concat(tc.probes...)...)
		})
	}
}

// Only one time format is accepted, so that a value cannot be misread.
func TestInvalidExclusionsAreRejected(t *testing.T) {
	const (
		fix     = "; write a time such as 2026-12-24T18:00:00Z, or a date such as 2026-12-24"
		neither = ": is neither a time with its zone nor a date" + fix
		noDate  = ": is not a date from 1900 to 2199" + fix
	)
	tests := map[string]struct{ from, to, want string }{
		"a bare hour":             {"4", "2026-12-26", `.from: "4"` + neither},
		"a time of day":           {"04:00pm", "2026-12-26", `.from: "04:00pm"` + neither},
		"9:04pm":                  {"9:04pm", "2026-12-26", `.from: "9:04pm"` + neither},
		"24:00":                   {"24:00", "2026-12-26", `.from: "24:00"` + neither},
		"0:00":                    {"0:00", "2026-12-26", `.from: "0:00"` + neither},
		"04:00:30":                {"04:00:30", "2026-12-26", `.from: "04:00:30"` + neither},
		"a blank":                 {" 2026-12-24", "2026-12-26", `.from: " 2026-12-24"` + neither},
		"no zone":                 {"2026-12-24T18:00:00", "2026-12-26", `.from: "2026-12-24T18:00:00"` + neither},
		"no seconds":              {"2026-12-24T18:00Z", "2026-12-26", `.from: "2026-12-24T18:00Z"` + neither},
		"a short hour":            {"2026-12-24T8:00:00Z", "2026-12-26", `.from: "2026-12-24T8:00:00Z"` + neither},
		"a short day":             {"2026-12-4", "2026-12-26", `.from: "2026-12-4"` + neither},
		"a comma":                 {"2026-12-24T18:00:00,5Z", "2026-12-26", `.from: "2026-12-24T18:00:00,5Z"` + neither},
		"an hour of 24":           {"2026-12-24T24:00:00Z", "2026-12-26", `.from: "2026-12-24T24:00:00Z": is not a time from 1900 to 2199` + fix},
		"a date that no year has": {"2026-02-29", "2026-03-01", `.from: "2026-02-29"` + noDate},
		"a year that is too late": {"2026-12-24", "9999-12-31", `.to: "9999-12-31"` + noDate},
		"no end":                  {"2026-12-24", "", `.to: is missing, but from and to are needed together` + fix},
		"no start":                {"", "2026-12-24", `.from: is missing, but from and to are needed together` + fix},
		"an end before the start": {
			"2026-12-24", "2026-12-23", `.to: "2026-12-23": is not after from; ` +
				`write one after 2026-12-24`,
		},
		"an end at the start": {
			"2026-12-24T18:00:00Z", "2026-12-24T19:00:00+01:00", `.to: "2026-12-24T19:00:00+01:00": is not after from; ` +
				`write one after 2026-12-24T18:00:00Z`,
		},
		"a time and a date": {
			"2026-12-24T18:00:00Z", "2026-12-26", `: "2026-12-24T18:00:00Z, 2026-12-26": is a time and a date; ` +
				`write two times or two dates`,
		},
		"a date and a time": {
			"2026-12-24", "2026-12-26T18:00:00Z", `: "2026-12-24, 2026-12-26T18:00:00Z": is a time and a date; ` +
				`write two times or two dates`,
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			got := compileProblems(t, except("Europe/Berlin", tc.from, tc.to)).Error()
			if diff := cmp.Diff("exclusions[0]"+tc.want, got); diff != "" {
				t.Errorf("message (-want +got):\n%s", diff)
			}
		})
	}
}
