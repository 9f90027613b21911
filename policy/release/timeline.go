// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// eu-1 has three ClusterUpgrades: one has succeeded in March, one has failed in April, and one is planned for Saturday. Which is the last
// depends on the question. A rollback has to undo that of April, and would find nothing to undo in the newest one, which has not touched
// the cluster. This file has one method for each meaning of "last", so that callers do not sort upgrades themselves.

// timeline is the upgrades of one cluster by all policies. It answers every question about the last one of them.
type timeline struct {
	state    *State
	upgrades []*Upgrade
}

// timelines returns the upgrade history of each cluster, by its ID.
func (s *State) timelines() map[string]timeline { return timelinesOf(s, s.Fleet.Upgrades()) }

func timelinesOf(s *State, upgrades []*Upgrade) map[string]timeline {
	all := map[string]timeline{}
	for _, u := range upgrades {
		all[u.Cluster] = timeline{s, append(all[u.Cluster].upgrades, u)}
	}
	return all
}

// timeline returns the upgrade history of the cluster with an ID.
func (s *State) timeline(cluster string) timeline {
	return timeline{s, s.Fleet.Upgrades()}.where(func(u *Upgrade) bool { return u.Cluster == cluster })
}

func (t timeline) where(keep func(*Upgrade) bool) timeline {
	return timeline{t.state, policy.Filter(t.upgrades, keep)}
}

// lastBy returns the upgrade with the latest time, or nil if each time is zero.
func (t timeline) lastBy(timeOf func(*Upgrade) time.Time) (last *Upgrade) {
	var latest time.Time
	for _, u := range t.upgrades {
		if at := timeOf(u); at.After(latest) {
			latest = at
			last = u
		}
	}
	return last
}

func (t timeline) lastStarted() *Upgrade {
	return t.lastBy(func(u *Upgrade) time.Time { return u.StartedAt })
}

// lastOwn returns the matching upgrade in the policy's latest rollout that is no rollback, or nil.
func (t timeline) lastOwn(matches func(*Record, *Upgrade) bool) (latest *Record, last *Upgrade) {
	for _, u := range t.upgrades {
		switch r := t.state.rollout(u.Rollout); {
		case r == nil, r.isRollback(), !matches(r, u):
		case latest == nil, r.Number > latest.Number:
			latest = r
			last = u
		}
	}
	return latest, last
}

// lastPlanned returns the policy's last eligible upgrade to a version, or nil.
func (t timeline) lastPlanned(version string) (*Record, *Upgrade) {
	return t.lastOwn(func(r *Record, u *Upgrade) bool { return r.Planned && r.Version == version && u.Ineligible == "" })
}

// lastInstalled returns the upgrade with which the policy has last changed or verified the cluster, or nil.
func (t timeline) lastInstalled() *Upgrade {
	_, last := t.lastOwn(func(_ *Record, u *Upgrade) bool { return !u.changedAt().IsZero() && t.state.workloadOf(u) != nil })
	return last
}

// lastArtifact returns the last upgrade that has installed something in the cluster. It is nil if there is none, or if that is so old that
// it names no artifact.
func (t timeline) lastArtifact() *Upgrade {
	if u := t.lastInstalled(); u != nil && !t.state.rollout(u.Rollout).Migrated {
		return u
	}
	return nil
}

