// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// PolicyTarget returns the target of a new Rollout of a policy with one version, with the current values of its catalog. The catalog is
// the one that Target.Catalog names, or nil.
func PolicyTarget(t fleetv1.Target, c *fleetv1.VersionCatalog) (fleetv1.Target, error) {
	resolved, err := Resolve(t)
	return withValues(resolved, c), cmp.Or(err, checkValues(t, c))
}

func withValues(t fleetv1.Target, c *fleetv1.VersionCatalog) fleetv1.Target {
	if c == nil {
		return t.WithValues(nil)
	}
	return t.WithValues(c.ValuesOf(t.Version))
}

// withRelease returns a target with the values of a release that the policy uses.
func (f followedCatalog) withRelease(t fleetv1.Target, values []fleetv1.ReleaseValue) fleetv1.Target {
	t = t.WithValues(values)
	if followsRevisions(f.policy) {
		t.Values = values
	}
	return t
}

// withCurrentValues returns a target with the current values or revisions of its version.
func (s Series) withCurrentValues(t fleetv1.Target) fleetv1.Target {
	if followsRevisions(s.Policy) && s.Catalog != nil {
		return followedCatalog{s.Policy, s.Catalog}.withRelease(t, s.Catalog.RevisionsOf(t.Version))
	}
	return withValues(t, s.Catalog)
}

// checkValues validates the variables of a policy, and the source of its values.
func checkValues(t fleetv1.Target, c *fleetv1.VersionCatalog) error {
	variables := t.ClusterAPI.VariableList()
	for i, v := range variables {
		if slices.ContainsFunc(variables[:i], func(other fleetv1.ClusterVariable) bool { return other.VariableRef == v.VariableRef }) {
			return fmt.Errorf("spec.target.clusterAPI.variables[%d]: %s is listed twice; remove one entry, or give it another pool", i, v.Label())
		}
	}
	images := t.ClusterAPI.ImageList()
	for i, image := range images {
		same := func(other fleetv1.TemplateImage) bool {
			return other.Field == image.Field && other.Kind == image.Kind && other.Pool == image.Pool
		}
		if slices.ContainsFunc(images[:i], same) {
			return fmt.Errorf("spec.target.clusterAPI.images[%d]: %q has the field, kind and pool of an earlier entry; remove one, or give it another pool", i, image.Value)
		}
	}
	if used := t.ClusterAPI.ValueNames(); len(used) > 0 && t.Catalog() == "" {
		return fmt.Errorf("spec.target.clusterAPI: ${values.%s} requires a VersionCatalog; set target.follow, or for example target.valuesFrom: upstream", used[0])
	}
	if why := (followedCatalog{catalog: c}).unavailable(); t.ValuesFrom != "" && why != "" {
		return fmt.Errorf("spec.target.valuesFrom: VersionCatalog %s %s; apply it, or correct the name", t.ValuesFrom, why)
	}
	return nil
}

// Fingerprint identifies the values of a Rollout's target in the status of its policy. It is empty if there are none.
func Fingerprint(t fleetv1.Target) string { return strings.Join(fleetv1.Fingerprints(t.Values), ",") }

// Covers reports whether a Fingerprint includes all values of a target.
func Covers(fingerprint string, t fleetv1.Target) bool {
	return !slices.ContainsFunc(fleetv1.Fingerprints(t.Values), func(f string) bool { return !slices.Contains(strings.Split(fingerprint, ","), f) })
}

// sameExceptValues reports whether two resolved targets differ at most in their values.
func sameExceptValues(a, b fleetv1.Target) bool {
	return equality.Semantic.DeepEqual(a.WithValues(nil), b.WithValues(nil))
}

// seenValues returns the ages of the current values of a version. Those that the status of the catalog lacks start now.
func seenValues(c *fleetv1.VersionCatalog, v string, now time.Time) *[]fleetv1.SeenValue {
	var ages []fleetv1.SeenValue
	for _, fingerprint := range fleetv1.Fingerprints(c.ValuesOf(v)) {
		age, old := fleetv1.SeenValue{Fingerprint: fingerprint, Since: *fleetv1.WholeSeconds(now)}, value(followedCatalog{catalog: c}.seen(v).Values)
		if i := slices.IndexFunc(old, func(seen fleetv1.SeenValue) bool { return seen.Fingerprint == fingerprint }); i >= 0 {
			age = old[i]
		}
		ages = append(ages, age)
	}
	if len(ages) == 0 {
		return nil
	}
	return &ages
}

// Target returns the target of a new Rollout of a version, with the current values of the catalog.
func (s Series) Target(v string) fleetv1.Target {
	t := StepTarget(s.Policy.Spec.Target, v)
	if !s.allowsMinorUpgradeTo(minorNumber(v)) {
		t.MinorUpgrade = ""
	}
	return s.withCurrentValues(t)
}

