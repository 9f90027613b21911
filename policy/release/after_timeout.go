// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// Production follows staging, whose only cluster is unreachable for weeks. Staging neither verifies nor fails v1.35.6, so production
// would stay unpatched. With follow.afterTimeout, the canaries of production try the release themselves once staging has had no result
// for that long.
//
// Each step has one clock, which runs while a release waits for staging. A newer release does not restart it, or frequent images would
// never start. Any result of staging does, and so does the start of an unverified release.
//
// The timeout never overrules staging. It does not start a release that staging has suspended, failed or cancelled, has passed only with
// overridden checks, or has left unhealthy in a cluster.

// clockInterval is how often a running AfterClock is stored. A restart of the hub loses at most that much of its time.
const clockInterval = 15 * time.Minute

// AfterClock measures how long the policy in follow.after has had no result for a step. It is zero if no release waits for one.
type AfterClock struct {
	StartedAt time.Time
	Clock     policy.Clock
}

// Stage is a policy that gets releases before this one.
type Stage struct {
	Status    Status
	CreatedAt time.Time
	Paused    bool
	// Freezes has each Freeze that covers any of the stage's clusters.
	Freezes  []policy.Freeze
	Rollouts []*Record
	// Excluded are the versions that its catalog blocks or has withdrawn.
	Excluded []string
}

// waitingRelease is a candidate about which staging has no result.
type waitingRelease struct {
	*plan.Release

	publishedAt time.Time
}

// hasAfterTimeout is false for a policy that could not try a release safely.
func (s *State) hasAfterTimeout() bool {
	return s.Settings.AfterTimeout > 0 && len(s.Stages) > 0 && s.Policy.Recovers && s.Settings.HasCanaries
}

// applyAfterTimeout sets the timeouts of the releases of a step. It returns its clock.
func (s *State) applyAfterTimeout(step *Step, now time.Time) (clock AfterClock) {
	if !s.hasAfterTimeout() {
		return clock
	}
	s.continueUnverified(step)
	waiting := s.waitingReleases(step)
	if len(waiting) == 0 {
		return clock
	}
	timeout, held := s.Settings.AfterTimeout, s.whyClockStops(step.Minor, now)
	clock = s.currentClock(step.Minor, now)
	clock.Clock = advance(clock.Clock, held == "" && clock.Clock.At(now) < timeout, now.Truncate(time.Second))
	expiry := cmp.Or(clock.Clock.Since, now).Add(timeout - clock.Clock.Elapsed)
	if held == "" && !now.Before(expiry) {
		// Staging is about to have a result, which is worth more than a start without one.
		held = s.whyResultIsDue(step.Minor)
	}
	for _, r := range s.firstToTimeOut(waiting, policy.Later(expiry, now)) {
		r.TimeoutHeld = held
		if held == "" {
			r.TimeoutAt = expiry
		}
	}
	return clock
}

// advance starts or stops a clock, and moves the time of a long period to Elapsed.
func advance(c policy.Clock, runs bool, now time.Time) policy.Clock {
	if now.Sub(c.Since) >= clockInterval {
		c = c.Run(false, now)
	}
	return c.Run(runs, now)
}

// currentClock returns the stored clock of a step without the time in which no hub has run, or a new one.
func (s *State) currentClock(minor int, now time.Time) AfterClock {
	stored := policy.First(s.Status.Steps, func(step StepStatus) bool { return step.Minor == minor }).AfterClock
	if stored.StartedAt.IsZero() || s.lastRestart(minor).After(stored.StartedAt) {
		return AfterClock{StartedAt: now.Truncate(time.Second)}
	}
	if !stored.Clock.Since.IsZero() {
		stored.Clock.Since = policy.Later(stored.Clock.Since, s.RunningSince.Truncate(time.Second))
	}
	return stored
}

// lastRestart returns when staging last had a result for a minor version, or this policy last started a release without one.
func (s *State) lastRestart(minor int) time.Time {
	staging := s.Stages[0]
	last := staging.CreatedAt
	for _, v := range staging.Status.Verified {
		if MinorNumber(v.Version) == minor {
			last = policy.Later(last, v.At)
		}
	}
	for _, x := range staging.Status.Suspensions {
		if MinorNumber(policy.ParseArtifact(x.Artifact).Version) == minor {
			last = policy.Later(last, x.Since)
		}
	}
	for _, r := range staging.Rollouts {
		if MinorNumber(r.Version) == minor && r.Phase == policy.PhaseCancelled {
			last = policy.Later(last, r.EndedAt)
		}
	}
	for _, r := range s.Rollouts {
		isRelease := !r.Behind && !r.Restart && !r.Finishes && !r.isRollback()
		if MinorNumber(r.Version) == minor && isRelease && !isAmong(staging.Status.Verified, r.Target) {
			last = policy.Later(last, r.CreatedAt)
		}
	}
	return last
}

// waitingReleases returns the candidates that wait only for staging, the newest first. It omits those before a release with a result,
// since staging has skipped them.
func (s *State) waitingReleases(step *Step) (all []waitingRelease) {
	for i := range step.Releases {
		r := &step.Releases[i]
		isNew := step.Last.Version == "" || r.NewValues || version.CompareReleases(r.Version, step.Last.Version) > 0
		if !isNew || r.Blocked || r.Missing != "" || r.Ahead && !s.Policy.Following.OnlyNewest {
			continue
		}
		t := s.targetOf(r)
		if r.Restored || !r.Verified.IsZero() || len(s.findings(UseOvertake, t)) > 0 || !s.inputFor(t).HasWork() {
			break
		}
		all = append(all, waitingRelease{r, policy.Later(r.FirstSeen, r.ValuesSince)})
	}
	return all
}

