// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// The canary has passed ami-eu, and the next wave has ten clusters that get ami-us. Starting them together would try an untested image on
// ten clusters at once. One of them therefore goes first, with the approvals, the checks and the soak of the canaries. That is a trial.
//
// This file has the start rule (invariant "Canaries go first"): a cluster starts only if its artifact has passed, or if it is the one
// cluster that tries it. artifact.go derives the evidence, and pass_over.go decides which clusters a wave does not wait for.

// Trials are the gates of the policy's canaries, which any other cluster gets too if it is the first to install an artifact.
type Trials struct {
	// Enabled is false for canaries: {none: true}.
	Enabled bool
	// Soak is how long the cluster must stay healthy before others get the artifact.
	Soak time.Duration
	// Approvals is how many approvals its own wave needs at least.
	Approvals int
	// Checks are the BeforeWave runs of the canaries' checks, for all clusters or for one each.
	Checks []Check
	// CheckMissing means that a Check of the canaries does not exist, so that no other cluster would pass it either.
	CheckMissing bool
}

// isCleared reports whether every cluster may install an artifact.
func (s *rolloutSnapshot) isCleared(a *artifact) bool {
	if s.hasTrials {
		return a.passed()
	}
	return a.installed || !a.hasLastResort
}

// inCanaryWave reports whether a cluster is a canary whose wave is not complete.
func (s *rolloutSnapshot) inCanaryWave(c *Cluster) bool { return s.isCanary(c) && c.Wave >= s.current }

// wouldTry reports whether a cluster would be a trial if it started now.
func (s *rolloutSnapshot) wouldTry(c *Cluster) bool {
	a := s.artifacts.of(c)
	if !s.hasTrials || a.Evidence != EvidenceUntested || a.failure != nil || s.inCanaryWave(c) {
		return false
	}
	return a.first == nil || a.first == c
}

// untried is the start rule. It returns a wait unless the artifact of a cluster has passed, or the cluster may try it.
func (s *rolloutSnapshot) untried(c *Cluster) *Waiting {
	a := s.artifacts.of(c)
	switch {
	case s.inCanaryWave(c) && a.hasNoTrialLeft() && !a.reached(c):
		return wait(ReasonWaitingForTrial, "%s tries %s first", a.nextInterrupted().Path, a.label())
	case s.isCleared(a), s.inCanaryWave(c), a.first == c:
		return nil
	case a.failure != nil:
		return wait(ReasonWaitingForTrial, "%s has failed in %s", cmp.Or(a.Name, "the target"), a.failedIn)
	case a.first != nil:
		return s.waitForTrial(c, a)
	}
	if other := cmp.Or(s.onlyTrial(s.artifacts.all), s.onlyTrial(s.artifacts.byName[a.Name]), (passes{s}).overlappingTrial(a)); other != nil {
		return s.waitForTrial(c, other)
	}
	if better := s.betterCandidate(c); better != nil {
		return wait(ReasonWaitingForTrial, "%s tries %s first", better.Path, a.label())
	}
	return nil
}

// waitForTrial returns the wait of a cluster for the trial of an artifact. UpgradeNow does not wait for a soak.
func (s *rolloutSnapshot) waitForTrial(c *Cluster, a *artifact) *Waiting {
	if a.first.Phase == Succeeded && c.urgent(s.now) {
		return nil
	}
	return wait(ReasonWaitingForTrial, "%s tries %s first", a.first.Path, a.label())
}

// onlyTrial returns the one of some artifacts that is being tried while none of them has passed. Until then, they may be bad as a
// whole. That holds for all artifacts of a release, and for the lookups of one artifact.
func (s *rolloutSnapshot) onlyTrial(related []*artifact) *artifact {
	if slices.ContainsFunc(related, (*artifact).passed) {
		return nil
	}
	for _, a := range related {
		if a.first != nil && !s.awaitsLaterWave(a.first) {
			return a
		}
	}
	return nil
}

// awaitsLaterWave reports whether a cluster cannot continue before a later wave opens.
func (s *rolloutSnapshot) awaitsLaterWave(c *Cluster) bool {
	return c.Wave > s.current && !c.InFlight() && !c.final() && !c.urgent(s.now)
}

