// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

func (a advisor) policy(p *fleetv1.RolloutPolicy) (items []Item) {
	s := a.subjectOf(p)
	name, why := "policy "+s.label(), conditionProblem(p.Status.Conditions, fleetv1.ReadyCondition, metav1.ConditionTrue)
	switch catalog, ro := s.catalogName(), a.Latest(p.Namespace, p.Name); {
	case catalog != "" && a.Catalog(p.Namespace, catalog) == nil && !a.Lacks(model.KindCatalog):
		return []Item{s.item(policy.ReasonCatalogUnavailable, name+" starts nothing, because VersionCatalog "+catalog+" does not exist")}
	case why == nil, !policy.RequiresAction(why.Reason) && !a.outlasted(why.Reason, why.Since.Time):
	case why.Reason == policy.ReasonNoClusters && s.awaitsCatalog(ro, why):
		return nil
	case why.Reason == policy.ReasonCatalogNotReady:
		items = s.itemsFor(why, name+" gets no new releases")
	case why.Reason == policy.ReasonReleaseFailed:
		s.version = a.Series(p).Target(p.Spec.Target.Version).Version
		return s.failedRelease()
	case withheld(why.Reason) && (ro == nil || ro.Status.EndedAt != nil):
		s.version = p.Spec.Target.Version
		return s.itemsFor(why, name+" does not start "+s.version)
	case ro == nil || waitOf(ro).Reason != why.Reason: // Otherwise the rollout has the item.
		return s.itemsFor(why, name+" is not reconciled") // The steps in its status are stale.
	}
	return append(items, s.nextVersions(p)...)
}

// awaitsCatalog reports whether a policy may lack versions only because the hub has yet to read its catalog. A rollout, which may be
// nil, times that wait itself.
func (s subject) awaitsCatalog(ro *fleetv1.Rollout, why *Why) bool {
	c := s.Catalog(s.namespace, s.catalogName())
	if c == nil || c.Status.ObservedGeneration >= c.Generation {
		return false
	}
	return ro != nil && waitOf(ro).Reason == policy.ReasonCatalogNotRead || !s.outlasted(policy.ReasonCatalogNotRead, why.Since.Time)
}

// withheld reports whether a reason means that the catalog keeps a version from starting.
func withheld(reason string) bool {
	return reason == policy.ReasonValueMissing || reason == policy.ReasonVersionBlocked
}

// awaitsUser reports whether the reason of a step always requires action.
func awaitsUser(reason string) bool {
	return reason == policy.ReasonPaused || reason == policy.ReasonNotPassedInStaging || withheld(reason)
}

func (s subject) nextVersions(p *fleetv1.RolloutPolicy) (items []Item) {
	cancelled := ""
	for _, step := range p.Status.Steps {
		items = append(items, s.nextVersion(step, cancelled)...)
		if step.Phase == fleetv1.RolloutCancelled {
			cancelled = step.Rollout
		}
	}
	return items
}

// nextVersion finds the versions of a step that never start by themselves. cancelled is the rollout of an earlier step, if any.
func (s subject) nextVersion(step fleetv1.PolicyStep, cancelled string) (items []Item) {
	what := "policy " + s.label() + " does not start "
	if s.version = step.Withdrawn; s.version != "" {
		why := action(policy.ReasonVersionWithdrawn, step.Message, nil)
		if step.Reason != why.Reason {
			why.Message = "its source has withdrawn it, or an earlier VersionCatalog has blocked it"
		}
		withdrawn := s
		withdrawn.rollout = step.Rollout
		items = withdrawn.itemsFor(why, what+s.version)
	}
	s.version = step.Next
	switch after := s.Policy(s.namespace, s.follow().After); {
	case step.Next == "":
		return items
	case step.Reason == policy.ReasonStepCancelled && s.restartable(s.namespace, cancelled):
		s.rollout = cancelled
	case step.Reason == policy.ReasonVersionNotVerified && after != nil && !s.runs(after, step.Next):
		own := s.Series(s.Policy(s.namespace, s.policyName))
		i := slices.IndexFunc(after.Status.Unverified, matches(own.Target(step.Next)))
		if i < 0 {
			return append(items, s.unverifiable(own, s.Series(after))...)
		}
		s.rollout = after.Status.Unverified[i].Rollout
	case step.Reason == policy.ReasonReleaseFailed:
		return append(items, s.failedRelease()...)
	case step.Reason == policy.ReasonVersionSuspended:
		if isSuspensionExplained(s, step.Next) {
			return items
		}
	case !awaitsUser(step.Reason):
		return items
	}
	return append(items, s.itemsFor(action(step.Reason, step.Message, nil), what+step.Next)...)
}