// changes returns the upgrades that have changed or verified the cluster with a UID, the last one first.
func (t timeline) changes(uid string) []*Upgrade {
	all := t.where(func(u *Upgrade) bool { return u.ClusterUID == uid && !u.changedAt().IsZero() }).upgrades
	slices.SortFunc(all, func(a, b *Upgrade) int {
		return cmp.Or(b.changedAt().Compare(a.changedAt()), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// changesBesideRollbacks is changes without the rollbacks of one upgrade.
func (t timeline) changesBesideRollbacks(own *Upgrade) []*Upgrade {
	return slices.DeleteFunc(t.changes(own.ClusterUID), func(u *Upgrade) bool {
		r := t.state.rollout(u.Rollout)
		return r.isRollback() && r.Undoes.Upgrade == own.Name
	})
}

// endsWith reports whether only its own rollbacks have changed the cluster since an upgrade.
func (t timeline) endsWith(u *Upgrade) bool { return slices.Index(t.changesBesideRollbacks(u), u) == 0 }

// hasChangedSince reports whether any other upgrade or rollback has followed one.
func (t timeline) hasChangedSince(u *Upgrade) bool {
	return slices.ContainsFunc(t.upgrades, func(other *Upgrade) bool {
		// An upgrade that finds its cluster at the target has only an end, and the next one may start in the same second.
		isNext := u.StartedAt.IsZero() && !other.StartedAt.IsZero() && other.changedAt().Equal(u.changedAt())
		return isNext || other.changedAt().After(u.changedAt())
	})
}

// replacedByOtherPolicy returns the last change of a cluster, if another policy made it with the version of a rollout, after this policy
// had installed the artifact of that rollout. Otherwise it returns nil.
func (t timeline) replacedByOtherPolicy(r *Record) *Upgrade {
	if len(t.upgrades) == 0 {
		return nil
	}
	w := t.state.Fleet.Workload(t.upgrades[0].Cluster)
	changes := t.changes(w.UID)
	if len(changes) == 0 {
		return nil
	}
	last := changes[0]
	if t.state.rollout(last.Rollout) != nil || last.Version != r.Version {
		return nil
	}
	artifact := r.Target.artifact(w)
	hadInstalled := func(u *Upgrade) bool { return t.state.rollout(u.Rollout) != nil && u.Artifact == artifact }
	if !slices.ContainsFunc(changes, hadInstalled) {
		return nil
	}
	return last
}

// hasRepeated reports whether the cluster has got the artifact of an upgrade again since.
func (t timeline) hasRepeated(u *Upgrade) bool {
	return slices.ContainsFunc(t.upgrades, func(later *Upgrade) bool {
		return later.Artifact == u.Artifact && later.CreatedAt.After(u.CreatedAt) && !later.changedAt().IsZero()
	})
}

// sinceWorking cuts the changes of a cluster at the last artifact that has worked there. A correction that fails too must not return
// to the image that it was meant to correct.
func (s *State) sinceWorking(changes []*Upgrade) []*Upgrade {
	undone := []*Upgrade{changes[0]}
	for _, u := range changes[1:] {
		// The name of an artifact omits templates, so the failure of later ones says nothing about these.
		next := undone[len(undone)-1]
		hadOtherTemplates := next.Artifact == u.Artifact && next.Details().namesTemplates()
		hasWorked := hadOtherTemplates || s.allows(UseReturnTo, u.Artifact, u.Path)
		switch r := s.rollout(u.Rollout); {
		case u.hasSoakedIn(r) && hasWorked:
			return undone
		case !r.isRollback(), r.isCorrection():
			undone = append(undone, u)
		}
	}
	return undone
}

// hasSoakedIn reports whether an upgrade has succeeded and soaked, and was not undone. r is nil for another policy.
func (u *Upgrade) hasSoakedIn(r *Record) bool {
	switch {
	case !u.succeeded(), u.RolledBackBy != "":
		return false
	case r == nil, r.Phase == policy.PhaseSucceeded:
		return true
	}
	return r.hasPassedFor(u) && r.soakFailure(u) == ""
}

// changedAt is zero if the upgrade has neither changed nor verified its cluster.
func (u *Upgrade) changedAt() time.Time {
	// A failure clears Verified, but only verified machines are checked. A restored hub may have found them at the target.
	hasFailedCheck := u.failed() && u.Reason == policy.ReasonCheckFailed
	if !u.succeeded() && !u.Verified && !hasFailedCheck && u.Retries == 0 && !u.Written {
		return time.Time{}
	}
	return cmp.Or(u.StartedAt, u.EndedAt, u.EarlierStartedAt, u.CreatedAt)
}
