// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Production waits until staging has verified a release. If production still runs v1.34 and staging has no such cluster, that never
// happens. This file tells such a wait from one that ends by itself.

// unverifiable finds a release that the policy in follow.after is never going to verify.
func (s subject) unverifiable(own, after model.Series) []Item {
	target := own.Target(s.version)
	verified := slices.ContainsFunc(after.VerifiedForFollowers(s.now), matches(target))
	if verified || timesOut(own.Policy, version.MinorOf(s.version)) || s.mayYetVerify(after) || s.leavesMinor(own.Policy) || !own.Needs(s.version) {
		return nil
	}
	if _, missing := own.MissingValues(s.version); missing.Reason != "" { // It has to be complete before it can be verified or accepted.
		return s.itemsFor(action(missing.Reason, missing.Message, nil), "policy "+s.label()+" does not start "+s.version)
	}
	return s.notVerified(own, after, target)
}

// timesOut reports whether follow.afterTimeout limits the wait for a minor version.
func timesOut(p *fleetv1.RolloutPolicy, minor string) bool {
	return slices.ContainsFunc(p.Status.Steps, func(step fleetv1.PolicyStep) bool {
		return step.Minor == minor && step.AfterClock != nil
	})
}

// notVerified explains why the policy in follow.after does not verify a release.
func (s subject) notVerified(own, after model.Series, target fleetv1.Target) []Item {
	reason, why := policy.ReasonVersionNotVerified, "policy "+after.Policy.Name+" has no rollout that could verify it, and is not going to start one"
	unpassed := withoutPass(after, s.version)
	hasFailed := own.Outlook().SetbackInStaging(s.version).Reason == policy.ReasonReleaseFailed
	switch last := s.currentOf(after); {
	case s.isUndone(last), last == nil && hasFailed: // No one should accept that release, and the next one starts as usual.
		return nil
	case unpassed != nil:
		why = fmt.Sprintf("no cluster of policy %s still ran it at the end of its soak and its checks, in rollout %s", after.Policy.Name, unpassed.Name)
		if last != nil && after.Needs(s.version) { // Otherwise a restart would have no cluster.
			s.rollout = last.Name
		}
	case last != nil && last.Status.Phase != fleetv1.RolloutSucceeded:
		s.rollout, why = last.Name, fmt.Sprintf("rollout %s of policy %s %s", last.Name, after.Policy.Name, policy.Phrase(string(last.Status.Phase)))
	case allUpgradedElsewhere(last):
		why = fmt.Sprintf("rollout %s of policy %s found its clusters upgraded by another client, which is no evidence", last.Name, after.Policy.Name)
	case len(target.Values) > 0 && (last != nil || !after.Needs(s.version)):
		reason, why = valuesNotVerified, "policy "+after.Policy.Name+" will not verify the current values, because they change nothing in its clusters"
		if last != nil && restartVerifies(after, last, target) {
			s.rollout = last.Name
		}
	case !s.outlasted(reason, policy.Later(own.KnownSince(s.version, s.now), after.Policy.CreationTimestamp.Time)):
		return nil
	}
	all := append([]Cause{{Why: action(reason, why, nil)}}, s.partlyAtVersion(own)...)
	return []Item{s.item(reason, "policy "+s.label()+" does not start "+s.version, all...)}
}

// withoutPass returns the last rollout of a version in another policy, if that has upgraded clusters without a failure and
// has lost each before it had passed. It need not be current, because a step ends when its last cluster leaves the minor version.
func withoutPass(other model.Series, v string) *fleetv1.Rollout {
	last := &fleetv1.Rollout{}
	for _, ro := range other.OwnRollouts {
		if ro.Spec.Target.Version == v && !ro.IsRollback() && ro.Spec.Number > last.Spec.Number {
			last = ro
		}
	}
	status := &last.Status
	if status.Phase != fleetv1.RolloutCompletedWithFailures || status.Failed > 0 || status.Done <= status.UpgradedElsewhere {
		return nil
	}
	hasResult := func(a fleetv1.RolloutArtifact) bool { return a.Evidence != fleetv1.ArtifactUntested }
	if len(status.Artifacts) == 0 || slices.ContainsFunc(status.Artifacts, hasResult) {
		return nil
	}
	return last
}

func allUpgradedElsewhere(ro *fleetv1.Rollout) bool {
	return ro != nil && ro.Status.UpgradedElsewhere > 0 && ro.Status.UpgradedElsewhere == ro.Status.Done
}

