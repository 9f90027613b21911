// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// In place, a minor upgrade refreshes by channel. With a revision each Wednesday and one window each Saturday, staging tries each
// revision, but the next one replaces it before production's window. This file replays the life of a recent revision with the present
// calendars, and adds weekly windows until it would have reached the clusters.

const (
	oneDay = 24 * time.Hour
	// approvalTime is left between the creation of a successor and its window, if possible.
	approvalTime = oneDay
	// stageTime is how much of a long window a stage is assumed to need.
	stageTime = 8 * time.Hour
)

// channelRace is the life of one revision.
type channelRace struct {
	*minorPolicy
	waiting             []*fleetv1.WorkloadCluster
	published, replaced time.Time
	// moves counts the revisions since the last progress.
	moves int
}

// newChannelRace returns nil unless the channel has outrun a rollout and its successors. It counts revisions, because one that is
// replaced before it has passed in staging gets no rollout.
func newChannelRace(m *minorPolicy, waiting []*fleetv1.WorkloadCluster, since time.Time) *channelRace {
	if m.object.Spec.Target.Channel == nil || m.Lacks(model.KindCalendar) {
		return nil
	}
	times := m.Series(m.object).ReleaseTimes(waiting[0], m.to.String()+".0", m.now)
	times = slices.DeleteFunc(times, func(t time.Time) bool { return !t.After(since) })
	// The architectures of one release arrive one by one.
	times = slices.CompactFunc(times, func(a, b time.Time) bool { return a.Sub(b).Abs() < stageTime })
	needed := maxIdleSuccessors + 1
	if len(m.lostSuccessors(since)) >= maxIdleSuccessors { // The revision of the first one may be from before the end of a Freeze.
		needed = maxIdleSuccessors
	}
	if len(times) < needed {
		return nil
	}
	r := &channelRace{minorPolicy: m, waiting: waiting, moves: len(times)}
	for i := max(1, len(times)-maxIdleSuccessors); i < len(times); i++ {
		if times[i].Sub(times[i-1]) >= r.replaced.Sub(r.published) {
			r.published = times[i-1]
			r.replaced = times[i]
		}
	}
	return r
}

func (r *channelRace) describe() string {
	return fmt.Sprintf("the channel has moved %d times before the next cluster could start. minAge, a window and the soak of staging, "+
		"and a window of production must fit between two revisions, which were %s apart", r.moves, text.Setting(r.replaced.Sub(r.published).Round(time.Hour)))
}

// remedy returns no step if the windows are sufficient. It changes those of staging only if necessary.
func (r *channelRace) remedy() []Step {
	for _, lead := range []time.Duration{approvalTime, 0} {
		for _, hurriesStaging := range []bool{false, true} {
			replay := replay{channelRace: r, lead: lead, hurriesStaging: hurriesStaging, calendars: model.ByName(r.In(r.namespace).Calendars)}
			if replay.reachesAll() {
				return replay.steps()
			}
		}
	}
	return kubectl("no further window would be enough. Shorten minAge and the soaks", "edit", append([]string{"rolloutpolicy", r.name}, r.object.Spec.PatchedBy...))
}

// replay is one attempt to fit the stages into a channelRace.
type replay struct {
	*channelRace
	lead           time.Duration
	hurriesStaging bool
	// calendars include the added windows.
	calendars map[string]*fleetv1.MaintenanceCalendar
}

// timetable stands for the clusters that have the same calendars and time zone.
type timetable struct {
	calendars []string
	zone      string
}

func (r *replay) reachesAll() bool {
	for _, name := range r.object.Spec.PatchedBy {
		p := r.Policy(r.namespace, name)
		selected := model.ByName(r.Series(p).Selected())
		own := slices.DeleteFunc(slices.Clone(r.waiting), func(wc *fleetv1.WorkloadCluster) bool { return selected[wc.Name] == nil })
		if len(own) == 0 {
			continue
		}
		ready := policy.Later(r.published.Add(minAgeOf(r.State, r.object)), r.passedBefore(p))
		for _, t := range r.timetables(own, p, r.object) {
			if r.finish(t, ready).After(r.replaced) {
				r.addWindow(t, ready)
			}
			if r.finish(t, ready).After(r.replaced) {
				return false
			}
		}
	}
	return true
}

// passedBefore returns when the revision has passed the stages before a patch policy and is approved, or zero if there are none.
func (r *replay) passedBefore(p *fleetv1.RolloutPolicy) time.Time {
	s := r.subject
	s.policyName = p.Name
	stages := s.stages()
	if len(stages) <= 1 {
		return time.Time{}
	}
	passed := r.published
	for _, stage := range stages[:len(stages)-1] {
		ready := passed.Add(minAgeOf(r.State, stage))
		for _, t := range r.timetables(r.Series(stage).Selected(), stage) {
			if r.hurriesStaging {
				r.addWindow(t, ready)
			}
			passed = policy.Later(passed, r.finish(t, ready).Add(SoaksOf(stage)))
		}
	}
	return passed.Add(r.lead)
}

