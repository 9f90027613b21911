// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "slices"

// With automatic recovery, the trial of an image stops because a PodDisruptionBudget blocks a drain. Failing the image for that, or
// waiting for the cluster owner, would keep a good patch from the fleet. Such a local failure therefore neither passes nor fails an
// artifact, and after PassOverAfter one further cluster may try. If that is interrupted too, the image may be the cause after all, and no
// third cluster gets it.

// maxInterruptedTrials limits the clusters that get an artifact which causes such failures after all. Lost witnesses count too.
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
	exists := func(c *Cluster) bool { return !c.isDeleted() }
	for _, suits := range []func(*Cluster) bool{(*Cluster).pending, exists} {
		if i := slices.IndexFunc(a.interrupted, suits); i >= 0 {
			return a.interrupted[i]
		}
	}
	return a.interrupted[len(a.interrupted)-1]
}

// limitTrials keeps further clusters from an artifact that has no trial left. It fails if all that have got it were deleted.
func (s *rolloutSnapshot) limitTrials(a *artifact) {
	continues := a.first != nil && (a.first.InFlight() || a.reached(a.first))
	if !s.hasTrials || continues || !a.hasNoTrialLeft() {
		return
	}
	switch c := a.nextInterrupted(); {
	case c.isDeleted():
		a.fail(c, a.deletedIn(c))
	case c.Phase == Succeeded:
		s.soakTrial(a, c, s.Trials.Soak)
	case a.first == nil:
		a.setFirst(c)
	}
}