// isSuspensionExplained reports whether the suspension of a version ends by itself, or its cluster requires action instead.
func isSuspensionExplained(s subject, v string) bool {
	after := s.Policy(s.namespace, s.follow().After)
	return isSuspendedElsewhere(s, v) || hasUndone(after, s.State, v) || s.Series(s.ownPolicy()).ExplainsSuspension(v)
}

// runs reports whether a policy has an unfinished rollout of a version.
func (a advisor) runs(p *fleetv1.RolloutPolicy, v string) bool {
	return slices.ContainsFunc(a.Rollouts, func(ro *fleetv1.Rollout) bool {
		return ro.Spec.Policy.UID == p.UID && ro.Status.EndedAt == nil && version.Fits(v, ro.Spec.Target.Version)
	})
}

// follow returns target.follow of the subject's policy, or the zero value.
func (s subject) follow() fleetv1.Follow {
	return ptr.Deref(s.ownPolicy().Spec.Target.Follow, fleetv1.Follow{})
}

// catalogName returns the name of the catalog of the subject's policy, if it has one.
func (s subject) catalogName() string {
	return s.ownPolicy().Spec.Target.Catalog()
}

// catalog omits a withdrawn release that is listed for a policy or a rollout, whose steps resolve it, or that concerns no cluster.
func (a advisor) catalog(c *fleetv1.VersionCatalog, listed []Item) []Item {
	s, why := a.subjectOf(c), conditionProblem(c.Status.Conditions, fleetv1.ReadyCondition, metav1.ConditionTrue)
	withdrawal := func(item Item) bool {
		p := a.Policy(item.Namespace, item.Policy)
		return item.Reason == policy.ReasonVersionWithdrawn && p != nil && a.Catalog(p.Namespace, p.Spec.Target.Catalog()) == c
	}
	switch {
	case why == nil:
	case c.Status.Failures > 0:
		why.Message += "; the next attempt is at " + fleetv1.UntilText(c.Status.NextReadAt)
	case why.Reason != fleetv1.SourceWentBackwardsReason:
	case slices.ContainsFunc(listed, withdrawal), !a.runsWithdrawnMinor(c):
		return nil
	}
	return s.itemsFor(why, "VersionCatalog "+s.label()+" is not ready")
}

// runsWithdrawnMinor reports whether a cluster has the minor version of a withdrawn release that is neither blocked nor accepted.
func (a advisor) runsWithdrawnMinor(c *fleetv1.VersionCatalog) bool {
	minors := map[string]bool{}
	for _, v := range model.ReleasesOf(c).OpenWithdrawals() {
		minors[version.MinorOf(v)] = true
	}
	return slices.ContainsFunc(a.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool {
		kubelets := hubstate.Kubelets(wc, "")
		return wc.Namespace == c.Namespace && slices.ContainsFunc(kubelets, func(v string) bool { return minors[version.MinorOf(v)] })
	})
}

func (a advisor) check(c *fleetv1.Check) []Item {
	s := a.subjectOf(c)
	return s.itemsFor(conditionProblem(c.Status.Conditions, fleetv1.ReadyCondition, metav1.ConditionTrue), "Check "+s.label()+" is invalid, so it never passes")
}
