// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/policy/window"
)

// Each entry changes the minimal calendar. The error names the field, the value and an accepted form.
var _ = DescribeTable("a MaintenanceCalendar is refused with the field and an accepted form",
	func(ctx SpecContext, change, field, words string) {
		err := dryRunCreate(ctx, strict, object("MaintenanceCalendar", minimalCalendar, change))
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
		Expect(err).To(MatchError(And(ContainSubstring(field+": "), ContainSubstring(asWorded(words)))))
	},

	Entry("windows omitted", `windows: null`, "spec.windows",
		"is required, for example [{schedule: 0 2 * * 6, duration: 4h}]"),
	Entry("an empty list of windows", `windows: []`, "spec.windows", "is required, for example "),
	Entry("days, which there are none of", `windows: [{schedule: 0 2 * * 6, duration: 4h, days: []}]`, "spec.windows[]",
		`unknown field "days"; known fields: duration, rrule, schedule`),
	Entry("days that are null", `windows: [{schedule: 0 2 * * 6, duration: 4h, days: null}]`, "spec.windows[]",
		`unknown field "days"; known fields: duration, rrule, schedule`),
	Entry("an empty window", `windows: [{duration: 4h}]`, "spec.windows[0]",
		"exactly one of schedule and rrule is required, for example {schedule: 0 2 * * 6, duration: 4h}"),
	Entry("a window of two recurrences", `windows: [{schedule: 0 2 * * 6, rrule: "RRULE:FREQ=DAILY;BYHOUR=2", duration: 4h}]`,
		"spec.windows[0]", "exactly one of schedule and rrule is required"),
	Entry("too many windows",
		`windows: [`+strings.Repeat(`{schedule: 0 2 * * 6, duration: 4h},`, 21)+`]`, "spec.windows", "must have at most 20 items"),

	Entry("no duration", `windows: [{schedule: 0 2 * * 6}]`, "spec.windows[0].duration",
		"is required, for example 4h"),
	Entry("a duration of zero", singleWindow("0 2 * * 6", "0s"), "spec.windows[0].duration",
		"must be a duration from 15m to 744h, for example 4h, 90m"),
	Entry("a duration below zero", singleWindow("0 2 * * 6", "-1h"), "spec.windows[0].duration", "must be a duration from 15m to 744h"),
	Entry("a duration below the floor", singleWindow("0 2 * * 6", "30s"), "spec.windows[0].duration", "must be a duration from 15m to 744h"),
	Entry("a duration above the ceiling", singleWindow("0 2 * * 6", "10000h"), "spec.windows[0].duration", "must be a duration from 15m to 744h"),
	Entry("a duration in words", singleWindow("0 2 * * 6", "4 hours"), "spec.windows[0].duration", "must be a duration from 15m to 744h"),

	Entry("both day fields", singleWindow("0 2 1-7 * 0", "2h"), "spec.windows[0].schedule",
		"must not set both day fields, because cron matches either of them; write * in one, or for the first Sunday use rrule: "+
			"RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2"),
	Entry("both day fields, one with a step", singleWindow("0 2 */2 * 1-5", "2h"), "spec.windows[0].schedule", "must not set both day fields"),
	Entry("SUN#1", singleWindow("0 2 * * SUN#1", "2h"), "spec.windows[0].schedule",
		"the day of the week must be 0 to 6 or sun to sat, without # and L, for example 0 or mon-fri, and 1-6,0 for 1-7; "+
			"for the first Sunday use rrule: RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2"),
	Entry("L", singleWindow("0 2 L * *", "2h"), "spec.windows[0].schedule",
		"the day of the month must be 1 to 31, without L and W, for example *, 1 or 1-7; for the last day use rrule: RRULE:FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=2"),
	Entry("a date that no year has", singleWindow("0 2 30 2 *", "2h"), "spec.windows[0].schedule", "no year has this date; write 0 2 28 2 *"),
	Entry("a macro", singleWindow("@weekly", "2h"), "spec.windows[0].schedule",
		"macros are not supported; write 0 0 * * 0 for @weekly"),
	Entry("six fields", singleWindow("0 0 2 * * 0", "2h"), "spec.windows[0].schedule",
		"must have five fields: minute, hour, day, month and weekday, for example 0 2 * * 6"),
	Entry("a zone in the schedule", singleWindow("TZ=EST 0 2 * * 0", "2h"), "spec.windows[0].schedule",
		"the time zone belongs in spec.timeZone; write 0 2 * * 6"),
	Entry("a zone in the schedule, as cron's own", singleWindow("CRON_TZ=UTC 0 2 * * 0", "2h"), "spec.windows[0].schedule",
		"the time zone belongs in spec.timeZone"),
	Entry("an hour of 24", singleWindow("* 7-24 * * 0-6", "2h"), "spec.windows[0].schedule",
		"the hour must be 0 to 23, for example 2, 22,23 or 0-5"),
	Entry("a minute of 60", singleWindow("60 2 * * *", "2h"), "spec.windows[0].schedule", "the minute must be 0 to 59, for example 0, 0,30 or */15"),
	Entry("a 32nd", singleWindow("0 2 32 * *", "2h"), "spec.windows[0].schedule", "the day of the month must be 1 to 31"),
	Entry("an invalid month", singleWindow("0 2 * sept *", "2h"), "spec.windows[0].schedule",
		"the month must be 1 to 12 or jan to dec, for example *, 6 or jan-mar"),
	Entry("a range of days that wraps", `
windows:
- {schedule: 0 2 * * 6, duration: 4h}
- {schedule: 0 2 * * 0, duration: 4h}
- {schedule: 0 0 * * sat-sun, duration: 4h}`, "spec.windows[2].schedule",
		`Invalid value: "0 0 * * sat-sun": schedule: a range of days or months must not end before it starts; write sat,sun for sat-sun, and nov,dec,jan for nov-jan`),
	Entry("a range to the Sunday after", `
windows:
- {schedule: 0 2 * * 6, duration: 4h}
- {schedule: 0 2 * * 0, duration: 4h}
- {schedule: 30 10 * * 1-7, duration: 4h}`, "spec.windows[2].schedule",
		`Invalid value: "30 10 * * 1-7": schedule: the day of the week must be 0 to 6 or sun to sat, without # and L, `+
			`for example 0 or mon-fri, and 1-6,0 for 1-7`),
	Entry("a range of hours over midnight", singleWindow("0 22-5 * * *", "1h"), "spec.windows[0].schedule",
		"a range must not end before it starts; write 22,23,0-5 for 22-5"),
	Entry("an invalid rrule", `windows: [{rrule: every Sunday, duration: 2h}]`, "spec.windows[0].rrule",
		"must be an RFC 5545 rule that repeats daily or less often, for example RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2"),
	Entry("an rrule of hours", `windows: [{rrule: "RRULE:FREQ=HOURLY", duration: 2h}]`, "spec.windows[0].rrule", "daily or less often"),

	Entry("an empty zone", `timeZone: ""`, "spec.timeZone",
		"must be UTC or a region of the IANA time zone database, for example Europe/Berlin or America/New_York"),
	Entry("Local", `timeZone: Local`, "spec.timeZone", "for example Europe/Berlin or America/New_York"),
	Entry("local", `timeZone: local`, "spec.timeZone", "for example Europe/Berlin or America/New_York"),
	Entry("EST", `timeZone: EST`, "spec.timeZone", "offsets and abbreviations do not follow daylight saving time"),
	Entry("GMT+2", `timeZone: GMT+2`, "spec.timeZone", "offsets and abbreviations do not follow daylight saving time"),
	Entry("UTC+02:00", `timeZone: UTC+02:00`, "spec.timeZone", "offsets and abbreviations do not follow daylight saving time"),
	Entry("Etc/GMT-2", `timeZone: Etc/GMT-2`, "spec.timeZone", "offsets and abbreviations do not follow daylight saving time"),
	Entry("a zone that is a path", `timeZone: /etc/passwd`, "spec.timeZone", "must be UTC or a region"),
	Entry("a zone with a parent directory", `timeZone: Europe/../Local`, "spec.timeZone", "must be UTC or a region"),
	Entry("a zone with a blank", `timeZone: "Europe/Berlin "`, "spec.timeZone", "must be UTC or a region"),
	Entry("a zone with a line break", `timeZone: "Europe/Berlin\n"`, "spec.timeZone", "must be UTC or a region"),
	Entry("both timeZone and timeZoneFrom", `{timeZone: UTC, timeZoneFrom: Cluster}`, "spec.timeZone",
		"cannot be combined with timeZoneFrom; omit both for UTC"),
	Entry("an unknown timeZoneFrom", `timeZoneFrom: Node`, "spec.timeZoneFrom", `supported values: "Cluster"`),

	Entry("an empty exclusion", `exclusions: [{reason: holidays}]`, "spec.exclusions[0]",
		"exactly one of schedule, rrule, and from with to is required, for example {from: 2026-12-24, to: 2026-12-26}"),
	Entry("an exclusion with both a recurrence and dates",
		`exclusions: [{schedule: 0 0 1 * *, duration: 24h, from: 2026-12-24, to: 2026-12-26}]`, "spec.exclusions[0]",
		"exactly one of schedule, rrule, and from with to is required"),
	Entry("an exclusion without an end", `exclusions: [{from: 2026-12-24}]`, "spec.exclusions[0]", "from and to are required together"),
	Entry("an exclusion without a start", `exclusions: [{to: 2026-12-24}]`, "spec.exclusions[0]", "from and to are required together"),
	Entry("an exclusion that recurs without a duration", `exclusions: [{schedule: 0 0 1 * *}]`, "spec.exclusions[0].duration",
		"is required with schedule and rrule, and not allowed without them, for example {schedule: 0 0 1 * *, duration: 24h}"),
	Entry("an exclusion of dates with a duration", `exclusions: [{from: 2026-12-24, to: 2026-12-26, duration: 24h}]`,
		"spec.exclusions[0].duration", "is required with schedule and rrule, and not allowed without them"),
	Entry("12-hour text", `exclusions: [{from: "04:00pm", to: "9:04pm"}]`, "spec.exclusions[0].from",
		"from and to must each be a date or an RFC 3339 time, for example 2026-12-24 or 2026-12-24T18:00:00+01:00"),
	Entry("a bare hour", `exclusions: [{from: "4", to: 2026-12-26}]`, "spec.exclusions[0].from", "must each be a date or an RFC 3339 time"),
	Entry("24:00", `exclusions: [{from: "2026-12-24T24:00:00Z", to: "2026-12-26T00:00:00Z"}]`, "spec.exclusions[0].from",
		"must each be a date or an RFC 3339 time"),
	Entry("a time without seconds", `exclusions: [{from: "2026-12-24T04:00Z", to: "2026-12-26T00:00:00Z"}]`,
		"spec.exclusions[0].from", "must each be a date or an RFC 3339 time"),
	Entry("a time without a zone", `exclusions: [{from: "2026-12-24T04:00:00", to: "2026-12-26T00:00:00Z"}]`,
		"spec.exclusions[0].from", "must each be a date or an RFC 3339 time"),
	Entry("a blank before it", `exclusions: [{from: " 2026-12-24", to: 2026-12-26}]`, "spec.exclusions[0].from",
		"must each be a date or an RFC 3339 time"),
	Entry("a date in another format", `exclusions: [{from: 24.12.2026, to: 26.12.2026}]`, "spec.exclusions[0].from",
		"must each be a date or an RFC 3339 time"),
	Entry("a date that does not exist", `exclusions: [{from: 2026-02-30, to: 2026-03-02}]`, "spec.exclusions[0].from",
		"must each be a date or an RFC 3339 time"),
	Entry("a date and an instant", `exclusions: [{from: 2026-12-24, to: "2026-12-26T00:00:00Z"}]`, "spec.exclusions[0].to",
		"from and to must both be dates, or both be times"),
	Entry("dates that run backwards", `exclusions: [{from: 2026-12-26, to: 2026-12-24}]`, "spec.exclusions[0].to",
		"must not be before from; the same date as from means that whole day"),
	Entry("instants that run backwards, in their zones",
		`exclusions: [{from: "2026-12-24T18:00:00+01:00", to: "2026-12-24T17:00:00Z"}]`, "spec.exclusions[0].to",
		"must be later than from"),
	Entry("a wrapping range in an exclusion", `exclusions: [{schedule: 0 0 * * fri-mon, duration: 24h}]`,
		"spec.exclusions[0].schedule", "a range of days or months must not end before it starts"),
)

