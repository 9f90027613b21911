// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"regexp"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy/text"
)

// message is one event on its way to the webhooks of a namespace.
type message struct {
	at time.Time
	// text is for programs, and starts with the reason of the event. plain says the same to people.
	text, plain string
	// hold is how long a chat may wait for further messages, to post them together.
	hold time.Duration
	// announcement has the text for each team. It is nil for any other message.
	announcement announcement
	// dashboard is the address of the dashboard, or empty, and page is the path of the message's subject in it.
	dashboard, page string
	// contacts are those of a required action. For other warnings, they are looked up by the paths in clusters.
	contacts []advice.Contact
	clusters []string
}

const (
	// actionHold is long enough for the events of one reconcile or poll.
	actionHold = 5 * time.Second
	// noticeHold is for news that a reader may want to react to, such as a wave that starts soon.
	noticeHold = time.Minute
	// resultHold is for news about the past. It covers the results of an announcement, which follow the end of its rollout.
	resultHold = 10 * time.Minute

	actionRequired = "Action required"
)

// headlines has the first words for the events that need prompt attention.
var headlines = map[string]string{
	"ActionRequired": actionRequired, "Halted": actionRequired, "Stalled": actionRequired, "MemberSilent": actionRequired,
	"ApprovalWanted": "Approval required", "MergeWanted": "Merge required",
	"CheckFailed": "A check has failed", "CheckUnknown": "A check has no result",
}

func holdOf(kind, reason string) time.Duration {
	switch {
	case headlines[reason] != "":
		return actionHold
	case kind == corev1.EventTypeWarning:
		return noticeHold
	}
	switch reason {
	case "Ended", "AnnouncementEnded", "Recovered", "Continued", "MemberBack", "FreezeEnded":
		return resultHold
	}
	return noticeHold
}

// object is what an event is about.
type object struct {
	// name is its name for programs, and title that for people. The title is empty if the note names the object.
	namespace, name, title string
	page                   string
}

// objectOf returns false for the kinds whose events no webhook gets.
func objectOf(regarding runtime.Object) (object, bool) {
	switch o := regarding.(type) {
	case *fleetv1.Rollout:
		return rolloutObject(o), true
	case *fleetv1.RolloutPolicy:
		path := o.Namespace + "/" + o.Name
		return object{o.Namespace, "policy " + o.Name, "Policy " + path, "/policy/" + path}, true
	case *fleetv1.ManagementCluster:
		return object{o.Namespace, "management cluster " + o.Name, "Management cluster " + o.Namespace + "/" + o.Name, "/fleet"}, true
	case *fleetv1.Freeze:
		return object{o.Namespace, "Freeze " + o.Name, "Freeze " + o.Namespace + "/" + o.Name, "/"}, true
	case *corev1.ObjectReference:
		return object{o.Namespace, o.Kind + " " + o.Name, "", "/actions"}, true
	}
	return object{}, false
}

func rolloutObject(ro *fleetv1.Rollout) object {
	path := ro.Namespace + "/" + ro.Name
	o := object{ro.Namespace, "rollout " + ro.Name, "Rollout " + path, "/rollout/" + path}
	if undo := ro.Spec.Rollback; undo != nil {
		repair := " (" + undo.Cluster + ", " + undo.Summary() + ")"
		o.name += repair
		o.title += repair
	} else if ro.Spec.Target.Version != "" {
		o.title = "Policy " + ro.Namespace + "/" + ro.Spec.Policy.Name + ", " + ro.Spec.Target.Version
	}
	return o
}

// newMessage words an event. args are those of its note.
func newMessage(regarding runtime.Object, about object, kind, reason, note string, now time.Time, args ...any) message {
	m := message{
		at: now, hold: holdOf(kind, reason), page: about.page,
		text: fmt.Sprintf("%s: %s in namespace %s: %s", reason, about.name, about.namespace, note),
	}
	if ro, is := regarding.(*fleetv1.Rollout); is {
		note = rolloutNote(ro, reason, note, args)
		if reason == "Halted" {
			for _, failed := range ro.Status.Failing {
				m.clusters = append(m.clusters, failed.Name)
			}
		}
	}
	m.plain = withPlainTimes(note, now)
	if about.title != "" {
		m.plain = about.title + ": " + m.plain
	}
	switch headline := headlines[reason]; {
	case headline == "":
	case about.title == "":
		m.plain = headline + ": " + m.plain
	default:
		m.plain = headline + ". " + m.plain
	}
	return m
}

// rolloutNote returns the note of an event without its subject, which the headline or the title has.
func rolloutNote(ro *fleetv1.Rollout, reason, note string, args []any) string {
	for _, arg := range args {
		switch a := arg.(type) {
		case outcome.Event:
			note = a.Message
		case problem:
			note = a.String()
		}
	}
	switch reason {
	case "Ended":
		return result(&ro.Status)
	case "Halted":
		return "halted: " + note
	}
	return note
}

// result describes how a rollout has ended.
func result(s *fleetv1.RolloutStatus) string {
	progress := fmt.Sprintf("%d of %d upgraded", s.Done, s.Total)
	ready := meta.FindStatusCondition(s.Conditions, fleetv1.ReadyCondition)
	switch {
	case s.Phase == fleetv1.RolloutCancelled:
		return "cancelled: " + progress
	case s.Phase == fleetv1.RolloutSuperseded:
		return "replaced by a newer rollout: " + progress
	case ready == nil:
		return "finished: " + progress
	}
	return "finished: " + ready.Message
}

// windowDay matches the day in the description of a window, as the annotation windlass.dev/next-upgrade has it.
var windowDay = regexp.MustCompile(`\b[A-Z][a-z]{2} \d{4}-\d\d-\d\d\b`)

// withPlainTimes formats the times in a note for people.
func withPlainTimes(note string, now time.Time) string {
	note = windowDay.ReplaceAllStringFunc(note, func(match string) string {
		day, err := time.Parse("Mon 2006-01-02", match)
		if err != nil {
			return match
		}
		return text.Date(day)
	})
	return text.WithTimes(note, now.UTC())
}
