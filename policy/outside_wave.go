// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"time"
)

// us-3 is in the last wave, and a user requests UpgradeNow for it. Waiting for that wave could take days, but starting the cluster
// unconditionally would bypass approvals and limits. This file lets such a cluster skip the order and the soaks of the waves. It still
// waits for the canaries, and has the start conditions of a single cluster, apart from those that the action bypasses (Urgent).
//
// The same path serves other clusters that cannot wait for their turn. A deferred trial is one: catch-up comes after the later waves,
// which may be waiting for its result.

// urgent reports whether an UpgradeNow action applies to the cluster. It does not expire while the cluster is in progress.
func (c *Cluster) urgent(now time.Time) bool {
	return c.Urgent != nil && (now.Before(c.Urgent.Until) || c.InFlight())
}

// Covers reports whether the action applies to an upgrade with a start, or else to one that starts now.
func (u *Urgent) Covers(startedAt, now time.Time) bool { return cmp.Or(startedAt, now).Before(u.Until) }

// startOutsideWave selects the clusters that start regardless of their wave: those named by an UpgradeNow action, unfinished trials,
// clusters in a rare window or with a late merge, and retried clusters of a halted rollout. Limits, approvals, health and all other
// per-cluster conditions still apply. If a cluster cannot start, the reason is added to waits under its index.
func (s *rolloutSnapshot) startOutsideWave(status state, starts map[int]bool, waits map[int]*Waiting) {
	if s.wave() == nil {
		return
	}
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if !s.bypassesWave(status, c) || !c.awaitsStart() {
			continue
		}
		if why := s.outsideWaveWait(c); why != nil {
			waits[i] = why
			continue
		}
		starts[i] = true
		s.startCluster(c)
	}
}

func (s *rolloutSnapshot) bypassesWave(status state, c *Cluster) bool {
	// The rollout is still halted, so only the clusters that a user or the hub has retried may start.
	if status.reason == ReasonRetrying {
		return c.Retries > 0
	}
	// The current wave waits for a result from the stage of this cluster, so catch-up would come too late.
	missedItsWave := c.Wave < s.current && s.stages.needs(c)
	if s.usesRareWindow(c) || c.mergedLate() || missedItsWave {
		return status.phase.continues()
	}
	if tries := c.Trial || s.isInterrupted(c); tries && s.resumesTrial(c) {
		return status.phase.continues()
	}
	if c.Urgent == nil || !status.phase.continues() {
		return false
	}
	s.recheckAt(c.Urgent.Until)
	return c.urgent(s.now)
}

// resumesTrial reports whether a trial can continue after its wave has closed. Later waves may be waiting for it.
func (s *rolloutSnapshot) resumesTrial(c *Cluster) bool {
	return c.Wave < s.current && !s.wave().isCatchUp && s.artifacts.of(c).first == c
}

// outsideWaveWait returns why a cluster cannot start outside its wave, or nil if it can.
func (s *rolloutSnapshot) outsideWaveWait(c *Cluster) *Waiting {
	for _, condition := range s.outsideWaveConditions(c) {
		if condition.Waiting != nil {
			return condition.Waiting
		}
	}
	why, _ := s.gates().own.firstWait(s, c)
	return why
}

// outsideWaveConditions returns the conditions for starting outside a wave. They replace the shared gates of a wave.
func (s *rolloutSnapshot) outsideWaveConditions(c *Cluster) []Condition {
	var canaries *Waiting
	if w := s.wave(); w.Canary && !s.isCanary(c) {
		canaries = wait(ReasonWaitingForWave, "the canaries are upgraded first")
	}
	return append(s.gates().shared.without(ScopeTurn).conditions(s, nil), Condition{"the canaries have succeeded", canaries})
}

// retrying returns the state of a halted rollout while clusters are retried. Once they have finished it returns nil, and the
// other rules decide whether the rollout is still halted.
func (s *rolloutSnapshot) retrying() *state {
	var again []string
	for i := range s.Clusters {
		if c := &s.Clusters[i]; c.Retries > 0 && !c.final() && !c.deferredLocally() {
			again = append(again, c.Path)
		}
	}
	if len(again) == 0 {
		return nil
	}
	return &state{PhaseHalted, ReasonRetrying, fmt.Sprintf("retrying %s; the rollout then continues, unless too many clusters have failed", JoinNames(again))}
}

// retryBlockedTimeout is how long a retried cluster may be blocked before action is required.
const retryBlockedTimeout = 10 * time.Minute

// retryBlocked reports whether a retried cluster is blocked indefinitely, in which case the halted rollout would wait
// forever. waits are the reasons for which the rollout holds clusters, by their index.
func (s *rolloutSnapshot) retryBlocked(waits map[int]*Waiting) bool {
	blocked := false
	for i := range s.Clusters {
		switch c := &s.Clusters[i]; {
		case c.Retries == 0:
		case !c.blocked() && c.Phase != Deferred:
			blocked = blocked || waits[i] != nil && waits[i].RequiresAction
		case c.blockedIndefinitely(s.reported(c).Until):
			s.recheckAt(c.Since.Add(retryBlockedTimeout))
			blocked = blocked || !s.now.Before(c.Since.Add(retryBlockedTimeout))
		}
	}
	return blocked
}

// effectiveState returns the state from which intents are derived. A pause also stops retried clusters
// (invariant "Every stop counts"). The rollout stays halted meanwhile, so that only those clusters run after the pause.
func (s *rolloutSnapshot) effectiveState(status state) state {
	if pause := paused(s); pause != nil && status.reason == ReasonRetrying {
		return *pause
	}
	return status
}

// endedBeforeResume reports whether the cluster ended before the rollout was resumed. Its result then no longer halts the rollout.
func (f *Fleet) endedBeforeResume(c *Cluster) bool {
	return !f.ResumedAt.IsZero() && !c.EndedAt.IsZero() && !c.EndedAt.After(f.ResumedAt)
}