var _ = DescribeTable("a MaintenanceCalendar is accepted", func(ctx SpecContext, change string) {
	Expect(dryRunCreate(ctx, strict, object("MaintenanceCalendar", minimalCalendar, change))).To(Succeed())
},
	Entry("without a zone, which is UTC", ``),
	Entry("with an explicit UTC zone", `timeZone: UTC`),
	Entry("of a region", `timeZone: America/New_York`),
	Entry("of a region in three parts", `timeZone: America/Argentina/Buenos_Aires`),
	Entry("of each cluster's zone", `timeZoneFrom: Cluster`),
	Entry("with 7 for Sunday", singleWindow("0 2 * * 7", "2h")),
	Entry("with the first Sunday as an rrule", `windows: [{rrule: "RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2", duration: 2h}]`),
	Entry("with an rrule of several lines",
		`windows: [{rrule: "DTSTART;TZID=Europe/Berlin:20261018T023000\nRRULE:FREQ=WEEKLY;BYDAY=SU\nEXDATE:20261101T023000", duration: 2h}]`),
	Entry("with the minimum duration", singleWindow("0 2 * * 6", "15m")),
	Entry("with the maximum duration", singleWindow("0 2 * * 6", "744h")),
	Entry("with one whole day off", `exclusions: [{from: 2026-12-24, to: 2026-12-24}]`),
	Entry("with hours off", `exclusions: [{from: "2026-12-24T18:00:00+01:00", to: "2026-12-24T17:00:01Z", reason: handover}]`),
	Entry("with a clusterSelector", `clusterSelector: {matchLabels: {tier: prod}}`),
)

