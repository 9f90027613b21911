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
	"github.com/windlass-dev/windlass/policy/version"
)

// The next release is not always the newest version. After v1.35.6 is blocked, a new image of v1.35.5 has to start, and with daily images
// an older one reaches minAge first. This file lists the releases that may follow the last rollout.

// candidateReleases returns the releases that may follow the last rollout of a step, the newest first. It omits older versions
// that no cluster needs, since they would hide why a newer one waits. values is the Target.Fingerprint of that rollout.
func (s *State) candidateReleases(versions []plan.Release, last Rollout, values string, now time.Time) (all []plan.Release) {
	isSkipped := func(r plan.Release) bool { return r.Version != last.Version && s.isSkippedRebuild(r.Version) }
	for _, r := range slices.DeleteFunc(slices.Clone(versions), isSkipped) {
		target := s.Target(r.Version)
		if !s.Settings.UsesValues {
			all = append(all, s.withoutValues(r, target, last)...)
			continue
		}
		r.ValuesSince = s.Catalog.valuesSince(target, now)
		retained, follows := s.publishedAfter(r, target, last, values)
		if !follows {
			continue
		}
		if r.Version != last.Version && len(retained) == 0 && s.bringsNothing(target) {
			continue
		}
		r.NewValues = last.Version != "" && version.CompareReleases(r.Version, last.Version) <= 0
		in := s.inputFor(target)
		isOmitted := func(c plan.Candidate) bool { return c.Refusal.Reason == policy.ReasonFailedBefore }
		newest := len(all) == 0 && !r.NewValues && !slices.ContainsFunc(in.Candidates, isOmitted)
		if newest || r.Version == last.Version || in.HasWork() {
			all = append(all, s.withEachValues(r, target, in, retained)...)
		}
	}
	return all
}

// withoutValues returns the release of one version as a candidate for a policy that uses no values, unless the ledger stops it. An older
// version follows an abandoned one, such as one that was mistyped, if it is published later. The abandoned one does not follow that in
// turn.
func (s *State) withoutValues(r plan.Release, target Target, last Rollout) []plan.Release {
	switch order := version.CompareReleases(r.Version, last.Version); {
	case last.Version == "", order == 0:
	case order < 0 && !s.Settings.MaxVersions.allow(last.Version):
		r.NewValues = s.findings(UseStart, target, FromLedger).Allows(UseStart, r.Version, "")
	case order < 0:
		at, abandoned := s.abandonedAt(last)
		r.NewValues = abandoned && !at.IsZero() && r.FirstSeen.After(at)
	case !r.Blocked && !s.findings(UseStart, target, FromLedger).Allows(UseStart, r.Version, ""):
		return nil
	}
	return []plan.Release{s.withVerification(r, target)}
}

// bringsNothing reports whether a release has no values, and the clusters already run its version. They need no image for it.
func (s *State) bringsNothing(t Target) bool {
	if t.hasValues() {
		return false
	}
	missing, _ := s.inputFor(t).MissingValues()
	return len(missing) > 0 && !s.inputFor(t.Resolver.WithoutImages()).HasWork()
}

// publishedAfter reports whether a version with its current values follows the last rollout, and returns those of its retained
// values that do too.
func (s *State) publishedAfter(r plan.Release, current Target, last Rollout, values string) (retained []Edition, follows bool) {
	retained = pace{s}.installable(current)
	switch {
	case last.Version == "", version.CompareReleases(r.Version, last.Version) > 0:
		return retained, true
	case r.Version != last.Version && !s.Settings.MaxVersions.allow(last.Version): // The limit was set after that rollout had started.
		return retained, true
	case r.Version != last.Version:
		at, abandoned := s.abandonedAt(last)
		return slices.DeleteFunc(retained, func(e Edition) bool { return !e.Since.After(at) }), abandoned && r.ValuesSince.After(at)
	}
	if own := indexOfValues(retained, values); own >= 0 {
		return retained[:own], last.NewValues
	}
	// Its values have expired or were recalled. Any that were still current at its creation are newer.
	created := cmp.Or(s.rollout(last.Name), &Record{}).CreatedAt
	return slices.DeleteFunc(retained, func(e Edition) bool { return !e.ReplacedAt.After(created) }), last.NewValues
}

