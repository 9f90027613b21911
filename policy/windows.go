// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// A maintenance window closes at 04:00, and a machine takes 20 minutes. One that starts at 03:50 starts within the window, but cannot be
// interrupted, and would still be down after it. The last start is therefore at 03:40, which is written with the intent as NotAfter. This
// file combines the calendars and Freezes of a cluster into a schedule, and finds that time, or else the next window that is long enough.

// scheduleCache computes schedules. Clusters with the same calendars and Freezes share one
// (invariant "Bounded objects and writes").
type scheduleCache struct {
	*decisionTime
	fleet *Fleet
	// found is keyed by calendars and Freezes. key is a reusable buffer for lookups.
	found map[string]*schedule
	key   []byte
	// added are the schedules that were computed since recheckAll.
	added []*schedule
}

// schedule describes when the machines of a cluster may start: while all its calendars are open and no Freeze stops machines.
type schedule struct {
	*decisionTime
	calendars []Calendar
	// problem is set if a calendar is unusable and therefore closed (invariant "Windows before each start").
	problem *Waiting
	// calendar is the intersection of all calendars. set also excludes the Freezes.
	calendar, set window.Set
	// If open is true, closes is the end of the current window, or zero if it never ends. Otherwise next is the next window,
	// provided that reopens is true.
	open    bool
	closes  time.Time
	next    window.Span
	reopens bool
	freezeEffects
	// verdicts caches the results of mayStart.
	verdicts map[workUnit]startVerdict
	// longest is the length of the longest window within a year. It is computed on first use.
	longest time.Duration
	// longestOpening is longest without the Freezes.
	longestOpening time.Duration
	// rare caches isRare.
	rare *bool
	// rechecked is set by recheckBoundaries.
	rechecked bool
}

// workUnit is work that cannot be interrupted: a machine, or a control plane or MachinePool that Cluster API replaces.
type workUnit struct {
	// takes includes sync.
	takes, sync time.Duration
	whole, pool bool
	// cluster means that it is all the work of a cluster. See startUnit.
	cluster bool
}

// String describes the unit in messages.
func (p workUnit) String() string {
	if p.cluster {
		return fmt.Sprintf("a cluster that takes %s (finishInWindow)", text.Duration(p.takes))
	}
	if p.pool {
		return fmt.Sprintf("a MachinePool that takes %s", text.Duration(p.takes))
	}
	if p.sync > 0 {
		return fmt.Sprintf("a control plane that takes %s after a syncTimeout of %s", text.Duration(p.takes-p.sync), text.Duration(p.sync))
	}
	if p.whole {
		return fmt.Sprintf("a control plane that takes %s", text.Duration(p.takes))
	}
	return fmt.Sprintf("a machine that takes %s", text.Duration(p.takes))
}

// startVerdict records whether a unit of work may start now.
type startVerdict struct {
	// why is nil if it may start.
	why *Waiting
	// last is the latest time at which it may start. Zero means no limit.
	last time.Time
}

// startMargin is the extra time that a window must offer, because no machine starts exactly when the window opens.
const startMargin = time.Minute

// of returns the schedule of a cluster.
func (sc *scheduleCache) of(c *Cluster) *schedule {
	key, calendars, freezes := sc.key[:0], c.Calendars, sc.fleet.Freezes
	upgradesNow := c.urgent(sc.now) && c.Urgent.AnyTime
	if c.precedesMerge() || upgradesNow || sc.fleet.Expedite.BypassesCalendars(c, sc.now) {
		calendars = nil
	}
	if c.urgent(sc.now) && c.Urgent.Unfrozen {
		freezes = nil
	}
	for _, name := range calendars {
		key = append(append(key, 0, byte(len(name)), byte(len(name)>>8)), name...)
	}
	for i := range freezes {
		if freezes[i].covers(c.ID) {
			key = append(key, 1, byte(i), byte(i>>8))
		}
	}
	sc.key = key
	if h, found := sc.found[string(key)]; found {
		return h
	}
	h := sc.make(c.ID, calendars, freezes)
	if sc.found == nil {
		sc.found = map[string]*schedule{}
	}
	sc.found[string(key)], sc.added = h, append(sc.added, h)
	return h
}

func (sc *scheduleCache) make(id string, calendars []string, freezes []Freeze) *schedule {
	h := &schedule{decisionTime: sc.decisionTime, verdicts: map[workUnit]startVerdict{}}
	var open []*window.Calendar
	for _, key := range calendars {
		calendar, problem := sc.calendar(key)
		h.problem = cmp.Or(h.problem, problem)
		h.calendars = append(h.calendars, calendar)
		open = append(open, calendar.Hours)
	}
	h.calendar = window.NewSet(open...)
	var stops []window.Span
	h.freezeEffects, stops = combineFreezes(freezes, id, sc.now)
	h.set = h.calendar.Except(stops...)
	if h.open = h.set.Open(h.now); h.open {
		h.closes, _ = h.set.ClosesAt(h.now)
	} else {
		h.next, h.reopens = h.set.Next(h.now)
	}
	return h
}