var _ = It("the last window of a calendar cannot be removed", func(ctx SpecContext) {
	calendar := object("MaintenanceCalendar", minimalCalendar, ``)
	calendar.SetName("last-window")
	create(ctx, calendar)
	for _, windows := range []string{`[]`, `null`} {
		err := strict.Patch(ctx, calendar.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"spec":{"windows":`+windows+`}}`)))
		Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%s: %v", windows, err)
		Expect(err).To(MatchError(ContainSubstring("spec.windows: is required")))
	}
})

// singleWindow returns a patch that sets a single window.
func singleWindow(schedule, duration string) string {
	return `windows: [{schedule: "` + schedule + `", duration: ` + duration + `}]`
}

// A calendar that the API server accepts but the hub cannot parse would stay closed.
var _ = Describe("the API server and the hub agree", func() {
	DescribeTable("on schedules", func(ctx SpecContext, schedules ...string) {
		for _, schedule := range schedules {
			calendar := made("MaintenanceCalendar", map[string]any{
				"windows": []any{map[string]any{"schedule": schedule, "duration": "1h"}},
			})
			expectAgreement(ctx, calendar, window.Spec{Windows: []window.Recurrence{{Schedule: schedule, Duration: time.Hour}}}, schedule)
		}
	},
		Entry("of numbers and stars", "* * * * *", "0 2 * * 6", "00 02 01 01 *", "59 23 31 12 *", "0 24 * * *", "60 0 * * *", "0 0 0 * *",
			"0 0 32 * *", "0 0 * 0 *", "0 0 * 13 *", "0 0 * * 7", "0 0 * * 8", "-1 0 * * *", "0 0 1.5 * *", "0 123 * * *"),
		Entry("of lists", "0,30 2 * * *", "0 2,3,4 * * 1,3", "0, 2 * * *", ",0 2 * * *", "0,,1 2 * * *", "0 2 * * sat,0", "0 2 * * 0,7"),
		Entry("of ranges", "0 2-4 * * *", "0 2-2 * * *", "0 4-2 * * *", "0 2 * * mon-fri", "0 2 * * fri-mon", "0 2 * * 5-7", "0 2 * * 0-7",
			"0 2 * * 1-7", "0 2 * * 7-1", "0 2- * * *", "0 -2 * * *", "0 1-2-3 * * *", "0 2 9-10 * *", "0 2 10-9 * *", "0 2 * feb-jan *"),
		Entry("of steps", "*/15 2 * * *", "0-30/10 2 * * *", "5/15 2 * * *", "*/0 2 * * *", "*/ 2 * * *", "*/-1 2 * * *", "0 */2 * * *"),
		Entry("of dates that not every year has, or none", "0 2 29 2 *", "0 2 30 2 *", "0 2 30-31 FEB *", "0 2 31 4 *", "0 2 31 feb,jun *",
			"0 2 31 4,5 *", "0 2 30 4 *", "0 2 29-31 2 *", "0 2 31 12 *"),
		Entry("of names", "0 2 * jan-mar *", "0 2 * JAN *", "0 2 * sept *", "0 2 * * Monday", "0 2 * * Mon", "jan 2 * * *", "0 2 * * jan"),
		Entry("of both day fields", "0 2 1 * 1", "0 2 */2 * 1", "0 2 1 * */2", "0 2 1-7 * sun", "0 2 1 * *", "0 2 * * 1"),
		Entry("of other dialects", "", " ", "@daily", "@every 1h", "0 0 2 * * 0", "0 2 * *", "0 2 ? * 1", "0 2 L * *", "0 2 1W * *",
			"0 2 * * 5L", "0 2 * * 1#2", "H 2 * * *", "TZ=UTC 0 2 * * *", "CRON_TZ=UTC 0 2 * * *", "0 2 * * *\n", "0 2 * * é"),
	)

	It("on zones", func(ctx SpecContext) {
		for _, zone := range []string{
			"UTC", "Etc/UTC", "Europe/Berlin", "America/Argentina/Buenos_Aires", "America/Port-au-Prince", "Australia/Lord_Howe", "US/Eastern",
			"", "Local", "local", "LOCAL", "EST", "CET", "EST5EDT", "GMT", "GMT+2", "UTC+02:00", "+02:00", "Etc/GMT-2", "Etc/Zulu", "Zulu", "Japan",
			"europe/berlin", "EUROPE/BERLIN", "Europe/Berlin ", " Europe/Berlin", "Europe/Berlin\n", "/etc/localtime", "../Europe/Berlin",
			"Europe/../UTC", "Europe//Berlin", "posix/Europe/Berlin", "right/Europe/Berlin", "Factory", "Europe",
		} {
			windows := []any{map[string]any{"schedule": "0 2 * * 6", "duration": "1h"}}
			spec := window.Spec{TimeZone: zone, Windows: []window.Recurrence{{Schedule: "0 2 * * 6", Duration: time.Hour}}}
			if zone == "" { // The hub treats an empty zone as omitted, but the API server rejects an explicit empty string.
				Expect(dryRunCreate(ctx, strict, made("MaintenanceCalendar", map[string]any{"timeZone": zone, "windows": windows}))).NotTo(Succeed())
				continue
			}
			expectAgreement(ctx, made("MaintenanceCalendar", map[string]any{"timeZone": zone, "windows": windows}), spec, zone)
		}
	})
})

var _ = Describe("the API server and the hub agree too", func() {
	week := func() []any { return []any{map[string]any{"schedule": "0 2 * * 6", "duration": "1h"}} }
	weekly := []window.Recurrence{{Schedule: "0 2 * * 6", Duration: time.Hour}}

	It("on exclusions", func(ctx SpecContext) {
		for _, ends := range [][2]string{
			{"2026-12-24", "2026-12-26"},
			{"2026-12-24", "2026-12-24"},
			{"2026-12-26", "2026-12-24"},
			{"2028-02-29", "2028-02-29"},
			{"2026-02-29", "2026-03-01"},
			{"2026-13-01", "2026-13-02"},
			{"2026-1-1", "2026-1-2"},
			{"2026-12-24 ", "2026-12-26"},
			{"24.12.2026", "26.12.2026"},
			{"2026-12-24", "2026-12-26T00:00:00Z"},
			{"2026-12-24T00:00:00Z", "2026-12-26"},
			{"2026-12-24T00:00:00Z", "2026-12-24T00:00:00Z"},
			{"2026-12-24T00:00:00Z", "2026-12-24T00:00:01Z"},
			{"2026-12-24T18:00:00+01:00", "2026-12-24T17:00:00Z"},
			{"2026-12-24T18:00:00+01:00", "2026-12-24T17:30:00Z"},
			{"2026-12-24T18:00:00", "2026-12-24T19:00:00"},
			{"2026-12-24T18:00Z", "2026-12-24T19:00Z"},
			{"2026-12-24t18:00:00z", "2026-12-24t19:00:00z"},
			{"2026-12-24 18:00:00Z", "2026-12-24 19:00:00Z"},
			{"2026-12-24T24:00:00Z", "2026-12-25T01:00:00Z"},
			{"2026-12-24T23:59:60Z", "2026-12-25T01:00:00Z"},
			{"2026-12-24T18:00:00.5Z", "2026-12-24T18:00:00.6Z"},
			{"2100-02-29", "2100-03-01"},
			{"2000-02-29", "2000-02-29"},
			{"2096-02-29", "2096-02-29"},
			{"2026-04-31", "2026-05-01"},
			{"2026-11-30", "2026-11-30"},
			{"2026-12-31", "2026-12-31"},
			{"1900-01-01", "1900-01-01"},
			{"1899-12-31", "2026-01-01"},
			{"2199-12-31", "2199-12-31"},
			{"2200-01-01", "2200-01-01"},
			{"9999-01-01", "9999-01-01"},
			{"0000-01-01", "2026-01-01"},
		} {
			calendar := made("MaintenanceCalendar", map[string]any{
				"windows": week(), "exclusions": []any{map[string]any{"from": ends[0], "to": ends[1]}},
			})
			spec := window.Spec{Windows: weekly, Exclusions: []window.Exclusion{{From: ends[0], To: ends[1]}}}
			expectAgreement(ctx, calendar, spec, ends[0]+" to "+ends[1])
		}
	})

	It("on durations", func(ctx SpecContext) {
		for text, d := range map[string]time.Duration{
			"15m": 15 * time.Minute, "899s": 899 * time.Second, "14m59.999s": 15*time.Minute - time.Millisecond, "0s": 0, "1h30m": 90 * time.Minute,
			"744h": 744 * time.Hour, "744h0m1s": 744*time.Hour + time.Second, "10000h": 10000 * time.Hour,
		} {
			calendar := made("MaintenanceCalendar", map[string]any{
				"windows": []any{map[string]any{"rrule": "RRULE:FREQ=YEARLY;BYMONTH=1;BYMONTHDAY=1;BYHOUR=0", "duration": text}},
			})
			spec := window.Spec{Windows: []window.Recurrence{{RRule: "RRULE:FREQ=YEARLY;BYMONTH=1;BYMONTHDAY=1;BYHOUR=0", Duration: d}}}
			expectAgreement(ctx, calendar, spec, text)
		}
	})

	// The API server cannot check the full rrule grammar, but it must accept every rrule that the hub can parse.
	It("on rrules that can be read", func(ctx SpecContext) {
		for _, rrule := range []string{
			"RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2", "FREQ=DAILY;BYHOUR=2", "rrule:freq=daily;byhour=2", "RRULE:BYHOUR=2;FREQ=WEEKLY;BYDAY=SA",
			"RRULE:BYDAY=SA;BYHOUR=2;FREQ=WEEKLY", "DTSTART:20261018T023000\nRRULE:FREQ=WEEKLY;BYDAY=SU\nEXDATE:20261101T023000",
			"DTSTART:20261018T023000\r\nRRULE:FREQ=YEARLY\r\n", "\n  RRULE:FREQ=DAILY;BYHOUR=2\n", "DTSTART:20261018T023000\nFREQ=DAILY",
		} {
			calendar := made("MaintenanceCalendar", map[string]any{"windows": []any{map[string]any{"rrule": rrule, "duration": "1h"}}})
			expectAgreement(ctx, calendar, window.Spec{Windows: []window.Recurrence{{RRule: rrule, Duration: time.Hour}}}, rrule)
		}
	})
})

// expectAgreement asserts that the API server accepts a calendar if and only if the hub can compile it.
func expectAgreement(ctx SpecContext, calendar *unstructured.Unstructured, spec window.Spec, text string) {
	GinkgoHelper()
	_, _, read := window.Compile(spec)
	stored := dryRunCreate(ctx, strict, calendar)
	Expect(stored == nil).To(Equal(read == nil), "%q: API server: %v; hub: %v", text, stored, read)
}
