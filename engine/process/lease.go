// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/utils/clock"

	"github.com/windlass-dev/windlass/policy/text"
)

// This file reports whether this process is still the leader. A process that was suspended or disconnected may have lost its Lease
// without noticing, so this is checked before each write to a management cluster.

// ErrNotRenewed means that another process may be the leader, since the lease was not renewed in time.
var ErrNotRenewed = errors.New("the leader lease has not been renewed in time")

// LeaseLock is the lock of a leader election. It remembers when this process last renewed it.
type LeaseLock struct {
	resourcelock.Interface

	clock    clock.PassiveClock
	deadline time.Duration
	// renewed is the start time of the last successful renewal, as an offset from start, or the constant never.
	renewed atomic.Int64
	start   time.Time
}

const never = -1

// NewLeaseLock wraps a lock. deadline is the renew deadline of the leader election.
func NewLeaseLock(lock resourcelock.Interface, deadline time.Duration, c clock.PassiveClock) *LeaseLock {
	l := &LeaseLock{Interface: lock, clock: c, deadline: deadline, start: c.Now()}
	l.renewed.Store(never)
	return l
}

// Create creates the Lease. On success it records the time at which the call started.
func (l *LeaseLock) Create(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.recordRenewal(func() error { return l.Interface.Create(ctx, r) })
}

// Update renews the Lease. On success it records the time at which the call started.
func (l *LeaseLock) Update(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.recordRenewal(func() error { return l.Interface.Update(ctx, r) })
}

func (l *LeaseLock) recordRenewal(write func() error) error {
	started := l.clock.Since(l.start)
	err := write()
	if err == nil {
		l.renewed.Store(int64(started))
	}
	return err
}

// MayWrite returns ErrNotRenewed if the last renewal is older than the renew deadline. Changes to the wall clock do not affect it.
func (l *LeaseLock) MayWrite() error {
	renewed := time.Duration(l.renewed.Load())
	age := l.clock.Since(l.start) - renewed
	if renewed == never || age > l.deadline {
		return fmt.Errorf("%w: not for %s, the limit is %s", ErrNotRenewed, text.Duration(age.Truncate(time.Millisecond)), text.Duration(l.deadline))
	}
	return nil
}
