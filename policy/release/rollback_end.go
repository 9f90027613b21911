// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import "github.com/windlass-dev/windlass/policy"

// This file finds the rollbacks that end without having succeeded.

// RollbackIsObsolete reports whether a retry, a later upgrade or another client has taken over the cluster of a rollback. A correction
// that is only planned has not, since its turn may be days away.
func (s *State) RollbackIsObsolete(r *Record) bool {
	if !r.isRollback() {
		return false
	}
	undone := s.upgrade(r.Undoes.Upgrade)
	if undone == nil {
		return true
	}
	changes, w := s.changesOf(undone), s.Fleet.Workload(undone.Cluster)
	switch {
	case w == nil, len(changes) == 0, undone.Retries != r.Undoes.Retries:
		return true
	case changes[0] != undone:
		return changes[0].RolloutUID != r.UID
	case undone.RolledBackBy != "":
		return false
	}
	_, remains := s.restoration(changes, w)
	return !remains
}

// RollbackIsCancelled reports whether a user has cancelled the rollout whose upgrade a rollback undoes, which stops that too.
func (s *State) RollbackIsCancelled(r *Record) bool {
	return r.isRollback() && s.rollout(r.Undoes.Rollout).wasCancelled()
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
	case undone.RolledBackBy == "" && !s.stillAllows(undone):
		return "the policy no longer allows the rollback of " + undone.Path
	case !found:
	case undone.RolledBackBy == "" && x.Rollback == r.Name && !x.needsUndo(), undone.RolledBackBy == "" && r.Undoes.Dropped < x.dropped():
		return x.Cluster + " no longer needs the rollback"
	case x.Rollback == r.Name && x.Result == NotHealed && s.hasFailedItsChecks(r):
		return x.Cluster + " runs " + r.Undoes.To + " again, and that has not repaired it"
	}
	return ""
}

// stillAllows reports whether the policy would create the rollback of an upgrade now. A pause only holds it.
func (s *State) stillAllows(undone *Upgrade) bool {
	unpaused := *s
	unpaused.Policy.Paused = false
	x, found := s.incidentOf(undone)
	if r := s.rollout(undone.Rollout); r != nil && found && x.needsUndo() && undone.succeeded() {
		return unpaused.mayUndo(r, undone, x)
	}
	return unpaused.rollsBack()
}

// wasDropped reports whether the hub has ended a rollback, which may be nil. If that had not started, another one may take its place.
func (r *Record) wasDropped() bool {
	return r != nil && !r.Running && r.Phase == policy.PhaseSuperseded
}