// mayYetVerify reports whether a policy has a rollout of the subject's minor version, or is going to have one.
func (s subject) mayYetVerify(after model.Series) bool {
	if last := s.currentOf(after); last != nil && after.ValuesChanged(last.Spec.Target) {
		return true
	}
	return slices.ContainsFunc(after.Policy.Status.Steps, func(step fleetv1.PolicyStep) bool {
		return step.Minor == version.MinorOf(s.version) && isUnderWay(step)
	})
}

// leavesMinor reports whether a policy is going to take its clusters past the minor version of the subject, so that they need no patch of it.
func (s subject) leavesMinor(p *fleetv1.RolloutPolicy) bool {
	return slices.ContainsFunc(p.Status.Steps, func(step fleetv1.PolicyStep) bool {
		next := cmp.Or(step.Next, step.Version)
		return isUnderWay(step) && version.LaterMinor(next, s.version) && s.Series(p).Target(next).MinorUpgrade == fleetv1.MinorUpgradeAllow
	})
}

// isUnderWay reports whether a step has a rollout or a next version. Either has its own end or its own required action.
func isUnderWay(step fleetv1.PolicyStep) bool {
	running := step.Rollout != "" && !outcome.Ended(step.Phase)
	return running || step.Next != ""
}

// partlyAtVersion finds the clusters in which only some machines have the version of the subject, as after the restore of a hub.
func (s subject) partlyAtVersion(own model.Series) (all []Cause) {
	for _, wc := range own.Selected() {
		kubelets := hubstate.Kubelets(wc, policy.Order(own.Policy.Spec.Upgrade.Settings().Order))
		if len(kubelets) > 1 && slices.ContainsFunc(kubelets, func(kubelet string) bool { return version.Same(kubelet, s.version) }) {
			all = append(all, Cause{wc.Path(), action(partiallyUpgraded, runs(kubelets), nil)})
		}
	}
	slices.SortFunc(all, func(a, b Cause) int { return cmp.Compare(a.Cluster, b.Cluster) })
	return all
}

// acceptUnverified is for a release that no restart of the earlier policy can verify.
func acceptUnverified(s subject) []Step {
	return stepsIf(s.rollout == "", s.accept("if you know that it works, start it without verification and minAge")...)
}

func acceptSuspended(s subject) []Step {
	hasFailed := func(p *fleetv1.RolloutPolicy) bool { return hasFailedIn(p, s.version) }
	if s.follow().After == "" && !slices.ContainsFunc(linkedPolicies(s), hasFailed) { // The annotation overrides only other policies.
		return nil
	}
	return s.accept("if the release is not the cause, install it anyway")
}

// accept annotates the policy for the release of the subject. It keeps the entries of other minor versions.
func (s subject) accept(when string) []Step {
	p := s.ownPolicy()
	target := s.Series(p).Target(s.version)
	if s.rollout != "" {
		target = s.ownRollout().Spec.Target
	}
	entries := slices.DeleteFunc(strings.Fields(p.Annotations[fleetv1.AcceptUnverifiedAnnotation]), func(entry string) bool {
		return strings.HasPrefix(entry, version.MinorOf(s.version)+".")
	})
	value := strings.Join(append(entries, model.ReleaseID(target)), " ")
	return kubectl(when, "annotate", []string{"rolloutpolicy", p.Name}, "--overwrite", fleetv1.AcceptUnverifiedAnnotation+"="+value)
}

func inspectEarlierPolicy(s subject) []Step {
	return stepsIf(s.follow().After != "", Step{
		When: "publish a corrected release, or repair that cluster. See its policy", Verb: "status", Args: []string{s.follow().After}, ReadOnly: true,
	})
}

// currentOf returns the current rollout of the subject's version in another policy, or nil.
func (s subject) currentOf(other model.Series) *fleetv1.Rollout {
	return policy.First(other.OwnRollouts, func(ro *fleetv1.Rollout) bool { return ro.Spec.Target.Version == s.version && s.IsCurrent(ro) })
}

// restartVerifies reports whether a restart of a rollout would have the values of a target, for a version that is already verified.
func restartVerifies(s model.Series, ro *fleetv1.Rollout, target fleetv1.Target) bool {
	next, _ := s.RestartTarget(ro.Spec.Target)
	return model.Covers(model.Fingerprint(next), target) && slices.ContainsFunc(s.Policy.Status.Verified, matches(target.WithValues(nil)))
}

func matches(t fleetv1.Target) func(fleetv1.VerifiedVersion) bool {
	return func(v fleetv1.VerifiedVersion) bool { return v.Version == t.Version && model.Covers(v.Values, t) }
}

func editEarlierPolicy(s subject) []Step {
	return kubectl("add a cluster that uses these values to the earlier policy", "edit", []string{"rolloutpolicy", s.follow().After})
}
