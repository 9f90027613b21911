// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teambition/rrule-go"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/policy/window"
)

const (
	dateLayout  = "20060102"
	localLayout = "20060102T150405"
	utcLayout   = localLayout + "Z"
)

// origin is the zone of an author, a TZID for it, and another region with the same offsets.
type origin struct{ region, id, twin string }

var origins = []origin{
	{"Europe/Berlin", "Europe/Berlin", "Europe/Madrid"},
	{"Europe/Berlin", `"Bern,_Rome"`, "Europe/Zurich"},
	{"America/New_York", "Eastern_Standard_Time", "America/Toronto"},
	{"America/Denver", "America/Denver", "America/Boise"},
	{"Asia/Kolkata", "India_Standard_Time", "Asia/Colombo"},
	{"Australia/Sydney", "AUS_Eastern_Standard_Time", "Australia/Hobart"},
	{"Pacific/Auckland", "Pacific/Auckland", "Antarctica/McMurdo"},
	{"UTC", "UTC", "Africa/Abidjan"},
}

func pick[T comparable](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

// randomEvent has the starts that its author means, as rrule-go expands them, and writes them as calendar programs do.
type randomEvent struct {
	*rand.Rand
	origin
	t *testing.T
	// days is the length of an all-day event, and length that of any other.
	days   int
	length time.Duration
	starts []time.Time
	// lines are the properties of the event, and overrides the events that move its occurrences.
	lines, overrides []string
}

func (e *randomEvent) must(err error) {
	if e.t.Helper(); err != nil {
		e.t.Fatal(err)
	}
}

func (e *randomEvent) load(name string) *time.Location {
	location, err := time.LoadLocation(name)
	e.must(err)
	return location
}

func (e *randomEvent) local(at time.Time) string {
	if e.days > 0 {
		return pick(e.Rand, ":", ";VALUE=DATE:") + at.Format(dateLayout)
	}
	return ";TZID=" + e.id + ":" + at.Format(localLayout)
}

func (e *randomEvent) anyForm(at time.Time) string {
	return pick(e.Rand, e.local(at), ";TZID="+e.id+":"+at.Format(localLayout), ":"+at.UTC().Format(utcLayout))
}

func (e *randomEvent) period(start time.Time) string {
	return "UID:a DTSTART" + e.local(start) + pick(e.Rand, " DTEND"+e.local(start.AddDate(0, 0, e.days).Add(e.length)),
		fmt.Sprintf(" DURATION:P%dDT%dM", e.days, e.length/time.Minute))
}

func (e *randomEvent) repeat(horizon time.Time) {
	rules := []string{"YEARLY", "YEARLY;BYMONTH=11;BYDAY=4TH", "YEARLY;BYMONTH=1;BYDAY=-1MO"}
	if e.days <= 31 {
		rules = append(rules, "DAILY", "WEEKLY", "WEEKLY;BYDAY=SU,TU;WKST=SU", "WEEKLY;BYDAY=SU,FR", "MONTHLY", "MONTHLY;BYMONTHDAY=-1",
			"MONTHLY;BYDAY=-1SU", "MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-2")
	}
	text := fmt.Sprintf("FREQ=%s;INTERVAL=%d", pick(e.Rand, rules...), pick(e.Rand, 1, 1, 2, 3))
	options, err := rrule.StrToROption(text)
	e.must(err)
	options.Dtstart, options.Until = e.starts[0], horizon
	rule, err := rrule.NewRRule(*options)
	e.must(err)
	all := rule.All()
	count := 1 + e.IntN(min(len(all), 60))
	last := all[count-1]
	endOfDay := time.Date(last.Year(), last.Month(), last.Day(), 23, 59, 59, 0, last.Location())
	end := pick(e.Rand, "", "", fmt.Sprint(";COUNT=", count), ";UNTIL="+last.UTC().Format(utcLayout), ";UNTIL="+endOfDay.UTC().Format(utcLayout),
		";UNTIL="+last.Format(dateLayout), ";UNTIL="+last.Format(localLayout))
	if end != "" {
		all = all[:count]
	}
	e.starts, e.lines = slices.Compact(append(e.starts, all...)), append(e.lines, "RRULE:"+text+end)
}

// edit adds, removes and moves occurrences.
func (e *randomEvent) edit() {
	for range e.IntN(3) {
		if added := e.starts[0].AddDate(0, 0, e.IntN(900)); !slices.ContainsFunc(e.starts, added.Equal) {
			e.starts, e.lines = append(e.starts, added), append(e.lines, "RDATE"+e.anyForm(added))
		}
	}
	var moved []time.Time
	for range e.IntN(min(4, len(e.starts))) {
		i := e.IntN(len(e.starts))
		if at := e.starts[i]; e.IntN(2) == 0 {
			e.lines = append(e.lines, "EXDATE"+e.anyForm(at))
		} else {
			to := at.AddDate(0, 0, e.IntN(3))
			moved, e.overrides = append(moved, to), append(e.overrides, e.period(to)+" RECURRENCE-ID"+e.anyForm(at))
		}
		e.starts = slices.Delete(e.starts, i, i+1)
	}
	e.starts = append(e.starts, moved...)
}

func (e *randomEvent) spans(zone *time.Location) (all []window.Span) {
	for _, at := range e.starts {
		if e.days > 0 {
			at = time.Date(at.Year(), at.Month(), at.Day(), 0, 0, 0, 0, zone)
		}
		all = append(all, window.Span{Start: at, End: at.AddDate(0, 0, e.days).Add(e.length)})
	}
	return all
}

func newRandomEvent(t *testing.T, seed uint64, horizon time.Time) *randomEvent {
	t.Helper()
	r := rand.New(rand.NewPCG(seed, 0))
	e, hour := &randomEvent{Rand: r, t: t, origin: pick(r, origins...), days: pick(r, 0, 0, 0, 1, 1, 3, 31, 32+r.IntN(90))}, 0
	if e.days == 0 { // Package time does not define the hours of a clock change, so TestImport covers them.
		hour, e.length = 5+r.IntN(12), time.Duration(15*(1+r.IntN(24))+pick(r, 0, 48*60))*time.Minute
	}
	first := time.Date(importTime.Year(), importTime.Month(), pick(r, r.IntN(40)-20, r.IntN(1200)-800), hour, 0, 0, 0, e.load(e.region))
	e.starts, e.lines = []time.Time{first}, []string{e.period(first)}
	if r.IntN(8) > 0 {
		e.repeat(horizon)
	}
	e.edit()
	return e
}

// imported returns a calendar that is open except for the exclusions of a file.
func (e *randomEvent) imported(file string, scope draft.ImportScope) *window.Calendar {
	result, err := draft.ImportCalendar([]byte(file), scope)
	if e.must(err); len(result.Failed) > 0 {
		e.t.Fatal(result.Failed)
	}
	spec := window.Spec{TimeZone: scope.Zone.String(), Windows: []window.Recurrence{{Schedule: "0 0 * * *", Duration: 25 * time.Hour}}}
	for _, x := range result.Exclusions {
		if x.RRule == nil {
			spec.Exclusions = append(spec.Exclusions, window.Exclusion{From: string(*x.From), To: string(*x.To)})
			continue
		}
		duration, err := time.ParseDuration(x.Duration)
		e.must(err)
		spec.Exclusions = append(spec.Exclusions, window.Exclusion{RRule: string(*x.RRule), Duration: duration})
	}
	c, _, err := window.Compile(spec)
	e.must(err)
	return c
}

func TestACalendarIsClosedExactlyDuringTheImportedEvents(t *testing.T) {
	for seed := range uint64(250) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			end := importTime.AddDate(6, 0, 0)
			e := newRandomEvent(t, seed, end.AddDate(0, 0, 2))
			scope := draft.ImportScope{From: importTime, Zone: e.load(pick(e.Rand, e.region, e.twin))}
			if e.days > 0 || len(e.starts) < 100 && e.IntN(2) == 0 {
				scope.Zone = e.load(pick(e.Rand, origins...).region)
				if e.days == 0 || e.days > 31 {
					scope.Until = end
				}
			}
			file := withZone(iCalendar(append(e.overrides, strings.Join(e.lines, " "))...))
			t.Log(scope.Zone, e.lines, e.overrides)
			got, want := e.imported(file, scope), e.spans(scope.Zone)
			for _, at := range changes(got, want, end) {
				closed := slices.ContainsFunc(want, func(s window.Span) bool { return !at.Before(s.Start) && at.Before(s.End) })
				if got.Open(at) == closed {
					t.Fatalf("closed at %s: got %t, want %t", at.In(scope.Zone), !closed, closed)
				}
			}
		})
	}
}

// changes returns every time from now until end at which the calendar or the spans change. Both are constant in between.
func changes(c *window.Calendar, spans []window.Span, end time.Time) []time.Time {
	closes, _ := c.ClosesAt(importTime)
	times := []time.Time{importTime, closes}
	for s, found := c.Next(importTime); found && s.Start.Before(end); s, found = c.Next(s.Start) {
		times = append(times, s.Start, s.End)
	}
	for _, s := range spans {
		times = append(times, s.Start, s.End)
	}
	return slices.DeleteFunc(times, func(at time.Time) bool { return at.Before(importTime) || !at.Before(end) })
}
