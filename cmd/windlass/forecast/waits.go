// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
)

// Wait is a reason for which clusters did not start or continue on a given day.
type Wait struct {
	// Reason is documented in docs/status.md. Message comes from the wave or from one of its clusters.
	Reason  string `json:"reason"`
	Wave    string `json:"wave"`
	Message string `json:"message"`
	// Clusters counts the clusters that waited; 0 means the whole wave. More is true if the count is a lower bound, since a
	// decision lists only some.
	Clusters int  `json:"clusters,omitempty"`
	More     bool `json:"more,omitempty"`
}

// waitLog records why clusters wait during a simulation. It omits routine reasons, such as a closed calendar or a concurrency limit.
type waitLog struct {
	// policyCalendars are the calendars that the policy names. Others apply by their own selector.
	policyCalendars []string
	zone            *time.Location
	// waits holds the waits of each day, in order. lastMessage is the newest message of each key.
	waits       map[string][]*dayWait
	lastMessage map[waitKey]string
	// phases are the newest phases of the clusters. holdingSince is when a cluster in phase Holding entered it.
	phases       []policy.ClusterPhase
	holdingSince map[string]time.Time
	// deferredAt are the times at which each cluster was deferred.
	deferredAt map[string][]time.Time
	// lastDay and lastOpen are the day and the open calendars with which closedCalendars last ran.
	lastDay  string
	lastOpen map[string]bool
}

type waitKey struct{ reason, wave, detail string }

// dayWait collects the clusters that wait for one reason on one day.
type dayWait struct {
	waitKey
	message  string
	clusters map[string]bool
	// example means that the message is about one of the clusters.
	more, example bool
}

func newWaitLog(fleet policy.Fleet, calendars []string, zone *time.Location) *waitLog {
	return &waitLog{
		policyCalendars: calendars, zone: zone, waits: map[string][]*dayWait{}, lastMessage: map[waitKey]string{},
		phases: make([]policy.ClusterPhase, len(fleet.Clusters)), holdingSince: map[string]time.Time{}, deferredAt: map[string][]time.Time{},
	}
}

// routine reports whether a reason is expected in any rollout, and is therefore not recorded.
func routine(reason string) bool {
	return policy.ReasonIs(reason, policy.Routine) || reason == policy.ReasonOnHold
}

// watch records one step of the simulation.
func (l *waitLog) watch(m simulate.Step) {
	d := &m.Decision
	if d.Waiting != nil && !routine(d.Waiting.Reason) && d.Current != "" {
		l.add(m.At, waitKey{reason: d.Waiting.Reason, wave: d.Current}, d.Waiting.Message, "", false)
	}
	for _, h := range d.ClusterWaits {
		if h.Waiting.Reason == policy.ReasonWouldNotFinishBeforeFreeze {
			l.add(m.At, waitKey{reason: h.Waiting.Reason, wave: d.Current}, h.Path+": "+h.Waiting.Message, h.Path, d.MoreClusterWaits > 0)
		}
	}
	notePhase := func(i int) {
		if c := &m.After.Clusters[i]; l.phases[i] != c.Phase {
			l.phases[i] = c.Phase
			l.phaseChanged(m.At, c, m.After.Waves)
		}
	}
	for _, i := range m.Changed {
		notePhase(i)
	}
	for i := 0; !m.Incremental && i < len(m.After.Clusters); i++ {
		notePhase(i)
	}
	if d.Waiting == nil || routine(d.Waiting.Reason) {
		l.closedCalendars(m, d.Current)
	}
}

// shortHold is the longest hold that is not recorded: often the last machines finish just after the window closes.
const shortHold = time.Hour