// recheckAll schedules a recheck for the time at which the first cached schedule is out of date.
func (sc *scheduleCache) recheckAll() {
	for _, h := range sc.added {
		h.recheckBoundaries()
	}
	sc.added = nil
}

// recheckBoundaries schedules a recheck for the next start or end of a window or Freeze.
func (h *schedule) recheckBoundaries() {
	if !h.rechecked {
		h.rechecked = true
		h.recheckFreezes()
		h.recheckAt(h.closes, h.next.Start)
	}
}

// calendar looks up a calendar, and returns a wait if it is missing or unusable (invariant "Windows before each start").
func (sc *scheduleCache) calendar(key string) (Calendar, *Waiting) {
	calendar, found := sc.fleet.Calendars[key]
	switch {
	case !found:
		return Calendar{Name: key}, wait(ReasonCalendarInvalid, "calendar %s does not exist, so it counts as closed", key)
	case key == NoCalendar:
		return calendar, wait(ReasonNoCalendar, "%s", calendar.Message)
	case calendar.Hours != nil:
		return calendar, nil
	}
	return calendar, wait(ReasonCalendarInvalid, "calendar %s is closed: %s", calendar.Name,
		cmp.Or(calendar.Message, "it cannot be read"))
}

// lacksCalendar reports whether a cluster needs a calendar and has none.
func (f *Fleet) lacksCalendar() bool {
	_, lacks := f.Calendars[NoCalendar]
	return lacks
}

// noCalendar returns a wait if a cluster needs a calendar that selects it, and has none. Unlike a closed calendar, that defers it.
func (sc *scheduleCache) noCalendar(c *Cluster) *Waiting {
	if why := sc.of(c).problem; why != nil && why.Reason == ReasonNoCalendar {
		return why
	}
	return nil
}

// closed returns a wait if the cluster's schedule does not allow it to start now.
func (sc *scheduleCache) closed(c *Cluster) *Waiting {
	h := sc.of(c)
	why, _ := h.mayStart(h.startUnit(c.Work))
	switch {
	case why == nil:
		h.recheckBeforeFreeze(c.Work)
		return h.waitForWorkers(c.Work)
	case why.Until.IsZero(), len(h.freezes) == 0 && !limitsWorkers(c.Work):
		return why
	}
	return h.extendToEarliestStart(*why, c.Work)
}

// mayStart returns a wait if a unit of work may not start now. Otherwise it returns the latest start time, or zero if there
// is no limit. For a cluster that has not started, the caller must also check noStart.
func (h *schedule) mayStart(next workUnit) (*Waiting, time.Time) {
	found, cached := h.verdicts[next]
	if !cached {
		found = h.evaluate(next)
		h.verdicts[next] = found
	}
	return found.why, found.last
}

func (h *schedule) evaluate(next workUnit) startVerdict {
	each := next.takes
	h.recheckFreezes()
	switch {
	case h.noMachine != nil:
		return startVerdict{why: h.noMachine}
	case h.problem != nil:
		return startVerdict{why: h.problem}
	case !h.open:
		return startVerdict{why: h.untilOpen(next)}
	case h.closes.IsZero():
		return startVerdict{}
	}
	h.recheckAt(h.closes)
	last := h.closes.Add(-each)
	if !h.now.After(last) && h.longEnough(each) {
		h.recheckAt(last.Add(1))
		return startVerdict{last: last}
	}
	at, fits := h.nextFit(h.closes, each)
	if !fits {
		return startVerdict{why: h.tooShort(h.closes, next)}
	}
	why := wait(ReasonNotEnoughTimeLeft, "the window closes at %s, too soon for %s; the next one "+
		"that is long enough opens at %s", h.format(h.closes), next, h.withNames(h.format(at)))
	why.Until = at
	return startVerdict{why: why}
}

// longEnough reports whether the total length of the current window is sufficient for a machine of the given duration.
func (h *schedule) longEnough(each time.Duration) bool {
	if each <= 0 || !h.now.Add(requiredWindow(each)).After(h.closes) {
		return true
	}
	_, span, _ := h.set.Fits(h.now, 0)
	return span.Start.IsZero() || span.End.Sub(span.Start) >= requiredWindow(each)
}

// firstFit returns the first time at or after edge at which a machine of the given duration may start.
func (h *schedule) firstFit(edge time.Time, each time.Duration) (time.Time, bool) {
	at, _, ok := h.set.Fits(edge, requiredWindow(each))
	return at, ok
}

// nextFit returns the first time from edge on at which work of some duration fits into a window. It skips the search if no window is long
// enough. edge must be the next window boundary.
func (h *schedule) nextFit(edge time.Time, each time.Duration) (time.Time, bool) {
	if h.longest > 0 && requiredWindow(each) > h.longest {
		return time.Time{}, false
	}
	return h.firstFit(edge, each)
}

// requiredWindow returns the window length that a machine of the given duration requires.
func requiredWindow(each time.Duration) time.Duration {
	if each <= 0 {
		return 0
	}
	return each + startMargin
}

// untilOpen returns the wait for the next window that is long enough for a unit of work.
func (h *schedule) untilOpen(next workUnit) *Waiting {
	if !h.reopens {
		why := wait(ReasonWindowClosed, "no further maintenance window opens%s, %s", h.endlessFreeze(), h.names())
		why.RequiresAction = true
		return why
	}
	h.recheckAt(h.next.Start)
	at, fits := h.nextFit(h.next.Start, next.takes)
	if !fits {
		return h.tooShort(h.next.Start, next)
	}
	why := wait(ReasonWindowClosed, "the next maintenance window opens at %s", h.withNames(h.format(h.next.Start)))
	if at.After(h.next.Start) {
		why.Message += fmt.Sprintf("; the first window long enough for %s opens at %s", next, h.format(at))
	}
	why.Until = at
	return why
}

// tooShort returns the wait for work that fits into no window. It searches one year from the next window boundary rather
// than from now, so that the message is stable until then.
func (h *schedule) tooShort(edge time.Time, next workUnit) *Waiting {
	if h.longest == 0 {
		// Include a window that opens exactly at edge.
		h.longest = h.set.Longest(edge.Add(-1))
	}
	why := wait(ReasonWindowTooShort, "no window within a year is long enough for %s, plus %s to start", next, text.Duration(startMargin))
	if h.longest > 0 {
		why.Message += fmt.Sprintf(": the longest lasts %s", text.Duration(h.longest))
	}
	why.Message = h.withNames(why.Message + h.endlessFreeze())
	return why
}

// withNames appends the names of the calendars to a text.
func (h *schedule) withNames(text string) string {
	if names := h.names(); names != "" {
		text += ", " + names
	}
	return text
}

// format formats a window boundary in UTC and in the time zone of the first calendar that is closed on either side of it.
func (h *schedule) format(at time.Time) string {
	for _, c := range h.calendars {
		if c.Hours != nil && (len(h.calendars) == 1 || !c.Hours.Open(at) || !c.Hours.Open(at.Add(-1))) {
			zone := c.Hours.Location()
			return fmt.Sprintf("%s (%s %s)", formatTime(at), at.In(zone).Format("Mon 15:04"), zone)
		}
	}
	return formatTime(at)
}

// names lists the calendars for a message.
func (h *schedule) names() string {
	names := make([]string, 0, len(h.calendars))
	for _, c := range h.calendars {
		names = append(names, c.Name)
	}
	slices.Sort(names)
	names = slices.Compact(names)
	switch len(names) {
	case 0:
		return ""
	case 1:
		return "calendar " + names[0]
	default:
		return "calendars " + strings.Join(names, ", ")
	}
}

// roundUpToSecond rounds up, because the hub stores times in whole seconds.
func roundUpToSecond(d time.Duration) time.Duration {
	if part := d % time.Second; part > 0 {
		return d - part + time.Second
	}
	return max(0, d)
}

// nextUnit returns the next unit of work. Its duration is zero if no work is left or there is no estimate.
func nextUnit(work []Work) workUnit {
	for _, w := range work {
		if w.Machines > 0 {
			return workUnit{takes: roundUpToSecond(w.Each), sync: roundUpToSecond(w.Sync), whole: w.Whole, pool: w.Pool}
		}
	}
	return workUnit{}
}

// startUnit returns the work that must fit into a window for a cluster to start in it.
func (h *schedule) startUnit(work []Work) workUnit {
	if len(work) == 0 || !work[0].InOneWindow {
		return nextUnit(work)
	}
	all := workUnit{cluster: true}
	for _, w := range work {
		all.takes += time.Duration(w.rounds()) * roundUpToSecond(w.Each)
	}
	if h.longestOpening == 0 {
		h.longestOpening = h.calendar.Longest(h.now.Truncate(oneDay))
	}
	// A cluster that fits into no window would never start, so it is upgraded over several.
	if requiredWindow(all.takes) > h.longestOpening {
		return nextUnit(work)
	}
	return all
}
