// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// This file finds the suspension that stops a release: in the policy that it follows, or in its own.

// suspension returns why the policy in follow.after keeps a release from being installed. The reason is empty if it does not.
func (s *State) suspension(t Target) (hold policy.Waiting) {
	if s.After == nil || len(s.After.Suspensions) == 0 || s.Accepted(t) {
		return hold
	}
	for _, suspended := range s.After.Suspensions {
		if !t.has(suspended.Artifact) {
			continue
		}
		x, hasIncident := s.After.incidentBehind(suspended)
		next := suspended.Waiting(s.After.Name)
		if hasIncident {
			next = x.waiting(x.Cluster + " of policy " + s.After.Name)
		}
		protects := !s.hasRolledOut(t, suspended) || hasIncident && x.Cause != CauseFinal && s.isLacking(t, x.Artifact)
		if protects && hold.Reason != policy.ReasonVersionSuspended {
			hold = next
		}
	}
	return hold
}

// hasRolledOut reports whether a rollout of the policy has verified a release, or another one with the suspended artifact.
func (s *State) hasRolledOut(t Target, suspended Suspension) bool {
	return isAmong(s.Status.Verified, t) || slices.ContainsFunc(s.succeeded(), func(r *Record) bool { return r.Target.has(suspended.Artifact) })
}

// isLacking reports whether a release would bring an artifact to a machine of the policy. Otherwise waiting protects no cluster.
func (s *State) isLacking(t Target, artifact string) bool {
	return slices.ContainsFunc(s.Fleet.Selected(), func(w *Workload) bool {
		standing := s.standing(w, t)
		unfinished := standing != Has && (w.Claimed || w.Held)
		return (standing == Lacks || unfinished) && t.artifact(w) == artifact
	})
}

// ownSuspension is suspension for the witnesses of a rollout's own policy.
func (s *State) ownSuspension(r *Record) (hold policy.Waiting) {
	if !s.Policy.Recovers {
		return hold
	}
	for _, x := range s.Status.Incidents {
		if s.pauses(x, r) && hold.Reason != policy.ReasonVersionSuspended {
			hold = x.waiting(x.Cluster)
		}
	}
	if u := s.failedCorrection(r.Target); u != nil && !r.Restart && hold.Reason != policy.ReasonVersionSuspended {
		message := u.Artifact + " has failed as the correction of " + u.Path + ", in rollout " + u.Rollout
		return policy.Waiting{Reason: policy.ReasonVersionSuspended, Message: message}
	}
	return hold
}

// failedCorrection returns the correction with which an artifact of a release has failed in a canary or a trial, or nil. Another
// cluster would otherwise go first in place of that one, and break too.
func (s *State) failedCorrection(t Target) *Upgrade {
	for _, r := range s.Rollouts {
		if !r.isCorrection() || !t.has(r.Undoes.To) {
			continue
		}
		undone, own := s.upgrade(r.Undoes.Upgrade), s.upgradesOf(r)
		if undone != nil && (undone.Canary || undone.Trial) && len(own) == 1 && s.speaksAgainstArtifact(r, own[0]) {
			return own[0]
		}
	}
	return nil
}

// speaksAgainstArtifact reports whether a correction has failed, unless a quota or a fault of the cluster itself may be the cause.
func (s *State) speaksAgainstArtifact(correction *Record, u *Upgrade) bool {
	x, found := s.incidentOf(s.upgrade(correction.Undoes.Upgrade))
	if found && (x.Dismissed || x.State == IncidentEnded) {
		return false
	}
	endedUnverified := u.succeeded() && correction.Phase == policy.PhaseSuperseded // Its end hides that a Soak check has failed.
	if s.hasFailedItsChecks(correction) || endedUnverified {
		hasRecovered := found && x.Rollback == correction.Name && x.Result != "" && !x.OwnFault
		return !hasRecovered
	}
	return u.MayBlameArtifact() && !u.TriedAgain && !u.NoInstance
}

// pauses reports whether an incident stops a rollout of its policy. The rollout itself deals with an attempt that has not succeeded,
// with an artifact that has failed in it, and with the first minutes of a fault that stops its soak.
func (s *State) pauses(x Incident, r *Record) bool {
	evidence := r.artifact(x.Artifact).Evidence
	isLeftToRollout := x.Cause == CauseFinal && !s.rollout(x.Rollback).isRequested()
	if _, stops := x.suspension(); !stops || isLeftToRollout || !r.Target.has(x.Artifact) || evidence == policy.EvidenceFailed {
		return false
	}
	if !x.IsOpen() || x.hasLapsed() {
		return r.Number <= x.Number && s.hasSucceeded(x)
	}
	stopsSoak := x.Cause != CauseCheck || r.Checks.SoakFailures[x.Cluster] != ""
	if x.State == IncidentBroken && evidence != policy.EvidencePassed && stopsSoak {
		return false
	}
	return s.hasSucceeded(x) && !s.hasYetToUpgrade(r, x.Cluster)
}

func (s *State) hasYetToUpgrade(r *Record, cluster string) bool {
	return slices.ContainsFunc(s.upgradesOf(r), func(u *Upgrade) bool { return u.Path == cluster && u.Ineligible == "" && !u.Skip && !u.succeeded() })
}

// hasSucceeded reports whether the upgrade of an incident had succeeded, or no longer exists.
func (s *State) hasSucceeded(x Incident) bool {
	return !slices.ContainsFunc(s.Fleet.Upgrades(), func(u *Upgrade) bool { return u.Name == x.Upgrade && !u.succeeded() })
}

// ExplainsSuspension reports whether only incidents suspend a release. They end by themselves, or require action for their clusters.
func (s *State) ExplainsSuspension(t Target) bool {
	if !s.Policy.Recovers {
		return false
	}
	return s.After == nil || !slices.ContainsFunc(s.After.Suspensions, func(x Suspension) bool {
		_, hasIncident := s.After.incidentBehind(x)
		return x.State != OnTrial && t.has(x.Artifact) && !hasIncident
	})
}
