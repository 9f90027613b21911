// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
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
const BehindPause = time.Hour

// step holds the state of one minor version during a decision.
type step struct {
	fleetv1.PolicyStep

	minor int
	// last is its last Rollout, unless that was deleted or is no longer wanted.
	last *fleetv1.Rollout
	// ready is the Rollout that could start, unless another step blocks it.
	ready      *fleetv1.RolloutSpec
	ineligible []plan.Ineligible
	// open means that the step has a version, so that clusters can be upgraded through it. needed means that a cluster
	// runs its minor version or will be upgraded to it.
	open, needed bool
	// newValues means that the catalog has replaced the values of its last Rollout.
	newValues bool
	// succession is set if a newer release supersedes its last Rollout.
	succession *fleetv1.RolloutRecovery
}

func (s *step) running() bool { return s.last != nil && s.last.Status.EndedAt == nil }

// blocksOthers reports whether the other steps of a sequence wait for it.
func (s *step) blocksOthers() bool {
	return s.running() && (s.succession == nil || !onlyDeferredLeft(&s.last.Status))
}

// underWay reports whether a step has a Rollout, or is about to get one.
func (s *step) underWay() bool { return s.running() || s.ready != nil }

// busy reports whether the last Rollout must end before another one starts. New values replace one that has no plan, which may be for lack
// of them, and a cancelled one, which may wait for a machine whose image does not boot.
func (s *step) busy() bool {
	return s.running() && (s.last.Status.Plan != nil && s.Phase != fleetv1.RolloutCancelled || !s.newValues)
}

func (s *step) wait(reason, format string, args ...any) {
	s.Reason, s.Message = reason, fleetv1.Bound(fmt.Sprintf(format, args...))
}

// NextSteps decides which version of a policy is next in each minor version, and which Rollout starts now.
func NextSteps(s Series, now time.Time) Steps {
	in, err := PlanInput(&s.Policy.Spec, StepTarget(s.Policy.Spec.Target, "v1.0.0"), s.Inventory)
	problem := s.problem(in, cmp.Or(err, checkValues(s.Policy.Spec.Target, s.Catalog)))
	if problem.Reason != "" {
		return Steps{Steps: s.Policy.Status.Steps, Problem: problem}
	}
	var steps []*step
	d := Steps{Selected: len(in.Candidates)}
	for _, minor := range s.minors(in.Candidates) {
		one := s.newStep(minor)
		one.newValues, one.succession = s.hasNewValues(one), s.Succession(one.last)
		s.decide(one, now)
		one.needed = one.running() || slices.ContainsFunc(in.Candidates, func(c plan.Candidate) bool { return s.reaches(c, minor, steps) })
		steps = append(steps, one)
	}
	d.Start, d.Ineligible = s.choose(steps), s.ineligible(in.Candidates, steps, now)
	for _, one := range steps {
		if !one.needed && one.Reason == policy.ReasonStepCancelled {
			one.wait(policy.ReasonNoNewerVersion, "no cluster needs it")
		}
		s.explainExclusion(one)
		s.explainMissing(one)
		if listed := one.needed || one.Rollout != "" && s.Policy.Spec.Target.Follow == nil; listed && len(d.Steps) < fleetv1.MaxSteps {
			d.Steps, d.Recheck = append(d.Steps, one.PolicyStep), policy.Earlier(d.Recheck, fleetv1.Instant(one.NotBefore))
		}
	}
	if d.Start != nil && s.inventoryLags(now) {
		d.Start, d.Recheck = nil, now.Add(2*time.Second)
	}
	return d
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
	return policy.Waiting{}
}

