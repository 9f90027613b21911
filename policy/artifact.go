// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"slices"
	"time"
)

// The release v1.35.6 has the image ami-eu for Europe and ami-us for the US, and the canary is in Europe. Its success says nothing about
// ami-us, which may not even boot. Evidence is therefore kept for each artifact, and not for the release. This file derives it from the
// clusters in each decision: an artifact passes when its canary or its trial has succeeded and soaked, and fails if that cluster fails.
// trial.go decides which clusters may start with that evidence.

// Evidence is what a policy knows about an artifact: the version and the values that one cluster installs from a release.
type Evidence string

// These are the states of the evidence.
const (
	// EvidenceUntested means that only a canary, or the one cluster that tries the artifact, may install it.
	EvidenceUntested Evidence = "Untested"
	// EvidencePassed means that the hub has upgraded a cluster to it, which has passed its checks and its soak.
	EvidencePassed Evidence = "Passed"
	// EvidenceFailed means that the cluster that tried it has failed.
	EvidenceFailed Evidence = "Failed"
)

// ArtifactState is the evidence about one artifact. The caller stores it between decisions.
type ArtifactState struct {
	// Name, Lookup and Coverage are the Scope of the clusters that install it.
	Name, Lookup string
	Coverage     Coverage `json:",omitempty"`
	Evidence     Evidence
	// Cluster is the path of the cluster that tries it or has tried it. It is empty until that cluster has been changed.
	Cluster string
	// Cancelled means that a user has cancelled its rollout.
	Cancelled bool
	// SoakClock is the progress of the soak of a trial. SoakUntil is when that ends if the cluster stays healthy.
	SoakClock Clock
	SoakUntil time.Time
}

// artifact is an ArtifactState with the state that is derived from its clusters.
type artifact struct {
	ArtifactState
	stored ArtifactState
	// first is the canary or the other cluster that tries the artifact, if there is one.
	first *Cluster
	// failure is set if its canary or its trial has failed, or that of another lookup. failedIn is the path of that cluster.
	failure  *Waiting
	failedIn string
	// hasOtherLookups means that another artifact of the rollout has its name, and another lookup.
	hasOtherLookups bool
	// uncovered are the kinds of machines that it needs a trial for, although its name has passed.
	uncovered []string
	// undone means that this failure is final, because the cluster is rolled back.
	undone bool
	// soakWait is set while a trial soaks. Canaries soak with their wave.
	soakWait *Waiting
	// alone is the first cluster that has succeeded and cannot soak with its wave, in a rollout without trials.
	alone *Cluster
	// installed means that the rollout has upgraded a cluster to it.
	installed bool
	// hasLastResort means that one of its clusters goes first only if no other can (see Fleet.isLastResort).
	hasLastResort bool
	// interrupted are the clusters that have got it, and have then failed locally or were lost.
	interrupted []*Cluster
}

func (a *artifact) passed() bool { return a.Evidence == EvidencePassed && a.failure == nil }

// artifacts tracks each artifact of a rollout, in the order of their first clusters.
type artifacts struct {
	all []*artifact
	// byName has an artifact for each Scope.
	byName map[string][]*artifact
}

func (as *artifacts) of(c *Cluster) *artifact { return as.find(c.Scope()) }

func (as *artifacts) find(scope Scope) *artifact {
	return First(as.byName[scope.Artifact], func(a *artifact) bool { return a.Scope() == scope })
}

func (as *artifacts) anyPassed() bool { return slices.ContainsFunc(as.all, (*artifact).passed) }

// failed returns the first artifact whose canary or trial has failed, or nil.
func (as *artifacts) failed() *artifact {
	for _, a := range as.all {
		if a.failure != nil {
			return a
		}
	}
	return nil
}

// add starts from the stored state of an artifact. Only a pass is kept, since a retry can undo a failure.
func (as *artifacts) add(c *Cluster, stored ArtifactState) *artifact {
	a := &artifact{ArtifactState: c.Scope().With(EvidenceUntested, ""), stored: stored}
	if a.stored.Evidence == EvidencePassed {
		a.record(EvidencePassed, a.stored.Cluster)
	}
	as.all = append(as.all, a)
	for _, other := range as.byName[a.Name] {
		if other.Lookup != a.Lookup {
			other.hasOtherLookups = true
			a.hasOtherLookups = true
		}
	}
	as.byName[a.Name] = append(as.byName[a.Name], a)
	return a
}

// storedFor returns the stored evidence about the scope of a cluster, or the zero value.
func (f *Fleet) storedFor(c *Cluster) ArtifactState {
	return First(f.Artifacts, func(s ArtifactState) bool { return s.Scope() == c.Scope() })
}

