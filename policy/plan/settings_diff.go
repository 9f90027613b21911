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

// A user has approved a wave with maxConcurrency: 2. If every edit voided that, nobody could slow a rollout down without stopping it for
// new approvals. If none did, an editor could raise it to 20. This file therefore compares the approved settings with the current ones,
// and lists those that allow more. An edit whose direction it cannot tell, such as that of a calendar, counts as allowing more.

// Widens reports whether the current settings allow anything that the covered ones do not, which invalidates an approval.
func Widens(covered, now Settings) bool { return len(Wider(covered, now)) > 0 }

// Wider returns a message for each setting that allows more than the covered one, such as "wave early: maxConcurrency 5, was 2".
func Wider(covered, now Settings) []string {
	d := settingsDiff{previous: covered.canonical(), current: now.canonical()}
	if reflect.DeepEqual(d.previous, d.current) {
		return nil
	}
	d.waves()
	d.trials()
	d.limits()
	d.calendars()
	d.startConditions()
	d.clusters()
	d.checks()
	return d.wider
}

// settingsDiff compares two sets of settings, and collects a message for each one that was widened.
type settingsDiff struct {
	previous, current canonical
	wider             []string
}

func (d *settingsDiff) addIf(wider bool, format string, args ...any) {
	if wider {
		d.wider = append(d.wider, fmt.Sprintf(format, args...))
	}
}

func (d *settingsDiff) waves() {
	if !slices.EqualFunc(d.previous.Waves, d.current.Waves, func(a, b WaveSettings) bool { return a.Name == b.Name }) {
		d.addIf(true, "the waves are different")
		return
	}
	for i, is := range d.current.Waves {
		d.wave(d.previous.Waves[i], is)
		before, now := d.previous.MaxUnknowns[i], d.current.MaxUnknowns[i]
		d.addIf(now > before, "wave %s: maxUnknown %d, was %d", is.Name, now, before)
	}
}

func (d *settingsDiff) trials() {
	switch {
	case d.previous.Trials == nil:
	case d.current.Trials == nil:
		d.addIf(true, "the policy no longer has canaries")
	default:
		d.wave(d.previous.Trials.asWave(), d.current.Trials.asWave())
	}
}

func (t TrialSettings) asWave() WaveSettings {
	return WaveSettings{Name: CanaryWave, Soak: t.Soak, Approvals: t.Approvals}
}

