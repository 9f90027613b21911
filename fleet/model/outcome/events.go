// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Types of Kubernetes events.
const (
	eventNormal  = "Normal"
	eventWarning = "Warning"
)

// Event is a Kubernetes event for an occurrence that needs prompt attention, or that no status retains.
type Event struct {
	// Type is Normal or Warning.
	Type string
	// What is the reason of the event, and Action is the operation that the hub was performing.
	What, Action string
	Message      string
	// Subject precedes Message in the event, such as "action required". A chat has that in its headline or title. It may be empty.
	Subject string
}

// String returns the note of the event.
func (e Event) String() string {
	if e.Subject == "" {
		return e.Message
	}
	return e.Subject + ": " + e.Message
}

// ActionRequired is the Subject of the events for a halt and for a stall.
const ActionRequired = "action required"

// WindowMissed reports a maintenance window in which no cluster started.
func WindowMissed(m policy.Missed) Event {
	return Event{Type: eventWarning, What: "WindowMissed", Action: m.Reason, Message: fleetv1.Bound(m.Message)}
}

// AnyTime reports that the last calendar was removed from a policy while clusters were still waiting to start.
func AnyTime(pending int) Event {
	return Event{
		Type: eventWarning, What: "AnyTime", Action: "Deciding",
		Message: fmt.Sprintf("the policy no longer references a calendar: %s may start at any time, unless a calendar's clusterSelector "+
			"applies", text.Count(pending, "pending cluster")),
	}
}

// Changes returns the events for a status change: a wave starts soon, or the rollout awaits approval, cannot be stopped, has recovered, has halted or has
// ended. Each is emitted once, because it is derived from two consecutive stored statuses.
func Changes(before, after fleetv1.RolloutStatus, now time.Time) []Event {
	all := append(failedStops(&before, &after), recoveries(&before, &after)...)
	emit := func(kind, what, format string, args ...any) {
		all = append(all, Event{Type: kind, What: what, Action: "Deciding", Message: fleetv1.Bound(fmt.Sprintf(format, args...))})
	}
	why := ""
	if after.Waiting != nil {
		why = after.Waiting.Message
	}
	moved := before.Phase != after.Phase || before.Wave != after.Wave
	switch {
	case after.EndedAt != nil && before.EndedAt == nil:
		kind := eventWarning
		if slices.Contains([]fleetv1.RolloutPhase{fleetv1.RolloutSucceeded, fleetv1.RolloutSuperseded}, after.Phase) {
			kind = eventNormal
		}
		skipped := ""
		if after.Skipped > 0 {
			skipped = fmt.Sprintf(", %d skipped", after.Skipped)
		}
		emit(kind, "Ended", "%s: %d of %d clusters are at the target, %d failed%s", after.Phase, after.Done, after.Total, after.Failed, skipped)
	case isHalted(&after) && !isHalted(&before):
		all = append(all, Event{Type: eventWarning, What: "Halted", Action: "Deciding", Subject: ActionRequired, Message: why})
	case after.Phase == fleetv1.RolloutAwaitingApproval && moved:
		emit(eventNormal, "ApprovalWanted", "%s", why)
	}
	for i := range after.Waves {
		w := &after.Waves[i]
		if at := w.AnnouncedStart; at != nil && (i >= len(before.Waves) || before.Waves[i].AnnouncedStart == nil) {
			emit(eventNormal, "WaveBeginsSoon", "wave %s starts in %s, at %s", w.Name,
				duration.HumanDuration(at.Sub(now).Round(time.Minute)), at.UTC().Format(time.RFC3339))
		}
	}
	return all
}

// HasEvent reports whether a rollout has had an event for a reason that requires action: one of Changes, or that of a check.
func HasEvent(s *fleetv1.RolloutStatus, reason string) bool {
	switch {
	case s.EndedAt != nil:
		return false
	case policy.ReasonIs(reason, policy.CausedByCheck):
		return true
	case reason == policy.ReasonAwaitingApproval:
		return s.Phase == fleetv1.RolloutAwaitingApproval
	case s.Waiting == nil, s.Waiting.Reason != reason:
		return false
	}
	return isHalted(s) || reason == policy.ReasonStopFailed
}

// isHalted is false while the hub expects to end a halt by itself, or a cluster is retried for that.
func isHalted(s *fleetv1.RolloutStatus) bool {
	w := ptr.Deref(s.Waiting, fleetv1.Waiting{})
	return s.Phase == fleetv1.RolloutHalted && w.Until == nil && s.Until != fleetv1.UntilEvent
}

// recoveries returns the events for each new action that the hub has taken by itself.
func recoveries(before, after *fleetv1.RolloutStatus) (all []Event) {
	for _, a := range after.Recoveries() {
		if slices.ContainsFunc(before.Actions, func(known fleetv1.RecordedAction) bool { return known.Name == a.Name }) {
			continue
		}
		message := fleetv1.Bound(a.Reason + "; " + a.Message)
		if model.FollowsRecovery(after, a) {
			all = append(all, Event{Type: eventNormal, What: "Recovered", Action: "Deciding", Message: message})
		} else {
			all = append(all, continued("Deciding", message))
		}
	}
	return all
}

// continued returns the event for a hub that continues by itself, although no cluster is known to have recovered.
func continued(action, message string) Event {
	return Event{Type: eventNormal, What: "Continued", Action: action, Message: message}
}
