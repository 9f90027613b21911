// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// Production is halfway through v1.35.6 when a staging cluster breaks with it. The release is verified already, so nothing else would
// keep it from the remaining clusters. This file finds the suspension that stops a release, and turns it into a wait. It may come from
// the policy in follow.after, from one that patchedBy links, or from the policy's own witnesses.

// suspension returns why the policy in follow.after or a linked one stops a use of a release. The reason is empty if it does not.
func (s *State) suspension(use Use, t Target) policy.Waiting {
	for _, f := range s.findings(use, t, FromStagingWitness) {
		artifact := f.Artifact.String()
		x, hasIncident := s.After.incidentBehind(f.Cluster, artifact)
		protectsLateClusters := hasIncident && x.Cause != CauseFinal && s.isLacking(t, artifact)
		hasRolledOut := isAmong(s.Status.Verified, t) || slices.ContainsFunc(s.succeeded(), func(r *Record) bool { return r.Target.has(artifact) })
		switch {
		// The policy has installed the artifact already. A wait helps only while an incident can keep it from a cluster that lacks it.
		case hasRolledOut && !protectsLateClusters:
		case hasIncident:
			return x.waiting(x.Cluster + " of policy " + s.After.Name)
		default:
			return policy.First(s.After.Suspensions, Installation{Artifact: artifact, Cluster: f.Cluster}.causes).Waiting(s.After.Name)
		}
	}
	return s.linkedSuspension(use, t)
}

// linkedSuspension returns why a fault in a minor upgrade stops the same release as a patch, or the reverse.
func (s *State) linkedSuspension(use Use, t Target) policy.Waiting {
	f, stops := s.findings(use, t, FromLinkedPolicy).Stops(use, "", "")
	if !stops {
		for _, l := range s.Links {
			if why := l.retryWait(s, t); why.Reason != "" {
				return why
			}
		}
		return policy.Waiting{}
	}
	for _, l := range s.Links {
		if x, found := l.Status.incidentBehind(f.Cluster, f.Artifact.String()); found {
			return x.waiting(x.Cluster + " of policy " + l.Status.Name)
		}
	}
	return refusal(policy.ReasonVersionSuspended, "%s %s, in the rollout of another policy", f.Artifact, f.Predicate())
}

// ReportsFaultOf reports whether a version has a fault in this linked policy, which then recovers or requires action itself.
func (l Link) ReportsFaultOf(version string) bool {
	return l.HasFaultOf(version) && !l.hasGivenUp(version)
}

// HasFaultOf reports whether an artifact of a version has failed in this linked policy, or has broken one of its clusters.
func (l Link) HasFaultOf(version string) bool {
	hasFailed := func(e Entry) bool {
		own, _ := SplitArtifact(e.Artifact)
		return e.Evidence == policy.EvidenceFailed && own == version
	}
	return slices.ContainsFunc(l.Status.Evidence, hasFailed) || l.hasIncidentOf(version)
}

// hasGivenUp reports whether a user has cancelled the last rollout of a version in this linked policy, or that has nothing left to install
// in its minor version, as after an edit of its target.
func (l Link) hasGivenUp(version string) bool {
	if len(l.Status.Steps) == 0 { // Its version is fixed.
		return false
	}
	i := slices.IndexFunc(l.Status.Steps, func(step StepStatus) bool { return step.Minor == MinorNumber(version) })
	if i < 0 {
		return true
	}
	step := l.Status.Steps[i]
	if step.Rollout == "" {
		return step.Outcome.Reason == policy.ReasonNoNewerVersion
	}
	return step.Version == version && step.Phase == policy.PhaseCancelled
}

// retryWait returns the wait of a policy while this linked one repeats a failed canary or trial of a release. The retry has removed the failure
// from its evidence, but only a pass shows that the release works. A patch waits only for the soak of such a retry, since two retries
// would otherwise wait for each other.
func (l Link) retryWait(s *State, t Target) policy.Waiting {
	for _, e := range l.Status.Evidence {
		if e.Evidence != policy.EvidenceUntested || e.Cancelled || !t.has(e.Artifact) || s.Accepted(t) {
			continue
		}
		isRetried := func(u *Upgrade) bool {
			isTrial := u.Policy == l.Status.Name && u.Path == e.Cluster && u.Artifact == e.Artifact
			isAwaited := u.succeeded() || s.Policy.OnlyMinorUpgrade
			return isTrial && u.Retries > 0 && isAwaited
		}
		if slices.ContainsFunc(s.Fleet.Upgrades(), isRetried) {
			return refusal(policy.ReasonWaitingForTrial, "%s has failed in %s of policy %s, and its retry has not passed yet", e.Artifact, e.Cluster, l.Status.Name)
		}
	}
	return policy.Waiting{}
}