func (a *artifact) record(evidence Evidence, cluster string) {
	a.ArtifactState = a.Scope().With(evidence, cluster)
}

// reached reports whether this rollout or an earlier one may have put the artifact on a machine of the cluster.
func (a *artifact) reached(c *Cluster) bool {
	return c.Changed || c.Phase == Succeeded || a.stored.Cluster == c.Path
}

// findArtifacts lists the artifacts of the clusters with their stored evidence.
func (s *rolloutSnapshot) findArtifacts() {
	s.artifacts.byName = map[string][]*artifact{}
	for i := range s.Clusters {
		c := &s.Clusters[i]
		a := s.artifacts.of(c)
		if a == nil {
			a = s.artifacts.add(c, s.storedFor(c))
			a.uncovered, _, _ = a.Scope().Uncovered(s.Artifacts)
		}
		a.hasLastResort = a.hasLastResort || s.isLastResort(c)
		switch lost := s.isLost(c); {
		case lost && s.endedBeforeResume(c): // A resume lets further clusters try.
		case lost && c.LeftMinor: // The artifact cannot be the cause of that.
		case lost, s.isInterrupted(c) && a.reached(c):
			a.interrupted = append(a.interrupted, c)
		case s.countsAsEvidence(c):
			a.installed = true
		}
	}
}

// collectEvidence updates the evidence from the clusters. It must be known by then whether the canaries' wave is complete.
func (s *rolloutSnapshot) collectEvidence() {
	for i := range s.Clusters {
		c := &s.Clusters[i]
		switch a := s.artifacts.of(c); {
		// A rollback comes first, because its cluster may look healthy again with the previous image.
		case a.undoneBy(c):
			a.undo(c)
		case s.assignment.wave[i] < 0, a.failure != nil:
		case s.isLost(c):
			s.addLost(a, c)
		case s.waves[s.assignment.wave[i]].Canary && !c.Trial:
			s.addCanary(a, c)
		case a.passed():
		case s.hasTrials:
			s.addCandidate(a, c)
		case s.countsAsEvidence(c):
			passes{s}.addSuccess(a, c)
		}
	}
	for _, a := range s.artifacts.all {
		passes{s}.soakAlone(a)
		s.limitTrials(a)
		if a.Evidence != EvidenceUntested {
			a.first = nil
			a.soakWait = nil
		}
	}
	s.artifacts.shareResults(s.Artifacts)
}

// hasSoaked reports whether a wave is over, including its soak.
func (s *rolloutSnapshot) hasSoaked(w *wave) bool {
	closed := w.index < s.current || !w.ClosedAt.IsZero()
	return w.soak.over && (closed || !w.Canary && w.ended(s.schedules))
}

// addCanary adds the evidence of a canary in its wave, which tries its artifact even if that has passed before.
func (s *rolloutSnapshot) addCanary(a *artifact, c *Cluster) {
	switch failure := s.trialFailure(a, c); {
	case s.hasSoaked(&s.waves[c.Wave]):
		if s.showsTarget(c) && !a.passed() {
			a.record(EvidencePassed, c.Path)
		}
	case failure != nil:
		a.fail(c, failure)
	case !a.passed() && s.canProvideEvidence(c) && !s.isPassedOver(c):
		a.setFirst(c)
	}
}

// addCandidate adds the evidence of any other cluster whose artifact has not passed.
func (s *rolloutSnapshot) addCandidate(a *artifact, c *Cluster) {
	if c.Urgent != nil && !c.Trial && s.Trials.Enabled && a.stored.Cluster != c.Path { // UpgradeNow has started it during the soak of another cluster.
		return
	}
	if failure := s.trialFailure(a, c); c.Trial && failure != nil {
		a.fail(c, failure)
		return
	}
	switch {
	case !s.canProvideEvidence(c), s.yieldsTrial(c):
	case c.Phase == Succeeded && c.Trial:
		if !a.hasFailedElsewhere(c) { // The return of a lost witness undoes no failure.
			s.soakTrial(a, c, s.Trials.Soak)
		}
	case c.Phase == Succeeded: // It has started before the rollout had trials.
		if !(passes{s}).hasLostSoak(c) {
			a.record(EvidencePassed, c.Path)
		}
	case c.InFlight(), a.reached(c), c.Trial && s.Trials.CheckMissing:
		a.setFirst(c)
	}
}

// canProvideEvidence reports whether a cluster has succeeded or still can. One that was withdrawn can in the next rollout.
func (f *Fleet) canProvideEvidence(c *Cluster) bool {
	switch {
	case c.Phase == Succeeded:
		return f.showsTarget(c)
	case c.Phase == Skipped:
		return !c.Skip && (f.Cancelled || f.Superseded || f.Stopped.final())
	}
	return !c.final()
}

