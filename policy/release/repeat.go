// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// The canary fails a check during an outage of its database, the rollout halts, and the canary recovers. Nothing speaks against the
// release any more, but the fleet would wait for a user or for the next release. With automatic recovery, this file continues it.
//
// A failure lapses if its cluster recovers, or if the artifact turns out not to be the cause. Plans stay fixed and a halt lasts, so the
// release then continues in another rollout, with all its gates. It has already qualified, so minAge does not start again.

func mayRepeat(s *step) bool {
	last := s.Last
	hasStopped := !last.Running || s.policy.WhyStopped(last) != "" || policy.ReasonIs(last.Reason, policy.InSoak) && last.Lapse.InSoak
	if last.Lapse.Reason == "" || !hasStopped || hasQualified(s) {
		return false
	}
	// Without clusters to upgrade, it still ends the halt, and verifies the release.
	preview := s.policy.Preview(s.repetition())
	return preview.Upgrades > 0 || preview.Unplannable || last.Phase != policy.PhaseSucceeded && last.Lapse.HasFailures && preview.AtTarget
}

func (s *step) repetition() Proposal {
	return Proposal{Action: Repeat, Version: s.Last.Version, Previous: s.Last.Name}
}

func repeat(s *step) result { return proposing(s.repetition()) }

// Lapse is why the release of a rollout may be rolled out again. It is the zero value if it may not.
type Lapse struct {
	Reason string
	// HasFailures means that the rollout has counted such a failure. InSoak means that it may still be soaking with a dismissed fault.
	HasFailures, InSoak bool
}

// lapseOf says why a rollout may be repeated. A failure that still counts keeps it halted, and a broken cluster keeps it waiting.
func (s *State) lapseOf(r *Record) (l Lapse) { //nolint:cyclop // Each case has a name.
	lacksCluster := false
	for _, x := range s.Status.Incidents {
		switch {
		case !r.Target.has(x.Artifact):
		case x.hasLapsed() && r.Number <= x.Number:
			l.Reason = x.Cluster + " had a fault with " + x.Artifact + ", " + x.whyLapsed()
			l.InSoak = l.InSoak || x.Dismissed && x.OwnFault
			lacksCluster = lacksCluster || x.awaitsAttempt()
		case x.awaitsVerdict():
			return Lapse{}
		}
	}
	if l.Reason == "" || !s.mayBeRepeated(r) {
		return Lapse{}
	}
	hasLapsed := func(u *Upgrade) bool {
		x, _ := s.incidentOf(u)
		return x.hasLapsed()
	}
	l.HasFailures = slices.ContainsFunc(s.failuresOf(r), hasLapsed)
	staysHalted := r.Phase == policy.PhaseHalted && !policy.Every(s.failuresOf(r), hasLapsed)
	continuesByItself := r.Running && !l.HasFailures && !l.InSoak && !lacksCluster
	if staysHalted || continuesByItself {
		return Lapse{}
	}
	return l
}

// lossOfCanary returns the lapse with which a release continues in another rollout, because a correction has not repaired its canary and
// another cluster has to go first. It is the zero value otherwise.
func (s *State) lossOfCanary(r *Record) Lapse {
	for _, f := range s.findings(UseContinue, r.Target, FromCorrection) {
		if f.State == FoundUndecided && s.needsOtherCanary(r, f) && s.IsNoWitness(f.Cluster, "") && s.mayBeRepeated(r) {
			return Lapse{Reason: "a correction has not repaired the canary " + f.Cluster, HasFailures: true}
		}
	}
	return Lapse{}
}

// awaitsAttempt reports whether the cluster needs another upgrade to the artifact.
func (x Incident) awaitsAttempt() bool {
	return x.State == IncidentRecovered || x.Rollback != "" && x.mayTryAgain()
}

// awaitsVerdict reports whether the cluster or its rollback is still observed.
func (x Incident) awaitsVerdict() bool {
	isObserved := x.Cause.IsObserved() || x.Rollback != ""
	return isObserved && x.IsOpen() && x.State != IncidentRecovered && !x.IsOnlyReported()
}

func (x Incident) whyLapsed() string {
	switch {
	case x.Dismissed:
		return "which a user has declared unrelated"
	case x.Cause == CauseNoInstance && x.wasUndoneInVain():
		return "which a quota may have caused"
	case x.OwnFault:
		return "which a rollback has not repaired, and that works in another cluster"
	case x.Result == Inconclusive:
		return "which that need not have caused"
	}
	return "and has recovered"
}

