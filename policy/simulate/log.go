// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// loggedState is the most recently logged state, which is kept so that only changes are logged.
type loggedState struct {
	phase, waves, waits string
	missed              window.Span
	clusterWaits        map[string]string
}

// logsAll reports whether the log has more than events.
func (r *rollout) logsAll() bool { return !r.in.Quiet && (!r.in.Brief || r.in.FullLog) }

// addEntry adds an entry. The cluster may be empty.
func (r *rollout) addEntry(kind EntryKind, cluster, format string, args ...any) {
	if r.in.Quiet || !r.logsAll() && kind != EventEntry {
		return
	}
	r.log = append(r.log, Entry{At: r.now, Kind: kind, Cluster: cluster, Text: fmt.Sprintf(format, args...)})
}

// verb starts an entry about a cluster.
type verb struct{ singular, plural string }

var (
	toBe       = verb{"is", "are"}
	toContinue = verb{"continues", "continue"}
	toRelease  = verb{"releases", "release"}
	toStart    = verb{"starts", "start"}
	toStop     = verb{"stops", "stop"}
	toWait     = verb{"waits", "wait"}
)

// logAction adds an entry about a cluster whose verb has a plural. The format continues the sentence.
func (r *rollout) logAction(kind EntryKind, cluster string, v verb, format string, args ...any) {
	if !r.logsAll() {
		return
	}
	rest := fmt.Sprintf(format, args...)
	r.log = append(r.log, Entry{At: r.now, Kind: kind, Cluster: cluster, Text: v.singular + rest, Plural: v.plural + rest})
}

// formatTime formats a time for the log.
func (r *rollout) formatTime(t time.Time) string {
	if t.IsZero() || r.in.FormatTime == nil {
		return shortTime(t)
	}
	return r.in.FormatTime(t)
}

func shortTime(t time.Time) string {
	if t.IsZero() {
		return "further notice"
	}
	return t.UTC().Format("Mon 02 Jan 15:04")
}

// name returns the last part of the path.
func (rc *rolloutCluster) name() string { return rc.path[strings.LastIndex(rc.path, "/")+1:] }

// logIntent logs a new intent of a cluster.
func (r *rollout) logIntent(c policy.Cluster, change policy.IntentChange) {
	until := ""
	if !change.NotAfter.IsZero() {
		until = ", machines may start until " + r.formatTime(change.NotAfter)
	}
	started := r.byID[c.ID].done > 0 || c.Phase == policy.Holding || c.Phase == policy.Progressing
	switch {
	case change.Intent == policy.Run && c.Intent == policy.Run:
		r.addEntry(StartEntry, c.Path, "may start machines until %s", r.formatTime(change.NotAfter))
	case change.Intent == policy.Run && started:
		r.logAction(StartEntry, c.Path, toContinue, "%s", until)
	case change.Intent == policy.Run:
		r.logAction(StartEntry, c.Path, toStart, "%s", until)
	case change.Intent == policy.Hold:
		r.logAction(StartEntry, c.Path, toBe, " stopped: no further machine starts")
	case change.Intent == policy.Wait:
		r.logAction(StartEntry, c.Path, toRelease, " its slot")
	case change.Intent == policy.Withdraw:
		r.logAction(StartEntry, c.Path, toBe, " withdrawn")
	}
}

// logPhase logs a new phase of a cluster.
func (rc *rolloutCluster) logPhase(c policy.Cluster) {
	if !rc.logsAll() {
		return
	}
	progress := fmt.Sprintf("%d of %d machines", rc.done, rc.total)
	switch c.Phase {
	case policy.Succeeded:
		rc.logAction(ClusterEntry, rc.path, toBe, " done: %s", progress)
	case policy.Failed:
		rc.addEntry(ClusterEntry, rc.path, "failed after %s: %s", progress, c.LastError)
	case policy.Holding:
		rc.logAction(ClusterEntry, rc.path, toStop, " after %s: %s", progress, cause(c.Reason, c.Message))
	case policy.Deferred:
		rc.logAction(ClusterEntry, rc.path, toBe, " deferred: %s", cause(c.Reason, c.Message))
	case policy.Skipped:
		rc.logAction(ClusterEntry, rc.path, toBe, " withdrawn after %s", progress)
	case policy.Removed:
		rc.addEntry(ClusterEntry, rc.path, "no longer exists")
	case policy.Ineligible:
		rc.logAction(ClusterEntry, rc.path, toBe, " ineligible: %s", c.Message)
	case policy.Pending:
		rc.logPending(c)
	case policy.Progressing, policy.Verifying:
	}
}