// isLacking reports whether a release would bring an artifact to a machine of the policy. Otherwise waiting protects no cluster.
func (s *State) isLacking(t Target, artifact string) bool {
	return slices.ContainsFunc(s.Fleet.Selected(), func(w *Workload) bool {
		standing := s.standing(w, t)
		unfinished := standing != Has && (w.Claimed || w.Held)
		return (standing == Lacks || unfinished) && t.artifact(w) == artifact
	})
}

// ownSuspension is suspension for the clusters of a rollout's own policy.
func (s *State) ownSuspension(r *Record) (hold policy.Waiting) {
	for _, f := range s.findings(UseContinue, r.Target, FromWitness, FromCorrection) {
		switch x, found := s.Status.incidentBehind(f.Cluster, f.Artifact.String()); {
		case hold.Reason == policy.ReasonVersionSuspended: // It says more than the wait for a trial.
		case f.Source == FromCorrection && f.State == FoundUndecided:
			if s.needsOtherCanary(r, f) {
				hold = refusal(policy.ReasonVersionSuspended, "%s has not repaired the canary %s, so another cluster tries it", f.Artifact, f.Cluster)
			}
		case f.Source == FromCorrection && !r.Restart:
			hold = refusal(policy.ReasonVersionSuspended, "%s has failed as the correction of %s, in rollout %s", f.Artifact, f.Cluster, f.Rollout)
		case f.Source == FromWitness && found && (x.Widespread || s.pauses(x, r)):
			hold = x.waiting(x.Cluster)
		}
	}
	return hold
}

// needsOtherCanary reports whether a rollout was planned with a canary that a correction has not repaired. Compared with its present
// state, that would pass any artifact.
func (s *State) needsOtherCanary(r *Record, correction Finding) bool {
	x, found := s.incidentOf(s.upgrade(s.rollout(correction.Rollout).Undoes.Upgrade))
	awaitsResult := found && x.IsOpen() && x.Result == ""
	staysBroken := x.OwnFault || awaitsResult
	isCanary := func(u *Upgrade) bool { return u.Path == correction.Cluster && u.Canary && !u.Phase.Ended() }
	return staysBroken && !r.Repeats && !r.Restart && slices.ContainsFunc(s.upgradesOf(r), isCanary)
}

// undoneByOthers pauses a rollout that would repeat what another policy has rolled back since it was planned.
func (s *State) undoneByOthers(r *Record) policy.Waiting {
	if !s.OthersRollBack || !r.isAutomatic() {
		return policy.Waiting{}
	}
	found := s.findings(UseContinue, r.Target, FromCluster)
	for _, u := range s.upgradesOf(r) {
		mayStart := !u.Phase.Ended() && u.Ineligible == "" && !u.Skip && u.Retries == 0
		if f, stops := found.Stops(UseContinue, u.Artifact, u.Path); stops && mayStart && s.rollout(f.Rollout) == nil {
			return refusal(policy.ReasonVersionSuspended, "%s %s after rollout %s of another policy", u.Artifact, f.Predicate(), f.Rollout)
		}
	}
	return policy.Waiting{}
}

// pauses reports whether an incident stops a rollout of its policy. The rollout itself deals with an attempt that has not succeeded,
// with an artifact that has failed in it, and with the first minutes of a fault that stops its soak.
func (s *State) pauses(x Incident, r *Record) bool {
	u := s.upgrade(x.Upgrade)
	isLeftToRollout := x.Cause == CauseFinal && !s.rollout(x.Rollback).isRequested()
	if isLeftToRollout || r.artifact(x.Artifact).Evidence == policy.EvidenceFailed {
		return false
	}
	if u != nil && !u.succeeded() {
		return false
	}
	if !x.IsOpen() || x.hasLapsed() {
		return r.Number <= x.Number
	}
	stopsSoak := x.Cause != CauseCheck || r.Checks.SoakFailures[x.Cluster] != ""
	hasPassed := r.hasPassedFor(cmp.Or(u, &Upgrade{Artifact: x.Artifact}))
	if x.State == IncidentBroken && !hasPassed && stopsSoak {
		return false
	}
	triesAgain := func(u *Upgrade) bool { return u.Path == x.Cluster && u.Ineligible == "" && !u.Skip && !u.succeeded() }
	return !slices.ContainsFunc(s.upgradesOf(r), triesAgain)
}
