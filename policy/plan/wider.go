// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// Widens reports whether settings allow more than the covered ones, or something else, so that an approval no longer
// counts. Slower settings do not.
func Widens(covered, now Settings) bool { return len(Wider(covered, now)) > 0 }

// Wider says which settings allow more than the covered ones, one sentence each: "wave early: maxConcurrency 5, was 2".
func Wider(covered, now Settings) []string {
	d := difference{was: covered.canonical(), is: now.canonical()}
	if reflect.DeepEqual(d.was, d.is) {
		return nil
	}
	d.waves()
	d.limits()
	d.calendars()
	d.stops()
	d.clusters()
	d.checks()
	return d.wider
}

// difference collects what allows more.
type difference struct {
	was, is canonical
	wider   []string
}

func (d *difference) say(wider bool, format string, args ...any) {
	if wider {
		d.wider = append(d.wider, fmt.Sprintf(format, args...))
	}
}

func (d *difference) waves() {
	if !slices.EqualFunc(d.was.Waves, d.is.Waves, func(a, b WaveSettings) bool { return a.Name == b.Name }) {
		d.say(true, "the waves are different")
		return
	}
	for i, is := range d.is.Waves {
		d.wave(d.was.Waves[i], is)
		before, now := d.was.MaxUnknowns[i], d.is.MaxUnknowns[i]
		d.say(now > before, "wave %s: maxUnknown %d, was %d", is.Name, now, before)
	}
}

func (d *difference) wave(was, is WaveSettings) {
	d.say(is.MaxConcurrency > was.MaxConcurrency, "wave %s: maxConcurrency %d, was %d", is.Name, is.MaxConcurrency,
		was.MaxConcurrency)
	d.say(is.MaxFailures > was.MaxFailures, "wave %s: maxFailures %d, was %d", is.Name, is.MaxFailures, was.MaxFailures)
	d.say(is.Soak < was.Soak, "wave %s: soakDuration %s, was %s", is.Name, text.Setting(is.Soak), text.Setting(was.Soak))
	d.say(is.Approvals < was.Approvals, "wave %s: %s, was %d", is.Name, text.Count(is.Approvals, "approval"), was.Approvals)
	// With Continue the next wave begins at the deadline, so neither an earlier nor a later one is always slower.
	same := is.Deadline == was.Deadline && is.DeadlineContinue == was.DeadlineContinue
	d.say(!same && (is.DeadlineContinue || longer(is.Deadline, was.Deadline)), "wave %s: deadline %s, was %s", is.Name,
		is.deadline(), was.deadline())
}

func (w WaveSettings) deadline() string {
	switch {
	case w.Deadline == 0:
		return "none"
	case w.DeadlineContinue:
		return text.Setting(w.Deadline) + " (Continue)"
	}
	return text.Setting(w.Deadline) + " (Halt)"
}

// longer compares time limits of which zero means no limit.
func longer(a, b time.Duration) bool {
	const forever = math.MaxInt64
	return cmp.Or(a, forever) > cmp.Or(b, forever)
}

func (d *difference) limits() {
	for _, was := range d.was.Limits {
		per := cmp.Or(was.Label, "ManagementCluster")
		i := slices.IndexFunc(d.is.Limits, func(l LimitSettings) bool { return l.Label == was.Label })
		if i < 0 {
			d.say(true, "limit per %s: none, was %d", per, was.Max)
			continue
		}
		d.say(d.is.Limits[i].Max > was.Max, "limit per %s: %d, was %d", per, d.is.Limits[i].Max, was.Max)
	}
	d.say(d.was.ReserveBudget && !d.is.ReserveBudget, "failureBudget Observed, was Reserved")
}

// calendars: one more, or one that cannot be used, closes more. Other contents count as a change, whatever they are.
func (d *difference) calendars() {
	unsaid := func(c canonical) bool { return !c.AnyTime && !named(c.Calendars) }
	d.say(unsaid(d.was) || unsaid(d.is), "neither calendars nor anyTime is set")
	for _, was := range d.was.Calendars {
		if slices.ContainsFunc(d.is.Calendars, func(is CalendarSettings) bool { return is.restricts(was) }) {
			continue
		}
		i := slices.IndexFunc(d.is.Calendars, func(is CalendarSettings) bool { return is.Name == was.Name })
		switch {
		case i < 0:
			d.say(true, "calendar %s no longer applies", was.Name)
		case d.is.Calendars[i].BySelector && !was.BySelector:
			d.say(true, "calendar %s applies to fewer clusters", was.Name)
		default:
			d.say(true, "calendar %s was edited", was.Name)
		}
	}
}

// stops are the settings that say when clusters do not begin.
func (d *difference) stops() {
	was, is := d.was, d.is
	d.say(is.Grace < was.Grace, "unreachable.grace %s, was %s", text.Setting(is.Grace), text.Setting(was.Grace))
	slower := is.BeforeStart == was.BeforeStart || was.BeforeStart == beforeStartCatchUp &&
		(is.BeforeStart == beforeStartWait || is.BeforeStart == beforeStartFail)
	d.say(!slower, "unreachable.beforeStart %s, was %s", is.BeforeStart, was.BeforeStart)
	d.say(is.DeferralMax < was.DeferralMax, "deferral.max %s, was %s", text.Setting(is.DeferralMax), text.Setting(was.DeferralMax))
	d.say(longer(is.CatchUpFor, was.CatchUpFor), "catchUp.until %s, was %s", formatLimit(is.CatchUpFor),
		formatLimit(was.CatchUpFor))
	d.say(was.OnMovedHalt && !is.OnMovedHalt, "target.onMoved Continue, was Halt")
	d.say(is.Priority > was.Priority, "priority %d, was %d", is.Priority, was.Priority)
	d.say(is.RequestedBy != was.RequestedBy && was.RequestedBy != "", "change.requestedBy %q, was %q", is.RequestedBy,
		was.RequestedBy)
}

func formatLimit(d time.Duration) string {
	if d == 0 {
		return "no limit"
	}
	return text.Setting(d)
}

// clusters are the settings for the upgrade of one cluster.
func (d *difference) clusters() {
	was, is := d.was, d.is
	d.say(is.Order != was.Order, "upgrade.order %s, was %s", is.Order, was.Order)
	d.say(is.MachinesAtOnce > was.MachinesAtOnce, "upgrade.maxConcurrentMachines %d, was %d", is.MachinesAtOnce,
		was.MachinesAtOnce)
	slower := is.SingleControlPlane == was.SingleControlPlane || is.SingleControlPlane == singleRefuse ||
		was.SingleControlPlane == singleAllow && is.SingleControlPlane == singleAllowMarked
	d.say(!slower, "upgrade.singleControlPlane %s, was %s", is.SingleControlPlane, was.SingleControlPlane)
	d.say(is.AllowManagedTopology && !was.AllowManagedTopology, "upgrade.managedTopology Allow, was Refuse")
}