func (rc *rolloutCluster) logPending(c policy.Cluster) {
	switch {
	case c.Reason != policy.ReasonWaiting:
		rc.addEntry(ClusterEntry, rc.path, "cannot start: %s", cause(c.Reason, c.Message))
	case rc.status.Reason != "" && rc.status.Reason != policy.ReasonWaiting:
		rc.addEntry(ClusterEntry, rc.path, "may start again")
	}
}

func (rc *rolloutCluster) logMachines() {
	if !rc.in.LogMachines {
		return
	}
	first, last := rc.done+1, rc.done+rc.running.Count
	if first == last {
		rc.logAction(MachineEntry, rc.path, toStart, " machine %d of %d", first, rc.total)
		return
	}
	rc.logAction(MachineEntry, rc.path, toStart, " machines %d to %d of %d", first, last, rc.total)
}

// logChanges logs changes to the phase, the waves and the reason for waiting.
func (r *rollout) logChanges() {
	switch {
	case !r.ended():
		r.endedAt = time.Time{}
	case r.endedAt.IsZero():
		r.endedAt = r.now
	}
	if r.decisions == 0 || !r.logsAll() {
		return
	}
	d := r.lastDecision
	logIfChanged(&r.logged.phase, string(d.Phase)+" "+d.Reason, func(string) {
		r.addEntry(RolloutEntry, "", "%s: %s", text.Words(string(d.Phase)), cause(d.Reason, d.Message))
	})
	logIfChanged(&r.logged.waves, waveCounts(r.fleet, r.lastDecision), func(counts string) { r.addEntry(RolloutEntry, "", "%s", counts) })
	if m := r.missed; m != nil && m.Span != r.logged.missed {
		r.logged.missed = m.Span
		r.addEntry(WaitEntry, "", "missed: %s", m.Message)
	}
	r.missed = nil
	waits := ""
	if d.Waiting != nil && d.Waiting.Message != d.Message {
		waits = r.formatWaiting(*d.Waiting)
	}
	logIfChanged(&r.logged.waits, waits, func(text string) {
		if text != "" {
			r.addEntry(WaitEntry, "", "the rest waits: %s", text)
		}
	})
	r.logClusterWaits()
}

// logClusterWaits logs new waits of single clusters, unless the log already gave the same reason.
func (r *rollout) logClusterWaits() {
	clusterWaits := make(map[string]string, len(r.lastDecision.ClusterWaits))
	for _, wait := range r.lastDecision.ClusterWaits {
		text := r.formatWaiting(wait.Waiting)
		clusterWaits[wait.ID] = text
		named := wait.Waiting
		named.Message = wait.Path + ": " + named.Message
		alreadyLogged := r.byID[wait.ID].status.Message == wait.Waiting.Message
		if r.logged.clusterWaits[wait.ID] != text && r.logged.waits != text &&
			r.logged.waits != r.formatWaiting(named) && !alreadyLogged {
			r.logAction(WaitEntry, wait.Path, toWait, ": %s", text)
		}
	}
	r.logged.clusterWaits = clusterWaits
}

// cause prefers the message, which usually repeats the phrase of its reason.
func cause(reason, message string) string { return cmp.Or(message, policy.Phrase(reason)) }

func logIfChanged(before *string, now string, log func(string)) {
	if *before != now {
		*before = now
		log(now)
	}
}

// formatWaiting returns the cause of a wait, and how that ends.
func (r *rollout) formatWaiting(w policy.Waiting) string {
	text := cause(w.Reason, w.Message)
	switch {
	case !w.Until.IsZero():
		text += " (until " + r.formatTime(w.Until) + ")"
	case w.RequiresAction:
		text += " (action required)"
	}
	return text
}

// waveCounts describes the progress of each wave.
func waveCounts(f policy.Fleet, d policy.Decision) string {
	parts := make([]string, 0, len(d.Waves))
	for i, w := range d.Waves {
		if f.Waves[i].CatchUp && w.Planned+w.Succeeded+w.Active+w.Pending+w.Failed+w.Deferred == 0 {
			continue
		}
		part := fmt.Sprintf("%s %s %d/%d", w.Name, text.Words(string(w.Phase)), w.Succeeded, w.Planned)
		var others []string
		for _, count := range []struct {
			n    int
			name string
		}{{w.Active, "in progress"}, {w.Failed, "failed"}, {w.Deferred, "deferred"}, {w.Skipped, "skipped"}} {
			if count.n > 0 {
				others = append(others, fmt.Sprintf("%d %s", count.n, count.name))
			}
		}
		if len(others) > 0 {
			part += " (" + strings.Join(others, ", ") + ")"
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, " · ")
}
