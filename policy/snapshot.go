// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"iter"
	"slices"
	"time"
)

// rolloutSnapshot is a Fleet at one point in time, with the counts derived from it. Each decision builds its own.
type rolloutSnapshot struct {
	Fleet
	*decisionTime
	schedules  *scheduleCache
	slots      slots
	stages     stages
	waves      []wave
	assignment waveAssignment
	// catchUp is the index of the catch-up wave, or -1 if there is none.
	catchUp int
	// current is the index of the first incomplete wave, or len(waves) if all are complete.
	current int
	// notStarted counts the pending clusters that occupy no slot.
	notStarted int
	// incomplete is set if planned clusters are missing or belong to no wave, and isolated if the hub appears to have lost
	// connectivity. Either one blocks all starts.
	incomplete, isolated *Waiting
	// verified is the version that the canaries verified, by architecture.
	verified map[string]string
	// hasTrials means that the start rule applies to the artifacts.
	hasTrials bool
	artifacts artifacts
	// trialChanges becomes Decision.TrialChanges, and awaitedByTrials a part of Decision.AwaitsHealthOf.
	trialChanges    map[string]bool
	awaitedByTrials []string
	// failingChecks has a wait for each artifact after which a check fails, and may still pass.
	failingChecks map[string]*Waiting
	// hasRevisions means that a cluster is refreshed by revision, and hasMoved that the channel of one has moved.
	hasRevisions, hasMoved bool
	// rare has the clusters whose windows the waves do not wait for.
	rare map[*Cluster]bool
	// runs are the names of the requested CheckRuns.
	runs []string
	// skipped caches skippedText, and applicable caches gates.
	skipped    *string
	applicable *applicableGates
}

// waveAssignment records the wave in which each cluster is counted.
type waveAssignment struct {
	clusters []Cluster
	// wave holds a wave index for each cluster: its planned wave, the catch-up wave if the planned one closed before the cluster
	// finished, or -1 if the wave does not exist.
	wave []int
}

func newRolloutSnapshot(f Fleet, now time.Time) *rolloutSnapshot {
	m := &decisionTime{now: now}
	f = m.withExpedite(f)
	s := &rolloutSnapshot{
		Fleet: f, decisionTime: m, waves: make([]wave, len(f.Waves)), assignment: waveAssignment{f.Clusters, make([]int, len(f.Clusters))},
		catchUp: -1, isolated: hubIsolated(f.Members, f.Unreachable.Grace), hasTrials: f.Trials.Enabled || f.HasCanaries,
	}
	s.schedules = &scheduleCache{decisionTime: m, fleet: &s.Fleet}
	s.slots = slots{
		fleet: &s.Fleet, byMember: make(map[string]int, len(f.Members)), byGroup: make([]map[string]int, len(f.Limits)),
		groupWaits: map[slotUse]*Waiting{},
	}
	for i := range f.Waves {
		s.waves[i] = wave{Wave: &f.Waves[i], index: i, assignment: &s.assignment}
		if i == len(f.Waves)-1 && f.Waves[i].CatchUp {
			s.catchUp, s.waves[i].isCatchUp = i, true
		}
	}
	for i := range f.Clusters {
		s.count(i)
	}
	missing := func(w wave) bool { return w.seen < w.Planned }
	if slices.Contains(s.assignment.wave, -1) || slices.ContainsFunc(s.waves, missing) {
		s.incomplete = wait(ReasonPlanIncomplete, "a ClusterUpgrade of the plan is missing, so limits cannot be checked")
	}
	s.findRareWindows()
	s.measureSoaks()
	s.findArtifacts()
	// The order matters. The evidence depends on whether the canaries' wave is complete, and the other waves depend on the evidence: they
	// wait for their trials, and tolerate some failures.
	s.closeWaves(func(w *wave) bool { return w.Canary })
	s.collectEvidence()
	s.tolerateFailures()
	s.closeWaves(func(w *wave) bool { return !w.Canary })
	s.slots.wave = s.wave()
	s.findFailingChecks()
	s.stages = s.findStages()
	s.verified = s.verifiedVersions(s.current)
	return s
}

// closeWaves advances past the complete waves of one kind.
func (s *rolloutSnapshot) closeWaves(is func(*wave) bool) {
	for s.wave() != nil && is(s.wave()) {
		s.setAside()
		if a := s.soakingTrial(); a != nil {
			s.wave().trialSoaksSince = a.first.EndedAt
		}
		if !s.complete() {
			return
		}
		s.moveToCatchUp()
		s.current++
	}
}

