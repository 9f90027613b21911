// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"sync"
	"time"

	"k8s.io/utils/clock"
)

// This file limits how often controllers write an object, and how soon they reconcile it again.

// WriteInterval is the shortest time between two writes of one object, so that many events at once cause one write
// (invariant "Bounded objects and writes").
const WriteInterval = time.Second

// WriteLimiter remembers for each key when it was last written. Clock is required.
type WriteLimiter[K comparable] struct {
	Clock clock.PassiveClock

	mu   sync.Mutex
	last map[K]time.Time
}

// Wait returns how long to wait until the next write, or 0 if it is allowed now.
func (l *WriteLimiter[K]) Wait(key K) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	last, found := l.last[key]
	if !found {
		return 0
	}
	wait := WriteInterval - l.Clock.Since(last)
	if wait <= 0 {
		delete(l.last, key)
	}
	return max(wait, 0)
}

// Wrote records a write.
func (l *WriteLimiter[K]) Wrote(key K) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.last == nil {
		l.last = map[K]time.Time{}
	}
	l.last[key] = l.Clock.Now()
}

// MaxRequeue is the longest time until an object is reconciled again. A longer timer could end late, since timers stop
// while a machine sleeps and do not notice when its clock is set.
const MaxRequeue = 5 * time.Minute

// RequeueAt returns the RequeueAfter for a reconcile that is due at a given time, capped at MaxRequeue. It returns 0
// for the zero time.
func RequeueAt(at, now time.Time) time.Duration {
	if at.IsZero() {
		return 0
	}
	return min(max(at.Sub(now), time.Millisecond), MaxRequeue)
}

// Soonest returns the shorter of two values of RequeueAfter, of which 0 means never.
func Soonest(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return a + b
	}
	return min(a, b)
}
