// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A user deletes the running Rollout of v1.35.6. If the steps were derived from the Rollouts alone, the policy would see a release
// without a rollout, and create that again at once. This file therefore derives the last rollout of each step from the status of the
// policy too, where a deleted one counts as cancelled. It adds what the catalog offers, and Next decides about the result.

// lastOfMinor returns the part of a step's status that describes its last rollout.
func (s *State) lastOfMinor(minor int) StepStatus {
	last := lastOfStep(s.Rollouts, minor)
	newerThanStatus := last != nil && last.Number > s.Status.Number
	if deleted, found := s.deletedOfMinor(minor); found && !newerThanStatus {
		return deleted
	}
	if last == nil || !last.Wanted || last.Phase == policy.PhaseSuperseded {
		return StepStatus{Minor: minor}
	}
	return StepStatus{
		Minor: minor, Rollout: last.Name, Version: last.Version, Values: last.Target.Fingerprint,
		Phase: cmp.Or(last.Phase, policy.PhasePlanning), Behind: s.leftBehind(last),
	}
}

// deletedOfMinor finds a rollout that only the status of the policy still has. One that was deleted before its end counts as cancelled.
func (s *State) deletedOfMinor(minor int) (StepStatus, bool) {
	stored, found := policy.Last(s.Status.Steps, func(stored StepStatus) bool { return stored.Minor == minor })
	deleted := found && stored.Rollout != "" && s.rollout(stored.Rollout) == nil
	wanted := s.follows() || slices.Contains(s.Settings.Versions, stored.Version)
	if !(Rollout{Phase: stored.Phase}).completed() {
		stored.Phase = policy.PhaseCancelled
	}
	stored.Behind = nil // Only a rollout that exists can be caught up with.
	return stored, deleted && wanted
}

// step returns one minor version of a policy with several.
func (s *State) step(status StepStatus, now time.Time) Step {
	step := Step{Minor: status.Minor, TakesMinorUpgrades: s.allowsMinorUpgradeTo(status.Minor)}
	if r := s.rollout(status.Rollout); r != nil {
		step.Last = s.comparedWithCatalog(r)
	} else if status.Rollout != "" {
		step.Last = Rollout{
			Name: status.Rollout, Version: status.Version, Phase: status.Phase, NewValues: status.Values != s.Target(status.Version).Fingerprint,
		}
	}
	if step.Last.completed() && !step.Last.NewValues { // New values report their own gaps.
		_, step.Last.MissingValues = s.MissingValues(status.Version)
	}
	if !s.follows() {
		step.Named = s.namedVersion(status.Minor)
		return step
	}
	if step.Complete = s.Policy.OnlyMinorUpgrade && len(MinorPolicy{s}.Remaining()) == 0; step.Complete && !step.Last.Running {
		return step
	}
	published := s.published(status.Minor)
	step.Unpublished = len(published) == 0
	published, aboveMax := s.Settings.MaxVersions.split(published, s.Policy.Following.OnlyNewest)
	isPaused := step.Last.Running && step.Last.Version == aboveMax.Version // That rollout reports it.
	if aboveMax.Version != "" && !isPaused && s.Needs(aboveMax.Version) {
		step.AboveMax = aboveMax
	}
	if s.Policy.OnlyMinorUpgrade {
		published = MinorPolicy{s}.withVersionToFinish(published)
	}
	step.Releases = s.candidateReleases(published, step.Last, status.Values, now)
	step.Withdrawn = s.withdrawnRelease(status, step.Last)
	step.Unfinished = s.unfinishedReleases(published, now)
	return step
}

// comparedWithCatalog returns the state of a rollout with what the catalog has for it now.
func (s *State) comparedWithCatalog(r *Record) Rollout {
	state := r.Rollout
	state.NewValues = s.ValuesChanged(r.Target)
	recalled := state.NewValues && !s.retains(r.Target)
	lacksFix := s.Policy.OnlyMinorUpgrade && MinorPolicy{s}.LacksFix(r.Target).Reason == policy.ReasonYieldsToExpedited
	state.Offered = !recalled && !lacksFix && s.Block(r.Target) == "" && s.Hold(r) == nil
	state.CatchUpExpeditedUntil = r.catchUpExpeditedUntil(s)
	state.Lapse = cmp.Or(s.lapseOf(r), s.lossOfCanary(r))
	return state
}

// namedVersion returns the entry of target.versions for a minor version.
func (s *State) namedVersion(minor int) Offer {
	v := policy.First(s.Settings.Versions, func(v string) bool { return MinorNumber(v) == minor })
	if waiting := s.WhyWithheld(v); waiting.Reason != "" && s.Needs(v) {
		return Offer{Version: v, Waiting: waiting}
	}
	return Offer{Version: v, ExpeditedUntil: s.expeditedUntil(s.Target(v))}
}

// withdrawnRelease returns a release that a step would start, also for clusters that are behind, if a user accepted it.
func (s *State) withdrawnRelease(status StepStatus, last Rollout) Offer {
	v, why := s.newestUnblocked(status.Minor, status.Version)
	if r := s.rollout(status.Rollout); v == "" && r != nil && last.completed() && !s.Catalog.blocks(status.Version) {
		if hold := s.whyNotOffered(r.Target); hold.Reason == policy.ReasonVersionWithdrawn {
			if behind, _ := s.Behind(r); len(behind) > 0 { // The rollout reports an invalid policy.
				return Offer{Version: status.Version, Waiting: pausing(hold)}
			}
		}
	}
	if why == "" {
		return Offer{}
	}
	return Offer{Version: v, Waiting: withdrawn(why)}
}

// onlyStep returns the step of a policy with one version, and its rollout if that has the current target and still exists.
func (s *State) onlyStep() (step Step, current *Record, withheld policy.Waiting) {
	v, newest := s.Settings.Versions[0], cmp.Or(s.releases()...)
	running, why := newest != nil && newest.Running, s.WhyWithheld(v)
	if !running && why.Reason != "" { // An unfinished rollout reports its own waits.
		if why.Reason == policy.ReasonValueMissing || s.Needs(v) {
			withheld = why
		}
	}
	step = Step{Named: Offer{Version: v, Waiting: withheld, ExpeditedUntil: s.expeditedUntil(s.Target(v))}}
	switch {
	case newest != nil && newest.Number >= s.Status.Number && newest.Wanted:
		current = newest
		step.Last = s.comparedWithCatalog(newest)
		step.Named.Waiting = why
	case s.Status.HadTarget: // Deleting a Rollout cancels it.
		step.Last = Rollout{Name: s.Status.Rollout, Version: v, Phase: policy.PhaseCancelled}
	default:
		step.TargetEdited = running
	}
	return step, current, withheld
}
