// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"time"
)

// urgent: it is to be upgraded next, or was begun for that.
func (c *Cluster) urgent(now time.Time) bool {
	return c.Urgent != nil && (now.Before(c.Urgent.Until) || c.InFlight())
}

// startEarly picks the clusters that begin whatever their wave: those that people want to be next, and in a halted rollout
// those that are tried again. Limits, approvals, health and everything else about the cluster count as for all others. For
// those that cannot begin it says why in waits, by index.
func (s *snapshot) startEarly(is state, starts map[int]bool, waits map[int]*Waiting) {
	if s.wave() == nil {
		return
	}
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if !s.isEarly(is, c) || !c.awaitsStart() {
			continue
		}
		if why := s.earlyWaits(c); why != nil {
			waits[i] = why
			continue
		}
		starts[i] = true
		s.slots.begin(c)
	}
}

func (s *snapshot) isEarly(is state, c *Cluster) bool {
	if is.reason == ReasonRetrying {
		return c.Retries > 0
	}
	if c.Urgent == nil || !is.phase.continues() {
		return false
	}
	s.recheckAt(c.Urgent.Until)
	return c.urgent(s.now)
}

// earlyWaits is why a cluster cannot begin out of turn; nil: it can.
func (s *snapshot) earlyWaits(c *Cluster) *Waiting {
	for _, condition := range s.earlyConditions(c) {
		if condition.Waiting != nil {
			return condition.Waiting
		}
	}
	why, _ := firstWait(s.startChecks(), c)
	return why
}

// earlyConditions are those for a start out of turn, before those that each cluster has (see startChecks).
func (s *snapshot) earlyConditions(c *Cluster) []Condition {
	var canaries *Waiting
	if w := s.wave(); w.Canary && !s.canary(c) {
		canaries = wait(ReasonWaitingForWave, "the canaries are upgraded first")
	}
	return []Condition{
		{"all planned clusters are known", s.incomplete},
		{"the hub reaches its management clusters", s.isolated},
		{"clusters in progress are reachable", s.slots.tooManyUnknown()},
		{"the canaries have succeeded", canaries},
	}
}

// retrying is the state of a halted rollout in which clusters are tried again. When all of them have ended the other rules
// decide whether it is still halted.
func (s *snapshot) retrying() *state {
	var again []string
	for i := range s.Clusters {
		if c := &s.Clusters[i]; c.Retries > 0 && !c.final() {
			again = append(again, c.Path)
		}
	}
	if len(again) == 0 {
		return nil
	}
	return &state{PhaseHalted, ReasonRetrying, fmt.Sprintf("%s: retrying; the rollout then continues automatically, unless the "+
		"failures exceed maxFailures", JoinNames(again))}
}

// retryPatience is how long a cluster that is retried may be blocked before that requires action.
const retryPatience = 10 * time.Minute

// retryBlocked reports whether a cluster that is retried cannot start or continue, with no end in sight. The halted rollout would wait for
// it forever.
func (s *snapshot) retryBlocked() bool {
	blocked := false
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if c.Retries > 0 && (c.blocked() || c.Phase == Deferred) && c.blockedIndefinitely(s.reported(c)) {
			s.recheckAt(c.Since.Add(retryPatience))
			blocked = blocked || !s.now.Before(c.Since.Add(retryPatience))
		}
	}
	return blocked
}

// forClusters is the state that says what clusters may do. A pause also stops those that are tried again (law 22); their rollout stays
// halted meanwhile, so that only they run after it.
func (s *snapshot) forClusters(is state) state {
	if pause := paused(s); pause != nil && is.reason == ReasonRetrying {
		return *pause
	}
	return is
}

// forgiven: it ended before a person continued the rollout, so it no longer halts it.
func (f *Fleet) forgiven(c *Cluster) bool {
	return !f.ResumedAt.IsZero() && !c.EndedAt.IsZero() && !c.EndedAt.After(f.ResumedAt)
}
