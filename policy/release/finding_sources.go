// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"sync"

	"github.com/windlass-dev/windlass/policy"
)

// This file turns all that is stored against an artifact into findings. finding_table.go says what follows from them.
// They are collected for each question, since callers change the fields of a State.

// findings returns the facts that can stop a use of a release. If sources are named, it reads only these.
func (s *State) findings(use Use, t Target, only ...FindingSource) Findings {
	return CollectFindings(use, func(source FindingSource) Findings {
		if len(only) > 0 && !slices.Contains(only, source) {
			return nil
		}
		return (&collector{state: s, use: use, release: t}).read(source)
	})
}

// allows reports whether no finding stops a use of an artifact in a cluster.
func (s *State) allows(use Use, artifact, cluster string) bool {
	return s.findings(use, releaseOf(artifact)).Allows(use, artifact, cluster)
}

// MayKeep is false for an artifact that a witness has failed. Any cluster that is broken with it then requires action, or gets a correction.
func (s *State) MayKeep(artifact string) bool { return s.allows(UseKeep, artifact, "") }

// Objection returns why a user should not install an artifact in a cluster, such as "is blocked". It is empty if nothing is known.
func (s *State) Objection(artifact, cluster string) string {
	if f, found := s.findings(UseRecommend, releaseOf(artifact)).Stops(UseRecommend, artifact, cluster); found {
		return f.Predicate()
	}
	return ""
}

// releaseOf returns a release that has only one artifact, and no Resolver.
func releaseOf(artifact string) Target {
	name := policy.ParseArtifact(artifact)
	return Target{Version: name.Version, Pairs: name.Pairs()}
}

// collector reads the findings against one release.
type collector struct {
	state   *State
	use     Use
	release Target
	found   Findings
}

func (c *collector) add(state FindingState, artifact, cluster, rollout string) {
	if c.release.has(artifact) {
		c.found = append(c.found, Finding{State: state, Artifact: policy.ParseArtifact(artifact), Cluster: cluster, Rollout: rollout})
	}
}

func (c *collector) read(source FindingSource) Findings { //nolint:cyclop // It has a case for each source.
	s, staging := c.state, c.state.After
	if staging == nil || s.Accepted(c.release) {
		staging = &Status{}
	}
	switch source {
	case FromCatalog:
		c.readCatalog()
	case FromWitness:
		c.readWitnesses(&s.Status)
	case FromStagingWitness:
		c.readWitnesses(staging)
	case FromLedger:
		c.readLedger(policy.Filter(s.Evidence(), func(e Entry) bool { return c.release.Resolver == nil || e.Target == c.release.Resolver.ID() }))
	case FromStagingLedger:
		c.readLedger(staging.Evidence)
	case FromRollout:
		c.readLastRollouts()
	case FromCorrection:
		for _, r := range policy.Filter(s.Rollouts, func(r *Record) bool { return r.isCorrection() && c.release.has(r.Undoes.To) }) {
			c.readCorrection(r)
		}
	case FromCluster:
		c.readClusters(s.Fleet.Upgrades())
	case FromOtherWitness:
		c.readClusters(policy.Filter(s.Fleet.Upgrades(), c.isOtherWitness))
	case FromOwner:
		for _, w := range s.Fleet.Selected() {
			c.add(FoundRolledBack, w.LeftAlone, w.Path, "")
		}
	case FromLinkedPolicy:
		c.readLinked()
	case FromEarlierPolicy:
		for i := range s.Stages {
			c.readStage(&s.Stages[i])
		}
	}
	return c.found
}