// wave returns the current wave, or nil if all are complete.
func (s *rolloutSnapshot) wave() *wave {
	if s.current == len(s.waves) {
		return nil
	}
	return &s.waves[s.current]
}

func (s *rolloutSnapshot) count(i int) {
	c := &s.Clusters[i]
	s.hasRevisions = s.hasRevisions || c.ByRevision
	s.hasMoved = s.hasMoved || c.ChannelMoved != ""
	if c.InFlight() {
		s.slots.take(c, s.decisionTime)
	} else if c.pending() {
		s.notStarted++
	}
	s.assignment.wave[i] = -1
	if c.Wave < 0 || c.Wave >= len(s.waves) {
		return
	}
	in, own := s.waveOf(c), &s.waves[c.Wave]
	own.seen++
	s.addHealth(c)
	if in != c.Wave {
		own.moved++
	}
	s.assignment.wave[i] = in
	s.addTo(&s.waves[in].counts, c)
}

// waveOf returns the index of the wave in which a cluster is counted, given the stored state of its planned wave.
func (s *rolloutSnapshot) waveOf(c *Cluster) int {
	if s.catchUp >= 0 && c.belongsToCatchUp(s.waves[c.Wave].ClosedAt) {
		return s.catchUp
	}
	return c.Wave
}

// addHealth adds a cluster to the soak of its planned wave.
func (s *rolloutSnapshot) addHealth(c *Cluster) {
	if c.Reverted && !c.Trial && !s.isCanary(c) { // The others soak without it.
		return
	}
	if own := &s.waves[c.Wave]; (own.Soak > 0 || len(c.Checks) > 0) && !s.isLost(c) {
		s.addToSoak(&own.health, c)
	}
}

// all iterates over the clusters of the wave and their indexes, in plan order.
func (w *wave) all() iter.Seq2[int, *Cluster] {
	return func(yield func(int, *Cluster) bool) {
		for i, wave := range w.assignment.wave {
			if wave == w.index && !yield(i, &w.assignment.clusters[i]) {
				return
			}
		}
	}
}

// paths formats the paths of the wave's matching clusters for a message.
func (w *wave) paths(which func(*Cluster) bool) string {
	var paths []string
	for _, c := range w.all() {
		if which(c) {
			paths = append(paths, c.Path)
		}
	}
	return JoinNames(paths)
}

func (c *Cluster) intent() Intent {
	if c.Intent == "" {
		return Wait
	}
	return c.Intent
}

// toSkip reports whether a user skipped the cluster and it has not finished yet.
func (c *Cluster) toSkip() bool { return c.Skip && !c.final() }

func (c *Cluster) pending() bool { return c.Phase == Pending || c.Phase == "" }

func (c *Cluster) awaitsStart() bool { return c.pending() && c.intent() == Wait && !c.Skip }

// countsAsEvidence reports whether this rollout upgraded the cluster successfully, so that others may follow. A cluster that was found
// at the target does not count: the only evidence may be annotations, which anyone with write access to the management
// cluster can forge. Resuming the rollout accepts such a cluster.
func (f *Fleet) countsAsEvidence(c *Cluster) bool {
	return c.Phase == Succeeded && (c.Reason != ReasonUpgradedElsewhere || f.endedBeforeResume(c))
}

// settled reports whether the cluster has ended and was cleaned up. A deferred cluster could restart as soon as it is
// unblocked, so its controller must first confirm the intent Wait (invariant "Intent before effect").
func (c *Cluster) settled() bool {
	waits := c.intent() == Wait && !c.ReleasingSlot
	return c.Phase.Ended() && (waits || c.Phase != Deferred && c.Settled || c.Phase == Removed)
}

// InFlight reports whether a cluster occupies a slot. It considers the written intent as well as the reported phase
// (invariant "Intent before effect").
func (c *Cluster) InFlight() bool {
	started := c.intent() != Wait || c.ReleasingSlot || !c.pending() && !c.Phase.Ended()
	return started && !c.settled()
}

// notStarted reports whether the cluster is pending and was never started, or its start was revoked.
func (c *Cluster) notStarted() bool { return c.pending() && !c.InFlight() }

// final reports whether the cluster is in a terminal phase. Deferred is not terminal, because it clears automatically.
func (c *Cluster) final() bool { return c.Phase.Ended() && c.Phase != Deferred }

// lastError returns the most specific available description of the cluster's problem.
func (c *Cluster) lastError() string {
	return cmp.Or(c.LastError, c.Message, c.Reason, "no error was reported")
}