func (d *settingsDiff) wave(previous, current WaveSettings) {
	d.addIf(current.MaxConcurrency > previous.MaxConcurrency, "wave %s: maxConcurrency %d, was %d", current.Name, current.MaxConcurrency,
		previous.MaxConcurrency)
	d.addIf(current.MaxFailures > previous.MaxFailures, "wave %s: maxFailures %d, was %d", current.Name, current.MaxFailures, previous.MaxFailures)
	d.addIf(current.Soak < previous.Soak, "wave %s: soakDuration %s, was %s", current.Name, text.Setting(current.Soak), text.Setting(previous.Soak))
	d.addIf(current.Approvals < previous.Approvals, "wave %s: %s, was %d", current.Name, text.Count(current.Approvals, "approval"), previous.Approvals)
	// With Continue the next wave starts at the deadline, so neither an earlier nor a later one is always stricter.
	same := current.Deadline == previous.Deadline && current.DeadlineContinue == previous.DeadlineContinue
	d.addIf(!same && (current.DeadlineContinue || longer(current.Deadline, previous.Deadline)), "wave %s: deadline %s, was %s", current.Name,
		current.deadline(), previous.deadline())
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

// longer reports whether time limit a exceeds b. Zero means no limit.
func longer(a, b time.Duration) bool {
	const forever = math.MaxInt64
	return cmp.Or(a, forever) > cmp.Or(b, forever)
}

func (d *settingsDiff) limits() {
	for _, previous := range d.previous.Limits {
		per := cmp.Or(previous.Label, "ManagementCluster")
		i := slices.IndexFunc(d.current.Limits, func(l LimitSettings) bool { return l.Label == previous.Label })
		if i < 0 {
			d.addIf(true, "limit per %s: none, was %d", per, previous.Max)
			continue
		}
		d.addIf(d.current.Limits[i].Max > previous.Max, "limit per %s: %d, was %d", per, d.current.Limits[i].Max, previous.Max)
	}
	d.addIf(d.previous.ReserveBudget && !d.current.ReserveBudget, "failureBudget Observed, was Reserved")
}

// calendars reports calendars that were removed, narrowed or edited in any way. An added or invalid calendar only restricts the rollout.
func (d *settingsDiff) calendars() {
	unspecified := func(c canonical) bool {
		return !c.AnyTime && !hasPolicyCalendar(c.Calendars) && len(c.ByCluster)+len(c.Regional)+len(c.PatchedBy) == 0
	}
	d.addIf(unspecified(d.previous) || unspecified(d.current), "neither calendars nor anyTime is set")
	d.addIf(!slices.Equal(d.previous.PatchedBy, d.current.PatchedBy), "patchedBy was changed")
	isChanged := d.previous.CalendarChanges != d.current.CalendarChanges || d.previous.LastCalendarChange != d.current.LastCalendarChange
	d.addIf(isChanged, "%s", d.current.LastCalendarChange)
	d.coverage("calendarsByCluster", "was removed", d.previous.ByCluster, d.current.ByCluster)
	d.coverage("calendars", "no longer has several calendars with selectors", d.previous.Regional, d.current.Regional)
	for _, previous := range d.previous.Calendars {
		if slices.ContainsFunc(d.current.Calendars, func(current CalendarSettings) bool { return current.restricts(previous) }) {
			continue
		}
		i := slices.IndexFunc(d.current.Calendars, func(current CalendarSettings) bool { return current.Name == previous.Name })
		switch {
		case i < 0:
			d.addIf(true, "calendar %s no longer applies", previous.Name)
		case d.current.Calendars[i].BySelector && !previous.BySelector:
			d.addIf(true, "calendar %s applies to fewer clusters", previous.Name)
		default:
			d.addIf(true, "calendar %s was edited", previous.Name)
		}
	}
}

// coverage compares a list of calendars of which one must select a cluster. A longer list, and none, open clusters that had no calendar.
func (d *settingsDiff) coverage(field, removal string, previous, current []string) {
	if len(previous) == 0 {
		return
	}
	d.addIf(len(current) == 0, "%s %s", field, removal)
	for _, name := range current {
		d.addIf(!slices.Contains(previous, name), "calendar %s was added to %s", name, field)
	}
}

// startConditions compares the settings that keep clusters from starting.
func (d *settingsDiff) startConditions() {
	previous, current := d.previous, d.current
	d.addIf(current.Grace < previous.Grace, "unreachable.grace %s, was %s", text.Setting(current.Grace), text.Setting(previous.Grace))
	slower := current.BeforeStart == previous.BeforeStart || previous.BeforeStart == beforeStartCatchUp &&
		(current.BeforeStart == beforeStartWait || current.BeforeStart == beforeStartFail)
	d.addIf(!slower, "unreachable.beforeStart %s, was %s", current.BeforeStart, previous.BeforeStart)
	d.addIf(current.DeferralMax < previous.DeferralMax, "deferral.max %s, was %s", text.Setting(current.DeferralMax), text.Setting(previous.DeferralMax))
	d.addIf(longer(current.CatchUpFor, previous.CatchUpFor), "catchUp.until %s, was %s", formatLimit(current.CatchUpFor),
		formatLimit(previous.CatchUpFor))
	d.addIf(previous.OnMovedHalt && !current.OnMovedHalt, "target.onMoved Continue, was Halt")
	d.addIf(current.Priority > previous.Priority, "priority %d, was %d", current.Priority, previous.Priority)
	d.addIf(current.RequestedBy != previous.RequestedBy && previous.RequestedBy != "", "change.requestedBy %q, was %q", current.RequestedBy,
		previous.RequestedBy)
}

func formatLimit(d time.Duration) string {
	if d == 0 {
		return "no limit"
	}
	return text.Setting(d)
}

// clusters compares the settings for the upgrade of one cluster.
func (d *settingsDiff) clusters() {
	previous, current := d.previous, d.current
	d.addIf(current.Order != previous.Order, "upgrade.order %s, was %s", current.Order, previous.Order)
	d.addIf(current.MachinesAtOnce > previous.MachinesAtOnce, "upgrade.maxConcurrentMachines %d, was %d", current.MachinesAtOnce,
		previous.MachinesAtOnce)
	slower := current.SingleControlPlane == previous.SingleControlPlane || current.SingleControlPlane == singleRefuse ||
		previous.SingleControlPlane == singleAllow && current.SingleControlPlane == singleAllowMarked
	d.addIf(!slower, "upgrade.singleControlPlane %s, was %s", current.SingleControlPlane, previous.SingleControlPlane)
	d.addIf(current.AllowManagedTopology && !previous.AllowManagedTopology, "upgrade.managedTopology Allow, was Refuse")
}
