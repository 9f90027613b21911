// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Staging verifies a release on Tuesday, and one of its clusters breaks on Thursday. Production must not install that release on
// Saturday. This file reviews the upgraded clusters of a policy, and returns the incidents and suspensions that it and its followers
// obey.

// Staging is what the upgraded clusters of a policy show, to itself and to the policies that follow it.
type Staging struct {
	// ObservedSince, Incidents and Suspensions are the new values for Status.
	ObservedSince time.Time
	Incidents     []Incident
	Suspensions   []Suspension
	// Observed are the upgrades whose checks keep running. Broken are those after which such a check has suspended an artifact, and
	// Recovered those whose clusters have soaked again since.
	Observed, Broken, Recovered []*Upgrade
	// Sampled has the names of the observed upgrades whose faults would only be reported, so that their checks may run rarely.
	Sampled map[string]bool
	// Recheck is when an incident changes without an event; zero if none does.
	Recheck time.Time
}

// IsObserved reports whether the clusters of a rollout are observed after its end: it has verified a release, and a follower
// has neither that nor a later one.
func (s *State) IsObserved(r *Record) bool {
	if !r.hasVerified() || r.isRollback() {
		return false
	}
	sameOrLater := func(theirs Verification) bool {
		return slices.ContainsFunc(s.Status.Verified, func(own Verification) bool {
			same := own.Version == theirs.Version && Target{Fingerprint: theirs.Values}.CoveredBy(own.Values)
			return same && SameMinor(own.Version, r.Version) && !own.At.Before(r.verifiedAt())
		})
	}
	return slices.ContainsFunc(s.Followers, func(f Follower) bool {
		hasRelease := isAmong(f.Verified, r.reached()) || slices.ContainsFunc(f.Verified, sameOrLater)
		return slices.Contains(f.Minors, MinorNumber(r.Version)) && !hasRelease
	})
}

// ReviewStaging reviews the clusters of the policy.
func (s *State) ReviewStaging(now time.Time) Staging {
	o := s.newObserver(now)
	result := Staging{ObservedSince: o.since, Incidents: o.incidents(), Suspensions: s.Status.otherSuspensions()}
	result.Recheck = o.recheck(result.Incidents)
	o.State = s.with(result)
	if s.isStaging() {
		result.Suspensions = o.reviewOtherSuspensions()
	}
	for _, x := range result.Incidents {
		if x.suspends() {
			result.Suspensions = append(result.Suspensions, x.suspension())
		}
		o.noteDamage(&result, x)
	}
	result.Suspensions = result.Suspensions[max(0, len(result.Suspensions)-maxSuspensions):]
	result.Sampled = map[string]bool{}
	result.Observed = policy.Filter(s.Fleet.Upgrades(), o.isObserved)
	for _, u := range result.Observed {
		x, found := o.incidentOf(u)
		hasClock := found && !x.IsOnlyReported()
		result.Sampled[u.Name] = o.isBystander(u) && !hasClock
	}
	slices.SortFunc(result.Observed, byName)
	return result
}

func byName(a, b *Upgrade) int { return cmp.Compare(a.Name, b.Name) }

// Reviewed returns the state with the result of ReviewStaging.
func (s *State) Reviewed(now time.Time) *State { return s.with(s.ReviewStaging(now)) }

// with returns the state after a review.
func (s *State) with(review Staging) *State {
	next := *s
	next.Status.ObservedSince = review.ObservedSince
	next.Status.Incidents = review.Incidents
	next.Status.Suspensions = review.Suspensions
	return &next
}

// noteDamage adds the upgrade of an incident to Staging.Broken or Staging.Recovered.
func (o *observer) noteDamage(result *Staging, x Incident) {
	u := o.last[x.Cluster]
	if !x.isOf(u) || x.Cause != CauseCheck || u.RolledBackBy != "" {
		return
	}
	switch r := o.rollout(u.Rollout); {
	case x.State == IncidentSuspended:
		result.Broken = append(result.Broken, u)
	case x.State == IncidentEnded && !x.Dismissed && r.Phase == policy.PhaseSucceeded && r.Checks.Overridden == "":
		result.Recovered = append(result.Recovered, u)
	}
}

// otherSuspensions returns the stored ones that no incident has caused.
func (s *Status) otherSuspensions() []Suspension {
	return slices.DeleteFunc(slices.Clone(s.Suspensions), func(x Suspension) bool {
		_, found := s.incidentBehind(x.Cluster, x.Artifact)
		return found
	})
}

// incidentBehind returns the incident with which a cluster suspends an artifact.
func (s *Status) incidentBehind(cluster, artifact string) (Incident, bool) {
	return policy.Last(s.Incidents, func(x Incident) bool { return x.suspends() && x.Cluster == cluster && x.Artifact == artifact })
}

// reviewOtherSuspensions returns the suspensions for cancellations and late trials. One that an earlier release has stored for a broken cluster
// lasts until that is seen to be well, or gets an incident.
func (o *observer) reviewOtherSuspensions() []Suspension {
	var installations []Installation
	for _, u := range slices.SortedFunc(maps.Values(o.last), byName) {
		if _, found := o.Status.incidentBehind(u.Path, u.Artifact); !found && !o.rollout(u.Rollout).Migrated {
			installations = append(installations, o.installation(u))
		}
	}
	return Review(o.Status.otherSuspensions(), installations, o.now)
}

func (o *observer) installation(u *Upgrade) Installation {
	r := o.rollout(u.Rollout)
	c, passed := Installation{Artifact: u.Artifact, Cluster: u.Path}, r.hasPassedFor(u)
	restarted := slices.ContainsFunc(o.Rollouts, func(next *Record) bool { return next.Restart && next.Supersedes(r) })
	soaked := !u.Trial || passed
	switch {
	case u.Skip, u.RolledBackBy != "":
	case r.artifact(u.Artifact).Cancelled && !restarted:
		c.Problem = "rollout " + r.Name + " was cancelled"
	case u.succeeded() && soaked:
		c.SucceededAt = u.EndedAt
		c.Unknown = o.isObserved(u) && !o.observe(u).well
	case u.LocalFailure != "": // Production tries the artifact itself.
		c.Unknown = true
	default:
		c.Unknown = true
		c.OnTrial = r.Running && r.hasVerified() && !passed
	}
	return c
}
