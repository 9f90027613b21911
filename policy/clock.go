// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"time"
)

// decisionTime holds the time of a decision and tracks when the decision must be recomputed.
type decisionTime struct {
	now time.Time
	// recheck is the earliest known time at which the decision may change without an event, or zero.
	recheck time.Time
	// poll is the earliest time at which a rule that an Incremental evaluates in each step may change its result, or zero.
	poll time.Time
}

func (m *decisionTime) pollNextMinute() {
	m.poll = Earlier(m.poll, m.now.Truncate(time.Minute).Add(time.Minute))
}

// recheckAt records times at which the decision may change without an event. It ignores times that are not in the future.
func (m *decisionTime) recheckAt(instants ...time.Time) {
	m.recheck = Earlier(m.recheck, NextAfter(m.now, instants...))
}

// Clock is a stopwatch that can be stored in a status.
type Clock struct {
	// Elapsed is the time accumulated before Since.
	Elapsed time.Duration
	// Since is when the clock was last started. It is zero while the clock is stopped.
	Since time.Time
}

// At returns the time accumulated until now.
func (c Clock) At(now time.Time) time.Duration {
	if c.Since.IsZero() {
		return c.Elapsed
	}
	return c.Elapsed + max(0, now.Sub(c.Since))
}

// Run returns the clock started or stopped at the given time. A clock that is already in that state is unchanged.
func (c Clock) Run(runs bool, at time.Time) Clock {
	switch {
	case runs && c.Since.IsZero():
		c.Since = at
	case !runs && !c.Since.IsZero():
		c = Clock{Elapsed: c.At(at)}
	}
	return c
}

// Earlier returns the earlier of two times, treating the zero time as never.
func Earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// Later returns the later of two times.
func Later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// formatTime formats a time for messages.
func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }
