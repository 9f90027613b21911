// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// withoutAwaitedValues drops the items of following policies whose images may still be built, and those that repeat the item of the
// policy in follow.after.
func (a advisor) withoutAwaitedValues(items []Item) []Item {
	subjectOf := func(item Item) subject {
		return subject{advisor: a, namespace: item.Namespace, policyName: item.Policy}
	}
	items = slices.DeleteFunc(items, func(item Item) bool {
		return item.Reason == policy.ReasonValueMissing && subjectOf(item).awaitsImages()
	})
	return slices.DeleteFunc(slices.Clone(items), func(item Item) bool {
		return item.Reason == policy.ReasonValueMissing && slices.ContainsFunc(items, func(other Item) bool {
			return other.Reason == item.Reason && other.Namespace == item.Namespace && other.Policy == subjectOf(item).follow().After
		})
	})
}

// awaitsImages reports whether each version for which a following policy lacks values may still get them in time.
func (s subject) awaitsImages() bool {
	catalog := s.Catalog(s.namespace, s.follow().Catalog)
	if catalog == nil {
		return false
	}
	series, minAges := s.Series(s.ownPolicy()), s.minAges(s.stages())
	for _, step := range s.ownPolicy().Status.Steps {
		if names, _ := series.MissingValues(step.Next); step.Next == "" || len(names) == 0 {
			continue
		}
		// No build is awaited for a version that has a rollout, or that a user has published with its other values.
		published := catalog.Spec.Source == "" && len(catalog.ValuesOf(step.Next)) > 0
		if published || step.Next == step.Version || s.now.Sub(series.KnownSince(step.Next, s.now)) >= minAges+release.LagGrace {
			return false
		}
	}
	return !slices.ContainsFunc(series.Lags(s.now), func(l model.ClusterLag) bool { return l.Wants == "" && l.Exceeds(minAges, s.now) })
}

// addValues sets the values that a version lacks, for all clusters without an entry.
func addValues(s subject) []Step {
	p := s.Policy(s.namespace, s.policyName)
	if p == nil {
		return nil
	}
	names, _ := s.Series(p).MissingValues(s.version)
	step := addToCatalog("add the value, with -l if it is only for some clusters", s.catalogName(), s.version, names...)
	return stepsIf(len(names) > 0, step)
}

// replaceValues publishes other images if a cluster waits because its new one does not fit the current one.
func replaceValues(s subject) []Step {
	ro := s.ownRollout()
	if s.catalogName() == "" || !slices.ContainsFunc(s.clusters, s.awaitsOtherImage) {
		return nil
	}
	step := addToCatalog("publish the right image, with -l if it is only for some clusters", s.catalogName(), ro.Spec.Target.Version, ro.Spec.Target.ClusterAPI.ValueNames()...)
	if !recovers(s) { // The hub supersedes no rollout then.
		step.When += ", and then cancel the rollout as shown below"
	}
	return stepsIf(len(step.Flags) > 0, step)
}

func (a advisor) awaitsOtherImage(cu *fleetv1.ClusterUpgrade) bool {
	wc := a.ClusterOf(cu)
	if wc == nil {
		return false
	}
	u := model.UpgradeOf(wc, a.ManagementCluster(cu.Namespace, cu.Spec.ManagementCluster), cu, a.now)
	checked := u.Causes(policy.ReasonKnownObstacle)
	u.SkipsImageNames = true
	return u.Causes(policy.ReasonKnownObstacle) != checked
}

// setImage opens the policy if a cluster waits because its node image would stay.
func setImage(s subject) []Step {
	applies := s.policyName != "" && slices.ContainsFunc(s.clusters, s.keepsImage)
	return stepsIf(applies, kubectl("give the policy a node image", "edit", []string{"rolloutpolicy", s.policyName})...)
}

// keepsImage reports whether an obstacle of an upgrade is due to an image that a policy can change.
func (a advisor) keepsImage(cu *fleetv1.ClusterUpgrade) bool {
	wc := a.ClusterOf(cu)
	if wc == nil {
		return false
	}
	u := model.UpgradeOf(wc.DeepCopy(), a.ManagementCluster(cu.Namespace, cu.Spec.ManagementCluster), cu, a.now)
	u.SkipsImageNames = true // The names of new images are the concern of replaceValues.
	withImages := u.Causes(policy.ReasonKnownObstacle)
	for i, group := range u.Groups {
		if source := group.KubeletSource; source != nil && source.Type != fleetv1.KubeletScript && group.MachineTemplate != "" {
			u.Groups[i].KubeletSource = nil
		}
	}
	return u.Causes(policy.ReasonKnownObstacle) != withImages
}

// awaitCurrentValues leads to the rollout that follows one whose values the catalog has replaced or lost.
func awaitCurrentValues(s subject) []Step {
	if s.Catalog(s.namespace, s.catalogName()) == nil {
		return applyCatalog(s)
	}
	s.version = s.ownRollout().Spec.Target.Version
	if steps := addValues(s); len(steps) > 0 {
		return steps
	}
	plan := Step{When: "the catalog has new values, whose rollout includes these clusters. See its plan", Verb: "plan", Args: []string{s.policyName}, ReadOnly: true}
	return append([]Step{plan}, kubectl("change the policy if it delays that rollout", "edit", []string{"rolloutpolicy", s.policyName})...)
}

// valuesReplaced reports whether the catalog is missing, or has other values for the clusters of a rollout, which may be nil.
func (a advisor) valuesReplaced(ro *fleetv1.Rollout) bool {
	if ro == nil || len(ro.Spec.Target.ClusterAPI.ValueNames()) == 0 {
		return false
	}
	p := a.Policy(ro.Namespace, ro.Spec.Policy.Name)
	return p != nil && p.Spec.Target.Catalog() != "" && !a.Lacks(model.KindCatalog) && a.Series(p).ValuesRecalled(ro.Spec.Target)
}
