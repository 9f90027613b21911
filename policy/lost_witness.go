// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "time"

// The canary is deleted one hour into a soak of a day. That soak can never finish, so the rollout would wait for a user, although nothing
// speaks against the release. Ending the soak instead would pass a release that has run for one hour.
//
// A witness is a canary or a trial of a policy with automatic recovery. One that is deleted or reverted before its soak has ended, or
// that its owner pauses for a day, is lost: it neither passes nor fails its artifact, and one further cluster may try. A minor upgrade of
// the hub is no fault, so a canary or a trial that it takes is lost with either kind of recovery.

func (f *Fleet) isWitness(c *Cluster) bool {
	wasTaken := c.LeftMinor && c.Reverted
	return (f.Recovers || wasTaken) && (c.Trial || f.isCanary(c))
}

// isDeleted reports whether a cluster has left the inventory during its upgrade or after its success.
func (c *Cluster) isDeleted() bool { return c.Phase == Removed || c.Phase == Succeeded && c.Removed }

// removal describes a cluster for which isDeleted is true.
func (c *Cluster) removal() string {
	if c.LeftMinor {
		return "was upgraded to a later minor version"
	}
	if c.Reverted {
		return "was upgraded or reverted by another client or policy"
	}
	return "was deleted, moved or unregistered"
}

// isLost reports whether the rollout no longer expects a result from a witness.
func (s *rolloutSnapshot) isLost(c *Cluster) bool {
	at := s.lostAt(c)
	s.recheckAt(at)
	return !at.IsZero() && !s.now.Before(at)
}

// lostAt returns when a witness is lost. It is zero for one that is available, has not got its artifact, or has a result.
func (s *rolloutSnapshot) lostAt(c *Cluster) time.Time {
	if !s.isWitness(c) {
		return time.Time{}
	}
	switch since := c.pausedByOwnerSince(); {
	case !c.isDeleted() && since.IsZero(), !s.awaitsResultOf(c):
		return time.Time{}
	case s.isCanary(c) && !c.Reverted && s.keepsCanaries():
		return time.Time{}
	case c.isDeleted():
		return s.now
	default:
		return since.Add(StandInAfter)
	}
}

// pausedByOwnerSince returns since when the owner of a cluster has stopped its upgrade or its soak, or zero. Pausing a cluster that is
// broken after its upgrade does not hide that.
func (c *Cluster) pausedByOwnerSince() time.Time {
	if c.Phase == Deferred && !c.InFlight() && ReasonIs(c.Reason, UserStop) {
		return c.Since
	}
	if c.Phase != Succeeded || c.PausedSince.IsZero() {
		return time.Time{}
	}
	if health, _ := c.soakHealth(); health == Unhealthy {
		return time.Time{}
	}
	return c.PausedSince
}

// awaitsResultOf reports whether a witness has got its artifact, and has neither failed its soak nor passed its trial.
func (f *Fleet) awaitsResultOf(c *Cluster) bool {
	a := artifact{stored: f.storedFor(c)}
	check, _ := Unpassed(c.Checks, DuringSoak)
	failed := c.RolledBack || check.Result == CheckFailed && check.Done
	passedTrial := !f.isCanary(c) && a.stored.Evidence == EvidencePassed && a.stored.Cluster == c.Path
	return a.reached(c) && !failed && !passedTrial
}

// addToSoak adds a cluster to a soak. Cluster API does not update the health of a paused cluster, so a witness soaks only while it is
// not paused.
func (f *Fleet) addToSoak(h *waveHealth, c *Cluster) {
	if c.Phase != Succeeded {
		return
	}
	health, since := c.soakHealth()
	switch {
	case !f.isWitness(c), health != Healthy:
	case c.PausedSince.IsZero():
		since = Later(since, c.UnpausedAt)
	default:
		health = HealthUnknown
		since = c.PausedSince
	}
	h.add(c, health, since)
	h.addSource(c, f.HealthAsOf)
}

// addLost adds a lost witness to the evidence. Deleting or pausing it does not clear a failure of its artifact. A canary that is unpaused
// later, or that returns to its artifact, needs a soak of its own, since that of its wave has ended without it.
func (s *rolloutSnapshot) addLost(a *artifact, c *Cluster) {
	hasFailed := a.stored.Evidence == EvidenceFailed && a.stored.Cluster == c.Path
	switch failure := s.trialFailure(a, c); {
	case hasFailed && c.isDeleted() && !s.endedBeforeResume(c):
		a.fail(c, a.deletedIn(c))
	case hasFailed && !c.isDeleted() && failure != nil:
		a.fail(c, failure)
	case a.passed():
	case c.Regained: // It counts as lost until its return is stored, but no further cluster has to try.
		s.markTrial(c, true)
		a.setFirst(c)
	case !c.isDeleted():
		s.markTrial(c, true)
	}
}

func (a *artifact) deletedIn(c *Cluster) *Waiting {
	return wait(ReasonCanaryRemoved, "%s tried %s, and no longer exists", c.Path, a.label())
}

// waitForPaused returns the wait for a paused witness. It requires action only if no other cluster may try.
func (s *rolloutSnapshot) waitForPaused(c *Cluster) *Waiting {
	a := s.artifacts.of(c)
	why := wait(ReasonCanaryDeferred, "%s tries %s, and its owner has paused it", c.Path, a.label())
	why.Since = c.pausedByOwnerSince()
	if at := s.lostAt(c); s.now.Before(at) {
		why.RequiresAction = false
		why.Until = at
		why.Message += "; the rollout stops waiting for it at " + formatTime(at)
	}
	return why
}

// untestedText returns a message suffix if an artifact is untested because its witness was lost, or if none has passed because
// clusters were lost in their soak.
func (s *rolloutSnapshot) untestedText() string {
	hasPass := s.artifacts.anyPassed()
	c := s.findCluster(func(c *Cluster) bool {
		wasNeeded := !hasPass && s.countsAsEvidence(c) && passes{s}.hasLostSoak(c)
		return (wasNeeded || s.isLost(c)) && s.artifacts.of(c).Evidence == EvidenceUntested
	})
	if c == nil {
		return ""
	}
	cause := "was paused for a day"
	if c.isDeleted() {
		cause = c.removal()
	}
	return "; " + s.artifacts.of(c).label() + " is untested: " + c.Path + " " + cause + ", and no other cluster has tried it"
}
