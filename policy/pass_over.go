// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// The canary is unhealthy on Friday evening, and is deferred before it has got the release. Nothing starts before a canary, so the whole
// fleet would wait until a user repairs it. With automatic recovery, the rollout continues without it after StandInAfter, and another
// cluster tries the artifact with the gates of the canaries. A minor upgrade cannot be undone, so it keeps waiting. Likewise, if ami-us fails its trial after ami-eu has passed, only the
// clusters of ami-us wait.
//
// The clusters that a wave does not wait for keep their gates, and are upgraded in catch-up.

const (
	// StandInAfter is how long a patch waits for a canary that is unavailable, or for a paused witness.
	StandInAfter = 24 * time.Hour
	// PassOverAfter is how long it waits for another deferred cluster that tries an artifact.
	PassOverAfter = 2 * time.Hour
	// suspectAfter is the number of failures in a row after which the cluster is a likelier cause than the releases.
	suspectAfter = 2
)

// isPassedOver reports whether the rollout continues without a canary.
func (s *rolloutSnapshot) isPassedOver(c *Cluster) bool {
	at := s.passedOverAt(c)
	s.recheckAt(at)
	return !at.IsZero() && !s.now.Before(at)
}

// passedOverAt returns when the rollout continues without a canary. It is zero if its artifact may be why it is unavailable,
// or if no other cluster could take its place.
func (s *rolloutSnapshot) passedOverAt(c *Cluster) time.Time {
	if at := s.lostAt(c); !at.IsZero() && (c.final() || s.hasStandIn()) {
		return at
	}
	if c.hasLeftMinor() || c.Unselected && !s.hasClusterLeft() { // That is no fault, so it needs no recovery.
		return s.now
	}
	return standIns{s}.at(c)
}

// standIns has the rules for a cluster that goes first in place of a canary.
type standIns struct{ *rolloutSnapshot }

// refuse makes the wait for the canary of a minor upgrade require action at the time when a patch would continue without it.
func (s standIns) refuse(c *Cluster, why *Waiting) {
	at := s.deferredSince(c).Add(StandInAfter)
	s.recheckAt(at)
	why.RequiresAction = !s.now.Before(at)
	why.Message += "; in a minor upgrade, no other cluster takes its place"
	if why.RequiresAction {
		why.Until = time.Time{}
	}
}

// at returns when another cluster takes the place of an unavailable canary, or zero.
func (s standIns) at(c *Cluster) time.Time {
	gone := c.Phase == Removed || c.Phase == Ineligible
	switch {
	// The canary keeps its place: a user decides, or the artifact may be what has made it unavailable.
	case !s.Recovers, s.keepsCanaries(), s.artifacts.of(c).reached(c) && !c.deferredLocally():
	case gone && s.hasClusterLeft():
		return s.now
	case c.notStarted() && s.hasDistantWindow(c) && !s.Trials.CheckMissing:
		return s.now
	case c.Phase == Deferred && s.hasStandIn():
		return Earlier(s.deferredSince(c), c.PausedSince).Add(StandInAfter)
	}
	return time.Time{}
}

func (f *Fleet) hasClusterLeft() bool {
	return f.findCluster(func(c *Cluster) bool { return c.Phase != Removed }) != nil
}

// keepsCanaries reports whether no cluster may stand in for a canary, because it would be the first with a new minor version. Once
// the rollout has continued without a canary, it does not return to that.
func (f *Fleet) keepsCanaries() bool {
	return f.RaisesMinor && f.findCluster(func(c *Cluster) bool {
		return !f.isCanary(c) && c.Urgent == nil && (c.Changed || c.hasStarted(c.InFlight()))
	}) == nil
}

// hasStandIn reports whether another cluster can take the place of a deferred canary, or has done so.
func (s *rolloutSnapshot) hasStandIn() bool {
	if s.Trials.CheckMissing || s.isolated != nil {
		return false
	}
	return s.findCluster(func(other *Cluster) bool { return s.isAvailable(other) || other.hasStarted(other.InFlight()) }) != nil
}

// deferredSince returns since when a cluster is deferred. Each attempt after a local failure or a failed Job resets its own time.
func (s *rolloutSnapshot) deferredSince(c *Cluster) time.Time {
	if c.deferredLocally() {
		return c.LocalFailureSince
	}
	if c.Reason != ReasonCheckBlocked || c.Starts < 2 {
		return c.Since
	}
	firstAttempt := c.Since.Add(-time.Duration(c.Starts-1) * time.Hour)
	return Later(firstAttempt, s.waves[c.Wave].StartedAt)
}

func (f *Fleet) findCluster(is func(*Cluster) bool) *Cluster {
	for i := range f.Clusters {
		if is(&f.Clusters[i]) {
			return &f.Clusters[i]
		}
	}
	return nil
}

// isAvailable reports whether a cluster only waits for its turn.
func (s *rolloutSnapshot) isAvailable(c *Cluster) bool {
	return c.awaitsStart() && !c.blocked() && !c.lostChannel() && s.Members[c.Member].Ready && !s.schedules.frozenIndividually(c.ID) && !s.hasDistantWindow(c)
}

// isLastResort reports whether a cluster goes first only if no other can: its failure would say little about the artifact, or
// would stop the controllers of other clusters.
func (f *Fleet) isLastResort(c *Cluster) bool {
	isHost := len(c.Manages) > 0 && f.Trials.Enabled
	return f.Recovers && (isHost || c.NoWitness || c.Failures >= suspectAfter)
}