func (c *collector) readCatalog() {
	s, t := c.state, c.release
	blocked := s.Catalog.Block(t.Version, t.Pairs...) != ""
	withdrawn := s.follows() && s.Catalog.withdrawal(t.Version) != "" // A version that the policy names does not depend on the source.
	if s.rolloutOf(t) != nil {                                        // Once a release has started, it also counts that the catalog or the channel has lost it.
		if c.use != UseCountAsBehind { // A cluster still lacks the fixes of a release whose channel has a blocked one by now.
			blocked = s.Block(t) != ""
		}
		withdrawn = s.whyNotOffered(t).Reason == policy.ReasonVersionWithdrawn
	}
	if blocked {
		c.add(FoundBlocked, t.Version, "", "")
	} else if withdrawn {
		c.add(FoundWithdrawn, t.Version, "", "")
	}
	if !s.Settings.MaxVersions.allow(t.Version) {
		c.add(FoundAboveMax, t.Version, "", "")
	}
}

var stateOfSuspension = map[SuspensionState]FindingState{OnTrial: FoundUndecided, Suspended: FoundSuspended, Failed: FoundFailed}

func (c *collector) readWitnesses(status *Status) {
	for _, x := range status.otherSuspensions() {
		state := stateOfSuspension[x.State]
		if x.State == Failed { // Without an incident, no cluster has broken.
			state = FoundCancelled
		}
		c.add(state, x.Artifact, x.Cluster, "")
	}
	for _, x := range status.Incidents {
		if x.suspends() {
			c.add(stateOfSuspension[x.suspension().State], x.Artifact, x.Cluster, "")
		}
	}
}

// readLinked omits the suspensions without an incident, which are cancellations and trials of the other policy.
func (c *collector) readLinked() {
	s := c.state
	if s.Accepted(c.release) {
		return
	}
	for _, l := range s.Links {
		c.readWitnesses(&Status{Incidents: l.Status.Incidents})
		c.readLedger(l.Status.Evidence)
	}
	if s.InMinorUpgrade == nil {
		return
	}
	for _, w := range s.InMinorUpgrade() {
		isKnown := slices.ContainsFunc(s.Links, func(l Link) bool { return l.Status.Name == w.MinorUpgrade.Policy })
		if isKnown || !s.follows() || !w.MinorUpgrade.keepsOut(s) {
			continue
		}
		for _, f := range w.Failures {
			c.add(FoundFailed, f.Artifact, f.Cluster, "")
		}
	}
}

func (c *collector) readLedger(l Ledger) {
	for _, e := range l {
		if e.Evidence == policy.EvidenceFailed {
			c.add(FoundFailed, e.Artifact, e.Cluster, "")
		} else if e.Cancelled {
			c.add(FoundCancelled, e.Artifact, e.Cluster, "")
		}
	}
}

// readLastRollouts reads the last result of each artifact, so that a restart lifts an earlier one.
func (c *collector) readLastRollouts() {
	last := map[string]*Record{}
	for _, r := range c.state.releases() {
		if !r.Wanted || r.Version != c.release.Version {
			continue
		}
		for _, a := range r.Artifacts {
			if cmp.Or(last[a.Name], r) == r {
				last[a.Name] = r
				c.readResult(r, a)
			}
		}
	}
}

func (c *collector) readResult(r *Record, a policy.ArtifactState) {
	if a.Evidence == policy.EvidenceFailed {
		c.add(FoundFailed, a.Name, a.Cluster, r.Name)
	}
	if a.Cancelled || r.Phase == policy.PhaseCancelled {
		c.add(FoundCancelled, a.Name, a.Cluster, r.Name)
	}
	stopped := r.Phase == policy.PhaseHalted || !r.Running
	isUndone := func(u *Upgrade) bool { return u.RolledBackBy != "" && u.scope() == a.Scope() }
	if stopped && a.Evidence != policy.EvidencePassed && slices.ContainsFunc(c.state.upgradesOf(r), isUndone) {
		c.add(FoundRolledBack, a.Name, a.Cluster, r.Name)
	}
}

