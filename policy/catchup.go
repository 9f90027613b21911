// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// eu-2 is unhealthy when its wave runs, and is deferred. If the wave waited for it, one cluster would keep a patch from all later waves.
// If the rollout forgot it, it would stay unpatched. The wave therefore closes without it, and the cluster moves to the catch-up wave,
// which the hub appends to the plan. This file moves such clusters, and decides when that wave ends: once all have finished, or once
// Fleet.CatchUpFor has passed and none is in progress.

// belongsToCatchUp reports whether the cluster's wave closed before the cluster finished. It then belongs to the catch-up wave
// permanently.
func (c *Cluster) belongsToCatchUp(closed time.Time) bool {
	return !closed.IsZero() && (!c.final() || c.EndedAt.After(closed))
}

// moveToCatchUp moves the unfinished clusters of the current wave, which must be complete, to the catch-up wave.
func (s *rolloutSnapshot) moveToCatchUp() {
	w := &s.waves[s.current]
	if s.catchUp < 0 || w.isCatchUp || w.final() == w.clusters {
		return
	}
	// The wave is counted again, so that each cluster is in the counts of exactly one wave.
	w.counts = counts{}
	for i, c := range w.all() {
		if !c.final() {
			s.assignment.wave[i] = s.catchUp
			w.moved++
		}
		s.addTo(&s.waves[s.assignment.wave[i]].counts, c)
	}
}

// caughtUp reports whether the catch-up wave has no unfinished cluster, or has expired with no cluster in progress.
// The retries of a halted rollout do not expire.
func (s *rolloutSnapshot) caughtUp() bool {
	w := &s.waves[s.catchUp]
	if s.soaking() != nil || s.incomplete != nil || s.StoppedReason == ReasonRetrying && s.retrying() != nil {
		return false
	}
	if w.settled == w.clusters && w.deferred == 0 && s.awaitedRetry() == nil {
		return true
	}
	return s.catchUpOver() != nil && s.slots.taken == 0 && s.findCluster((*Cluster).mergedLate) == nil
}

// RetryPatience is how long a cluster that has timed out may take to become healthy, and so to get its automatic retry.
const RetryPatience = time.Hour

// HasRetryLeft reports whether a cluster has failed by a timeout, and automatic recovery has not used its one retry.
func (c *Cluster) HasRetryLeft() bool {
	return c.Phase == Failed && c.Reason == ReasonProgressDeadlineExceeded && c.Retries == 0 && !c.Skip && !c.RolledBack
}

// awaitedRetry returns a wait while the hub may still retry a cluster by itself, which it cannot once the rollout has ended.
func (s *rolloutSnapshot) awaitedRetry() *Waiting {
	if !s.Recovers || !s.wave().isCatchUp {
		return nil
	}
	c := s.findCluster(func(c *Cluster) bool {
		return c.HasRetryLeft() && !s.endedBeforeResume(c) && s.now.Before(c.EndedAt.Add(RetryPatience))
	})
	if c == nil {
		return nil
	}
	why := wait(ReasonCatchingUp, "%s has timed out; the hub retries it once if it becomes healthy", c.Path)
	why.Until = c.EndedAt.Add(RetryPatience)
	s.recheckAt(why.Until)
	return why
}

// catchUpEnds returns when the catch-up wave stops starting clusters. It is zero if there is no limit or the preceding wave
// is still open.
func (s *rolloutSnapshot) catchUpEnds() time.Time {
	last := len(s.Waves) - 2
	if s.CatchUpFor <= 0 || last < 0 || s.Waves[last].ClosedAt.IsZero() {
		return time.Time{}
	}
	return s.afterRareWindows(s.Waves[last].ClosedAt.Add(s.CatchUpFor))
}

// catchUpOver returns a wait if the catch-up period has expired, and nil otherwise.
func (s *rolloutSnapshot) catchUpOver() *Waiting {
	if (exemptions{s}).yieldsToCatchUp() {
		return wait(ReasonCatchingUp, "only deferred clusters are left; the next rollout includes them, and the clusters that were selected since")
	}
	ends := s.catchUpEnds()
	s.recheckAt(ends)
	if ends.IsZero() || s.now.Before(ends) {
		return nil
	}
	return wait(ReasonCatchingUp, "catch-up ended at %s: clusters in progress continue, no other starts", formatTime(ends))
}

// catchingUp is the state of a rollout whose waves are complete, while deferred clusters are upgraded.
func (s *rolloutSnapshot) catchingUp() state {
	w := &s.waves[s.catchUp]
	if why := s.awaitedRetry(); why != nil && w.clusters == 0 {
		return state{PhaseCatchingUp, why.Reason, why.Message}
	}
	message := fmt.Sprintf("every wave is complete; of %s: %d succeeded, %s, %d not started", text.Count(w.clusters, "deferred cluster"), w.succeeded, w.activeText(), w.pending+w.deferred)
	switch ends := s.catchUpEnds(); {
	case ends.IsZero():
	case s.catchUpOver() != nil:
		message += "; no more may start since " + formatTime(ends)
	default:
		message += "; they may start until " + formatTime(ends)
	}
	return state{PhaseCatchingUp, ReasonCatchingUp, message}
}
