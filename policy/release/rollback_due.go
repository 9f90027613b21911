// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A rollback is a rollout for one cluster, whose target has the previous values. It runs beside the rollout that has failed, so that
// other regions continue. This file finds those that are due, restoration.go the previous values, and rollback_end.go their end.

// Rollback is a rollout that returns a broken cluster to its previous images.
type Rollback struct {
	// Of is the rollout that has failed, and Upgrade its upgrade of the cluster.
	Of      *Record
	Upgrade *Upgrade
	// Dropped is Undo.Dropped.
	Dropped int
	To      Restoration
	Reason  string
}

func (s *State) rollsBack() bool {
	return s.Policy.Recovers && s.Settings.RollsBack && !s.Policy.Paused
}

// DueRollbacks returns those that the policy creates now. Each suspension has one.
func (s *State) DueRollbacks() (all []Rollback) {
	for _, x := range s.Status.Incidents {
		if !x.needsUndo() {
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
	upgrades := s.Fleet.Upgrades()
	if i := slices.IndexFunc(upgrades, func(u *Upgrade) bool { return u.Name == name }); i >= 0 {
		return upgrades[i]
	}
	return nil
}

// rollbackOf returns the last one for the current suspension of an incident, or nil.
func (s *State) rollbackOf(x Incident) (last *Record) {
	dropped := x.dropped()
	for _, r := range s.Rollouts {
		if r.isRollback() && r.Undoes.Upgrade == x.Upgrade && r.Undoes.Retries == x.Retries && r.Undoes.Dropped >= dropped {
			last = r
			dropped = r.Undoes.Dropped
		}
	}
	return last
}

// dropped returns the lowest Undo.Dropped for the current suspension. A failed attempt has only one.
func (x Incident) dropped() int {
	if !x.Cause.IsObserved() {
		return 0
	}
	return max(0, x.Suspensions-1)
}

// dueRollback returns the rollout that undoes the upgrade of an incident, or nil. One that a user has deleted is not created again.
func (s *State) dueRollback(x Incident, u *Upgrade) *Rollback {
	dropped := x.dropped()
	switch last := s.rollbackOf(x); {
	case !x.needsUndo(), !x.isOf(u):
		return nil
	case last.wasDropped() && cmp.Or(x.Rollback, last.Name) == last.Name:
		dropped = last.Undoes.Dropped + 1
	case x.Rollback != "", last != nil:
		return nil
	}
	r, w := s.rollout(u.Rollout), s.workloadOf(u)
	if w == nil || r.wasCancelled() || !s.mayUndo(r, u, x) {
		return nil
	}
	history := s.changesOf(u)
	if len(history) == 0 || history[0] != u || !slices.Contains(s.Fleet.Selected(), w) {
		return nil
	}
	previous, found := s.restoration(history, w)
	if !found {
		return nil
	}
	reason := fmt.Sprintf("%s got %s, and %s", u.Path, u.Artifact, x.Message)
	return &Rollback{Of: r, Upgrade: u, Dropped: dropped, To: previous, Reason: reason}
}

// mayUndo reports whether the policy allows the rollback of an upgrade. After the soak, only staging has one with rollback: Images.
func (s *State) mayUndo(r *Record, u *Upgrade, x Incident) bool {
	switch {
	case !s.rollsBack(), u.Skip, u.TriedAgain, u.RolledBackBy != "":
		return false
	case !u.succeeded():
		return u.MayBlameArtifact()
	case r.soakFailure(u) != "", r.isTrying(u), r.endedAfterFault(u, x):
		return true
	}
	return x.BrokeAt.Sub(u.EndedAt) <= ObservationPeriod && (s.isStaging() || s.Settings.RollsBackPatches)
}

// endedAfterFault reports whether a rollout has ended with an untested artifact, whose cluster was already broken.
func (r *Record) endedAfterFault(u *Upgrade, x Incident) bool {
	return x.Cause.IsObserved() && r.artifact(u.Artifact).Evidence != policy.EvidencePassed && !x.BrokeAt.After(r.EndedAt)
}

// suspensionOf returns the suspension that has revoked the pass of an upgrade's artifact, or nil.
func (s *State) suspensionOf(u *Upgrade) *Suspension {
	for _, suspension := range s.Status.Suspensions {
		if suspension.Artifact == u.Artifact && suspension.State != OnTrial {
			return &suspension
		}
	}
	return nil
}

// soakFailure describes the check of a cluster that has failed its artifact or halted the rollout, if there is one.
func (r *Record) soakFailure(u *Upgrade) string {
	if r.StoppedBy != policy.ReasonSoakCheckFailed && r.artifact(u.Artifact).Evidence != policy.EvidenceFailed {
		return ""
	}
	return r.Checks.SoakFailures[u.Path]
}

// changesOf returns the upgrades that have changed or verified the cluster of one, the last first.
func (s *State) changesOf(own *Upgrade) (all []*Upgrade) {
	for _, u := range s.Fleet.Upgrades() {
		if u.Cluster == own.Cluster && u.ClusterUID == own.ClusterUID && !u.changedAt().IsZero() {
			all = append(all, u)
		}
	}
	slices.SortFunc(all, func(a, b *Upgrade) int {
		return cmp.Or(b.changedAt().Compare(a.changedAt()), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// changedAt is zero if the upgrade has neither changed nor verified its cluster.
func (u *Upgrade) changedAt() time.Time {
	if !u.succeeded() && !u.Proven && u.Retries == 0 && !u.Written {
		return time.Time{}
	}
	return cmp.Or(u.StartedAt, u.EndedAt, u.CreatedAt)
}
