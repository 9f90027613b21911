// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// candidateReleases returns the releases that may follow the last Rollout of a step, the newest first. It omits older versions
// that no cluster needs, since they would hide why a newer one waits.
func (s Series) candidateReleases(versions []plan.Release, status fleetv1.PolicyStep, last release.Rollout, now time.Time) (all []plan.Release) {
	for _, r := range versions {
		if !s.usesValues() {
			all = append(all, s.withVerification(r, s.Target(r.Version)))
			continue
		}
		target := s.Target(r.Version)
		r.ValuesSince = s.valuesSince(target, now)
		retained, follows := s.publishedAfter(r, status, last)
		if !follows {
			continue
		}
		if r.Version != last.Version && len(retained) == 0 && s.bringsNothing(target) {
			continue
		}
		r.NewValues = last.Version != "" && version.CompareReleases(r.Version, last.Version) <= 0
		in := s.inputFor(target)
		newest := len(all) == 0 && !r.NewValues && !omitsArtifacts(in)
		if newest || r.Version == last.Version || in.HasWork() {
			all = append(all, s.withEachValues(r, target, in, retained)...)
		}
	}
	return all
}

// bringsNothing reports whether a release has no values, and the clusters already run its version. They need no image for it.
func (s Series) bringsNothing(t fleetv1.Target) bool {
	if len(t.Values) > 0 {
		return false
	}
	missing, _ := s.inputFor(t).MissingValues()
	t.ClusterAPI = &fleetv1.ClusterAPITarget{}
	return len(missing) > 0 && !s.inputFor(t).HasWork()
}

func omitsArtifacts(in plan.Input) bool {
	return slices.ContainsFunc(in.Candidates, func(c plan.Candidate) bool { return c.Refusal.Reason == policy.ReasonFailedBefore })
}

// publishedAfter reports whether a version with its current values follows the last Rollout, and returns those of its retained
// values that do too.
func (s Series) publishedAfter(r plan.Release, status fleetv1.PolicyStep, last release.Rollout) (retained []retainedRelease, follows bool) {
	retained = followedCatalog{s.Policy, s.Catalog}.retained(s.Target(r.Version))
	switch {
	case last.Version == "", version.CompareReleases(r.Version, last.Version) > 0:
		return retained, true
	case r.Version != last.Version:
		at, abandoned := s.abandonedAt(last)
		return slices.DeleteFunc(retained, func(p retainedRelease) bool { return !p.since.After(at) }), abandoned && r.ValuesSince.After(at)
	}
	if own := indexOfValues(retained, status.Values); own >= 0 {
		return retained[:own], last.NewValues
	}
	// Its values have expired or were recalled. Any that were still current at its creation are newer.
	created := value(s.rollout(last.Name)).CreationTimestamp.Time
	return slices.DeleteFunc(retained, func(p retainedRelease) bool { return !p.replacedAt.After(created) }), last.NewValues
}

// abandonedAt reports whether the version of the last Rollout is blocked, withdrawn or cancelled, so that clusters stay on an
// older one. The images of that version start if they are published after the returned time.
func (s Series) abandonedAt(last release.Rollout) (at time.Time, abandoned bool) {
	ro, catalog := value(s.rollout(last.Name)), followedCatalog{s.Policy, s.Catalog}
	if catalog.blocked(last.Version) != "" || catalog.withdrawn(last.Version) != "" || !catalog.has(last.Version) {
		return ro.CreationTimestamp.Time, true
	}
	continues := slices.ContainsFunc(ro.Status.Artifacts, func(a fleetv1.RolloutArtifact) bool { return !a.Cancelled })
	return last.EndedAt, !last.Running && len(ro.Status.Artifacts) > 0 && !continues
}

// withEachValues returns a release for the current values of a version, and one for each retained set. in is the plan's input
// for the current ones.
func (s Series) withEachValues(base plan.Release, current fleetv1.Target, in plan.Input, retained []retainedRelease) (all []plan.Release) {
	// Finding the clusters without a value reads the whole fleet, and depends only on the selectors.
	_, lacking := in.MissingValues()
	missing := map[string]string{selectorsOf(current): lacking.Message}
	verified := Verified(s.Policy, s.Rollouts)
	for i, values := range slices.Insert(retained, 0, retainedRelease{target: current, since: base.ValuesSince}) {
		if !s.isInstallable(values.target, in) {
			continue
		}
		r, selectors := base, selectorsOf(values.target)
		if _, known := missing[selectors]; !known {
			_, lacking := s.inputFor(values.target).MissingValues()
			missing[selectors] = lacking.Message
		}
		if i > 0 {
			r.Retained = cmp.Or(Fingerprint(values.target), "none")
		}
		r.Missing = missing[selectors]
		r.ValuesSince = values.since
		r.Blocked = r.Blocked || s.Catalog.BlockedValue(r.Version, values.target.Values) != ""
		r.Restored = r.NewValues && findTarget(verified, values.target).Version != ""
		if i == 0 || r.Missing == "" { // No one can add a value to an earlier release.
			all = append(all, s.withVerification(r, values.target))
		}
	}
	return all
}

func selectorsOf(t fleetv1.Target) string {
	var all []string
	for _, v := range t.Values {
		all = append(all, v.Name+" "+v.Clusters.String())
	}
	return strings.Join(all, "\n")
}

// withVerification adds the result of the policy in follow.after to a release.
func (s Series) withVerification(r plan.Release, target fleetv1.Target) plan.Release {
	after := &cmp.Or(s.After, &fleetv1.RolloutPolicy{}).Status
	r.Verified = findTarget(after.Verified, target).At.Time
	r.Restored = r.Restored || acceptsUnverified(s.Policy, target)
	if !r.Verified.IsZero() {
		r.Suspended = s.suspension(target)
	}
	if v := findTarget(after.Unverified, target); v.Caveat != "" {
		r.Overridden = fmt.Sprintf("%s. To check it again, run windlass restart %s -n %s", v.Caveat, v.Rollout, s.Policy.Namespace)
	}
	return r
}