func minAgeOf(s *hubstate.State, p *fleetv1.RolloutPolicy) time.Duration {
	return p.Spec.MinAge(s.Catalog(p.Namespace, p.Spec.Target.Catalog()))
}

// SoaksOf returns the sum of the soaks of a policy.
func SoaksOf(p *fleetv1.RolloutPolicy) (sum time.Duration) {
	sum = p.Spec.CanarySoak(nil)
	for _, w := range p.Spec.Waves {
		sum += ptr.Deref(w.SoakDuration, metav1.Duration{}).Duration
	}
	return sum
}

// timetables returns the distinct ones of some clusters, to which the calendars of some policies apply.
func (r *replay) timetables(clusters []*fleetv1.WorkloadCluster, policies ...*fleetv1.RolloutPolicy) (all []timetable) {
	var named []string
	for _, p := range policies {
		named = append(named, model.CommonCalendars(p, r.In(r.namespace).Calendars)...)
	}
	distinct := map[string]timetable{}
	for i, selecting := range model.SelectingCalendars(r.In(r.namespace).Calendars, clusters) {
		t := timetable{calendars: union(selecting, named...)}
		for _, cu := range r.UpgradesOf(r.namespace, clusters[i].Path()) {
			t.zone = cu.Spec.TimeZone
		}
		distinct[fmt.Sprint(t)] = t
	}
	for _, key := range slices.Sorted(maps.Keys(distinct)) {
		all = append(all, distinct[key])
	}
	return all
}

// hoursOf returns nil for a calendar that is missing or invalid, which has an item of its own.
func hoursOf(c *fleetv1.MaintenanceCalendar, zone string) *window.Calendar {
	if c == nil {
		return nil
	}
	hours, _, _ := window.Compile(model.WindowSpec(&c.Spec, zone))
	return hours
}

func (t timetable) hours(calendars map[string]*fleetv1.MaintenanceCalendar) window.Set {
	var all []*window.Calendar
	for _, name := range t.calendars {
		if hours := hoursOf(calendars[name], t.zone); hours != nil {
			all = append(all, hours)
		}
	}
	return window.NewSet(all...)
}

// finish returns when clusters are upgraded that may start at a time.
func (r *replay) finish(t timetable, ready time.Time) time.Time {
	hours := t.hours(r.calendars)
	start, span, opens := hours.Fits(ready, min(time.Hour, hours.Longest(ready)))
	if !opens {
		return ready.Add(window.Horizon)
	}
	return policy.Earlier(span.End, start.Add(stageTime))
}

// addWindow repeats the usual window of a timetable on the first day after a time that no exclusion closes.
func (r *replay) addWindow(t timetable, ready time.Time) {
	usual, opens := t.hours(r.calendars).Next(ready)
	if !opens || usual.End.IsZero() {
		return
	}
	length := min(usual.End.Sub(usual.Start), oneDay)
	for start := usual.Start.Add(-usual.Start.Sub(ready).Truncate(oneDay)); start.Before(usual.Start); start = start.Add(oneDay) {
		extended := maps.Clone(r.calendars)
		for _, name := range t.calendars { // All of them must be open.
			hours := hoursOf(extended[name], t.zone)
			if hours == nil || window.NewSet(hours).OpenTime(start, start.Add(length)) == length {
				continue
			}
			local := start.In(hours.Location())
			schedule := fleetv1.Schedule(fmt.Sprintf("%d %d * * %d", local.Minute(), local.Hour(), local.Weekday()))
			extended[name] = extended[name].DeepCopy()
			extended[name].Spec.Windows = append(extended[name].Spec.Windows, fleetv1.CalendarWindow{Schedule: &schedule, Duration: &metav1.Duration{Duration: length}})
		}
		if t.hours(extended).Open(start) {
			r.calendars = extended
			return
		}
	}
}

// steps returns a command for each added window.
func (r *replay) steps() (steps []Step) {
	stored := model.ByName(r.In(r.namespace).Calendars)
	when := "until the minor upgrade has finished, add a window on %ss at %02d:%02d to calendar %s. Patches use it too"
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		for _, w := range r.calendars[name].Spec.Windows[len(stored[name].Spec.Windows):] {
			var minute, hour, weekday int
			_, _ = fmt.Sscanf(string(*w.Schedule), "%d %d * * %d", &minute, &hour, &weekday)
			patch := fmt.Sprintf(`[{"op":"add","path":"/spec/windows/-","value":{"schedule":%q,"duration":%q}}]`, *w.Schedule, text.Setting(w.Duration.Duration))
			introduction := fmt.Sprintf(when, time.Weekday(weekday), hour, minute, name)
			steps = append(steps, kubectl(introduction, "patch", []string{"maintenancecalendar", name}, "--type=json", "-p", patch)...)
			when = "And one on %ss at %02d:%02d to calendar %s"
		}
	}
	return steps
}
