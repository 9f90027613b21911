// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
)

var importTime = time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)

// iCalendar returns a file. Each event is its properties, separated by spaces; an underscore is a space.
func iCalendar(events ...string) string {
	text := "BEGIN:VCALENDAR VERSION:2.0 BEGIN:VEVENT " + strings.Join(events, " END:VEVENT BEGIN:VEVENT ") + " END:VEVENT "
	return strings.NewReplacer(" ", "\r\n", "_", " ").Replace(text + "END:VCALENDAR ")
}

// withZone defines Central European Time under the name "Bern, Rome".
func withZone(file string) string {
	const zone = `BEGIN:VTIMEZONE TZID:Bern\,_Rome ` +
		"BEGIN:DAYLIGHT DTSTART:16010325T020000 RRULE:FREQ=YEARLY;BYMONTH=3;BYDAY=-1SU TZOFFSETFROM:+0100 TZOFFSETTO:+0200 END:DAYLIGHT " +
		"BEGIN:STANDARD DTSTART:19810927T030000 RRULE:FREQ=YEARLY;BYMONTH=9;BYDAY=-1SU;UNTIL=19950924T010000Z TZOFFSETFROM:+0200 TZOFFSETTO:+0100 END:STANDARD " +
		"BEGIN:STANDARD DTSTART:19961027T030000 RRULE:FREQ=YEARLY;BYMONTH=10;BYDAY=-1SU TZOFFSETFROM:+0200 TZOFFSETTO:+0100 END:STANDARD END:VTIMEZONE "
	return strings.Replace(file, "BEGIN:VEVENT", strings.NewReplacer(" ", "\r\n", "_", " ").Replace(zone)+"BEGIN:VEVENT", 1)
}