// abandonedAt reports whether the version of the last rollout is blocked, withdrawn, aborted or cancelled, so that clusters stay on
// an older one. The images of that version start if they are published after the returned time.
func (s *State) abandonedAt(last Rollout) (at time.Time, abandoned bool) {
	r := cmp.Or(s.rollout(last.Name), &Record{})
	if s.Catalog.Excludes(last.Version) || !s.Catalog.has(last.Version) || s.isAborted(r) {
		return r.CreatedAt, true
	}
	cancelled := len(r.Artifacts) > 0 && policy.Every(r.Artifacts, func(a policy.ArtifactState) bool { return a.Cancelled })
	return last.EndedAt, !last.Running && cancelled
}

// isAborted reports whether a rollout has failed, and rollbacks have left no cluster with its version.
func (s *State) isAborted(r *Record) bool {
	aborts := func(other *Record) bool {
		return other.isRollback() && other.Undoes.Rollout == r.Name && other.Undoes.Partial && other.hasRepaired()
	}
	has := func(w *Workload) bool { return version.Same(w.controlPlane().Version, r.Version) }
	return r.hasFailedArtifact() && slices.ContainsFunc(s.Rollouts, aborts) && !slices.ContainsFunc(s.Fleet.Selected(), has)
}

// withEachValues returns a release for the current values of a version, and one for each retained set. in is the plan's input
// for the current ones.
func (s *State) withEachValues(base plan.Release, current Target, in plan.Input, retained []Edition) (all []plan.Release) {
	// Finding the clusters without a value reads the whole fleet, and depends only on the selectors.
	_, lacking := in.MissingValues()
	missing := map[string]string{current.Resolver.Selectors(): lacking.Message}
	verified := s.Verified()
	for i, e := range slices.Insert(retained, 0, Edition{Target: current, Since: base.ValuesSince}) {
		if !s.canStillInstall(e.Target, in) {
			continue
		}
		r, selectors := base, e.Target.Resolver.Selectors()
		if _, known := missing[selectors]; !known {
			_, lacking := s.inputFor(e.Target).MissingValues()
			missing[selectors] = lacking.Message
		}
		if i > 0 {
			r.Retained = cmp.Or(e.Target.Fingerprint, "none")
		}
		r.Missing = missing[selectors]
		r.ValuesSince = e.Since
		if pair := s.Catalog.blockedValue(r.Version, e.Target.Pairs); pair != "" && !r.Blocked {
			r.Blocked = true
			r.BlockedValue = pair
		}
		r.Restored = r.NewValues && isAmong(verified, e.Target)
		if i == 0 || r.Missing == "" { // No one can add a value to an earlier release.
			all = append(all, s.withVerification(r, e.Target))
		}
	}
	return all
}

// withVerification adds the result of the policy in follow.after to a release.
func (s *State) withVerification(r plan.Release, t Target) plan.Release {
	r.Restored = r.Restored || s.Accepted(t)
	r.ExpeditedUntil = s.expeditedUntil(t)
	r.Suspended = s.linkedSuspension(UseStart, t)
	if s.Policy.OnlyMinorUpgrade && r.Suspended.Reason == "" {
		r.Suspended = MinorPolicy{s}.whyNotYet(t)
	}
	if s.After == nil {
		return r
	}
	r.Verified = find(s.After.Verified, t).At
	if !r.Verified.IsZero() {
		r.Suspended = s.suspension(UseStart, t)
	}
	if v := find(s.After.Unverified, t); v.Caveat != "" {
		r.Overridden = fmt.Sprintf("%s. To check it again, run windlass restart %s -n %s", v.Caveat, v.Rollout, s.Policy.Namespace)
	}
	return r
}