// mayBeRepeated is false if a user, the catalog or staging has stopped a rollout, or if it has halted for another reason than a failure.
func (s *State) mayBeRepeated(r *Record) bool {
	switch {
	case !s.Policy.recovers(r.Rollout), !r.Planned, r.wasCancelled(), r.Phase == policy.PhaseSuperseded:
		return false
	case r.Phase == policy.PhaseHalted && !isHaltByFailure(r.StoppedBy):
		return false
	}
	stopped := cmp.Or(s.Block(r.Target), s.whyNotOffered(r.Target).Reason, s.suspension(UseStart, r.Target).Reason)
	return stopped == "" && !s.ValuesRecalled(r.Target)
}

func isHaltByFailure(reason string) bool {
	byFailure := policy.ReasonIs(reason, policy.FailedTrial) || policy.ReasonIs(reason, policy.EndsByRetry)
	return byFailure && reason != policy.ReasonRetrying
}

// failuresOf returns the upgrades of a rollout that have failed, or whose soak has.
func (s *State) failuresOf(r *Record) []*Upgrade {
	return slices.DeleteFunc(s.upgradesOf(r), func(u *Upgrade) bool {
		failed := u.failed() || r.soakFailure(u) != "" || r.failedItsTrial(u)
		return !failed || u.Skip || u.TriedAgain || u.Ineligible != ""
	})
}

// repeated returns the rollout that continues the release of another one.
func (s *State) repeated(previous *Record) *NewRollout {
	next := &NewRollout{Record: s.newRecord(previous.Target), Succession: &Succession{Supersedes: previous.Name, Reason: s.comparedWithCatalog(previous).Lapse.Reason}}
	next.Record.Repeats = true
	next.Record.Finishes = previous.Finishes
	next.Succession.First = s.pathsIn(previous, func(u *Upgrade) bool { return previous.Finishes || previous.leavesUnfinished(u) })
	return next
}

// applyIncidents lets other clusters go first in place of one that is no witness. A repetition omits the clusters whose failures count.
func (s *State) applyIncidents(in *plan.Input, r *Record) {
	if len(s.Status.Incidents) == 0 {
		return
	}
	var failed map[string]bool
	if r.Repeats {
		failed = s.failedBefore(r)
	}
	hasRest := slices.ContainsFunc(in.Waves, func(w plan.WaveSpec) bool { return w.Rest })
	for i := range in.Candidates {
		c := &in.Candidates[i]
		if !failed[c.ID] && !slices.ContainsFunc(s.Status.Incidents, func(x Incident) bool { return x.Cluster == c.Path }) {
			continue
		}
		artifact := r.Target.artifact(s.Fleet.Workload(c.ID))
		x, _ := incidentWith(s.Status.Incidents, c.Path, artifact)
		c.FailedBefore = c.FailedBefore || failed[c.ID] && !x.mayTryAgain()
		if hasWave := hasRest || len(c.WaveMatches) > 0; c.CanaryMatch && hasWave && s.IsNoWitness(c.Path, artifact) {
			c.CanaryMatch = false
			in.NoCanaries = in.NoCanaries || !slices.ContainsFunc(in.Candidates, func(other plan.Candidate) bool { return other.CanaryMatch })
		}
	}
}

// withVerdicts corrects the evidence of a rollout by what the incidents have shown since.
func (s *State) withVerdicts(report Report) Report {
	for _, x := range s.Status.Incidents {
		if !x.Witness || x.Cause == CauseFinal || report.Number > x.Number {
			continue
		}
		for i, a := range report.Artifacts {
			if a.Name == x.Artifact {
				report.Artifacts[i] = x.correct(a, s)
			}
		}
	}
	return report
}

// correct returns the evidence about one scope of the incident's artifact after its verdict.
func (x Incident) correct(a policy.ArtifactState, s *State) policy.ArtifactState {
	corrected := a.Scope().With(policy.EvidenceUntested, "")
	corrected.Cancelled = a.Cancelled
	ownTrial := a.Cluster == x.Cluster && a.Evidence != policy.EvidencePassed
	switch {
	case !s.MayKeep(x.Artifact):
		if x.State == IncidentFailed {
			corrected.Evidence = policy.EvidenceFailed
			corrected.Cluster = x.Cluster
			return corrected
		}
	case x.hasLapsed() && ownTrial, x.State == IncidentRecovered && x.Result != "":
		if x.mayTryAgain() && !s.IsNoWitness(x.Cluster, x.Artifact) {
			corrected.Cluster = x.Cluster
		}
		return corrected
	}
	return a
}