func (c *collector) readCorrection(r *Record) {
	s := c.state
	undone := cmp.Or(s.upgrade(r.Undoes.Upgrade), &Upgrade{})
	x, _ := s.incidentOf(undone)
	for _, u := range s.upgradesOf(r) {
		hasPassed := func(other *Record) bool { return other.hasPassedFor(u) }
		endedUnverified := u.succeeded() && r.Phase == policy.PhaseSuperseded // Its end hides that a Soak check has failed.
		failsAsBefore := u.Machine != "" && u.Machine == undone.Machine && u.Reason == undone.Reason
		c.add(repair{
			MayBlameArtifact: u.MayBlameArtifact(), PassedElsewhere: slices.ContainsFunc(s.releases(), hasPassed),
			FailsChecks:        s.hasFailedItsChecks(r) || endedUnverified,
			FailedChecksBefore: x.Cause == CauseCheck,
			HasRecovered:       x.Rollback == r.Name && x.Result != "" && !x.OwnFault,
			InstalledNothing:   u.NoInstance || failsAsBefore,
			InWitness:          undone.wentFirst() && !u.TriedAgain && x.State != IncidentEnded,
		}.State(), u.Artifact, u.Path, r.Name)
	}
}

func (c *collector) isOtherWitness(u *Upgrade) bool {
	s := c.state
	return u.wentFirst() && s.rollout(u.Rollout) == nil && slices.Contains(s.Fleet.Selected(), s.workloadOf(u))
}

func (c *collector) readClusters(upgrades []*Upgrade) {
	s := c.state
	timelines := sync.OnceValue(s.timelines)
	for _, u := range upgrades {
		wentWrong := u.failed() || u.RolledBackBy != ""
		if !wentWrong || !c.release.has(u.Artifact) || timelines()[u.Cluster].hasRepeated(u) {
			continue
		}
		if r := cmp.Or(s.rollout(u.Rollout), &Record{}); u.failed() && !r.isRollback() {
			attempt := Attempt{MayBlameArtifact: u.MayBlameArtifact(), PassedElsewhere: r.hasPassedFor(u)}
			c.add(attempt.State(), u.Artifact, u.Path, u.Rollout)
		}
		if c.staysUndone(u) {
			c.add(FoundRolledBack, u.Artifact, u.Path, u.Rollout)
		}
	}
}

// staysUndone reports whether an upgrade was rolled back, and neither a user nor its incident has given it another attempt.
func (c *collector) staysUndone(u *Upgrade) bool {
	x, _ := incidentWith(c.state.Status.Incidents, u.Path, u.Artifact)
	restarts := func(r *Record) bool { return r.Restart && r.CreatedAt.After(u.CreatedAt) && r.Target.has(u.Artifact) }
	return u.RolledBackBy != "" && !x.mayTryAgain() && !slices.ContainsFunc(c.state.releases(), restarts)
}

// readStage takes any doubt of an earlier policy as a suspension.
func (c *collector) readStage(stage *Stage) {
	s, t := c.state, c.release
	c.readWitnesses(&stage.Status)
	c.readLedger(stage.Status.Evidence)
	doubted := isAmong(stage.Status.Unverified, t) || s.leavesUnhealthy(stage, t) || s.awaitsUser(stage, t) ||
		slices.ContainsFunc(stage.Excluded, func(v string) bool { return matches(v, t.Version) })
	for _, r := range stage.Rollouts { // The ledger forgets them with the next release.
		if r.isRollback() || r.Version != t.Version {
			continue
		}
		for _, a := range r.Artifacts {
			c.readLedger(Ledger{{Artifact: a.Name, Evidence: a.Evidence, Cancelled: a.Cancelled}})
		}
		if r.wasCancelled() && t.CoveredBy(r.Target.Fingerprint) {
			doubted = true
		}
	}
	cancelled := func(step StepStatus) bool { // Its Rollout may have been deleted.
		return step.Phase == policy.PhaseCancelled && step.Version == t.Version && t.CoveredBy(step.Values)
	}
	if doubted || len(c.found) > 0 || slices.ContainsFunc(stage.Status.Steps, cancelled) {
		c.add(FoundSuspended, t.Version, "", "")
	}
}

// passesOf returns the entries in which a linked policy has passed an artifact with a lookup.
func (l Link) passesOf(artifact, lookup string) Ledger {
	return l.Status.Evidence.PassesOf(artifact, lookup)
}
