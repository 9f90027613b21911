// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// v1.35.6 has failed in staging. Production only sees that it is not verified, and keeps waiting, since a retry may still verify it. A
// user who is told the same would wait in vain. This file says why a release is not coming. No decision reads it.

// SetbackInStaging returns why the policy in follow.after is not going to verify the current release of a version by itself. The reason
// is ReleaseFailed, StepCancelled or VersionSuspended, and empty if that policy has nothing against the release.
func (o *Outlook) SetbackInStaging(v string) policy.Waiting {
	s := o.state
	t := s.Target(v)
	if s.After == nil || s.Accepted(t) {
		return policy.Waiting{}
	}
	found := s.findings(UseCountAsBehind, t, FromStagingWitness, FromStagingLedger)
	if f, hasFailed := policy.Last(found, func(f Finding) bool { return f.State == FoundFailed }); hasFailed {
		return refusal(policy.ReasonReleaseFailed, "%s %s of policy %s", f.Artifact, f.Predicate(), s.After.Name)
	}
	isCancelled := func(step StepStatus) bool {
		return step.Phase == policy.PhaseCancelled && step.Version == v && t.CoveredBy(step.Values)
	}
	if slices.ContainsFunc(s.After.Steps, isCancelled) {
		return refusal(policy.ReasonStepCancelled, "the rollout of %s in policy %s was cancelled", v, s.After.Name)
	}
	if why := s.suspension(UseStart, t); why.Reason == policy.ReasonVersionSuspended {
		return why
	}
	return policy.Waiting{}
}

// WhyAbandoned returns why a cluster of the policy lacks the current release of a version and is not going to get it, such as
// "v1.35.6 was rolled back in mgmt/shop/eu-1". It is empty if there is no such cluster.
func (o *Outlook) WhyAbandoned(v string) string {
	s := o.state
	t := s.Target(v)
	found := o.against(t)
	if len(found) == 0 {
		return ""
	}
	for _, w := range s.Fleet.Selected() {
		kubelet := OldestKubelet(w.Included(s.Settings.Order))
		if !SameMinor(kubelet, v) || version.Newer(kubelet, v) || s.standing(w, t) == Has {
			continue
		}
		if f, stops := found.Stops(UseCountAsBehind, t.artifact(w), w.Path); stops {
			return f.Artifact.String() + " " + f.Predicate()
		}
	}
	return ""
}

// WhyExcluded returns why the catalog or follow.maxVersions lets the policy install neither a version nor a later patch. It is empty if it has one to install,
// or none yet.
func (o *Outlook) WhyExcluded(v string) (why string) {
	s := o.state
	for _, r := range policy.Filter(s.published(MinorNumber(v)), func(r plan.Release) bool { return version.CompareReleases(r.Version, v) >= 0 }) {
		why = cmp.Or(s.Catalog.Block(r.Version, s.Target(r.Version).Pairs...), s.Catalog.withdrawal(r.Version),
			s.Settings.MaxVersions.Exceeded(r.Version).Message)
		if why == "" {
			break
		}
	}
	return why
}
