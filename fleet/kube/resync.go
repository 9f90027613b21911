// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"time"

	"k8s.io/utils/clock"
)

// This file combines the deadline of a reconcile with the period at which it is repeated anyway. A reconcile.Result has one duration
// for both. The clock of test/virtual needs them apart, since it skips the repetitions that would find nothing new.

// scheduler is a clock that repeats the running reconcile itself. No clock of a real hub is one.
type scheduler interface {
	Resync(period time.Duration)
}

// ResyncEvery returns the RequeueAfter for a reconcile that is repeated at a period, and is due after wait unless that is 0.
func ResyncEvery(c clock.PassiveClock, period, wait time.Duration) time.Duration {
	if s, is := c.(scheduler); is {
		s.Resync(period)
		return wait
	}
	return Soonest(period, wait)
}

// ResyncUntil returns the RequeueAfter for a reconcile that is repeated at MaxRequeue until it is due. It returns 0 for the zero time.
func ResyncUntil(c clock.PassiveClock, due, now time.Time) time.Duration {
	if due.IsZero() {
		return 0
	}
	return ResyncEvery(c, MaxRequeue, max(due.Sub(now), time.Millisecond))
}
