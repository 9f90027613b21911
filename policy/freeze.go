// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// A Freeze starts on Friday, and lasts two weeks. A cluster with ten machines could start in Thursday's window, get through six, and stay
// partially upgraded for the whole Freeze. So a Freeze does not only stop work while it is active: before it, a cluster starts only if it
// is expected to finish in time. A NoNewClusters Freeze needs no such rule, because it lets clusters in progress finish. This file
// combines all Freezes of a cluster, and finds the first time at which that may start.

// freezeEffects is the combined effect of all Freezes on a cluster (invariant "Every stop counts").
type freezeEffects struct {
	// freezes are the active and future Freezes. stops is the subset that also stops clusters in progress, sorted by start time.
	freezes, stops []Freeze
	// noStart is set while a cluster may not start, and noMachine while a cluster in progress may not continue.
	noStart, noMachine *Waiting
	// noMachines are the past and future periods in which clusters in progress are stopped. noStarts are those that block only
	// new clusters.
	noMachines, noStarts []window.Span
}

func (f *Freeze) covers(id string) bool { return f.All || f.Clusters[id] }

func (f *Freeze) activeAt(at time.Time) bool {
	return !at.Before(f.From) && (f.Until.IsZero() || at.Before(f.Until))
}

// combineFreezes combines the Freezes that cover a cluster. It also returns the periods to exclude from the cluster's calendars.
func combineFreezes(freezes []Freeze, id string, now time.Time) (fr freezeEffects, taken []window.Span) {
	for _, f := range freezes {
		// The hub stores times in whole seconds. Round down so that the Freeze does not become shorter.
		f.From = f.From.Truncate(time.Second)
		if !f.covers(id) || !f.Until.IsZero() && !f.Until.After(f.From) {
			continue
		}
		if !f.NewClustersOnly {
			// Include expired Freezes, so that a window during one is not reported as missed.
			taken = append(taken, window.Span{Start: f.From, End: f.Until})
		}
		fr.addSpan(f)
		if !f.Until.IsZero() && !f.Until.After(now) {
			continue
		}
		fr.freezes = append(fr.freezes, f)
		if !f.NewClustersOnly {
			fr.stops = append(fr.stops, f)
		}
	}
	slices.SortStableFunc(fr.stops, func(x, y Freeze) int { return x.From.Compare(y.From) })
	fr.noStart, fr.noMachine = frozenWaiting(fr.freezes, now), frozenWaiting(fr.stops, now)
	return fr, taken
}

// addSpan records the period of a Freeze, excluding any time before its creation.
func (fr *freezeEffects) addSpan(f Freeze) {
	span := window.Span{Start: Later(f.From, f.Created), End: f.Until}
	switch {
	case span.Start.IsZero(), !span.End.IsZero() && !span.Start.Before(span.End):
	case f.NewClustersOnly:
		fr.noStarts = append(fr.noStarts, span)
	default:
		fr.noMachines = append(fr.noMachines, span)
	}
}

// frozenWaiting returns a wait that lasts until no Freeze is active, and names the active Freeze that ends last. It returns
// nil if none is active.
func frozenWaiting(freezes []Freeze, now time.Time) *Waiting {
	last := endsLast(freezes, now)
	if last == nil {
		return nil
	}
	until := last.Until
	// Another Freeze may be active when this one ends, and the wait then lasts until the end of that.
	for next := last; next != nil && !until.IsZero(); next = endsLast(freezes, until) {
		until = next.Until
	}
	if until.IsZero() {
		why := wait(ReasonFrozen, "frozen by %s until further notice", last.name())
		why.RequiresAction, why.Freeze = true, last.Name
		return why
	}
	why := wait(ReasonFrozen, "frozen by %s until %s", last.name(), formatTime(until))
	why.Until, why.Freeze = until, last.Name
	return why
}

// endsLast returns the Freeze that ends last among those active at the given time, or nil.
func endsLast(freezes []Freeze, at time.Time) *Freeze {
	var last *Freeze
	for i := range freezes {
		f := &freezes[i]
		if f.activeAt(at) && (last == nil || !last.Until.IsZero() && (f.Until.IsZero() || f.Until.After(last.Until))) {
			last = f
		}
	}
	return last
}

// name describes a Freeze in messages.
func (f *Freeze) name() string {
	switch {
	case f.By != "" && f.Reason != "":
		return fmt.Sprintf("Freeze %q (%s: %q)", f.Name, f.By, f.Reason)
	case f.By+f.Reason != "":
		return fmt.Sprintf("Freeze %q (%s)", f.Name, f.By+f.Reason)
	}
	return fmt.Sprintf("Freeze %q", f.Name)
}

// allFrozen returns a wait if an active Freeze covers all clusters.
func (sc *scheduleCache) allFrozen() *Waiting {
	var all []Freeze
	for _, f := range sc.fleet.Freezes {
		if f.All {
			all = append(all, f)
			sc.recheckAt(f.From, f.Until)
		}
	}
	return frozenWaiting(all, sc.now)
}

// frozen returns a wait if an active Freeze prevents the cluster from starting.
func (sc *scheduleCache) frozen(c *Cluster) *Waiting {
	if len(sc.fleet.Freezes) == 0 {
		return nil
	}
	h := sc.of(c)
	h.recheckFreezes()
	return h.noStart
}

