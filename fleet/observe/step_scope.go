// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/write"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// A policy with several versions has a step for each minor version. Its Rollouts follow each other within a step, and only the last one
// of a step counts.

// minorNumber returns 34 for v1.34.2, and -1 for a string that is not a version.
func minorNumber(text string) int {
	const digits = "0123456789"
	major, rest, _ := strings.Cut(strings.TrimPrefix(text, "v"), ".")
	minor, err := strconv.Atoi(rest[:len(rest)-len(strings.TrimLeft(rest, digits))])
	if err != nil || major == "" || strings.Trim(major, digits) != "" {
		return -1
	}
	return minor
}

func minorName(number int) string { return fmt.Sprint("v1.", number) }

// StepTarget returns the target of the Rollout for one version of a policy, without values.
func StepTarget(t fleetv1.Target, v string) fleetv1.Target {
	if t.Follow != nil && !mayClimbTo(t.Follow, v) {
		t.MinorUpgrade = ""
	}
	resolved, _ := Resolve(t.ForVersion(v)) // Resolve fails only without a version.
	return resolved.WithValues(nil)
}

// mayClimbTo reports whether follow.upTo allows a minor upgrade to a version. follow.maxMinorsBehind also depends on the catalog.
func mayClimbTo(f *fleetv1.Follow, v string) bool {
	if f.UpTo == "" {
		return f.MaxMinorsBehind != nil
	}
	return minorNumber(v) <= minorNumber(f.UpTo)
}

// Wants reports whether the target of a policy is, or includes, that of a Rollout. It ignores values, so that editing
// the catalog supersedes nothing.
func Wants(p *fleetv1.RolloutPolicy, spec fleetv1.RolloutSpec) bool {
	t, v := p.Spec.Target, spec.Target.Version
	if !t.HasSteps() {
		resolved, err := Resolve(t)
		return err == nil && !spec.Step && sameExceptValues(resolved, spec.Target)
	}
	if value(t.Follow).MaxMinorsBehind != nil && spec.Target.MinorUpgrade == "" { // The catalog has decided that.
		t.MinorUpgrade = ""
	}
	return spec.Step && (t.Follow != nil || slices.Contains(t.Versions, v)) && sameExceptValues(StepTarget(t, v), spec.Target)
}

// Supersedes reports whether a Rollout takes the place of another one of the same policy.
func Supersedes(a, b *fleetv1.Rollout) bool {
	if a.IsRollback() || b.IsRollback() {
		return false
	}
	if !a.Spec.Step || !b.Spec.Step {
		return a.Spec.Number > b.Spec.Number
	}
	sameStep := minorNumber(a.Spec.Target.Version) == minorNumber(b.Spec.Target.Version)
	return sameStep && cmp.Or(cmp.Compare(a.Spec.Number, b.Spec.Number), cmp.Compare(a.Name, b.Name)) > 0 // A restart may get the same number.
}

// lastOfStep returns the last Rollout of a policy for a minor version, or nil.
func lastOfStep(p *fleetv1.RolloutPolicy, rollouts []*fleetv1.Rollout, minor int) (last *fleetv1.Rollout) {
	for _, ro := range rollouts {
		if ro.Spec.Policy.UID == p.UID && ro.Spec.Step && minorNumber(ro.Spec.Target.Version) == minor && (last == nil || Supersedes(ro, last)) {
			last = ro
		}
	}
	return last
}

// PlanInput returns the planner's input for the Rollout. For a step, it includes only the clusters that run the step's
// minor version or are upgraded to it.
func (h Hub) PlanInput(inv Inventory) (plan.Input, error) {
	in, err := PlanInput(&h.Policy.Spec, h.Rollout.Spec.Target, inv)
	if err != nil || !h.Rollout.Spec.Step {
		return in, err
	}
	in.Candidates = slices.DeleteFunc(in.Candidates, func(c plan.Candidate) bool { return !inStep(c, in.Target) })
	in.Candidates = slices.DeleteFunc(in.Candidates, h.hasLaterImage(inv))
	h.omitMoved(&in, inv)
	h.finishFirst(&in, inv)
	unfinished := h.unfinishedEarlier()
	for i := range in.Candidates {
		c := &in.Candidates[i]
		if why := unfinished(c); why != "" {
			c.Refusal, c.CanaryMatch = policy.Waiting{Reason: policy.ReasonEarlierStepUnfinished, Message: why}, false
		}
	}
	in.NoCanaries = in.NoCanaries || !hasCanary(in.Candidates)
	return in, nil
}

// minorOf returns the newest minor version in the control plane of a cluster, or -1 if that is not known.
func minorOf(c plan.Candidate) int {
	minor := -1
	for _, v := range c.ControlPlaneVersions {
		minor = max(minor, minorNumber(v))
	}
	return minor
}