func describe(r draft.CalendarImport) []string {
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
		many[i] = "DTSTART:" + importTime.AddDate(0, 0, i).Format("20060102")
	}
	tests := map[string]struct {
		file, zone string
		until      time.Time
		want       []string
	}{
		"the end of all-day events is exclusive": {file: iCalendar(christmas), want: []string{"2026-12-24 to 2026-12-26 Christmas"}},
		"a date without an end is one day": {
			file: iCalendar("DTSTART:20270101", "DTSTART:20261231 DTEND:20261231", "DTSTART:20270201 DURATION:P1W"),
			want: []string{"2026-12-31 to 2026-12-31", "2027-01-01 to 2027-01-01", "2027-02-01 to 2027-02-07"},
		},
		"times keep their zone, also one of Windows": {
			file: iCalendar("DTSTART:20261224T180000Z DURATION:PT90M",
				`DTSTART;TZID="W._Europe_Standard_Time":20270701T090000 DTEND;TZID=Europe/Berlin:20270701T170000`),
			want: []string{"2026-12-24T18:00:00Z to 2026-12-24T19:30:00Z", "2027-07-01T09:00:00+02:00 to 2027-07-01T17:00:00+02:00"},
		},
		"a yearly holiday with a removed and a moved occurrence": {
			file: iCalendar("UID:a DTSTART;VALUE=DATE:20200501 RRULE:FREQ=YEARLY EXDATE;VALUE=DATE:20280501 SUMMARY:May",
				"UID:a RECURRENCE-ID;VALUE=DATE:20270501 DTSTART;VALUE=DATE:20270503"),
			want: []string{
				"[DTSTART;VALUE=DATE:20200501 RRULE:FREQ=YEARLY EXDATE;VALUE=DATE:20270501 EXDATE;VALUE=DATE:20280501] 24h May",
				"2027-05-03 to 2027-05-03",
			},
		},
		"a recurring time in the calendar's zone": {
			file: iCalendar("DTSTART;TZID=Europe/Berlin:20261204T120000 DURATION:PT6H RRULE:FREQ=WEEKLY EXDATE:20261211T110000Z"), zone: "Europe/Berlin",
			want: []string{"[DTSTART:20261204T120000 RRULE:FREQ=WEEKLY EXDATE:20261211T120000] 6h"},
		},
		"escapes, and a line folded inside a character": {
			file: iCalendar("DTSTART:20270101 SUMMARY:F\xc3 _\xaate\\,_a\\nb"), want: []string{"2027-01-01 to 2027-01-01 Fête, a b"},
		},
		"trailing spaces": {
			file: strings.ReplaceAll(iCalendar(christmas), "\r\n", " \r\n"), want: []string{"2026-12-24 to 2026-12-26 Christmas"},
		},
		"concatenated files": {
			file: "\ufeff" + iCalendar(christmas) + iCalendar("DTSTART:20270101"), want: []string{"2026-12-24 to 2026-12-26 Christmas", "2027-01-01 to 2027-01-01"},
		},
		"past and cancelled events": {
			file: iCalendar("DTSTART:20260101", "DTSTART:20270101 STATUS:CANCELLED SUMMARY:a"),
			want: []string{`event 2 ("a", 20270101) was skipped, because it is cancelled`, "skipped 1 event before --from or after --until"},
		},
		"events that cannot be converted do not stop the others": {
			file: iCalendar("SUMMARY:a", "DTSTART:20270101T090000 DURATION:PT1H", "DTSTART:20270101T090000Z", "DTSTART;TZID=Mars:20270101T090000",
				"DTSTART;TZID=Asia/Tokyo:20270101T090000 DURATION:PT1H RRULE:FREQ=DAILY", "DTSTART:20270101 EXRULE:FREQ=DAILY", christmas),
			want: []string{
				"2026-12-24 to 2026-12-26 Christmas",
				`event 1 ("a") cannot be converted: it has no DTSTART`,
				`event 2 (20270101T090000) cannot be converted: DTSTART has no time zone; specify one with --zone`,
				`event 3 (20270101T090000Z) cannot be converted: it has no duration; it needs a DTEND after its DTSTART`,
				`event 4 (20270101T090000) cannot be converted: the time zone "Mars" of DTSTART is not known`,
				`event 5 (20270101T090000) cannot be converted: it repeats in the time zone Asia/Tokyo, so the calendar and --zone need a zone ` +
					"with the same offsets; to convert each occurrence separately, select at most 100 with --until",
				`event 6 (20270101) cannot be converted: EXRULE is not supported`,
			},
		},
		"an all-day series ends on the author's date": {
			file: iCalendar("DTSTART:20270705 RRULE:FREQ=DAILY;UNTIL=20270708T150000Z", "DTSTART:20270706 RRULE:FREQ=DAILY;UNTIL=20270708T120000Z"),
			want: []string{
				"[DTSTART;VALUE=DATE:20270705 RRULE:FREQ=DAILY;UNTIL=20270709] 24h", "[DTSTART;VALUE=DATE:20270706 RRULE:FREQ=DAILY;UNTIL=20270709] 24h",
				"event 2 (20270706) has the ambiguous UNTIL 20270708T120000Z, which was read as 2027-07-09",
			},
		},
		"the calendar's zone decides at the date line": {
			file: iCalendar("DTSTART:20270705 RRULE:FREQ=DAILY;UNTIL=20270708T100000Z"), zone: "Pacific/Kiritimati",
			want: []string{"[DTSTART;VALUE=DATE:20270705 RRULE:FREQ=DAILY;UNTIL=20270709] 24h"},
		},
		"an all-day event written as midnights": {
			file: iCalendar("DTSTART;TZID=Asia/Tokyo:20270105T000000 DTEND;TZID=Asia/Tokyo:20270107T000000 X-MICROSOFT-CDO-ALLDAYEVENT:TRUE"),
			want: []string{"2027-01-05 to 2027-01-06"},
		},
		"empty properties and needless rule parts": {
			file: iCalendar("DTSTART:20270105 DTEND: RRULE: EXDATE: EXRULE:", "DTSTART:20270106 RRULE:freq=yearly;BYHOUR=9;UNTIL=99991231;"),
			want: []string{"2027-01-05 to 2027-01-05", "[DTSTART;VALUE=DATE:20270106 RRULE:FREQ=YEARLY] 24h"},
		},
		"skipped and repeated times in a zone of the file": {
			file: withZone(iCalendar(`DTSTART;TZID="Bern,_Rome":20270328T023000 DURATION:PT1H RDATE;VALUE=DATE:20271031`)),
			want: []string{"2027-03-28T03:30:00+02:00 to 2027-03-28T04:30:00+02:00", "2027-10-31T02:30:00+02:00 to 2027-10-31T02:30:00+01:00"},
		},
		"an invalid zone of the file": {
			file: strings.Replace(withZone(iCalendar(`DTSTART;TZID="Bern,_Rome":20270328T023000`)), "+0200", "2", 1),
			want: []string{`event 1 (20270328T023000) cannot be converted: VTIMEZONE "Bern, Rome": TZOFFSETTO "2" is not an offset such as +0100`},
		},
		"periods have their own length": {
			file: iCalendar("DTSTART:20200101T090000Z DURATION:PT1H RDATE;VALUE=PERIOD:20270101T090000Z/PT2H,20270102T090000Z/20270102T120000Z"),
			want: []string{"2027-01-01T09:00:00Z to 2027-01-01T11:00:00Z", "2027-01-02T09:00:00Z to 2027-01-02T12:00:00Z"},
		},
		"past events need not be convertible": {
			file: iCalendar("DTSTART:20100301 RRULE:FREQ=MONTHLY;COUNT=9", "DTSTART:20210101T090000Z", "DTSTART;TZID=Mars:20210101T090000",
				"DTSTART:20210101T090000 RRULE:FREQ=HOURLY;UNTIL=20210201"),
			want: []string{"skipped 4 events before --from or after --until"},
		},
		"a long season is split": {
			file: iCalendar("DTSTART:20261126 DURATION:P40D RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH", "DTSTART:20270210 DURATION:P32D RRULE:FREQ=YEARLY"),
			want: []string{
				"[DTSTART;VALUE=DATE:20261126 RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH] 744h",
				"[DTSTART;VALUE=DATE:20261227 RRULE:FREQ=YEARLY;BYYEARDAY=-3,-4,-5,-6,-7,-8,-9;BYDAY=SU] 216h",
				"[DTSTART;VALUE=DATE:20270210 RRULE:FREQ=YEARLY] 744h", "[DTSTART;VALUE=DATE:20270313 RRULE:FREQ=YEARLY;BYYEARDAY=72] 24h",
			},
		},
		"a series in another zone is listed until a date": {
			file: iCalendar("DTSTART;TZID=Asia/Tokyo:20270101T090000 DURATION:PT1H RRULE:FREQ=YEARLY"), zone: "UTC", until: importTime.AddDate(1, 0, 0),
			want: []string{
				"2027-01-01T09:00:00+09:00 to 2027-01-01T10:00:00+09:00",
				"event 1 (20270101T090000) repeats after --until, but only its earlier occurrences were converted",
			},
		},
		"short and frequent occurrences": {
			file: iCalendar("DTSTART:20270101T090000Z DURATION:PT5M RRULE:FREQ=YEARLY", "DTSTART:20270101T090000Z DURATION:PT5M RRULE:FREQ=DAILY;BYMINUTE=0,10"),
			zone: "UTC",
			want: []string{
				"[DTSTART:20270101T090000 RRULE:FREQ=YEARLY] 15m",
				"event 1 (20270101T090000Z) has occurrences that were extended to 15m, since a recurring exclusion has one duration of at least 15m",
				"event 2 (20270101T090000Z) cannot be converted: starts within 15 minutes of each other are not supported; use one longer event",
			},
		},
		"names in lower case": {
			file: strings.ReplaceAll(iCalendar("DtStart;tzid=Asia/Tokyo:20270101T090000 duration:PT1H rrule:FREQ=DAILY;COUNT=2"), "VEVENT", "vevent"),
			want: []string{"2027-01-01T09:00:00+09:00 to 2027-01-01T10:00:00+09:00", "2027-01-02T09:00:00+09:00 to 2027-01-02T10:00:00+09:00"},
		},
		"a task": {
			file: strings.Replace(iCalendar("DTSTART:20270101", christmas), "VEVENT", "VTODO", 2),
			want: []string{"2026-12-24 to 2026-12-26 Christmas", "skipped 1 component other than VEVENT, such as tasks"},
		},
		"more events than a calendar holds": {
			file: iCalendar(many...),
			want: []string{"101 events exceed the limit of 100 exclusions per calendar; select fewer, for example with --until 2027-03-11"},
		},
		"a truncated download": {file: iCalendar(christmas)[:80], want: []string{"the file is incomplete: it must end with END:VCALENDAR"}},
		"a web page":           {file: "<html>", want: []string{"it is not an iCalendar file: BEGIN:VCALENDAR is missing"}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			scope := draft.ImportScope{From: importTime, Until: tt.until}
			if tt.zone != "" {
				scope.Zone, _ = time.LoadLocation(tt.zone)
			}
			result, err := draft.ImportCalendar([]byte(tt.file), scope)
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
