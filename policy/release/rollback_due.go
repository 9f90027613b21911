// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A rollback is a rollout for one cluster, whose target has the previous values. It runs beside the rollout that has failed, so that
// other regions continue. This file finds those that are due or obsolete, rollback.go has what counts as damage, and restoration.go
// the previous values.

// Rollback is a rollout that returns a broken cluster to its previous images.
type Rollback struct {
	// Of is the rollout that has failed, and Upgrade its upgrade of the cluster.
	Of      *Record
	Upgrade *Upgrade
	To      Restoration
	Reason  string
}

func (s *State) rollsBack() bool {
	return s.Policy.Recovers && s.Settings.RollsBack && !s.Policy.Paused
}

// DueRollbacks returns those that the policy creates now. Each failure has one.
func (s *State) DueRollbacks(now time.Time) (all []Rollback) {
	if !s.rollsBack() {
		return nil
	}
	for _, u := range s.Fleet.Upgrades() {
		exists := func(r *Record) bool {
			return r.isRollback() && r.Undoes.Upgrade == u.Name && r.Undoes.Retries == u.Retries
		}
		if due := s.dueRollback(s.rollout(u.Rollout), u, now); due != nil && !slices.ContainsFunc(s.Rollouts, exists) {
			all = append(all, *due)
		}
	}
	return all
}

// dueRollback returns the rollout that undoes an upgrade, or nil. r is nil for another policy.
func (s *State) dueRollback(r *Record, u *Upgrade, now time.Time) *Rollback {
	handledByUser := u.Skip || u.TriedAgain || r.wasCancelled()
	if handledByUser || u.RolledBackBy != "" || r.isRollback() {
		return nil
	}
	w := s.workloadOf(u)
	if w == nil {
		return nil
	}
	damage := s.attempt(r, u, w).Damage(now)
	if damage == "" {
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
	return &Rollback{Of: r, Upgrade: u, To: previous, Reason: fmt.Sprintf("%s has failed in %s: %s", u.Artifact, u.Path, damage)}
}

func (s *State) attempt(r *Record, u *Upgrade, w *Workload) Attempt {
	a := Attempt{
		Phase: u.Phase, Reason: u.Reason, Message: u.Summary, RetryUntil: u.RetryUntil,
		SoakFailure: r.soakFailure(u), Passed: r.artifact(u.Artifact).Evidence == policy.EvidencePassed,
	}
	afterRollout := !r.Running && w.HealthSince.After(r.EndedAt)
	if suspension := s.suspensionOf(u); suspension != nil { // It names only the first cluster that the artifact has broken.
		a.Passed = false
		afterRollout = false
		retriedSince := u.Retries > 0 && suspension.Since.Before(u.EndedAt) // It lasts until the retry has soaked.
		if suspension.Cluster == u.Path && suspension.State == Suspended && !retriedSince {
			a.Suspension = suspension
		} else {
			a.Suspension = u.observedFailure()
		}
	}
	if w.Health == policy.Unhealthy && !afterRollout {
		a.UnhealthySince = policy.Later(w.HealthSince, u.EndedAt)
	}
	return a
}

// observedFailure returns the suspension that the checks of a staging cluster would have caused by themselves, or nil.
func (u *Upgrade) observedFailure() *Suspension {
	c := Installation{Cluster: u.Path}.withChecks(u.Checks())
	if c.Problem == "" {
		return nil
	}
	return &Suspension{Message: c.Problem, Since: c.ProblemSince.Add(SuspendAfter)}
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

// RollbackIsObsolete reports whether a retry, a later upgrade or another client has taken over the cluster of a rollback. A correction
// that is only planned has not, since its turn may be days away.
func (s *State) RollbackIsObsolete(r *Record) bool {
	if !r.isRollback() {
		return false
	}
	upgrades := s.Fleet.Upgrades()
	i := slices.IndexFunc(upgrades, func(u *Upgrade) bool { return u.Name == r.Undoes.Upgrade })
	if i < 0 {
		return true
	}
	undone := upgrades[i]
	changes, w := s.changesOf(undone), s.Fleet.Workload(undone.Cluster)
	switch {
	case w == nil, len(changes) == 0, undone.Retries != r.Undoes.Retries:
		return true
	case changes[0] != undone:
		return changes[0].RolloutUID != r.UID
	case !r.StartedAt.IsZero():
		return false
	}
	_, remains := s.restoration(changes, w)
	return !remains
}

// RollbackIsCancelled reports whether a user has cancelled the rollout whose upgrade a rollback undoes, which stops that too.
func (s *State) RollbackIsCancelled(r *Record) bool {
	return r.isRollback() && s.rollout(r.Undoes.Rollout).wasCancelled()
}

// AwaitNextImage returns the wait of a rollout that only failed artifacts have stopped, if all clusters that they have broken are
// rolled back. It requires no action: a rollback reports its own problems, and lag those of the catalog. Otherwise it returns nil.
func (s *State) AwaitNextImage(r *Record, reason string, now time.Time) *policy.Waiting {
	byTrial := reason == policy.ReasonCanaryFailed || reason == policy.ReasonSoakCheckFailed
	if !byTrial || !s.rollsBack() || s.Policy.Catalog == "" {
		return nil
	}
	var undone []string
	for _, u := range s.upgradesOf(r) {
		tried := r.failedItsTrial(u) && u.Ineligible == ""
		if !tried && !u.failed() && r.soakFailure(u) == "" {
			continue
		}
		previous, found := s.rolledBackTo(r, u, now)
		if !found || r.artifact(u.Artifact).Evidence != policy.EvidenceFailed {
			return nil
		}
		undone = append(undone, fmt.Sprintf("%s has failed in %s, which is rolled back to %s", u.Artifact, u.Path, previous))
	}
	if len(undone) == 0 {
		return nil
	}
	return &policy.Waiting{Reason: policy.ReasonRolledBack, Message: strings.Join(undone, "; ") + "; the next release starts as usual"}
}

// rolledBackTo names the images to which an upgrade is undone, if its rollback is due or was not cancelled.
func (s *State) rolledBackTo(r *Record, u *Upgrade, now time.Time) (previous string, found bool) {
	if rollback := s.rollout(u.RolledBackBy); !rollback.wasCancelled() && rollback.isRollback() {
		return rollback.Undoes.To, true
	}
	if due := s.dueRollback(r, u, now); due != nil {
		return due.To.String(), true
	}
	return "", false
}
