// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Staging is what the clusters of a policy show to the policies that follow it.
type Staging struct {
	Suspensions []Suspension
	// Observed are the upgrades whose checks keep running, and Broken those after which such a check has suspended an artifact.
	Observed, Broken []*Upgrade
}

// IsObserved reports whether the clusters of a rollout are observed after its end: it has verified a release, and a follower with
// automatic recovery has neither that nor a later one.
func (s *State) IsObserved(r *Record) bool {
	if !r.hasVerified() || r.isRollback() {
		return false
	}
	sameOrLater := func(theirs Verification) bool {
		return slices.ContainsFunc(s.Status.Verified, func(own Verification) bool {
			same := own.Version == theirs.Version && strings.Contains(own.Values, theirs.Values)
			return same && SameMinor(own.Version, r.Version) && !own.At.Before(r.verifiedAt())
		})
	}
	return slices.ContainsFunc(s.Followers, func(f Follower) bool {
		hasRelease := isAmong(f.Verified, r.reached()) || slices.ContainsFunc(f.Verified, sameOrLater)
		return f.Recovers && slices.Contains(f.Minors, MinorNumber(r.Version)) && !hasRelease
	})
}

// ReviewStaging reviews the clusters of the policy. Without followers, it only keeps the stored suspensions.
func (s *State) ReviewStaging(now time.Time) (result Staging) {
	if len(s.Followers) == 0 {
		return Staging{Suspensions: s.Status.Suspensions}
	}
	observed := map[string]bool{}
	for _, r := range s.Rollouts {
		observed[r.Name] = s.IsObserved(r)
	}
	var installations []Installation
	for _, u := range s.lastInstalled() {
		c := s.installation(s.rollout(u.Rollout), u)
		runsArtifact := !c.SucceededAt.IsZero() || u.awaitsDrain()
		if observed[u.Rollout] && runsArtifact {
			result.Observed = append(result.Observed, u)
			c = c.withChecks(u.Checks())
			if c.Problem != "" && now.Sub(c.ProblemSince) >= SuspendAfter {
				result.Broken = append(result.Broken, u)
			}
			c = c.withHealth(s.Fleet.Workload(u.Cluster))
		}
		installations = append(installations, c)
	}
	result.Suspensions = Review(s.Status.Suspensions, installations, now)
	return result
}

// awaitsDrain reports whether a cluster has new machines, and is deferred because an old one cannot be drained.
func (u *Upgrade) awaitsDrain() bool {
	blocked := u.LocalFailure == policy.ReasonDrainBlocked || u.LocalFailure == policy.ReasonDeletionBlocked
	return u.WritesVersion && !u.Skip && blocked
}

// lastInstalled returns the upgrade with which the policy has last changed or checked each existing cluster, sorted by name.
func (s *State) lastInstalled() []*Upgrade {
	last := map[string]*Upgrade{}
	for _, u := range s.Fleet.Upgrades() {
		installed := u.succeeded() || u.Retries > 0 || u.Written
		r := s.rollout(u.Rollout)
		if !installed || r == nil || r.isRollback() || r.Migrated || s.Fleet.Workload(u.Cluster) == nil {
			continue
		}
		if other := last[u.Cluster]; other == nil || r.Number > s.rollout(other.Rollout).Number {
			last[u.Cluster] = u
		}
	}
	return slices.SortedFunc(maps.Values(last), func(a, b *Upgrade) int { return cmp.Compare(a.Name, b.Name) })
}

// finalProblem describes how an upgrade has failed or was stopped; empty if it was neither.
func (s *State) finalProblem(r *Record, u *Upgrade) string {
	restarted := slices.ContainsFunc(s.Rollouts, func(next *Record) bool { return next.Restart && next.Supersedes(r) })
	switch {
	case u.RolledBackBy != "":
		return "it is rolled back"
	case u.failed():
		return "its upgrade has failed: " + u.Message
	case r.artifact(u.Artifact).Cancelled && !restarted:
		return "rollout " + r.Name + " was cancelled"
	case r.failedItsTrial(u):
		return "its soak has failed"
	}
	return ""
}

// installation returns the result of an upgrade.
func (s *State) installation(r *Record, u *Upgrade) Installation {
	c, passed := Installation{Artifact: u.Artifact, Cluster: u.Path}, r.artifact(u.Artifact).Evidence == policy.EvidencePassed
	soaked := !u.Trial || passed
	switch failure := s.finalProblem(r, u); {
	case u.Skip:
	case failure != "":
		c.Problem = failure
	case r.hasVerified() && !u.GraceUntil.IsZero():
		c.Problem = "a check fails after its upgrade"
		c.GraceUntil = u.GraceUntil
	case u.succeeded() && soaked:
		c.SucceededAt = u.EndedAt
	case u.LocalFailure != "": // Production tries the artifact itself.
		c.Unknown = true
	default:
		c.Unknown = true
		c.OnTrial = r.Running && r.hasVerified() && !passed
	}
	return c
}

func (c Installation) withChecks(checks []policy.Check) Installation {
	for _, check := range checks {
		c.Unknown = c.Unknown || check.Result != policy.CheckPassed
		if check.Result == policy.CheckFailed {
			c = c.withProblem(check.String(), check.Since)
			c.GraceUntil = policy.Earlier(c.GraceUntil, check.GraceUntil)
		}
	}
	return c
}

func (c Installation) withHealth(w *Workload) Installation {
	c.Unknown = c.Unknown || w.Health != policy.Healthy
	if w.Health == policy.Unhealthy {
		return c.withProblem("it has become unhealthy", policy.Later(w.HealthSince, c.SucceededAt))
	}
	return c
}

// withProblem keeps the problem that has lasted longest.
func (c Installation) withProblem(problem string, since time.Time) Installation {
	if c.Problem == "" || since.Before(c.ProblemSince) {
		c.Problem = problem
		c.ProblemSince = since
	}
	return c
}

// suspension returns why the policy in follow.after keeps a release from being installed. The reason is empty if it does not.
func (s *State) suspension(t Target) policy.Waiting {
	if s.After == nil || len(s.After.Suspensions) == 0 || s.Accepted(t) || isAmong(s.Status.Verified, t) {
		return policy.Waiting{}
	}
	for _, suspended := range s.After.Suspensions {
		// Once the policy has installed an artifact everywhere, waiting protects no cluster.
		installed := func(r *Record) bool { return r.Target.has(suspended.Artifact) }
		if t.has(suspended.Artifact) && !slices.ContainsFunc(s.succeeded(), installed) {
			return suspended.Waiting(s.After.Name)
		}
	}
	return policy.Waiting{}
}
