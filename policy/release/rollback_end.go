// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import "cmp"

// This file finds the rollbacks that end without having succeeded.

// RollbackIsObsolete reports whether a retry, a later upgrade or another client has taken over the cluster of a rollback. An upgrade
// that is only planned has not, since its turn may be days away.
func (s *State) RollbackIsObsolete(r *Record) bool {
	if !r.isRollback() {
		return false
	}
	undone := s.upgrade(r.Undoes.Upgrade)
	if undone == nil {
		return true
	}
	changes, w := s.changesBesideRollbacks(undone), s.Fleet.Workload(undone.Cluster)
	newest := cmp.Or(s.lastRollbackOf(undone), r)
	switch {
	case w == nil, len(changes) == 0, undone.Retries != r.Undoes.Retries, changes[0] != undone, newest.CreatedAt.After(r.CreatedAt):
		return true
	case !r.StartedAt.IsZero(), r.isRequested(), s.changesOf(undone)[0].RolloutUID == r.UID:
		return false
	case r.isCorrection():
		c, found := s.correctionFor(undone, w)
		return !found || c.artifact != r.Undoes.To
	}
	_, whyNot := s.restoration(changes, w, false)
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
	case !found:
	case undone.RolledBackBy == "" && x.Rollback == r.Name && !x.needsUndo(), undone.RolledBackBy == "" && r.Undoes.Dropped < x.dropped():
		return x.Cluster + " no longer needs the rollback"
	case x.Rollback == r.Name && x.Result == NotHealed && s.hasFailedItsChecks(r):
		return x.Cluster + " has got " + r.Undoes.To + ", and that has not repaired it"
	}
	return ""
}
