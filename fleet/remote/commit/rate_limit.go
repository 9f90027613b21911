// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"errors"
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/fleet/remote/git"
)

const (
	// maxGuessedWait ends the doubling of a wait that the server did not name.
	maxGuessedWait = 16 * time.Minute
	// limitRecovery is how long after a wait a new rate limit still counts as the same one.
	limitRecovery = 10 * time.Minute
)

// rateLimit is the last wait for a server. GitHub may ban a client that keeps sending requests during one.
type rateLimit struct {
	err   error
	wait  time.Duration
	until time.Time
}

func (r *repository) isLimited() bool { return r.queue.Clock.Now().Before(r.limit.until) }

// noteLimit suspends all requests for as long as an error asks for, and returns it with the end of that wait. It returns any other
// error as it is.
func (r *repository) noteLimit(err error) error {
	answer, is := errors.AsType[*git.UnavailableError](err)
	if !is || answer.RetryAfter == 0 || r.isLimited() {
		return err
	}
	now, wait := r.queue.Clock.Now(), answer.RetryAfter
	if answer.Guessed && now.Before(r.limit.until.Add(limitRecovery)) {
		wait = max(wait, min(2*r.limit.wait, maxGuessedWait))
	}
	until := now.Add(wait)
	r.limit = rateLimit{err: fmt.Errorf("waiting until %s: %w", until.UTC().Format(time.RFC3339), err), wait: wait, until: until}
	r.fetched = r.failed(r.limit.err) // Queued jobs must not push or search with the copy.
	return r.limit.err
}