// StepMinor returns the minor version, such as v1.34, of the step that patches a cluster. That is the newest one in its control
// plane, even if workers have an older one. It is empty if no machine reports a version.
func StepMinor(wc *fleetv1.WorkloadCluster) string {
	minor := minorOf(plan.Candidate{ControlPlaneVersions: names(value(wc.Status.ControlPlane).ByKubelet)})
	if minor < 0 {
		return version.MinorOf(OldestKubelet(wc))
	}
	return minorName(minor)
}

func inStep(c plan.Candidate, t plan.Target) bool {
	ahead := slices.ContainsFunc(c.ControlPlaneVersions, func(v string) bool { return version.Newer(v, t.Version) })
	below := minorNumber(t.Version) - minorOf(c)
	return !ahead && (below == 0 || below == 1 && t.MinorUpgrade)
}

// unfinishedEarlier returns a function that returns why a cluster may not advance from the previous step, or an empty
// string if it may.
func (h Hub) unfinishedEarlier() func(*plan.Candidate) string {
	minor, lost := minorNumber(h.Rollout.Spec.Target.Version)-1, map[string]bool{}
	previous := lastOfStep(h.Policy, h.Rollouts, minor)
	if previous == nil || !Wants(h.Policy, previous.Spec) {
		return func(*plan.Candidate) string { return "" }
	}
	touched := map[string]bool{}
	for _, cu := range h.Upgrades {
		if cu.Spec.Rollout.UID == previous.UID {
			touched[cu.Spec.WorkloadCluster.Name] = cu.Spec.Skip || cu.Spec.Repair || write.First(&cu.Status).Started()
			lost[cu.Spec.WorkloadCluster.Name] = cu.Status.Phase != fleetv1.UpgradeSucceeded
		}
	}
	return func(c *plan.Candidate) string {
		want := previous.Spec.Target.Version
		switch {
		case minorOf(*c) != minor, !lost[c.ID] && h.runs(c, want):
			return ""
		case h.onlyNewWorkersLack(c, want) && !lost[c.ID]:
			return ""
		case !touched[c.ID] && h.Policy.RecoversAutomatically() && h.Policy.Spec.Target.Follow != nil:
			return "" // It has missed that release, and no further one of its minor version may ever qualify.
		}
		return fmt.Sprintf("it has not completed the step to %s; windlass restart %s -n %s includes it", want, previous.Name, h.Policy.Namespace)
	}
}

// runs reports whether the machines of a cluster that the policy upgrades have at least a version.
func (h Hub) runs(c *plan.Candidate, want string) bool {
	versions := c.ControlPlaneVersions
	if policy.Order(h.Policy.Spec.Upgrade.Settings().Order) != policy.ControlPlaneOnly {
		versions = slices.Concat(versions, c.WorkerVersions)
	}
	return !slices.ContainsFunc(versions, func(v string) bool { return !version.Fits(v, want) })
}

// onlyNewWorkersLack reports whether the control plane of a cluster was upgraded in place to a version, and the workers that lack it
// have an earlier minor version. They keep joining with that, so waiting for them might never end.
func (h Hub) onlyNewWorkersLack(c *plan.Candidate, want string) bool {
	others := *c
	others.WorkerVersions = slices.DeleteFunc(slices.Clone(c.WorkerVersions), func(v string) bool { return version.LaterMinor(want, v) })
	return Target(h.Rollout.Spec.Target).Traits().InstallsSnap && h.runs(&others, want)
}

// laterSteps returns the ClusterClasses and templates of the steps after that of a Rollout, if their values are known.
func laterSteps(h Hub, wc *fleetv1.WorkloadCluster, declared bool, own fleetv1.Target) (later []fleetv1.ClusterAPITarget) {
	t := h.Policy.Spec.Target
	for _, v := range t.Versions {
		next, known := storableTarget(withValues(t.ForVersion(v), h.Catalog), wc, declared)
		if known && own.MinorUpgrade == fleetv1.MinorUpgradeAllow && version.LaterMinor(v, own.Version) && !equality.Semantic.DeepEqual(next.ClusterAPI, own.ClusterAPI) {
			later = append(later, *next.ClusterAPI)
		}
	}
	return later
}

// onlyNewest reports whether a target installs whatever is the newest release of a minor version.
func onlyNewest(t fleetv1.Target) bool {
	return t.Channel != nil && !strings.Contains(*t.Channel, "${version}")
}

// countSibling counts an upgrade in progress if it is of another Rollout of the same policy.
func (b *builder) countSibling(cu *fleetv1.ClusterUpgrade) {
	switch own := &b.hub.Rollout.Spec; {
	case !b.hub.Siblings[cu.Spec.Rollout.UID]:
	case own.Step && len(cu.Spec.Owners) > 0 && minorNumber(cu.Spec.Owners[0].Version) != minorNumber(own.Target.Version):
		b.otherStepsActive++
	default:
		b.otherActive++
	}
}
