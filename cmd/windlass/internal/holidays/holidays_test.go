// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package holidays_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/internal/holidays"
)

var now = time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)

// calendar returns a file. Each event is its properties, separated by spaces; an underscore is a space.
func calendar(events ...string) string {
	text := "BEGIN:VCALENDAR VERSION:2.0 BEGIN:VEVENT " + strings.Join(events, " END:VEVENT BEGIN:VEVENT ") + " END:VEVENT "
	return strings.NewReplacer(" ", "\r\n", "_", " ").Replace(text + "END:VCALENDAR ")
}

func describe(r holidays.Result) []string {
	var lines []string
	for _, e := range r.Exclusions {
		if e.RRule != nil {
			lines = append(lines, strings.TrimSpace(fmt.Sprint(strings.Fields(string(*e.RRule)), " ", e.Duration, " ", e.Reason)))
		} else {
			lines = append(lines, strings.TrimSpace(fmt.Sprint(*e.From, " to ", *e.To, " ", e.Reason)))
		}
	}
	return append(append(lines, r.Notes...), r.Failed...)
}

func TestImport(t *testing.T) {
	const christmas = "DTSTART;VALUE=DATE:20261224 DTEND;VALUE=DATE:20261227 SUMMARY:Christmas"
	many := make([]string, 101)
	for i := range many {
		many[i] = "DTSTART:" + now.AddDate(0, 0, i).Format("20060102")
	}
	tests := map[string]struct {
		file, zone string
		want       []string
	}{
		"the end of all-day events is exclusive": {file: calendar(christmas), want: []string{"2026-12-24 to 2026-12-26 Christmas"}},
		"a date without an end is one day": {
			file: calendar("DTSTART:20270101", "DTSTART:20261231 DTEND:20261231", "DTSTART:20270201 DURATION:P1W"),
			want: []string{"2026-12-31 to 2026-12-31", "2027-01-01 to 2027-01-01", "2027-02-01 to 2027-02-07"},
		},
		"times keep their zone, also one of Windows": {
			file: calendar("DTSTART:20261224T180000Z DURATION:PT90M",
				`DTSTART;TZID="W._Europe_Standard_Time":20270701T090000 DTEND;TZID=Europe/Berlin:20270701T170000`),
			want: []string{"2026-12-24T18:00:00Z to 2026-12-24T19:30:00Z", "2027-07-01T09:00:00+02:00 to 2027-07-01T17:00:00+02:00"},
		},
		"a yearly holiday with a removed and a moved occurrence": {
			file: calendar("UID:a DTSTART;VALUE=DATE:20200501 RRULE:FREQ=YEARLY EXDATE;VALUE=DATE:20280501 SUMMARY:May",
				"UID:a RECURRENCE-ID;VALUE=DATE:20270501 DTSTART;VALUE=DATE:20270503"),
			want: []string{
				"[DTSTART;VALUE=DATE:20200501 RRULE:FREQ=YEARLY EXDATE;VALUE=DATE:20280501 EXDATE;VALUE=DATE:20270501] 24h May",
				"2027-05-03 to 2027-05-03",
			},
		},
		"a recurring time in the calendar's zone": {
			file: calendar("DTSTART;TZID=Europe/Berlin:20261204T120000 DURATION:PT6H RRULE:FREQ=WEEKLY EXDATE:20261211T110000Z"), zone: "Europe/Berlin",
			want: []string{"[DTSTART:20261204T120000 RRULE:FREQ=WEEKLY EXDATE:20261211T120000] 6h"},
		},
		"escapes, and a line folded inside a character": {
			file: calendar("DTSTART:20270101 SUMMARY:F\xc3 _\xaate\\,_a\\nb"), want: []string{"2027-01-01 to 2027-01-01 Fête, a b"},
		},
		"trailing spaces": {
			file: strings.ReplaceAll(calendar(christmas), "\r\n", " \r\n"), want: []string{"2026-12-24 to 2026-12-26 Christmas"},
		},
		"concatenated files": {
			file: "\ufeff" + calendar(christmas) + calendar("DTSTART:20270101"), want: []string{"2026-12-24 to 2026-12-26 Christmas", "2027-01-01 to 2027-01-01"},
		},
		"past and cancelled events": {
			file: calendar("DTSTART:20260101", "DTSTART:20270101 STATUS:CANCELLED SUMMARY:a"),
			want: []string{`event 2 ("a", 20270101) was skipped, because it is cancelled`, "skipped 1 event before --from or after --until"},
		},
		"events that cannot be converted do not stop the others": {
			file: calendar("SUMMARY:a", "DTSTART:20270101T090000 DURATION:PT1H", "DTSTART:20270101T090000Z", "DTSTART;TZID=Mars:20270101T090000",
				"DTSTART;TZID=Asia/Tokyo:20270101T090000 DURATION:PT1H RRULE:FREQ=DAILY", "DTSTART:20270101 RDATE:20270102", christmas),
			want: []string{
				"2026-12-24 to 2026-12-26 Christmas",
				`event 1 ("a") cannot be converted: it has no DTSTART`,
				`event 2 (20270101T090000) cannot be converted: DTSTART has no time zone; specify one with --zone`,
				`event 3 (20270101T090000Z) cannot be converted: it has no duration; it needs a DTEND after its DTSTART`,
				`event 4 (20270101T090000) cannot be converted: the time zone "Mars" of DTSTART is not known`,
				`event 5 (20270101T090000) cannot be converted: it repeats in the time zone Asia/Tokyo, so the calendar needs that zone and ` +
					"--zone Asia/Tokyo",
				`event 6 (20270101) cannot be converted: RDATE without RRULE is not supported`,
			},
		},
		"more events than a calendar holds": {
			file: calendar(many...),
			want: []string{"101 events exceed the limit of 100 exclusions per calendar; select fewer, for example with --until 2027-03-11"},
		},
		"a truncated download": {file: calendar(christmas)[:80], want: []string{"the file is incomplete: it must end with END:VCALENDAR"}},
		"a web page":           {file: "<html>", want: []string{"it is not an iCalendar file: BEGIN:VCALENDAR is missing"}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			scope := holidays.Scope{From: now}
			if tt.zone != "" {
				scope.Zone, _ = time.LoadLocation(tt.zone)
			}
			result, err := holidays.Import([]byte(tt.file), scope)
			got := describe(result)
			if err != nil {
				got = []string{err.Error()}
			}
			if diff := cmp.Diff(tt.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