// betterCandidate returns a cluster that goes first in place of a last resort, or nil.
func (s *rolloutSnapshot) betterCandidate(c *Cluster) *Cluster {
	if !s.isLastResort(c) || c.Retries > 0 || c.urgent(s.now) {
		return nil
	}
	return s.findCluster(func(other *Cluster) bool {
		isUntested := other.Coverage == c.Coverage || !s.artifacts.of(other).passed()
		if other.Artifact != c.Artifact || other.Lookup != c.Lookup || !isUntested || s.isLastResort(other) {
			return false
		}
		return s.isAvailable(other) || other.InFlight()
	})
}

// isolatesArtifacts reports whether a problem with one artifact leaves the others running.
func (s *rolloutSnapshot) isolatesArtifacts() bool { return s.Recovers && s.artifacts.anyPassed() }

// isStalled reports whether the rollout continues without an artifact, because its trial is deferred.
func (s *rolloutSnapshot) isStalled(a *artifact) bool {
	if a.first.Phase != Deferred || !s.isolatesArtifacts() {
		return false
	}
	at := s.deferredSince(a.first).Add(PassOverAfter)
	s.recheckAt(at)
	return !s.now.Before(at)
}

// isSetAside reports whether a cluster waits for a trial that has no result before its wave ends.
func (s *rolloutSnapshot) isSetAside(c *Cluster) bool {
	switch a := s.artifacts.of(c); {
	case s.isCleared(a), s.inCanaryWave(c), a.first == c:
		return false
	case a.failure != nil:
		return s.isolatesArtifacts()
	case a.first != nil:
		return s.isStalled(a) || s.awaitsLaterWave(a.first)
	}
	better := s.betterCandidate(c)
	return better != nil && better.Wave != s.current
}

// setAside finds the pending clusters that the current wave does not wait for.
func (s *rolloutSnapshot) setAside() {
	w := s.wave()
	mayWait := len(s.rare) > 0 || s.hasMoved || slices.ContainsFunc(s.artifacts.all, func(a *artifact) bool { return !s.isCleared(a) })
	if w.isCatchUp || !mayWait {
		return
	}
	for _, c := range w.all() {
		if !c.notStarted() || s.schedules.frozenIndividually(c.ID) {
			continue
		}
		if s.isSetAside(c) || s.hasDistantWindow(c) || s.continuesWithout(c) {
			w.setAside++
		}
	}
}

// isTolerated reports whether the failure of a cluster counts against no budget: it has stopped its own artifact, or the
// cluster has failed before and the artifact works elsewhere.
func (s *rolloutSnapshot) isTolerated(c *Cluster) bool {
	if c.Phase != Failed || !s.Recovers || s.endedBeforeResume(c) {
		return false
	}
	a := s.artifacts.of(c)
	if c.Trial && a.failure != nil {
		return s.isolatesArtifacts()
	}
	if !s.hasTrials {
		return c.Failures > 0 && a.installed
	}
	return c.Failures > 0 && a.passed()
}

// tolerateFailures keeps tolerated failures out of the budgets of the waves, and failed trials out of their soaks.
func (s *rolloutSnapshot) tolerateFailures() {
	for i := range s.Clusters {
		if in := s.assignment.wave[i]; in >= 0 && !s.waves[in].Canary && s.isTolerated(&s.Clusters[i]) {
			s.waves[in].tolerated++
		}
	}
	if s.artifacts.failed() == nil || !s.isolatesArtifacts() {
		return
	}
	for i := range s.waves {
		// The health of a wave is an aggregate, so it is built again without the failed trials, which would stop its soak for ever.
		s.waves[i].health = waveHealth{}
	}
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if failedTrial := c.Trial && s.artifacts.of(c).failure != nil; !failedTrial && s.assignment.wave[i] >= 0 {
			s.addHealth(c)
		}
	}
	s.measureSoaks()
}

// passesOverWave reports whether the rollout continues after a wave that has ended without a success. The start rule then
// protects the later waves.
func (s *rolloutSnapshot) passesOverWave(w *wave) bool {
	switch {
	case w.Canary:
		return w.allMatch(s.isPassedOver)
	case w.countedFailures() > 0:
		return false
	case w.setAside+w.tolerated > 0, !w.allMatch(func(c *Cluster) bool { return !s.isLost(c) && !c.hasLeftMinor() }):
		return true
	case w.allMatch(func(c *Cluster) bool { return c.Unselected }):
		return true
	case !s.Recovers || !s.Trials.Enabled || s.Trials.CheckMissing:
		return false
	case s.notStarted == 0 && w.allMatch(func(c *Cluster) bool { return c.Phase == Removed && s.artifacts.of(c).passed() }):
		return true // No cluster is left to protect, and a halt would keep the next catch-up from starting.
	case w.allMatch(func(c *Cluster) bool { return c.Phase == Removed && !c.Changed }):
		// With patchedBy, the canary of production has a wave of its own. Its deletion stops a minor upgrade no more than a patch.
		return s.findCluster(func(c *Cluster) bool { return c.Others.Stage != "" }) != nil
	}
	return w.deferred > 0 && s.findCluster(s.isAvailable) != nil
}

// hasLeftMinor is false for a cluster that has got the target before: it has not passed there, and may have failed.
func (c *Cluster) hasLeftMinor() bool { return c.Phase == Ineligible && c.LeftMinor && !c.Changed }
