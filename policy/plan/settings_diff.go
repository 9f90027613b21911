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

// Widens reports whether the current settings allow anything that the covered ones do not, which invalidates an approval.
func Widens(covered, now Settings) bool { return len(Wider(covered, now)) > 0 }

// Wider returns a message for each setting that allows more than the covered one, such as "wave early: maxConcurrency 5, was 2".
func Wider(covered, now Settings) []string {
	d := settingsDiff{was: covered.canonical(), is: now.canonical()}
	if reflect.DeepEqual(d.was, d.is) {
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
	was, is canonical
	wider   []string
}

func (d *settingsDiff) addIf(wider bool, format string, args ...any) {
	if wider {
		d.wider = append(d.wider, fmt.Sprintf(format, args...))
	}
}

func (d *settingsDiff) waves() {
	if !slices.EqualFunc(d.was.Waves, d.is.Waves, func(a, b WaveSettings) bool { return a.Name == b.Name }) {
		d.addIf(true, "the waves are different")
		return
	}
	for i, is := range d.is.Waves {
		d.wave(d.was.Waves[i], is)
		before, now := d.was.MaxUnknowns[i], d.is.MaxUnknowns[i]
		d.addIf(now > before, "wave %s: maxUnknown %d, was %d", is.Name, now, before)
	}
}

func (d *settingsDiff) trials() {
	switch {
	case d.was.Trials == nil:
	case d.is.Trials == nil:
		d.addIf(true, "the policy no longer has canaries")
	default:
		d.wave(d.was.Trials.asWave(), d.is.Trials.asWave())
	}
}

func (t TrialSettings) asWave() WaveSettings {
	return WaveSettings{Name: CanaryWave, Soak: t.Soak, Approvals: t.Approvals}
}

func (d *settingsDiff) wave(was, is WaveSettings) {
	d.addIf(is.MaxConcurrency > was.MaxConcurrency, "wave %s: maxConcurrency %d, was %d", is.Name, is.MaxConcurrency,
		was.MaxConcurrency)
	d.addIf(is.MaxFailures > was.MaxFailures, "wave %s: maxFailures %d, was %d", is.Name, is.MaxFailures, was.MaxFailures)
	d.addIf(is.Soak < was.Soak, "wave %s: soakDuration %s, was %s", is.Name, text.Setting(is.Soak), text.Setting(was.Soak))
	d.addIf(is.Approvals < was.Approvals, "wave %s: %s, was %d", is.Name, text.Count(is.Approvals, "approval"), was.Approvals)
	// With Continue the next wave starts at the deadline, so neither an earlier nor a later one is always stricter.
	same := is.Deadline == was.Deadline && is.DeadlineContinue == was.DeadlineContinue
	d.addIf(!same && (is.DeadlineContinue || longer(is.Deadline, was.Deadline)), "wave %s: deadline %s, was %s", is.Name,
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

// longer reports whether time limit a exceeds b. Zero means no limit.
func longer(a, b time.Duration) bool {
	const forever = math.MaxInt64
	return cmp.Or(a, forever) > cmp.Or(b, forever)
}

func (d *settingsDiff) limits() {
	for _, was := range d.was.Limits {
		per := cmp.Or(was.Label, "ManagementCluster")
		i := slices.IndexFunc(d.is.Limits, func(l LimitSettings) bool { return l.Label == was.Label })
		if i < 0 {
			d.addIf(true, "limit per %s: none, was %d", per, was.Max)
			continue
		}
		d.addIf(d.is.Limits[i].Max > was.Max, "limit per %s: %d, was %d", per, d.is.Limits[i].Max, was.Max)
	}
	d.addIf(d.was.ReserveBudget && !d.is.ReserveBudget, "failureBudget Observed, was Reserved")
}

// calendars reports calendars that were removed, narrowed or edited in any way. An added or invalid calendar only restricts the rollout.
func (d *settingsDiff) calendars() {
	unspecified := func(c canonical) bool {
		return !c.AnyTime && !hasPolicyCalendar(c.Calendars) && len(c.ByCluster)+len(c.PatchedBy) == 0
	}
	d.addIf(unspecified(d.was) || unspecified(d.is), "neither calendars nor anyTime is set")
	d.addIf(!slices.Equal(d.was.PatchedBy, d.is.PatchedBy), "patchedBy was changed")
	if len(d.was.ByCluster) > 0 { // Either change opens clusters that had no calendar.
		d.addIf(len(d.is.ByCluster) == 0, "calendarsByCluster was removed")
		for _, name := range d.is.ByCluster {
			d.addIf(!slices.Contains(d.was.ByCluster, name), "calendar %s was added to calendarsByCluster", name)
		}
	}
	for _, was := range d.was.Calendars {
		if slices.ContainsFunc(d.is.Calendars, func(is CalendarSettings) bool { return is.restricts(was) }) {
			continue
		}
		i := slices.IndexFunc(d.is.Calendars, func(is CalendarSettings) bool { return is.Name == was.Name })
		switch {
		case i < 0:
			d.addIf(true, "calendar %s no longer applies", was.Name)
		case d.is.Calendars[i].BySelector && !was.BySelector:
			d.addIf(true, "calendar %s applies to fewer clusters", was.Name)
		default:
			d.addIf(true, "calendar %s was edited", was.Name)
		}
	}
}

// startConditions compares the settings that keep clusters from starting.
func (d *settingsDiff) startConditions() {
	was, is := d.was, d.is
	d.addIf(is.Grace < was.Grace, "unreachable.grace %s, was %s", text.Setting(is.Grace), text.Setting(was.Grace))
	slower := is.BeforeStart == was.BeforeStart || was.BeforeStart == beforeStartCatchUp &&
		(is.BeforeStart == beforeStartWait || is.BeforeStart == beforeStartFail)
	d.addIf(!slower, "unreachable.beforeStart %s, was %s", is.BeforeStart, was.BeforeStart)
	d.addIf(is.DeferralMax < was.DeferralMax, "deferral.max %s, was %s", text.Setting(is.DeferralMax), text.Setting(was.DeferralMax))
	d.addIf(longer(is.CatchUpFor, was.CatchUpFor), "catchUp.until %s, was %s", formatLimit(is.CatchUpFor),
		formatLimit(was.CatchUpFor))
	d.addIf(was.OnMovedHalt && !is.OnMovedHalt, "target.onMoved Continue, was Halt")
	d.addIf(is.Priority > was.Priority, "priority %d, was %d", is.Priority, was.Priority)
	d.addIf(is.RequestedBy != was.RequestedBy && was.RequestedBy != "", "change.requestedBy %q, was %q", is.RequestedBy,
		was.RequestedBy)
}

func formatLimit(d time.Duration) string {
	if d == 0 {
		return "no limit"
	}
	return text.Setting(d)
}

// clusters compares the settings for the upgrade of one cluster.
func (d *settingsDiff) clusters() {
	was, is := d.was, d.is
	d.addIf(is.Order != was.Order, "upgrade.order %s, was %s", is.Order, was.Order)
	d.addIf(is.MachinesAtOnce > was.MachinesAtOnce, "upgrade.maxConcurrentMachines %d, was %d", is.MachinesAtOnce,
		was.MachinesAtOnce)
	slower := is.SingleControlPlane == was.SingleControlPlane || is.SingleControlPlane == singleRefuse ||
		was.SingleControlPlane == singleAllow && is.SingleControlPlane == singleAllowMarked
	d.addIf(!slower, "upgrade.singleControlPlane %s, was %s", is.SingleControlPlane, was.SingleControlPlane)
	d.addIf(is.AllowManagedTopology && !was.AllowManagedTopology, "upgrade.managedTopology Allow, was Refuse")
}
