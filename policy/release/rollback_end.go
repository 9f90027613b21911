// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// A rollback waits for Saturday's window, and its cluster recovers on Thursday. Running it would replace the machines of a working
// cluster for nothing. If a later release has reached the cluster instead, the rollback would undo that. This file finds the rollbacks
// that end without having succeeded, for such a reason or because a user or the policy no longer wants them.

// RollbackIsObsolete reports whether a retry, a later upgrade or another client has taken over the cluster of a rollback. An upgrade
// that is only planned has not, since its turn may be days away.
func (s *State) RollbackIsObsolete(r *Record) bool {
	if !r.isRollback() {
		return false
	}
	undone := s.upgrade(r.Undoes.Upgrade)
	switch own := s.upgradesOf(r); {
	case undone == nil:
		return true
	case len(own) > 0 && policy.Every(own, (*Upgrade).succeeded): // It has done its work, whatever has followed.
		return false
	}
	w, history := s.Fleet.Workload(undone.Cluster), s.timeline(undone.Cluster)
	newest := cmp.Or(s.lastRollbackOf(undone), r)
	// The catalog may change until a deferred correction has its next turn.
	awaitsTurn := r.isCorrection() && slices.ContainsFunc(s.upgradesOf(r), func(u *Upgrade) bool { return u.Phase == policy.Deferred })
	switch {
	case w == nil, undone.Retries != r.Undoes.Retries, !history.endsWith(undone), newest.follows(r):
		return true
	case undone.RolledBackBy == r.Name && !awaitsTurn, r.isRequested(), history.changes(undone.ClusterUID)[0].RolloutUID == r.UID:
		return false
	case r.isCorrection():
		c, found := s.correctionFor(undone, w)
		return !found || c.artifact != r.Undoes.To
	}
	_, whyNot := s.restoration(history.changesBesideRollbacks(undone), w, false)
	return whyNot != ""
}

// RollbackIsCancelled reports whether a user has cancelled the rollout whose upgrade a rollback undoes, which stops that too.
func (s *State) RollbackIsCancelled(r *Record) bool {
	return r.isRollback() && !r.isRequested() && s.rollout(r.Undoes.Rollout).wasCancelled()
}

// WhyRollbackEnds returns why a rollback has nothing left to do although it has not succeeded; empty if it has.
func (s *State) WhyRollbackEnds(r *Record) string {
	if !r.isRollback() || !r.Running || r.wasCancelled() {
		return ""
	}
	undone := s.upgrade(r.Undoes.Upgrade)
	x, found := s.incidentOf(undone)
	switch {
	case undone == nil:
	case undone.RolledBackBy != r.Name && !s.stillAllows(r, undone):
		return "the policy no longer allows the rollback of " + undone.Path
	case !found:
	case undone.RolledBackBy == "" && !x.stillNeeds(r):
		return x.Cluster + " no longer needs the rollback"
	case x.Rollback == r.Name && x.Result == NotHealed && s.hasFailedItsChecks(r):
		return x.Cluster + " has got " + r.Undoes.To + ", and that has not repaired it"
	}
	return ""
}

// stillNeeds reports whether the fault for which a rollback was created lasts. A user's request needs none.
func (x Incident) stillNeeds(rollback *Record) bool {
	hasRecovered := x.Rollback == rollback.Name && !x.needsUndo()
	isOfEarlierFault := rollback.Undoes.Dropped < x.dropped()
	return rollback.isRequested() || !hasRecovered && !isOfEarlierFault
}

// stillAllows reports whether the policy would create the rollback of an upgrade now. A pause only holds it.
func (s *State) stillAllows(rollback *Record, undone *Upgrade) bool {
	switch {
	case rollback.isRequested():
		return true
	case !s.Settings.RollsBack, rollback.NoRollback, !slices.Contains(s.Fleet.Selected(), s.workloadOf(undone)):
		return false
	case rollback.isCorrection():
		return s.Settings.RollsBackPatches
	}
	return true
}

// wasDropped reports whether the hub has ended a rollback, which may be nil. If that had not started, another one may take its place.
func (r *Record) wasDropped() bool {
	return r != nil && !r.Running && r.Phase == policy.PhaseSuperseded
}
