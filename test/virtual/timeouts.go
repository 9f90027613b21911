// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// Write is a request by Windlass to a management cluster.
type Write struct {
	// Verb is creates, updates, patches or deletes. Patch is the body of a patch.
	Verb, Kind, Name, Patch string
}

// WriteTimeout makes one write return HTTP 504.
type WriteTimeout struct {
	// Matches selects the write; nil selects the next one.
	Matches func(Write) bool
	// Delay is how long after the response the API server carries the write out, if its preconditions still hold. A fork loses such a write.
	Delay time.Duration
	// Dropped means that the write is never applied.
	Dropped bool
}

// TimeOutWrite adds a timeout for a future write to a management cluster. Dry runs are not affected.
func (e *Env) TimeOutWrite(managementCluster string, t WriteTimeout) {
	mc := e.members[managementCluster]
	mc.timeouts = append(slices.Clip(mc.timeouts), t)
	e.members[managementCluster] = mc
}

// ClearWriteTimeouts removes the timeouts that no write has matched yet, and returns their number.
func (e *Env) ClearWriteTimeouts(managementCluster string) int {
	mc := e.members[managementCluster]
	n := len(mc.timeouts)
	mc.timeouts = nil
	e.members[managementCluster] = mc
	return n
}

func (e *Env) takeTimeout(server string, w Write) (WriteTimeout, bool) {
	mc := e.members[server]
	i := slices.IndexFunc(mc.timeouts, func(t WriteTimeout) bool { return t.Matches == nil || t.Matches(w) })
	if i < 0 {
		return WriteTimeout{}, false
	}
	t := mc.timeouts[i]
	mc.timeouts = slices.Delete(slices.Clone(mc.timeouts), i, i+1)
	e.members[server] = mc
	return t, true
}

// timeOut simulates a write that returns a timeout to its client.
func (e *Env) timeOut(t WriteTimeout, do func()) error {
	switch {
	case t.Dropped:
	case t.Delay > 0:
		e.After(t.Delay, do)
	default:
		do()
	}
	return apierrors.NewTimeoutError("request did not complete within requested timeout - context deadline exceeded", 0)
}