// phaseChanged records that a cluster was deferred, holds or failed.
func (l *waitLog) phaseChanged(at time.Time, c *policy.Cluster, waves []policy.Wave) {
	wave := waves[c.Wave].Name
	if last := waves[len(waves)-1]; last.CatchUp && !waves[c.Wave].ClosedAt.IsZero() { // Its own wave has closed without it.
		wave = last.Name
	}
	if since, wasHolding := l.holdingSince[c.ID]; wasHolding {
		delete(l.holdingSince, c.ID)
		if at.Sub(since) < shortHold {
			l.remove(since, c.Path)
		}
	}
	switch c.Phase {
	case policy.Deferred:
		l.deferredAt[c.ID] = append(l.deferredAt[c.ID], at)
		l.add(at, waitKey{reason: c.Reason, wave: wave, detail: c.Member}, c.Message, c.Path, false)
	case policy.Holding:
		if c.Review == policy.ReviewOpen {
			l.add(at, waitKey{reason: c.Reason, wave: wave}, c.Message, c.Path, false)
			return
		}
		l.holdingSince[c.ID] = at
		l.add(at, waitKey{reason: c.Reason, wave: wave, detail: string(policy.Holding)}, "partially upgraded; no further machine starts "+
			"for now", c.Path, false)
	case policy.Failed:
		l.add(at, waitKey{reason: string(policy.Failed), wave: wave, detail: c.Path}, cmp.Or(c.LastError, c.Message), c.Path, false)
	case policy.Pending, policy.Progressing, policy.Verifying, policy.Succeeded, policy.Skipped, policy.Removed,
		policy.Ineligible:
	}
}

// closedCalendars records the clusters of the current wave for which only one of their calendars is closed.
func (l *waitLog) closedCalendars(m simulate.Step, wave string) {
	open := map[string]bool{}
	for key, c := range m.After.Calendars {
		open[key] = c.Hours != nil && c.Hours.Open(m.At)
	}
	day := dayOf(m.At, l.zone)
	if m.Incremental && day == l.lastDay && maps.Equal(open, l.lastOpen) {
		return
	}
	l.lastDay, l.lastOpen = day, open
	for i := range m.After.Clusters {
		c := &m.After.Clusters[i]
		started := c.Phase != policy.Pending && c.Phase != ""
		if len(c.Calendars) < 2 || started || m.After.Waves[c.Wave].Name != wave {
			continue
		}
		closed := slices.DeleteFunc(slices.Clone(c.Calendars), func(key string) bool { return open[key] })
		if len(closed) != 1 {
			continue
		}
		name := m.After.Calendars[closed[0]].Name
		if !slices.Contains(l.policyCalendars, name) {
			l.add(m.At, waitKey{reason: policy.ReasonWindowClosed, wave: wave, detail: name},
				fmt.Sprintf("calendar %s is closed for them, while the calendars of the policy are open", name), c.Path, false)
		}
	}
}

// add records a wait of a cluster. An empty path means the whole wave, whose wait is recorded only when its message
// changes.
func (l *waitLog) add(at time.Time, k waitKey, message, path string, more bool) {
	if path == "" {
		if l.lastMessage[k] == message {
			return
		}
		l.lastMessage[k] = message
	}
	day := dayOf(at, l.zone)
	i := slices.IndexFunc(l.waits[day], func(t *dayWait) bool { return t.waitKey == k })
	if i < 0 {
		i = len(l.waits[day])
		l.waits[day] = append(l.waits[day], &dayWait{waitKey: k, clusters: map[string]bool{}})
	}
	t := l.waits[day][i]
	t.message, t.more, t.example = message, t.more || more, path != "" && k.detail == ""
	if path != "" {
		t.clusters[path] = true
	}
}

// remove deletes the recorded hold of a cluster.
func (l *waitLog) remove(at time.Time, path string) {
	day := dayOf(at, l.zone)
	l.waits[day] = slices.DeleteFunc(l.waits[day], func(t *dayWait) bool {
		if t.detail != string(policy.Holding) {
			return false
		}
		delete(t.clusters, path)
		return len(t.clusters) == 0
	})
}

// ofDay returns the waits of one day.
func (l *waitLog) ofDay(day string) []Wait {
	list := make([]Wait, 0, len(l.waits[day]))
	for _, t := range l.waits[day] {
		w := Wait{Reason: t.reason, Wave: t.wave, Message: t.message, Clusters: len(t.clusters), More: t.more}
		if len(t.clusters) == 1 {
			path := slices.Collect(maps.Keys(t.clusters))[0]
			w.Message = path + ": " + text.WithoutSubject(w.Message, path)
		} else if t.example {
			w.Message = "for example " + w.Message
		}
		list = append(list, w)
	}
	return list
}
