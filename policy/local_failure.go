// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "slices"

// A local failure neither passes nor fails an artifact. If it interrupts a trial, one further cluster may try.

// maxInterruptedTrials limits the clusters that get an artifact which causes such failures after all.
const maxInterruptedTrials = 2

func (c *Cluster) deferredLocally() bool { return c.Phase == Deferred && IsLocalFailure(c.Reason) }

// isInterrupted reports whether a cluster has failed locally, and waits only for that cause or for its next attempt.
func (f *Fleet) isInterrupted(c *Cluster) bool {
	if !f.Recovers || c.LocalFailureSince.IsZero() || c.InFlight() {
		return false
	}
	if c.pending() {
		return !c.blocked()
	}
	return c.deferredLocally()
}

// yieldsTrial reports whether another cluster may try the artifact of an interrupted one.
func (s *rolloutSnapshot) yieldsTrial(c *Cluster) bool {
	if !s.isInterrupted(c) {
		return false
	}
	at := c.LocalFailureSince.Add(PassOverAfter)
	s.recheckAt(at)
	return !s.now.Before(at)
}

// hasNoTrialLeft reports whether only the interrupted clusters may try an artifact.
func (a *artifact) hasNoTrialLeft() bool {
	return len(a.interrupted) >= maxInterruptedTrials && a.Evidence == EvidenceUntested && !a.installed
}

// nextInterrupted returns the interrupted cluster that keeps the trial. It prefers one that can continue.
func (a *artifact) nextInterrupted() *Cluster {
	return a.interrupted[max(0, slices.IndexFunc(a.interrupted, (*Cluster).pending))]
}
