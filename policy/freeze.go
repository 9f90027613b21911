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

// frozen is what all Freezes together do to a cluster (law 22).
type frozen struct {
	// freezes are in force now or later; stops are those of them that also stop clusters that have begun, by begin.
	freezes, stops []Freeze
	// noStart is why clusters that have not begun may not begin now; noMachine is why those that have may not go on.
	noStart, noMachine *Waiting
	// noMachines is when clusters that have begun were or will be stopped; noStarts is when only new ones are.
	noMachines, noStarts []window.Span
}

// covers says whether a Freeze covers a cluster.
func (f *Freeze) covers(id string) bool { return f.All || f.Clusters[id] }

// inForce says whether it stops anything at an instant.
func (f *Freeze) inForce(at time.Time) bool {
	return !at.Before(f.From) && (f.Until.IsZero() || at.Before(f.Until))
}

// frozenBy combines the Freezes that cover a cluster. taken are the times in which its calendars do not count as open.
func frozenBy(freezes []Freeze, id string, now time.Time) (fr frozen, taken []window.Span) {
	for _, f := range freezes {
		// The hub stores instants in whole seconds: round so that the Freeze does not become shorter.
		f.From = f.From.Truncate(time.Second)
		if !f.covers(id) || !f.Until.IsZero() && !f.Until.After(f.From) {
			continue
		}
		if !f.NewClustersOnly {
			// One that is over counts, too: an opening that fell into it was not missed.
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

// addSpan notes when a Freeze is in force: not before it was created.
func (fr *frozen) addSpan(f Freeze) {
	span := window.Span{Start: Later(f.From, f.Created), End: f.Until}
	switch {
	case span.Start.IsZero(), !span.End.IsZero() && !span.Start.Before(span.End):
	case f.NewClustersOnly:
		fr.noStarts = append(fr.noStarts, span)
	default:
		fr.noMachines = append(fr.noMachines, span)
	}
}

// frozenWaiting is the wait until no Freeze is in force, with the name of the one that ends last; nil: none is in
// force.
func frozenWaiting(freezes []Freeze, now time.Time) *Waiting {
	last := endsLast(freezes, now)
	if last == nil {
		return nil
	}
	until := last.Until
	for next := last; next != nil && !until.IsZero(); next = endsLast(freezes, until) {
		until = next.Until
	}
	if until.IsZero() {
		why := wait(ReasonFrozen, "frozen by %s until further notice", last.name())
		why.NeedsPerson, why.Freeze = true, last.Name
		return why
	}
	why := wait(ReasonFrozen, "frozen by %s until %s", last.name(), stamp(until))
	why.Until, why.Freeze = until, last.Name
	return why
}

// endsLast is the Freeze in force at an instant that ends last; nil: none is in force.
func endsLast(freezes []Freeze, at time.Time) *Freeze {
	var last *Freeze
	for i := range freezes {
		f := &freezes[i]
		if f.inForce(at) && (last == nil || !last.Until.IsZero() && (f.Until.IsZero() || f.Until.After(last.Until))) {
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

// allFrozen is the wait for Freezes that cover all clusters; nil: none is in force.
func (hc *hoursCache) allFrozen() *Waiting {
	var all []Freeze
	for _, f := range hc.fleet.Freezes {
		if f.All {
			all = append(all, f)
			hc.recheckAt(f.From, f.Until)
		}
	}
	return frozenWaiting(all, hc.now)
}

// frozen is the wait of a cluster that has not begun for the Freezes that cover it; nil: none is in force.
func (hc *hoursCache) frozen(c *Cluster) *Waiting {
	if len(hc.fleet.Freezes) == 0 {
		return nil
	}
	h := hc.of(c)
	h.recheckFreezes()
	return h.noStart
}

// frozenAlone: a Freeze is in force that covers this cluster and not all of them.
func (hc *hoursCache) frozenAlone(id string) bool {
	found := false
	for i := range hc.fleet.Freezes {
		if f := &hc.fleet.Freezes[i]; !f.All && f.Clusters[id] {
			hc.recheckAt(f.From, f.Until)
			found = found || f.inForce(hc.now)
		}
	}
	return found
}

func (h *hours) recheckFreezes() {
	for i := range h.freezes {
		h.recheckAt(h.freezes[i].From, h.freezes[i].Until)
	}
}

// unfinishedBeforeFreeze is the wait of a cluster that would not be done before the next Freeze begins: it does not
// start, since it would stay half upgraded for as long (law 10). It says so as soon as that is known, even while no
// machine may begin for another reason.
func (hc *hoursCache) unfinishedBeforeFreeze(c *Cluster) *Waiting {
	h := hc.of(c)
	freeze := h.stopAfter(h.now)
	if freeze == nil || h.problem != nil || machines(c.Work) == 0 || h.finishes(c.Work, h.now, freeze.From) {
		return nil
	}
	next := nextPiece(c.Work)
	if why, _ := h.mayBegin(next); why != nil && why.NeedsPerson {
		if _, _, fits := h.calendar.Fits(freeze.From, roomFor(next.takes)); !fits {
			return nil // no machine could begin without the Freeze either
		}
	}
	why := wait(ReasonWouldNotFinishBeforeFreeze, "its %s would not finish in its maintenance windows before %s starts at %s", text.Count(machines(c.Work), "machine"), freeze.name(), stamp(freeze.From))
	why.Until = h.beginsAfter(c.Work, freeze.Until)
	why.NeedsPerson = why.Until.IsZero()
	return why
}

// stopAfter is the first Freeze after an instant that also stops clusters that have begun; nil: there is none.
func (fr *frozen) stopAfter(at time.Time) *Freeze {
	for i := range fr.stops {
		if fr.stops[i].From.After(at) {
			return &fr.stops[i]
		}
	}
	return nil
}

// endlessFreeze names the first Freeze that has no end, if there is one.
func (fr *frozen) endlessFreeze() string {
	for i := range fr.stops {
		if f := &fr.stops[i]; f.Until.IsZero() {
			return fmt.Sprintf(", because %s applies from %s until further notice", f.name(), stamp(f.From))
		}
	}
	return ""
}

// maxTries is how many instants are tried at most: each is after an opening or a Freeze.
const maxTries = 200

// beginsAfter is the first instant from another on, zero for never, at which a cluster may begin, would be done before the next
// Freeze, and has workers that can follow; zero: there is none.
func (h *hours) beginsAfter(work []Work, from time.Time) time.Time {
	for range maxTries {
		at, fits := h.firstFit(from, nextPiece(work).takes)
		if from.IsZero() || !fits {
			break
		}
		freeze := endsLast(h.freezes, at) // one that only keeps clusters from beginning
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

// untilBegins moves the end of a wait past Freezes that keep the cluster from beginning then, and to where its workers can follow.
func (h *hours) untilBegins(why Waiting, work []Work) *Waiting {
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
	why.Until = h.beginsAfter(work, from)
	why.NeedsPerson = why.Until.IsZero()
	return &why
}

// finishes says whether all machines of a cluster that starts at an instant are done by another.
func (h *hours) finishes(work []Work, start, by time.Time) bool {
	at := start
	for _, w := range work {
		packing, ok := h.set.Pack(at, upToSecond(w.Each), w.rounds())
		if !ok {
			return false
		}
		at = packing.End
	}
	return !at.After(by)
}

// recheckBeforeFreeze notes the first instant at which a cluster that may begin now would no longer be done before the
// next Freeze. An earlier instant at which it still would is good enough.
func (h *hours) recheckBeforeFreeze(work []Work) {
	freeze := h.stopAfter(h.now)
	if freeze == nil || machines(work) == 0 {
		return
	}
	if by := freeze.From; h.recheck.IsZero() || !h.recheck.Before(by) || !h.finishes(work, h.recheck, by) {
		late := sort.Search(int(by.Sub(h.now)), func(k int) bool { return !h.finishes(work, h.now.Add(time.Duration(k)), by) })
		h.recheckAt(h.now.Add(time.Duration(late)))
	}
}

// machines is how many are left.
func machines(work []Work) int {
	sum := 0
	for _, w := range work {
		sum += max(0, w.Machines)
	}
	return sum
}

// rounds in which the machines of one role are upgraded.
func (w Work) rounds() int {
	atOnce := max(1, w.AtOnce)
	return (max(0, w.Machines) + atOnce - 1) / atOnce
}
