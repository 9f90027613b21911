// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file has the items for what the hub knows only from its clusters, as after a restore.

// failedRelease returns the item of a release that waits with ReleaseFailed. It stands for the clusters that are still broken.
func (s subject) failedRelease() []Item {
	series := s.Series(s.ownPolicy())
	failures, broken := series.InheritedFailures(s.version), series.LeftBroken()
	if len(failures) == 0 {
		return nil // The status of the policy is about to change.
	}
	var all []Cause
	for _, f := range failures {
		message := f.Summary()
		if i := slices.IndexFunc(broken, func(l release.Leftover) bool { return l.Cluster == f.Cluster }); i >= 0 {
			message += "; " + damageOf(broken[i])
		}
		all = append(all, Cause{f.Cluster, action(policy.ReasonReleaseFailed, message, nil)})
	}
	s.failures = failures
	return []Item{s.item(policy.ReasonReleaseFailed, "policy "+s.label()+" does not start "+s.version, all...)}
}

func damageOf(l release.Leftover) string {
	if l.KeepsFailed {
		return "the cluster still has it, and the hub cannot roll it back"
	}
	return "the cluster is unhealthy"
}

// leftBroken returns an item for each cluster that a lost hub has left broken, until an upgrade has started there.
func (a advisor) leftBroken(p *fleetv1.RolloutPolicy, listed []Item) (items []Item) {
	for _, l := range a.Series(p).LeftBroken() {
		wc := a.Cluster(p.Namespace, l.Cluster)
		if wc.Status.ClaimedBy != "" || wc.Status.ControlPlane == nil || slices.ContainsFunc(listed, func(item Item) bool { return item.standsFor(wc) }) {
			continue
		}
		s := a.subjectOf(wc)
		s.policyName = p.Name
		s.version = releaseOf(wc.Status.ControlPlane.Version, model.ReleasesOf(a.Series(p).Catalog).Seen)
		s.failures = l.Failures
		why := action(clusterBroken, "it still has a version or an image that has failed there", nil)
		if c := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.HealthyCondition); c != nil && c.Status == metav1.ConditionFalse {
			why = action(clusterBroken, c.Message, &c.LastTransitionTime)
		}
		// Another policy may have a record of that upgrade.
		what := "cluster " + s.label() + " is broken after an upgrade that policy " + p.Name + " has no record of, and its repair has not started"
		items = append(items, s.itemWith(s.repairSteps(wc), clusterBroken, what, Cause{l.Cluster, why}))
	}
	return items
}

// releaseOf returns the name that a catalog has for the version in a spec. A provider may have added a build to it.
func releaseOf(spec string, known []release.Seen) string {
	withoutBuild, _, _ := strings.Cut(spec, "+")
	has := func(v string) bool {
		return slices.ContainsFunc(known, func(r release.Seen) bool { return r.Version == v })
	}
	if !has(spec) && has(withoutBuild) {
		return withoutBuild
	}
	return spec
}

// keepsFailedArtifact reports whether a lost hub has left a cluster with one. Releasing its holds would spread that.
func (a advisor) keepsFailedArtifact(wc *fleetv1.WorkloadCluster) bool {
	keeps := func(l release.Leftover) bool { return l.Cluster == wc.Path() && l.KeepsFailed }
	return len(wc.Status.FailedArtifacts) > 0 && slices.ContainsFunc(a.Policies, func(p *fleetv1.RolloutPolicy) bool {
		return p.Namespace == wc.Namespace && slices.ContainsFunc(a.Series(p).LeftBroken(), keeps)
	})
}

// withOmitted adds the clusters that a rollout has omitted after the loss of a hub to those that it has left behind. No catch-up
// includes them.
func (s subject) withOmitted(ro *fleetv1.Rollout, left []Cause) []Cause {
	omitted := slices.DeleteFunc(slices.Clone(s.UpgradesIn(ro)), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Ineligible == nil || cu.Spec.Ineligible.Reason != policy.ReasonFailedBefore || s.settled(ro, cu)
	})
	if len(omitted) == 0 || !recovers(s) {
		return left
	}
	resumed := ro.Spec.Recovery != nil && ro.Spec.Recovery.Resumes && ro.Status.Phase == fleetv1.RolloutSucceeded
	failures := s.Series(s.ownPolicy()).InheritedFailures(ro.Spec.Target.Version)
	for _, cu := range omitted {
		if resumed || slices.ContainsFunc(failures, func(f release.Failure) bool { return f.Artifact == cu.Spec.Artifact }) {
			left = slices.DeleteFunc(left, func(c Cause) bool { return c.Cluster == cu.Path() })
			left = append(left, Cause{cu.Path(), action(policy.ReasonFailedBefore, cu.Spec.Ineligible.Message, nil)})
		}
	}
	return left
}

// standsFor is concerns without the item of a hold, which does not say that the cluster is broken.
func (item Item) standsFor(wc *fleetv1.WorkloadCluster) bool {
	return item.Reason != poolHeld && item.concerns(wc)
}

// repairSteps returns the steps for a cluster that has no upgrade to act on.
func (s subject) repairSteps(wc *fleetv1.WorkloadCluster) []Step {
	s = s.with(unplanned(wc))
	if ro := s.Latest(s.namespace, s.policyName); ro != nil && ro.Spec.Target.Version == s.version && ro.Status.Plan == nil {
		// Its target cannot be applied, and another image would not change that.
		return s.offer(nil, repairByHand, dismissFailures)
	}
	return s.offer(nil, startWaitingRelease, publishImage, repairByHand, dismissFailures)
}

// startWaitingRelease offers the next release of the subject's minor version, if that waits only for follow.after or follow.minAge.
func startWaitingRelease(s subject) []Step {
	for _, step := range s.ownPolicy().Status.Steps {
		waits := step.Reason == policy.ReasonVersionTooNew || step.Reason == policy.ReasonVersionNotVerified
		if waits && step.Minor == version.MinorOf(s.version) {
			s.version = step.Next
			return s.accept("if you know that " + step.Next + " works with its current values, start it without verification and minAge")
		}
	}
	return nil
}

// publishImage applies only to a version that a rollout would install: one that the policy has, and that is not blocked.
func publishImage(s subject) []Step {
	target := s.ownPolicy().Spec.Target
	if target.Follow == nil && target.Version != s.version && !slices.Contains(target.Versions, s.version) {
		return nil
	}
	step := addToCatalog("publish the previous image or a corrected one", s.catalogName(), s.version, target.ClusterAPI.ValueNames()...)
	isBlocked := model.ReleasesOf(s.Series(s.ownPolicy()).Catalog).Block(s.version) != ""
	return stepsIf(len(step.Flags) > 0 && !isBlocked, step)
}

// blockFailed blocks the values of the first failure, or the version if that has none.
func blockFailed(s subject) []Step {
	if len(s.failures) == 0 || s.catalogName() == "" {
		return edit(s)
	}
	step := Step{When: "block it", Verb: "catalog block", Args: []string{s.catalogName(), s.version}}
	for _, pair := range s.failures[0].Pairs() {
		step.Flags = append(step.Flags, "--value", pair)
	}
	if len(s.failures[0].Pairs()) > 1 {
		step.When += "; omit the values that a correction is going to keep"
	}
	return []Step{step}
}