func (a *artifact) setFirst(c *Cluster) {
	if a.first == nil {
		a.first = c
	}
	if a.reached(c) && (a.Cluster == "" || a.stored.Cluster == c.Path) {
		a.Cluster = c.Path
	}
}

func (a *artifact) hasFailedElsewhere(c *Cluster) bool {
	return a.stored.Evidence == EvidenceFailed && a.stored.Cluster != c.Path
}

func (a *artifact) fail(c *Cluster, failure *Waiting) {
	a.record(EvidenceFailed, c.Path)
	a.failure = failure
	a.failedIn = c.Path
}

// trialFailure returns how a cluster that tries an artifact has failed, or nil. Resuming the rollout sets a failure aside.
func (f *Fleet) trialFailure(a *artifact, c *Cluster) *Waiting {
	if c.Phase == Succeeded {
		check, found := Unpassed(c.Checks, DuringSoak)
		if found && check.Result == CheckFailed && check.Done {
			return wait(ReasonSoakCheckFailed, "%s tried %s, and during its soak %s", c.Path, a.label(), check)
		}
		if a.stored.Evidence == EvidenceFailed && a.stored.Cluster == c.Path && found { // Its CheckRun was deleted, or not read.
			return wait(ReasonSoakCheckFailed, "%s tried %s, and a check failed during its soak", c.Path, a.label())
		}
	}
	switch {
	case f.endedBeforeResume(c):
	case c.Phase == Failed && c.Reason != ReasonMemberUnreachable:
		return wait(ReasonCanaryFailed, "%s tried %s, and failed: %s", c.Path, a.label(), c.failureMessage())
	case c.Phase == Removed && a.reached(c):
		return a.deletedIn(c)
	}
	return nil
}

// soakTrial measures the soak of a trial that has succeeded (invariant "Continuous soak").
func (s *rolloutSnapshot) soakTrial(a *artifact, c *Cluster, length time.Duration) {
	var health waveHealth
	s.addToSoak(&health, c)
	progress := soak{over: true}
	if length > 0 || health.checked {
		progress = health.soak(s.decisionTime, a.clockOf(c), max(length, time.Second)) // Checks run at least once.
	}
	if progress.over {
		a.record(EvidencePassed, c.Path)
		return
	}
	a.first = c
	a.record(EvidenceUntested, c.Path)
	a.SoakClock = progress.clock
	a.SoakUntil = progress.until
	a.soakWait = s.waitForSoak(&progress, "the trial of "+a.label(), c.Path, length, health.check)
	s.awaitedByTrials = append(s.awaitedByTrials, progress.awaited...)
}

// clockOf returns the stored progress of a trial. Two clusters soak at once if a lost one returns, and neither gets the time of the other.
func (a *artifact) clockOf(c *Cluster) Clock {
	if a.stored.Cluster != c.Path {
		return Clock{}
	}
	return a.stored.SoakClock
}

// label returns the name of the artifact for messages, with what sets it apart from the passes and the other trials of that name.
func (a *artifact) label() string {
	name := cmp.Or(a.Name, "the target")
	if a.hasOtherLookups {
		name = WithLookup(name, a.Lookup)
	}
	return WithKinds(name, a.uncovered)
}

// artifactStates returns the evidence to store. It keeps that of artifacts whose clusters the plan omits.
func (s *rolloutSnapshot) artifactStates(phase Phase) (states []ArtifactState) {
	for _, a := range s.artifacts.all {
		if state := a.ArtifactState; state.Name != "" {
			state.Cancelled = phase == PhaseCancelled && s.isCancelled(a)
			states = append(states, state)
		}
	}
	for _, stored := range s.Artifacts {
		// The coverage of a cluster changes with its pools until it starts, which leaves an entry without a result.
		isLeftover := stored.Evidence == EvidenceUntested && !stored.Cancelled && len(s.artifacts.byName[stored.Name]) > 0
		if !isLeftover && s.artifacts.find(stored.Scope()) == nil {
			states = append(states, stored)
		}
	}
	return states
}

// isCancelled reports whether the cancellation of a rollout concerns an artifact. After failures, it concerns only their
// artifacts: users cancel such a rollout to let a corrected one start.
func (s *rolloutSnapshot) isCancelled(a *artifact) bool {
	failed := func(c *Cluster) bool { return c.Phase == Failed || s.artifacts.of(c).failure != nil }
	if s.findCluster(failed) == nil {
		return true
	}
	return s.findCluster(func(c *Cluster) bool { return c.Artifact == a.Name && failed(c) }) != nil
}
