// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy"
)

// A canary fails, and its rollout halts. With automatic recovery, the hub rolls the canary back and waits for the next release, so
// calling a user to the halted rollout would be a false alarm. This file recognizes such rollouts, and describes what they wait for.

// awaitIncidents returns the wait of a rollout that only incidents have stopped, which requires no action: they and their rollbacks
// report their own problems, and lag those of the catalog. Otherwise it returns nil.
func (s *State) awaitIncidents(r *Record, w policy.Waiting) *policy.Waiting {
	w.RequiresAction = false
	switch {
	case w.Reason == policy.ReasonVersionSuspended:
		if s.ExplainsSuspension(r.Target) && !s.leavesPartlyUpgraded(r) && s.undoneByOthers(r).Reason == "" {
			return &w
		}
	case !isHaltByFailure(w.Reason):
	case r.isRollback():
		if x, found := s.incidentOf(s.upgrade(r.Undoes.Upgrade)); found && x.Cause != CauseFinal && s.hasFailedItsChecks(r) {
			return &w
		}
	case !slices.ContainsFunc(s.failuresOf(r), s.isGivenUp):
		return s.awaitFailures(r, w)
	}
	return nil
}

// isGivenUp reports whether a user has cancelled the failed rollback of an attempt, which does not recover by itself.
func (s *State) isGivenUp(u *Upgrade) bool {
	x, _ := s.incidentOf(u)
	return x.OwnFault && !x.hasLapsed() && !x.Cause.IsObserved() && s.rollout(x.Rollback).wasCancelled()
}

// leavesPartlyUpgraded reports whether a rollout holds a working cluster in the middle of its upgrade to an artifact that has failed.
func (s *State) leavesPartlyUpgraded(r *Record) bool {
	return slices.ContainsFunc(s.upgradesOf(r), func(u *Upgrade) bool {
		x, isBroken := s.incidentOf(u)
		isRepaired := isBroken && x.IsOpen()
		return u.Written && !u.Phase.Ended() && !isRepaired && !s.MayKeep(u.Artifact)
	})
}

func (s *State) awaitFailures(r *Record, w policy.Waiting) *policy.Waiting {
	failures := s.failuresOf(r)
	var undone []string
	allFailed := true
	for _, u := range failures {
		x, _ := s.incidentOf(u)
		rollback := s.describeRollback(x, u)
		hasFailed := !s.MayKeep(u.Artifact) || x.Cause == CauseFinal && r.artifact(u.Artifact).Evidence == policy.EvidenceFailed
		awaitsImage := hasFailed && s.Policy.Catalog != ""
		awaitsResult := x.needsUndo() && x.Cause != CauseFinal
		if undoExplains := rollback != "" && (awaitsImage || awaitsResult); !undoExplains && !x.Explains() {
			return nil
		}
		allFailed = allFailed && hasFailed
		if rollback != "" {
			undone = append(undone, rollback)
		}
	}
	switch {
	case len(failures) == 0:
		return nil
	case len(undone) == 0:
		w.Message += "; the release continues if the cluster recovers"
		return &w
	case allFailed:
		undone = append(undone, "the next release starts as usual")
	}
	return &policy.Waiting{Reason: policy.ReasonRolledBack, Message: strings.Join(undone, "; ")}
}

// describeRollback is empty unless an upgrade has a rollback that is due, in progress or complete.
func (s *State) describeRollback(x Incident, u *Upgrade) string {
	rollback := cmp.Or(s.rollbackOf(x), s.rollout(u.RolledBackBy))
	broke := u.Path + " has broken with " + u.Artifact
	if w := s.workloadOf(u); x.Cause == CauseAttempt && w != nil && w.Ready && !u.WritesVersion { // The refresh has left no fault.
		broke = u.Path + " has failed with " + u.Artifact
	}
	if due := s.dueRollback(x, u); due != nil {
		return broke + ", and waits for its " + (&Undo{To: due.Goal(), Correction: due.Correction != nil}).noun()
	}
	switch {
	case rollback.wasCancelled(), !rollback.Running && !rollback.hasRepaired() && x.Result == "":
		return ""
	case u.RolledBackBy != rollback.Name:
		return broke + ", and waits for its " + rollback.Undoes.noun()
	case x.Result == NotHealed:
		return broke + ", and its " + rollback.Undoes.noun() + " has not repaired it"
	case rollback.Running:
		return broke + ", and is being " + rollback.Undoes.participle()
	case x.IsOpen():
		return broke + ", and is " + rollback.Undoes.participle()
	}
	return u.Artifact + " has failed in " + u.Path + ", which is " + rollback.Undoes.participle()
}

func (u *Undo) noun() string {
	if u.Correction {
		return "correction " + u.To
	}
	return "rollback to " + u.To
}

func (u *Undo) participle() string {
	if u.Correction {
		return "corrected to " + u.To
	}
	return "rolled back to " + u.To
}