// minors returns the minor versions of the policy in ascending order.
func (s Series) minors(clusters []plan.Candidate) (all []int) {
	t := s.Policy.Spec.Target
	for _, v := range t.Versions {
		all = append(all, minorNumber(v))
	}
	for _, c := range clusters {
		for minor := minorOf(c); t.Follow != nil && minor >= 0 && minor <= max(minorOf(c), minorNumber(t.Follow.UpTo)) && !slices.Contains(all, minor); minor++ {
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
	return StepTarget(s.Policy.Spec.Target, minorName(minor)+".0").MinorUpgrade == fleetv1.MinorUpgradeAllow
}

// reaches reports whether a cluster has a minor version, or will be upgraded to it through the lower steps.
func (s Series) reaches(c plan.Candidate, minor int, lower []*step) bool {
	from := minorOf(c)
	through := slices.IndexFunc(lower, func(l *step) bool { return l.minor > from })
	between := map[bool]int{true: len(lower) - through}[through >= 0]
	return from == minor || from < minor && s.allowsMinorUpgradeTo(minor) && between == minor-from-1
}

// newStep finds the last Rollout of a minor version. One that was deleted before its end counts as cancelled.
func (s Series) newStep(minor int) *step {
	one := &step{minor: minor}
	one.Minor = minorName(minor)
	last := lastOfStep(s.Policy, s.Rollouts, minor)
	for _, was := range s.Policy.Status.Steps {
		exists := slices.ContainsFunc(s.Rollouts, func(ro *fleetv1.Rollout) bool { return ro.Name == was.Rollout })
		replaced := last != nil && last.Spec.Number > s.Policy.Status.Number
		wanted := s.Policy.Spec.Target.Follow != nil || slices.Contains(s.Policy.Spec.Target.Versions, was.Version)
		if was.Minor == one.Minor && was.Rollout != "" && !exists && !replaced && wanted {
			if one.Rollout, one.Version, one.Values, one.Phase = was.Rollout, was.Version, was.Values, was.Phase; !completed(was.Phase) {
				one.Phase = fleetv1.RolloutCancelled
			}
			return one
		}
	}
	if last != nil && Wants(s.Policy, last.Spec) && last.Status.Phase != fleetv1.RolloutSuperseded {
		one.last, one.Rollout, one.Version, one.Phase = last, last.Name, last.Spec.Target.Version, cmp.Or(last.Status.Phase, fleetv1.RolloutPlanning)
		one.Values = Fingerprint(last.Spec.Target)
	}
	return one
}

func completed(p fleetv1.RolloutPhase) bool {
	return p == fleetv1.RolloutSucceeded || p == fleetv1.RolloutCompletedWithFailures
}

// next returns the version that follows that of the last Rollout, and why it cannot start yet.
func (s Series) next(one *step, now time.Time) (string, policy.Waiting) {
	t := s.Policy.Spec.Target
	if t.Follow == nil {
		return s.nextListed(one)
	}
	after := &cmp.Or(s.After, &fleetv1.RolloutPolicy{}).Status
	releases := s.ofOwnDistribution(followedCatalog{s.Policy, s.Catalog}.releases(one.minor))
	for i, r := range releases {
		releases[i].Verified = findTarget(after.Verified, s.Target(r.Version)).At.Time
	}
	if len(releases) == 0 {
		return "", policy.Waiting{Reason: policy.ReasonNoVersion, Message: fmt.Sprintf("VersionCatalog %s has no release of %s", t.Follow.Catalog, one.Minor)}
	}
	releases = s.withValueState(one, releases, now)
	for i, r := range releases {
		releases[i].Restored = r.Restored || acceptsUnverified(s.Policy, s.Target(r.Version))
	}
	next, why := plan.Following{After: t.Follow.After, MinAge: value(t.Follow.MinAge).Duration, OnlyNewest: onlyNewest(t)}.Next(releases, one.Version, now)
	if v := findTarget(after.Unverified, s.Target(next)); v.Caveat != "" && why.Reason == policy.ReasonVersionNotVerified {
		why.Message += fmt.Sprintf(": %s. To check it again, run windlass restart %s -n %s", v.Caveat, v.Rollout, s.Policy.Namespace)
	}
	return next, why
}

// decide evaluates a step without regard to the other steps.
func (s Series) decide(one *step, now time.Time) {
	next, why := s.next(one, now)
	one.Next, one.Reason, one.Message, one.NotBefore = next, why.Reason, why.Message, fleetv1.WholeSeconds(why.Until)
	one.open, one.Behind = why.Reason != policy.ReasonNoVersion, s.behind(one.last)
	qualifies := next != "" && why.Reason == ""
	cancelled := one.Phase == fleetv1.RolloutCancelled
	switch {
	case one.busy() && qualifies && one.succession != nil:
		s.prepare(one, fleetv1.RolloutSpec{Target: s.Target(next), Recovery: one.succession})
	case one.busy() && qualifies:
		one.wait(policy.ReasonWaitingForStep, "rollout %s must end first", one.Rollout)
	case one.busy():
	case qualifies:
		s.prepare(one, fleetv1.RolloutSpec{Target: s.Target(next)})
	case cancelled && next == "":
		one.wait(policy.ReasonStepCancelled, "rollout %s was cancelled; windlass restart %[1]s -n %s upgrades to %s again", one.Rollout, s.Policy.Namespace, one.Version)
	case s.upgradesBehind(one, now):
		waiting := one.PolicyStep
		s.prepare(one, fleetv1.RolloutSpec{Target: one.last.Spec.Target, Behind: true})
		one.PolicyStep = waiting
	}
	if one.Next == "" && one.Reason == "" && !one.running() {
		one.wait(policy.ReasonNoNewerVersion, "there is no newer version")
	}
}

func (s Series) behind(last *fleetv1.Rollout) *fleetv1.ClustersBehind {
	if last == nil || last.Status.Plan == nil {
		return nil
	}
	paths, _ := Behind(s.hub(last), s.Inventory) // The policy has been validated.
	return &fleetv1.ClustersBehind{Count: int32(len(paths)), Clusters: paths[:min(len(paths), 10)]}
}

func (s Series) upgradesBehind(one *step, now time.Time) bool {
	enabled := s.Policy.Spec.CatchUp != nil && s.Policy.Spec.CatchUp.Behind == fleetv1.BehindUpgrade
	return enabled && one.last != nil && completed(one.Phase) && now.Sub(one.last.Status.EndedAt.Time) >= BehindPause && s.hub(one.last).blocked() == "" &&
		s.hub(one.last).catalogHold() == nil && !one.newValues
}

func (s Series) hub(ro *fleetv1.Rollout) Hub {
	return Hub{Rollout: ro, Policy: s.Policy, Catalog: s.Catalog, Rollouts: s.Rollouts, Upgrades: s.Inventory.Upgrades}
}

// prepare makes a step ready if a Rollout of a version would have something to do or to report.
func (s Series) prepare(one *step, spec fleetv1.RolloutSpec) {
	p := s.Policy
	spec.Policy, spec.Number, spec.Step = fleetv1.LocalRef{Name: p.Name, UID: p.UID}, NextNumber(p, s.Rollouts), true
	ro := &fleetv1.Rollout{Spec: spec}
	in, _ := s.hub(ro).Input(s.Inventory) // The policy has been validated.
	made, err := plan.Make(in)
	// New values get a Rollout even if the clusters have them, so that going back ends a cancellation.
	replaces := one.newValues && len(made.AtTarget) > 0 && made.CheckUseful() == nil
	if made.Patch+made.Minor > 0 || replaces || err != nil && len(in.Candidates) > 0 && !spec.Behind {
		one.ready = &ro.Spec
		return
	}
	one.ineligible = made.Ineligible
	one.wait(policy.ReasonNoNewerVersion, "no cluster needs %s", spec.Target.Version)
}

// NextNumber returns the number of the next Rollout of a policy.
func NextNumber(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout) int64 {
	highest := p.Status.Number
	for _, ro := range rollouts {
		if ro.Spec.Policy.UID == p.UID {
			highest = max(highest, ro.Spec.Number)
		}
	}
	return highest + 1
}
