// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"context"
	"errors"
	"net/url"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// connection is the state of the connection to the hub. It is up while lists and watches of all kinds work.
type connection struct {
	mu     sync.Mutex
	broken map[client.Object]bool
	// states contains the newest change between up and broken.
	states chan WatchState
}

// WatchState is the error of a broken connection, or nil.
type WatchState struct{ Broken error }

// result records whether a list or watch of a kind worked. An expired watch is not an error, since a new list follows,
// and neither is the end of the program.
func (c *connection) result(ctx context.Context, kind client.Object, err error) {
	if ctx.Err() != nil || apierrors.IsResourceExpired(err) || apierrors.IsGone(err) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	before := len(c.broken)
	if err != nil {
		c.broken[kind] = true
	} else {
		delete(c.broken, kind)
	}
	if (before == 0) == (len(c.broken) == 0) {
		return
	}
	select {
	case <-c.states:
	default:
	}
	c.states <- WatchState{Broken: err}
}

// change is the state of the connection as a line of output.
func (s WatchState) change(now time.Time) Change {
	if s.Broken == nil {
		return Change{Time: now, Subject: "hub", Phase: "Reachable", Why: "the hub is reachable again"}
	}
	why := s.Broken
	if request, is := errors.AsType[*url.Error](why); is {
		// The long URL adds nothing to the cause.
		why = request.Err
	}
	return Change{Time: now, Subject: "hub", Phase: "Unreachable", Why: "retrying: " + why.Error()}
}