// firstToTimeOut returns the newest release that has waited for the whole timeout at a time. If all such were replaced, their oldest
// successor takes their place. A channel leaves no choice.
func (s *State) firstToTimeOut(waiting []waitingRelease, at time.Time) []waitingRelease {
	if s.Policy.Following.OnlyNewest {
		return waiting
	}
	age := max(s.Settings.AfterTimeout, s.Policy.Following.MinAge)
	if i := slices.IndexFunc(waiting, func(r waitingRelease) bool { return at.Sub(r.publishedAt) >= age }); i >= 0 {
		return waiting[i : i+1]
	}
	return waiting[len(waiting)-1:]
}

// continueUnverified lets clusters finish a version that the policy has started without verification.
func (s *State) continueUnverified(step *Step) {
	for _, u := range step.Unfinished {
		for i := range u.Releases {
			t := s.targetOf(&u.Releases[i])
			if r := s.rolloutOf(t); r != nil && len(s.findings(UseOvertake, t)) == 0 {
				u.Releases[i].TimeoutAt = r.CreatedAt
			}
		}
	}
}

// rolloutOf returns a rollout of a release, or nil.
func (s *State) rolloutOf(t Target) *Record {
	return policy.First(s.Rollouts, func(r *Record) bool { return !r.isRollback() && r.Target.Name() == t.Name() })
}

// targetOf returns a release with its retained values, or with the current ones if it names none.
func (s *State) targetOf(r *plan.Release) Target {
	current := s.Target(r.Version)
	if r.Retained == "" {
		return current
	}
	retained := s.retained(current)
	if i := indexOfValues(retained, r.Retained); i >= 0 {
		return retained[i].Target
	}
	return current
}

// leavesUnhealthy reports whether a release has reached a cluster of an earlier policy that is now unhealthy, before the end of its
// upgrade. That is deferred and has no incident, but the release may be the cause.
func (s *State) leavesUnhealthy(stage *Stage, t Target) bool {
	return slices.ContainsFunc(s.Fleet.Upgrades(), func(u *Upgrade) bool {
		if !u.Written || u.succeeded() || u.LocalFailure != "" || !t.has(u.Artifact) {
			return false
		}
		w := s.workloadOf(u)
		inStage := slices.ContainsFunc(stage.Rollouts, func(r *Record) bool { return r.Name == u.Rollout })
		return inStage && w != nil && w.Health == policy.Unhealthy
	})
}

// whyClockStops describes how a user has stopped an earlier policy; empty if none has.
func (s *State) whyClockStops(minor int, now time.Time) string {
	applies := func(f policy.Freeze) bool { return !now.Before(f.From) && (f.Until.IsZero() || now.Before(f.Until)) }
	awaitsOtherStep := func(step StepStatus) bool {
		return step.Minor == minor && step.Outcome.Reason == policy.ReasonWaitingForStep
	}
	for i := range s.Stages {
		stage := &s.Stages[i]
		if stage.Paused {
			return "policy " + stage.Status.Name + " is paused"
		}
		if k := slices.IndexFunc(stage.Freezes, applies); k >= 0 {
			return "Freeze " + stage.Freezes[k].Name + " applies to policy " + stage.Status.Name
		}
		for _, r := range stage.Rollouts {
			awaited := MinorNumber(r.Version) == minor || slices.ContainsFunc(stage.Status.Steps, awaitsOtherStep)
			if r.Running && awaited && policy.ReasonIs(r.Reason, policy.HoldsRollout) {
				return "rollout " + r.Name + " " + policy.Standstill(r.Phase, r.Reason)
			}
		}
	}
	return ""
}

// whyResultIsDue describes an earlier policy that is upgrading a cluster or soaking; empty if none is.
func (s *State) whyResultIsDue(minor int) string {
	for i := range s.Stages {
		for _, r := range s.Stages[i].Rollouts {
			upgrades := r.Active > 0 && r.Reason != policy.ReasonMemberUnreachable
			tries := upgrades || policy.ReasonIs(r.Reason, policy.InSoak)
			if r.Running && r.isWorking() && MinorNumber(r.Version) == minor && tries {
				return "rollout " + r.Name + " is upgrading a cluster or soaking"
			}
		}
	}
	return ""
}

func (s *State) nextFreezeChange(now time.Time) (next time.Time) {
	for i := range s.Stages {
		for _, f := range s.Stages[i].Freezes {
			next = policy.NextAfter(now, next, f.From, f.Until)
		}
	}
	return next
}

// timeoutCaveat is the Caveat of a release that staging has not verified.
func (s *State) timeoutCaveat(t Target) string {
	if s.Settings.AfterTimeout == 0 || isAmong(s.After.Verified, t) || isAmong(s.Status.Verified, t) {
		return ""
	}
	return fmt.Sprintf("policy %s has not verified %s within follow.afterTimeout (%s), so the canaries of this policy try it first",
		s.After.Name, t.Version, text.Duration(s.Settings.AfterTimeout))
}
