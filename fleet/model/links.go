// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// The policy minor-1-36 has patchedBy: [staging, production], so all three can install v1.36.3. If that breaks a cluster of one, the
// others must stop too. This file relates a policy with patchedBy to its patch policies, in both directions.

// patchPolicy is an entry of patchedBy.
type patchPolicy struct {
	*fleetv1.RolloutPolicy
	match *matcher
}

// areLinked reports whether either policy names the other in patchedBy.
func areLinked(a, b *fleetv1.RolloutPolicy) bool {
	return slices.Contains(a.Spec.PatchedBy, b.Name) || slices.Contains(b.Spec.PatchedBy, a.Name)
}

// patchPoliciesOf resolves patchedBy. With one missing, the others would seem to be the whole fleet, or to have no staging.
func patchPoliciesOf(spec *fleetv1.RolloutPolicySpec, policies []*fleetv1.RolloutPolicy) (all []patchPolicy, err error) {
	for i, name := range spec.PatchedBy {
		field := fmt.Sprintf("spec.patchedBy[%d]: RolloutPolicy %s", i, name)
		p := patchPolicy{RolloutPolicy: Named(policies, name)}
		switch {
		case p.RolloutPolicy == nil:
			return nil, fmt.Errorf("%s does not exist; create it, or correct the name", field)
		case p.HasPatchPolicies():
			return nil, fmt.Errorf("%s has patchedBy itself; name a policy that follows patches, for example production", field)
		case p.Spec.WhyUnknown() != "":
			return nil, fmt.Errorf("%s is invalid: %s", field, p.Spec.WhyUnknown())
		}
		if after := value(p.Spec.Target.Follow).After; after != "" && !slices.Contains(spec.PatchedBy, after) {
			return nil, fmt.Errorf("%s follows policy %s; name that too, for example [%[2]s, %s]", field, after, name)
		}
		if p.match, err = newMatcher(&p.Spec, nil); err != nil {
			return nil, fmt.Errorf("%s is invalid: %w", field, err)
		}
		all = append(all, p)
	}
	return all, nil
}

// stageOf returns the last patch policy that selects a cluster, or nil. Any argument may be nil.
func (m *matcher) stageOf(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) *fleetv1.RolloutPolicy {
	if m == nil || wc == nil || mc == nil {
		return nil
	}
	for _, p := range slices.Backward(m.patchPolicies) {
		if p.match.selects(wc, mc) {
			return p.RolloutPolicy
		}
	}
	return nil
}

// stageFinder returns a function that finds the patch policy of a cluster. That returns nil unless p has a valid patchedBy.
func (h Hub) stageFinder(p *fleetv1.RolloutPolicy) func(*fleetv1.WorkloadCluster) *fleetv1.RolloutPolicy {
	var match *matcher
	if p.HasPatchPolicies() {
		match, _ = newMatcher(&p.Spec, h.Policies) // The rollout is paused, and reports the error.
	}
	return func(wc *fleetv1.WorkloadCluster) *fleetv1.RolloutPolicy {
		if wc == nil {
			return nil
		}
		return match.stageOf(wc, h.Members[wc.Spec.ManagementCluster])
	}
}

// LinkTo returns a policy as those see it that patchedBy relates to it.
func LinkTo(p *fleetv1.RolloutPolicy) release.Link { return release.Link{Status: statusOf(p)} }

// links returns the policies in patchedBy, or for a patch policy those that name it there.
func (c *converter) links() (all []release.Link) {
	own := c.series.Policy
	if !own.HasPatchPolicies() {
		for _, p := range c.series.Policies {
			if areLinked(own, p) {
				all = append(all, LinkTo(p))
			}
		}
		return all
	}
	match, err := c.match()
	if err != nil {
		return nil
	}
	stages := sync.OnceValue(func() map[string]*fleetv1.RolloutPolicy {
		byCluster := map[string]*fleetv1.RolloutPolicy{}
		for _, wc := range c.series.WorkloadClusters {
			byCluster[wc.Name] = match.stageOf(wc, c.series.Members[wc.Spec.ManagementCluster])
		}
		return byCluster
	})
	for _, p := range match.patchPolicies {
		all = append(all, release.Link{
			Status: statusOf(p.RolloutPolicy), After: value(p.Spec.Target.Follow).After,
			Patches: func(cluster string) bool { return stages()[cluster] == p.RolloutPolicy },
		})
	}
	return all
}

// AwaitingMinorUpgrade returns the clusters that a policy with patchedBy has yet to upgrade or to soak.
func AwaitingMinorUpgrade(s Series) (all []*fleetv1.WorkloadCluster) {
	if !s.Policy.HasPatchPolicies() {
		return nil
	}
	c := s.convert()
	for _, w := range (release.MinorPolicy{State: c.state}).Remaining() {
		all = append(all, c.cluster(w))
	}
	return all
}

// RestartTargetAt is Series.RestartTarget, except that a minor upgrade continues with the newest release that has qualified. No
// publication starts that while it is cancelled.
func RestartTargetAt(s Series, last fleetv1.Target, now time.Time) (target fleetv1.Target, whyNot string) {
	if s.Policy.HasPatchPolicies() && s.Policy.Spec.Target.Follow != nil {
		state := s.state()
		if newer, found := (release.MinorPolicy{State: state}).NewerRelease(now); found {
			return objectOf(newer), ""
		}
		if why := state.Catalog.Block(last.Version); why != "" {
			return last, why + ": restart once a newer release has reached minAge, and staging has tried it where it can"
		}
	}
	return s.RestartTarget(last)
}

// AsksForFix reports whether a policy with patchedBy would install a version only after a user has named the release with an expedited fix.
func AsksForFix(s Series, v string) bool {
	state := s.state()
	return release.MinorPolicy{State: state}.LacksFix(state.Target(v)).Reason == policy.ReasonFixNotNamed
}

// Fixes returns status.fixes of a policy after some of its Expedite actions.
func Fixes(p *fleetv1.RolloutPolicy, actions []*fleetv1.RolloutAction) (stored []fleetv1.ExpeditedFix) {
	all := fixesOf(p)
	for _, a := range actions {
		for _, e := range a.Expedites() {
			if a.Status.Result == fleetv1.ActionDone {
				all = append(all, release.Fix{Release: e.Release, At: a.CreationTimestamp.Time})
			}
		}
	}
	for _, f := range release.LastFixes(all) {
		stored = append(stored, fleetv1.ExpeditedFix{Release: f.Release, At: metav1.NewTime(f.At)})
	}
	return stored
}

func fixesOf(p *fleetv1.RolloutPolicy) (all []release.Fix) {
	for _, f := range p.Status.Fixes {
		all = append(all, release.Fix{Release: f.Release, At: f.At.Time})
	}
	return all
}

// PatchPolicies returns the policies that one names in patchedBy.
func (s Snapshot) PatchPolicies(of *fleetv1.RolloutPolicy) []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(slices.Clone(s.Policies), func(p *fleetv1.RolloutPolicy) bool { return !slices.Contains(of.Spec.PatchedBy, p.Name) })
}
