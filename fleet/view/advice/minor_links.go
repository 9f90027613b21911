// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// A policy with patchedBy shares its clusters, calendars and catalog with its patch policies. A fault in one of those stops both, but
// is one required action.

// Affects reports whether an item requires action for a policy.
func (item Item) Affects(p *fleetv1.RolloutPolicy) bool {
	isNamed := item.Policy == p.Name || slices.Contains(item.OtherPolicies, p.Name)
	return item.Namespace == p.Namespace && isNamed
}

// withoutRepeats omits the items of a minor upgrade that one of its patch policies has too.
func (a advisor) withoutRepeats(items []Item) (distinct []Item) {
	a.addSuspendedPolicies(items)
	repeated := map[int]bool{}
	for i, item := range items {
		p := a.Policy(item.Namespace, item.Policy)
		if !p.HasPatchPolicies() {
			continue
		}
		for j, other := range items {
			if other.Namespace == p.Namespace && slices.Contains(p.Spec.PatchedBy, other.Policy) && !repeated[j] && i != j && a.hasSameCause(item, other) {
				items[j].OtherPolicies = append(items[j].OtherPolicies, p.Name)
				repeated[i] = true
			}
		}
	}
	for i, item := range items {
		if !repeated[i] {
			distinct = append(distinct, item)
		}
	}
	return distinct
}

func (a advisor) hasSameCause(minor, patch Item) bool {
	reason := minor.rootReason()
	switch {
	case reason == policy.ReasonPatchPolicyPaused:
		return patch.Reason == policy.ReasonPaused
	case reason != patch.rootReason(), minor.Hold != nil, len(minor.CausedHolds) > 0:
		return false
	case reason == policy.ReasonInvalid: // Without staging, production is invalid too.
		return len(a.missingPolicies(a.Policy(patch.Namespace, patch.Policy))) > 0
	case reason == policy.ReasonVersionWithdrawn: // Each version has its own entry in the catalog.
		return len(minor.Steps) > 0 && slices.ContainsFunc(patch.Steps, func(step Step) bool { return step.Command("", "") == minor.Steps[0].Command("", "") })
	case policy.ReasonIs(reason, policy.SharedCause):
		return true
	}
	own, theirs := minor.clusters(), patch.clusters()
	isOfClusters := len(own) > 0 && policy.ReasonIs(reason, policy.ReleasesSlot)
	return isOfClusters && !slices.ContainsFunc(own, func(path string) bool { return !slices.Contains(theirs, path) })
}

// rootReason returns the reason of the cluster for which a rollout waits, or else that of the item.
func (item Item) rootReason() string {
	for _, c := range item.Causes {
		if c.Cluster != "" && c.Why != nil && policy.ReasonIs(item.Reason, policy.CausedByCluster) {
			return c.Why.Reason
		}
	}
	return item.Reason
}

func (item Item) clusters() (paths []string) {
	for _, c := range item.Causes {
		if c.Cluster != "" {
			paths = append(paths, c.Cluster)
		}
	}
	return paths
}

// missingPolicies returns the names in patchedBy and follow.after that do not exist. p may be nil.
func (a advisor) missingPolicies(p *fleetv1.RolloutPolicy) []string {
	if p == nil {
		return nil
	}
	names := append(slices.Clone(p.Spec.PatchedBy), cmp.Or(p.Spec.Target.Follow, &fleetv1.Follow{}).After)
	return slices.DeleteFunc(names, func(name string) bool { return name == "" || a.Policy(p.Namespace, name) != nil })
}

func applyMissingPolicies(s subject) []Step {
	missing := s.missingPolicies(s.ownPolicy())
	return stepsIf(len(missing) > 0, kubectl("apply the manifest of RolloutPolicy "+policy.JoinNames(missing), "apply", nil, "-f", "…")...)
}

// linkedPolicies returns the patch policies of a minor upgrade, or the minor upgrades of a patch policy.
func linkedPolicies(s subject) []*fleetv1.RolloutPolicy {
	return slices.DeleteFunc(slices.Clone(s.Policies), func(p *fleetv1.RolloutPolicy) bool {
		isLinked := slices.Contains(p.Spec.PatchedBy, s.policyName) || slices.Contains(s.ownPolicy().Spec.PatchedBy, p.Name)
		return p.Namespace != s.namespace || !isLinked
	})
}

func unpausePatchPolicies(s subject) (steps []Step) {
	when := "unpause policy "
	for _, name := range s.ownPolicy().Spec.PatchedBy {
		if p := s.Policy(s.namespace, name); p != nil && p.Spec.Paused {
			steps = append(steps, unpausePolicy(when+name, name)...)
			when = "And policy "
		}
	}
	return steps
}

// nameFix offers the present release last, since only the release notes show whether that has the fix. A release that its catalog
// has lost cannot be named.
func nameFix(s subject) []Step {
	minor := minorOf(s.version).String()
	later := Step{When: "name the release of " + minor + " that has the fix, once it is published", Verb: "expedite", Args: []string{minor + ".…"}}
	if newest := newestPatch(s); newest != s.version {
		later.When = "if " + newest + " has the fix, continue with that"
		later.Args = []string{newest}
	}
	catalog := cmp.Or(s.Catalog(s.namespace, s.catalogName()), &fleetv1.VersionCatalog{})
	isListed := slices.ContainsFunc(model.ReleasesOf(catalog).Seen, func(r release.Seen) bool { return r.Version == s.version })
	present := Step{When: "if " + s.version + " has the fix or does not need it, name that", Verb: "expedite", Args: []string{s.version}}
	return append([]Step{later}, stepsIf(isListed, present)...)
}

// newestPatch returns the subject's version, or a later patch of it that its catalog offers.
func newestPatch(s subject) string {
	catalog := cmp.Or(s.Catalog(s.namespace, s.catalogName()), &fleetv1.VersionCatalog{})
	newest, releases := s.version, model.ReleasesOf(catalog)
	for _, v := range catalog.Status.Versions {
		if release.SameMinor(v.Version, newest) && version.Newer(v.Version, newest) && !releases.Excludes(v.Version) {
			newest = v.Version
		}
	}
	return newest
}

// tryInStaging plans the rollout again if a staging cluster is left, which then becomes its canary.
func tryInStaging(s subject) []Step {
	m := s.asMinorPolicy(s.ownPolicy())
	if m == nil || s.rollout == "" {
		return nil
	}
	for _, p := range linkedPolicies(s) {
		staging := s.Policy(s.namespace, cmp.Or(p.Spec.Target.Follow, &fleetv1.Follow{}).After)
		if staging != nil && slices.ContainsFunc(m.remaining(), func(wc *fleetv1.WorkloadCluster) bool { return s.Selects(staging, wc) }) {
			return act("let another cluster of "+staging.Name+" try it: cancel the rollout, and then repeat the command with restart in place of cancel", "cancel")(s)
		}
	}
	return nil
}

func acceptWithoutStaging(s subject) []Step {
	return s.accept("if you know that it works, continue without staging")
}
