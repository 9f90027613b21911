// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// This file has the events for a user who requests upgrades with annotations, and has no hub that reports on them. Some describe a
// state that no annotation records, such as a request in a paused cluster, so a Log keeps them from being repeated.

// Reasons of the events.
const (
	ReasonWaiting       = "InPlaceUpgradeWaiting"
	ReasonSkipped       = "InPlaceUpgradeSkipped"
	ReasonMachineBehind = "InPlaceUpgradeMachineBehind"
)

// PausedNotice is the cause of a wait that no write may report.
const PausedNotice = "the cluster or this object is paused"

// WaitingNotice returns the event for a request that continues by itself once its cause is gone.
func WaitingNotice(cause string) Event {
	return Normal(ReasonWaiting, "In-place upgrade is waiting: "+cause)
}

// RepairNotice is Waiting for an unhealthy or missing machine, which may not recover by itself.
func RepairNotice(cause string) Event {
	return Warning(ReasonWaiting, "In-place upgrade is waiting: "+cause+". If that lasts, repair or replace the machine")
}

// DoneNotice returns the event that ends each request of a node group, and one that has refreshed nothing. Scripts wait for it.
func DoneNotice() Event { return Normal(protocol.EventDone, "In-place upgrade is done") }

// FailedNotice returns the event for a request that is refused, or whose attempt has failed.
func FailedNotice(cause string) Event {
	return Warning(protocol.EventFailed, "In-place upgrade failed: "+cause)
}

// RetryNotice reports whether the last attempt at a target has failed, and no other was sent since. Its request has the status failed.
func RetryNotice(a protocol.Attempt, target string) bool {
	return a.Target == target && !a.FailedAt.IsZero() && !a.FailedAt.Before(a.SentAt)
}

// SkippedNotice returns the event for a request whose machines already have its target. group names their node group, if they have one.
func SkippedNotice(target, group string) Event {
	note := "Nothing was refreshed, because " + target + " is already installed"
	switch parsed, _ := protocol.ParseTarget(target); {
	case parsed.Option == protocol.LocalPath:
		note += ". To install another file, give it a new name"
	case parsed.Option == protocol.Channel && group == "":
		note += ". To get a newer patch of the channel, request its revision"
	case parsed.Option == protocol.Channel:
		note += fmt.Sprintf(`. To get a newer patch of the channel, add "expectedVersion":"<that patch>" to the annotation %s of %s, `+
			"and repeat the request. Or request its revision", protocol.PlanKey, group)
	}
	return Normal(ReasonSkipped, note)
}

// repeatGap separates the requests of a tool that keeps applying an annotation from a new one by a user. Events expire after as long.
const repeatGap = time.Hour

// NoticeLog remembers the events that were recorded. It is kept only in memory, so a restart of the engine repeats an event once. The zero
// value is ready for use, also by several goroutines.
type NoticeLog struct {
	mu sync.Mutex
	// current has the events about the present state of each object.
	current map[object][]Event
	// skipped has when each request that changed nothing was last made.
	skipped map[request]time.Time
}

type object struct {
	kind string
	name types.NamespacedName
}

type request struct {
	object types.UID
	target string
}

// Unreported stores the events that describe an object now, and returns those that did not the last time. Without any, it forgets the object.
func (l *NoticeLog) Unreported(kind string, name types.NamespacedName, events ...Event) []Event {
	l.mu.Lock()
	defer l.mu.Unlock()
	key := object{kind, name}
	reported := l.current[key]
	if len(events) == 0 {
		delete(l.current, key)
		return nil
	}
	if l.current == nil {
		l.current = map[object][]Event{}
	}
	l.current[key] = events
	return slices.DeleteFunc(slices.Clone(events), func(e Event) bool { return slices.Contains(reported, e) })
}

// WithoutRepeatedSkip returns the events of a request without Skipped, if the same request was skipped within the last hour.
func (l *NoticeLog) WithoutRepeatedSkip(o capi.Meta, target string, now time.Time, events []Event) []Event {
	isSkip := func(e Event) bool { return e.Reason == ReasonSkipped }
	if !slices.ContainsFunc(events, isSkip) {
		return events
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.skipped == nil {
		l.skipped = map[request]time.Time{}
	}
	maps.DeleteFunc(l.skipped, func(_ request, at time.Time) bool { return now.Sub(at) > repeatGap })
	_, repeated := l.skipped[request{o.UID, target}]
	l.skipped[request{o.UID, target}] = now
	if repeated {
		return slices.DeleteFunc(slices.Clone(events), isSkip)
	}
	return events
}
