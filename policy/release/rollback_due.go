// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// The trial of ami-us has broken us-1, while Europe is halfway through ami-eu. Reversing the whole rollout would take a good image from
// Europe, so only us-1 returns.
//
// A rollback is a rollout for one cluster, whose target has the previous values. It runs beside the rollout that has failed, so that
// other regions continue. This file finds those that are due, and rollback_end.go their end. restoration.go and abort.go find the
// way back, and correction.go the target of a cluster that has none.

// Rollback is a rollout that repairs a broken cluster.
type Rollback struct {
	// Of is the rollout that has failed, and Upgrade its upgrade of the cluster.
	Of      *Record
	Upgrade *Upgrade
	// Dropped counts the earlier rollbacks of the attempt that may have been dropped before their start, as after a recovery.
	Dropped int
	To      Restoration
	// Correction is set in place of To if the cluster cannot go back. Artifact is what it gets from that.
	Correction *Target
	Artifact   string
	Reason     string
}

// Goal names what the cluster gets.
func (r Rollback) Goal() string { return cmp.Or(r.Artifact, r.To.String()) }

// DueRollbacks returns the rollbacks that the policy creates now. Each suspension has one.
func (s *State) DueRollbacks() (all []Rollback) {
	for _, x := range s.Status.Incidents {
		if !x.needsUndo() && x.Rollback == "" {
			continue
		}
		if due := s.dueRollback(x, s.upgrade(x.Upgrade)); due != nil {
			all = append(all, *due)
		}
	}
	return all
}

// upgrade returns nil for an unknown name.
func (s *State) upgrade(name string) *Upgrade {
	return policy.First(s.Fleet.Upgrades(), func(u *Upgrade) bool { return u.Name == name })
}

// rollbackOf returns the newest rollback for the current suspension of an incident, or nil.
func (s *State) rollbackOf(x Incident) *Record {
	return s.newestRollback(func(undo *Undo) bool {
		return undo.Upgrade == x.Upgrade && undo.Retries == x.Retries && (undo.Requested || undo.Dropped >= x.dropped())
	})
}

// lastRollbackOf returns the newest rollback for the current attempt of an upgrade, or nil.
func (s *State) lastRollbackOf(u *Upgrade) *Record {
	return s.newestRollback(func(undo *Undo) bool { return undo.Upgrade == u.Name && undo.Retries == u.Retries })
}

func (s *State) newestRollback(matches func(*Undo) bool) *Record {
	rollbacks := policy.Filter(s.Rollouts, func(r *Record) bool { return r.isRollback() && matches(r.Undoes) })
	return policy.Greatest(rollbacks, (*Record).follows)
}

// follows reports whether a rollback was created after another one of the same upgrade.
func (r *Record) follows(other *Record) bool {
	return cmp.Or(r.CreatedAt.Compare(other.CreatedAt), cmp.Compare(r.Undoes.Dropped, other.Undoes.Dropped)) > 0
}

// dropped returns the lowest Undo.Dropped for the current suspension. A failed attempt has only one.
func (x Incident) dropped() int {
	if !x.Cause.IsObserved() {
		return 0
	}
	return max(0, x.Suspensions-1)
}

// dueRollback returns the rollout that repairs the cluster of an incident, or nil. One that a user has deleted is not created again.
func (s *State) dueRollback(x Incident, u *Upgrade) *Rollback { //nolint:cyclop // Each condition has a name.
	allowed := s.Settings.RollsBack && !s.Policy.Paused
	if !allowed || !x.isOf(u) || u.Skip || u.TriedAgain {
		return nil
	}
	r, w := s.rollout(u.Rollout), s.workloadOf(u)
	if r.wasCancelled() || r.NoRollback {
		return nil
	}
	dropped, isFirst := s.nextRollback(x, u)
	mayStart := isFirst && x.needsUndo() && s.mayRepair(r, u, x)
	needsCorrection := !isFirst && s.givesWayToCorrection(s.rollbackOf(x))
	isDue := mayStart || needsCorrection
	if !isDue || !s.timeline(u.Cluster).endsWith(u) || !slices.Contains(s.Fleet.Selected(), w) {
		return nil
	}
	if previous, whyNot := s.wayBack(s.timeline(u.Cluster).changesBesideRollbacks(u), w, false); mayStart && whyNot == "" && mayUndo(r, u, x) {
		return &Rollback{Of: r, Upgrade: u, Dropped: dropped, To: previous, Reason: x.whyRepaired()}
	}
	return s.dueCorrection(x, u, w)
}

// nextRollback returns Undo.Dropped for another rollback of an incident, and whether that is the first that may start.
func (s *State) nextRollback(x Incident, u *Upgrade) (dropped int, isFirst bool) {
	earlier := s.rollbackOf(x)
	if earlier.wasDropped() && u.RolledBackBy == "" && cmp.Or(x.Rollback, earlier.Name) == earlier.Name {
		return earlier.Undoes.Dropped + 1, true
	}
	return x.dropped(), x.Rollback == "" && earlier == nil
}

func (x Incident) whyRepaired() string {
	return fmt.Sprintf("%s got %s, and %s", x.Cluster, x.Artifact, x.Message)
}

// mayRepair reports whether the artifact of an upgrade may be the cause of a fault, so that a correction could end it.
func (s *State) mayRepair(r *Record, u *Upgrade, x Incident) bool {
	switch {
	case u.RolledBackBy != "":
		return false
	case u.failed():
		return u.MayBlameArtifact()
	case !u.succeeded(): // It can never finish an artifact that has failed elsewhere.
		return !s.MayKeep(u.Artifact)
	}
	return !x.isLate(u) || r.breaksBeforePass(u, x)
}

// mayUndo is the rule for automatic rollbacks (invariant "Bounded attempts"). A rollback replaces all machines again, so the fault must
// be evidence against the artifact: a new machine has failed, or a canary or a trial has broken before it has passed.
func mayUndo(r *Record, u *Upgrade, x Incident) bool {
	switch {
	case u.failed() && u.Reason != policy.ReasonCheckFailed:
		return true
	case !u.wentFirst(), x.Cause == CauseMachine: // One machine can die with any image.
		return false
	}
	return u.failed() || u.succeeded() && r.breaksBeforePass(u, x)
}

// breaksBeforePass reports whether the fault of an upgraded cluster has stopped its soak.
func (r *Record) breaksBeforePass(u *Upgrade, x Incident) bool {
	// The end of its rollout may have cut the soak short.
	endedInSoak := x.Cause.IsObserved() && !r.hasPassedFor(u) && !x.BrokeAt.After(r.EndedAt)
	return r.soakFailure(u) != "" || r.isTrying(u) || endedInSoak
}

// soakFailure describes the check of a cluster that has failed its artifact or halted the rollout, if there is one.
func (r *Record) soakFailure(u *Upgrade) string {
	if r.StoppedBy != policy.ReasonSoakCheckFailed && r.artifact(u.Artifact).Evidence != policy.EvidenceFailed {
		return ""
	}
	return r.Checks.SoakFailures[u.Path]
}