// frozenIndividually reports whether an active Freeze covers this cluster without covering the whole rollout.
func (sc *scheduleCache) frozenIndividually(id string) bool {
	found := false
	for i := range sc.fleet.Freezes {
		if f := &sc.fleet.Freezes[i]; !f.All && f.Clusters[id] {
			sc.recheckAt(f.From, f.Until)
			found = found || f.activeAt(sc.now)
		}
	}
	return found
}

func (h *schedule) recheckFreezes() {
	for i := range h.freezes {
		h.recheckAt(h.freezes[i].From, h.freezes[i].Until)
	}
}

// unfinishedBeforeFreeze returns a wait if the cluster would not finish before the next Freeze, and would stay partially
// upgraded during it (invariant "Stop between machines"). This is reported as early as possible, even while machines cannot
// start for another reason.
func (sc *scheduleCache) unfinishedBeforeFreeze(c *Cluster) *Waiting {
	h := sc.of(c)
	freeze := h.stopAfter(h.now)
	if freeze == nil || h.problem != nil || RemainingMachines(c.Work) == 0 || h.finishes(c.Work, h.now, freeze.From) {
		return nil
	}
	next := nextUnit(c.Work)
	if why, _ := h.mayStart(next); why != nil && why.RequiresAction {
		if _, _, fits := h.calendar.Fits(freeze.From, requiredWindow(next.takes)); !fits {
			return nil // No machine could start even without the Freeze.
		}
	}
	why := wait(ReasonWouldNotFinishBeforeFreeze, "its %s would not finish in its maintenance windows before %s starts at %s", text.Count(RemainingMachines(c.Work), "machine"), freeze.name(), formatTime(freeze.From))
	why.Until = h.earliestStart(c.Work, freeze.Until)
	why.RequiresAction = why.Until.IsZero()
	return why
}

// stopAfter returns the first Freeze after the given time that also stops clusters in progress, or nil.
func (fr *freezeEffects) stopAfter(at time.Time) *Freeze {
	for i := range fr.stops {
		if fr.stops[i].From.After(at) {
			return &fr.stops[i]
		}
	}
	return nil
}

// endlessFreeze returns a message suffix that names the first Freeze without an end, if any.
func (fr *freezeEffects) endlessFreeze() string {
	for i := range fr.stops {
		if f := &fr.stops[i]; f.Until.IsZero() {
			return fmt.Sprintf(", because %s applies from %s until further notice", f.name(), formatTime(f.From))
		}
	}
	return ""
}

// maxSearchSteps bounds the search for a start time. Each iteration advances past a window or a Freeze.
const maxSearchSteps = 200

// earliestStart returns the first time at or after from at which a cluster may start, would finish before the next Freeze, and
// satisfies WorkersWithin. It returns zero if there is no such time or from is zero.
func (h *schedule) earliestStart(work []Work, from time.Time) time.Time {
	for range maxSearchSteps {
		at, fits := h.firstFit(from, h.startUnit(work).takes)
		if from.IsZero() || !fits {
			break
		}
		freeze := endsLast(h.freezes, at) // Only a NoNewClusters Freeze can be active here.
		if freeze == nil {
			if freeze = h.stopAfter(at); freeze != nil && h.finishes(work, at, freeze.From) {
				freeze = nil
			}
		}
		if freeze != nil {
			from = freeze.Until
			continue
		}
		if from = h.workersFollow(work, at); from.Equal(at) {
			return at
		}
	}
	return time.Time{}
}

// extendToEarliestStart extends a wait if a Freeze or WorkersWithin would prevent the cluster from starting when the wait expires.
func (h *schedule) extendToEarliestStart(why Waiting, work []Work) *Waiting {
	freeze, from := endsLast(h.freezes, why.Until), h.workersFollow(work, why.Until)
	switch {
	case freeze != nil:
		why.Message += fmt.Sprintf("; it may not start then because of %s", freeze.name())
		from = freeze.Until
	case from.Equal(why.Until):
		return &why
	default:
		why.Message += "; " + workersTooLate(work)
	}
	why.Until = h.earliestStart(work, from)
	why.RequiresAction = why.Until.IsZero()
	return &why
}

// finishes reports whether all machines would finish within the given period.
func (h *schedule) finishes(work []Work, start, by time.Time) bool {
	at := start
	for _, w := range work {
		packing, ok := h.set.Pack(at, roundUpToSecond(w.Each), w.rounds())
		if !ok {
			return false
		}
		at = packing.End
	}
	return !at.After(by)
}

// recheckBeforeFreeze schedules a recheck for the time at which a cluster that may start now would no longer finish before
// the next Freeze. It skips the search if an earlier recheck is already scheduled.
func (h *schedule) recheckBeforeFreeze(work []Work) {
	freeze := h.stopAfter(h.now)
	if freeze == nil || RemainingMachines(work) == 0 {
		return
	}
	if by := freeze.From; h.recheck.IsZero() || !h.recheck.Before(by) || !h.finishes(work, h.recheck, by) {
		// A later start never finishes earlier, so a binary search finds the first one that is too late.
		late := sort.Search(int(by.Sub(h.now)), func(k int) bool { return !h.finishes(work, h.now.Add(time.Duration(k)), by) })
		h.recheckAt(h.now.Add(time.Duration(late)))
	}
}

// RemainingMachines counts the machines that are still to be upgraded.
func RemainingMachines(work []Work) int {
	sum := 0
	for _, w := range work {
		sum += max(0, w.Machines)
	}
	return sum
}

// rounds returns the number of batches in which the machines are upgraded.
func (w Work) rounds() int {
	atOnce := max(1, w.AtOnce)
	return (max(0, w.Machines) + atOnce - 1) / atOnce
}
