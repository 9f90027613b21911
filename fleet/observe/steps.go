// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// Series is everything that the next Rollout of a policy with several versions, or with a catalog, depends on.
type Series struct {
	Policy *fleetv1.RolloutPolicy
	// Catalog and After are the objects that the target references. Each is nil if it does not exist.
	Catalog *fleetv1.VersionCatalog
	After   *fleetv1.RolloutPolicy
	// Rollouts are those of the policy. Inventory includes the ClusterUpgrades of the namespace.
	Rollouts  []*fleetv1.Rollout
	Inventory Inventory
	// Followers are the policies that name this one in follow.after. Checks and CheckRuns are those of the namespace if it has any.
	Followers []*fleetv1.RolloutPolicy
	Checks    []*fleetv1.Check
	CheckRuns []*fleetv1.CheckRun
}

// Steps is the decision about a Series.
type Steps struct {
	// Steps are in the order of their minor versions.
	Steps []fleetv1.PolicyStep
	// Start is the Rollout to create now, if any. Others may follow once it exists.
	Start *fleetv1.RolloutSpec
	// Selected counts the clusters of the policy, and Ineligible names those that no step includes.
	Selected   int
	Ineligible []string
	// Problem is why the policy is not ready.
	Problem policy.Waiting
	// Recheck is when the decision changes without an event; zero if it does not.
	Recheck time.Time
}

// BehindPause is the minimum time between the end of a Rollout and the start of one for clusters that are behind.
const BehindPause = release.BehindPause

// NextSteps is release.Next for a policy with several versions.
func NextSteps(s Series, now time.Time) Steps {
	in, err := PlanInput(&s.Policy.Spec, StepTarget(s.Policy.Spec.Target, "v1.0.0"), s.Inventory)
	problem := s.problem(in, cmp.Or(err, checkValues(s.Policy.Spec.Target, s.Catalog)))
	if problem.Reason != "" {
		return Steps{Steps: s.Policy.Status.Steps, Problem: problem}
	}
	p := s.releasePolicy()
	p.InventoryLags = s.inventoryLags(now)
	for _, c := range in.Candidates {
		p.Clusters = append(p.Clusters, release.Cluster{Path: c.Path, Minor: minorOf(c), Unsupported: c.Unsupported})
	}
	var statuses []fleetv1.PolicyStep
	for _, minor := range s.minors(in.Candidates) {
		status := s.lastOfMinor(minor)
		step := s.releaseStep(status, now)
		status.Withdrawn = step.Withdrawn.Version
		statuses = append(statuses, status)
		p.Steps = append(p.Steps, step)
	}

	d := release.Next(p, now)
	steps := Steps{Selected: len(in.Candidates), Start: s.specOf(d.Start), Ineligible: d.Ineligible, Recheck: d.Recheck}
	for i, outcome := range d.Steps {
		if outcome.Relevant && len(steps.Steps) < fleetv1.MaxSteps {
			steps.Steps = append(steps.Steps, withOutcome(statuses[i], outcome))
		}
	}
	return steps
}

func withOutcome(status fleetv1.PolicyStep, o release.Outcome) fleetv1.PolicyStep {
	status.Next = o.Next
	status.NotBefore = fleetv1.WholeSeconds(o.NotBefore)
	status.Reason = o.Reason
	status.Message = fleetv1.Bound(o.Message)
	return status
}

func (s Series) problem(in plan.Input, invalid error) policy.Waiting {
	switch f := cmp.Or(s.Policy.Spec.Target.Follow, &fleetv1.Follow{}); {
	case invalid != nil:
		return refusal(policy.ReasonInvalid, "%v", invalid)
	case f.Catalog != "" && s.Catalog == nil:
		return refusal(policy.ReasonInvalid, "spec.target.follow.catalog: VersionCatalog %s does not exist; create it, or correct the name", f.Catalog)
	case f.Catalog != "" && s.Catalog.Spec.WhyUnknown() != "":
		return refusal(policy.ReasonUnknownField, "VersionCatalog %s: %s", f.Catalog, s.Catalog.Spec.WhyUnknown())
	case f.Catalog != "" && s.Catalog.Status.Unreadable != "":
		return refusal(policy.ReasonCatalogNotReady, "VersionCatalog %s cannot be decoded: %s; delete it and apply it again", f.Catalog, s.Catalog.Status.Unreadable)
	case f.After != "" && s.After == nil:
		return refusal(policy.ReasonInvalid, "spec.target.follow.after: RolloutPolicy %s does not exist; create it, or correct the name", f.After)
	case len(in.AbsentCanaries)+len(in.AbsentNames) > 0:
		return refusal(policy.ReasonClusterNotFound, "no selected cluster matches %s: correct the policy", policy.JoinNames(slices.Concat(in.AbsentCanaries, in.AbsentNames)))
	case len(in.Candidates) == 0:
		return refusal(policy.ReasonNoClusters, "the policy selects no cluster: change spec.clusters")
	}
	return s.revisionsProblem()
}

// minors returns the minor versions of the policy in ascending order.
func (s Series) minors(clusters []plan.Candidate) (all []int) {
	t := s.Policy.Spec.Target
	for _, v := range t.Versions {
		all = append(all, minorNumber(v))
	}
	highest := s.highestMinor()
	for _, c := range clusters {
		for minor := minorOf(c); t.Follow != nil && minor >= 0 && minor <= max(minorOf(c), highest) && !slices.Contains(all, minor); minor++ {
			all = append(all, minor)
		}
	}
	for _, ro := range s.Rollouts {
		if ro.Status.EndedAt == nil && Wants(s.Policy, ro.Spec) {
			all = append(all, minorNumber(ro.Spec.Target.Version))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

func (s Series) allowsMinorUpgradeTo(minor int) bool {
	t := &s.Policy.Spec.Target
	return t.MinorUpgrade == fleetv1.MinorUpgradeAllow && (t.Follow == nil || minor <= s.highestMinor())
}

// highestMinor returns the minor version up to which the clusters of a following policy climb; negative if they do not.
func (s Series) highestMinor() int {
	f := value(s.Policy.Spec.Target.Follow)
	if f.MaxMinorsBehind == nil || s.Catalog == nil {
		return minorNumber(f.UpTo)
	}
	newest := slices.IndexFunc(s.Catalog.Status.Versions, func(v fleetv1.SeenVersion) bool { return installable(s.Catalog, v) })
	if newest < 0 {
		return -1
	}
	highest := minorNumber(s.Catalog.Status.Versions[newest].Version) - int(*f.MaxMinorsBehind)
	if f.UpTo != "" {
		return min(highest, minorNumber(f.UpTo))
	}
	return highest
}

func completed(p fleetv1.RolloutPhase) bool {
	return p == fleetv1.RolloutSucceeded || p == fleetv1.RolloutCompletedWithFailures
}

// behind counts the clusters that a Rollout leaves behind. It returns nil while there is no plan.
func (s Series) behind(last *fleetv1.Rollout) *fleetv1.ClustersBehind {
	if last == nil || last.Status.Plan == nil {
		return nil
	}
	paths, _ := Behind(s.hub(last), s.Inventory) // The Rollout reports an invalid policy.
	return &fleetv1.ClustersBehind{Count: int32(len(paths)), Clusters: paths[:min(len(paths), 10)]}
}

func (s Series) hub(ro *fleetv1.Rollout) Hub {
	return Hub{Rollout: ro, Policy: s.Policy, Catalog: s.Catalog, Rollouts: s.Rollouts, Upgrades: s.Inventory.Upgrades}
}