func (s Series) usesValues() bool {
	return followsRevisions(s.Policy) || len(s.Policy.Spec.Target.ClusterAPI.ValueNames()) > 0
}

// input returns the planner's input for a new Rollout of a version. An invalid policy has no candidates.
func (s Series) input(v string) plan.Input { return s.inputFor(s.Target(v)) }

func (s Series) inputFor(t fleetv1.Target) plan.Input {
	in, _ := s.hub(&fleetv1.Rollout{Spec: fleetv1.RolloutSpec{Target: t, Step: s.Policy.Spec.Target.HasSteps()}}).Input(s.Inventory)
	return in
}

// Needs reports whether an eligible cluster of the policy lacks a version or its current values.
func (s Series) Needs(v string) bool { return s.input(v).HasWork() }

// MissingValues returns the names of the values that a version lacks for the clusters of the policy, and the resulting wait.
func (s Series) MissingValues(v string) ([]string, policy.Waiting) {
	if !s.usesValues() {
		return nil, policy.Waiting{}
	}
	return s.input(v).MissingValues()
}

// ValuesChanged reports whether the catalog now gives a cluster of the policy other values than the target of a Rollout does. Entries for
// other clusters do not count, so that they start no cancelled rollout again.
func (s Series) ValuesChanged(last fleetv1.Target) bool {
	current := s.withCurrentValues(last)
	if Fingerprint(current) == Fingerprint(last) {
		return false
	}
	clusters, repos := ByName(s.Inventory.Clusters), indexRepositories(s.Inventory.Repositories)
	return slices.ContainsFunc(s.input(last.Version).Candidates, func(c plan.Candidate) bool {
		if current.Snap() != nil {
			return artifactNamer(last)(clusters[c.ID], false) != artifactNamer(current)(clusters[c.ID], false)
		}
		declared := repos.of(clusters[c.ID]) != nil
		before, _ := targetFor(last, clusters[c.ID], declared)
		after, _ := targetFor(current, clusters[c.ID], declared)
		return !equality.Semantic.DeepEqual(before.ClusterAPI, after.ClusterAPI) || !slices.Equal(before.Values, after.Values)
	})
}

// WhyWithheld returns why the catalog in valuesFrom keeps a version from starting. The reason is empty if it does not.
func (s Series) WhyWithheld(v string) policy.Waiting {
	if s.Policy.Spec.Target.ValuesFrom == "" {
		return policy.Waiting{}
	}
	if why := (followedCatalog{s.Policy, s.Catalog}).blockedTarget(s.Target(v)); why != "" {
		return refusal(policy.ReasonVersionBlocked, "%s", why)
	}
	_, why := s.MissingValues(v)
	return why
}

// RestartTarget returns the target with which a Rollout is restarted, or else why it is not. A restart neither installs replaced values nor lets new
// ones skip minAge and after. It adopts changes for other clusters, which is how a user accepts those for the policies that follow this one.
func (s Series) RestartTarget(last fleetv1.Target) (target fleetv1.Target, whyNot string) {
	current := s.withCurrentValues(last)
	switch {
	case s.retains(last) && s.ValuesChanged(last):
		return last, ""
	case s.ValuesChanged(last):
		return last, ValuesReplaced(s.Policy, last.Version)
	case s.After != nil && findTarget(s.After.Status.Verified, current).Version == "":
		return last, ""
	}
	return current, ""
}

// ValuesReplaced returns the message that refuses the restart of a Rollout with outdated values.
func ValuesReplaced(p *fleetv1.RolloutPolicy, v string) string {
	return fmt.Sprintf("VersionCatalog %s no longer has these values of %s: a rollout of the current ones starts automatically", p.Spec.Target.Catalog(), v)
}

// Selected returns the clusters of the policy. An invalid one has none.
func (s Series) Selected() []*fleetv1.WorkloadCluster {
	match, err := newMatcher(&s.Policy.Spec)
	if err != nil {
		return nil
	}
	return match.selected(s.Inventory)
}

// valuesSince returns when the values that a target uses last changed.
func (s Series) valuesSince(t fleetv1.Target, now time.Time) (since time.Time) {
	if history := value(followedCatalog{catalog: s.Catalog}.seen(t.Version).Revisions); t.Snap() != nil && len(history) > 0 {
		return history[len(history)-1].Since.Time
	}
	used := fleetv1.Fingerprints(t.Values)
	for _, seen := range value(seenValues(s.Catalog, t.Version, now)) {
		if slices.Contains(used, seen.Fingerprint) {
			since = policy.Later(since, seen.Since.Time)
		}
	}
	return since
}

// KnownSince returns since when the catalog has a version with its current values.
func (s Series) KnownSince(v string, now time.Time) time.Time {
	if s.Catalog == nil {
		return now
	}
	return policy.Later(followedCatalog{catalog: s.Catalog}.seen(v).FirstSeen.Time, s.valuesSince(s.Target(v), now))
}