// uncheckedTrial returns a wait until a trial has passed the BeforeWave checks of the canaries. The cluster keeps the trial
// meanwhile, so that the checks do not run for all candidates at once.
func (s *rolloutSnapshot) uncheckedTrial(c *Cluster) *Waiting {
	bypassed := c.urgent(s.now) && c.Urgent.Unchecked
	if !s.wouldTry(c) || bypassed {
		return nil
	}
	checks := checksOf(c, s.Trials.Checks)
	s.request(checks, BeforeWave)
	check, found := Unpassed(checks, BeforeWave)
	if !found {
		return nil
	}
	a := s.artifacts.of(c)
	a.first = c
	why := wait(ReasonWaitingForCheck, "the trial of %s waits: %s", a.label(), check.Explain())
	why.RequiresAction = check.Stuck()
	return why
}

// startCluster counts a cluster that starts with this decision, and makes it the trial if its artifact needs one.
func (s *rolloutSnapshot) startCluster(c *Cluster) {
	s.slots.start(c)
	a := s.artifacts.of(c)
	switch {
	case s.wouldTry(c), s.inCanaryWave(c) && s.stages.needs(c): // Another canary waits for its soak, so it cannot soak with the wave.
		a.first = c
		s.markTrial(c, s.Trials.Enabled)
	case !a.reached(c):
		s.markTrial(c, false)
	}
}

func (s *rolloutSnapshot) markTrial(c *Cluster, trial bool) {
	if c.Trial == trial {
		return
	}
	if s.trialChanges == nil {
		s.trialChanges = map[string]bool{}
	}
	s.trialChanges[c.ID] = trial
}

// releaseCandidates removes the gates of a trial from clusters that could not start, once their artifact has passed elsewhere.
func (s *rolloutSnapshot) releaseCandidates() {
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if !c.Trial || c.final() || c.InFlight() {
			continue
		}
		if a := s.artifacts.of(c); a.passed() && !a.reached(c) {
			s.markTrial(c, false)
		}
	}
}

// trialFailed halts the rollout if a trial has failed, unless that stops only its own artifact.
func trialFailed(s *rolloutSnapshot) *state {
	a := s.artifacts.failed()
	if a == nil || s.isolatesArtifacts() {
		return nil
	}
	return s.halt(a.failure.Reason, "%s", a.failure.Message)
}

// awaitsTrial keeps a wave open until its trials have a result.
func awaitsTrial(s *rolloutSnapshot, w *wave) (complete, applies bool) {
	if w.Canary || !w.ClosedAt.IsZero() {
		return false, false
	}
	for _, a := range s.artifacts.all {
		switch {
		case a.failure != nil && !s.isolatesArtifacts():
			return false, true
		// A trial of a later wave cannot start before this one closes.
		case a.first == nil, a.first.Wave > w.index:
		case a.soakWait != nil:
			return false, true
		case !w.isCatchUp && a.first.Wave == w.index && !s.isStalled(a):
			return false, true
		}
	}
	return false, false
}

// soakingTrial returns an artifact whose trial soaks, or nil. It prefers a soak that has no known end, and then the next to end.
func (s *rolloutSnapshot) soakingTrial() (found *artifact) {
	for _, a := range s.artifacts.all {
		if a.soakWait != nil && (found == nil || a.soakWait.Until.Before(found.soakWait.Until)) {
			found = a
		}
	}
	return found
}

// trialWait returns what the trials are waiting for while the rollout has nothing else to do, or nil.
func (s *rolloutSnapshot) trialWait() *Waiting {
	if s.slots.taken > 0 {
		return nil
	}
	if a := s.soakingTrial(); a != nil {
		return a.soakWait
	}
	if s.wave().Canary {
		return nil
	}
	for _, a := range s.artifacts.all {
		switch {
		case a.first == nil, a.first.Phase != Deferred, s.awaitsLaterWave(a.first):
		case s.now.Before(s.lostAt(a.first)):
			return s.waitForPaused(a.first)
		default:
			return deferredTrial(a.first, s.expectedBack(a.first), fmt.Sprintf("%s tries %s, and is deferred", a.first.Path, a.label()))
		}
	}
	if a := s.artifacts.failed(); a != nil {
		return a.failure
	}
	return nil
}

// waitsOnlyForLostTrial reports whether the current wave has nothing left but a trial's soak, and a removed cluster would then stop
// the soak of the wave too.
func (s *rolloutSnapshot) waitsOnlyForLostTrial() bool {
	w := s.wave()
	if w == nil || s.soakingTrial() == nil {
		return false
	}
	lost := w.soak.stoppedBy
	return lost != nil && lost.Removed && w.allMatch((*Cluster).final)
}
