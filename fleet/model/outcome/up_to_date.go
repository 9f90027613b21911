// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// A pipeline edits a policy or publishes a release, and then waits for the condition UpToDate. At that moment no cluster has a lag yet,
// because the hub has neither read the catalog nor planned the Rollout. The condition is therefore True only if the comparison with the
// clusters is complete (invariant "Unknown is never success"). It uses the same lags and versions as windlass status.

// setUpToDate sets the condition UpToDate and oldestVersion in a status that has all other fields.
func setUpToDate(s *fleetv1.RolloutPolicyStatus, series model.Series, now time.Time) {
	clusters := series.Selected()
	s.OldestVersion = ""
	for _, wc := range clusters {
		if v := model.OldestKubelet(wc); v != "" && (s.OldestVersion == "" || version.Newer(s.OldestVersion, v)) {
			s.OldestVersion = fleetv1.BoundTo(maxVersion, v)
		}
	}
	current := metav1.Condition{Status: metav1.ConditionTrue, Reason: fleetv1.UpToDateReason, Message: "every selected cluster runs its release"}
	c := cmp.Or(whyBehind(s, series, clusters), whyUnplanned(s, series), whyUncompared(series, clusters, now), current)
	setCondition(s, fleetv1.UpToDateCondition, withTrouble(c, s, series), now)
}

// whyBehind returns the False condition, or the zero value if no cluster is known to lack its release.
func whyBehind(s *fleetv1.RolloutPolicyStatus, series model.Series, clusters []*fleetv1.WorkloadCluster) metav1.Condition {
	behind := func(reason, message string) metav1.Condition {
		return metav1.Condition{Status: metav1.ConditionFalse, Reason: reason, Message: message}
	}
	count := ptr.Deref(s.Outdated, 0)
	if series.Policy.Spec.Target.Follow == nil { // No lag shows a target such as a machine template after its rollout.
		count = max(count, ptr.Deref(s.Behind, fleetv1.ClustersBehind{}).Count)
	}
	if count > 0 {
		return behind(fleetv1.ClustersBehindReason, "a release is missing in "+text.Count(count, "cluster"))
	}
	if wc := model.FirstRecalled(clusters, series.Policy, series.Catalog); wc != nil {
		return behind(policy.ReasonVersionBlocked, wc.Path()+" runs a release that is blocked or withdrawn")
	}
	for _, ro := range series.OwnRollouts {
		if ro.Status.EndedAt == nil && ro.Status.Active+ro.Status.Failed > 0 {
			return behind(fleetv1.UpgradeUnfinishedReason, "Rollout "+ro.Name+" has upgrades that are in progress or have failed")
		}
	}
	return metav1.Condition{}
}

// withTrouble names a halted Rollout or a broken cluster in a condition, whose status it keeps. Stalled names them only once they
// require action.
func withTrouble(c metav1.Condition, s *fleetv1.RolloutPolicyStatus, series model.Series) metav1.Condition {
	if path := model.BrokenCluster(s); path != "" {
		c.Reason = fleetv1.ClusterBrokenReason
		c.Message = path + " is broken; " + c.Message
	}
	isHalted := func(ro *fleetv1.Rollout) bool {
		return ro.Status.Phase == fleetv1.RolloutHalted && ro.Status.Waiting != nil
	}
	if ro := policy.First(series.OwnRollouts, isHalted); ro != nil {
		c.Reason = string(fleetv1.RolloutHalted)
		c.Message = "Rollout " + ro.Name + " " + policy.Standstill(policy.PhaseHalted, ro.Status.Waiting.Reason) + "; " + c.Message
	}
	return c
}

// whyUnplanned returns the Unknown condition while the lags may omit a release, and otherwise the zero value.
func whyUnplanned(s *fleetv1.RolloutPolicyStatus, series model.Series) metav1.Condition {
	if ready := meta.FindStatusCondition(s.Conditions, fleetv1.ReadyCondition); ready.Status != metav1.ConditionTrue {
		return unknown(ready.Reason, ready.Message)
	}
	if c := series.Catalog; c != nil && c.Status.ObservedGeneration < c.Generation {
		return unknown(policy.ReasonCatalogNotRead, "the last edit of VersionCatalog "+c.Name+" has not been read yet")
	}
	for _, ro := range series.OwnRollouts {
		if ro.Status.EndedAt == nil && ro.Status.Plan == nil {
			return unknown(policy.ReasonPlanning, "Rollout "+ro.Name+" has no plan yet")
		}
	}
	// Without follow, a lag counts from the Rollout of a version.
	i := slices.IndexFunc(s.Steps, func(step fleetv1.PolicyStep) bool { return step.Next != "" })
	if i >= 0 && series.Policy.Spec.Target.Follow == nil {
		return unknown(policy.ReasonPlanning, s.Steps[i].Next+" has no Rollout yet")
	}
	return metav1.Condition{}
}

// whyUncompared returns the Unknown condition if a cluster cannot be compared with a release, and otherwise the zero value.
func whyUncompared(series model.Series, clusters []*fleetv1.WorkloadCluster, now time.Time) metav1.Condition {
	if len(clusters) == 0 {
		return unknown(policy.ReasonNoClusters, "the policy selects no cluster")
	}
	for _, wc := range clusters {
		if !model.IsReachable(wc, series.Members[wc.Spec.ManagementCluster]) {
			return unknown(fleetv1.NotObservedReason, wc.Path()+" is unreachable")
		}
	}
	if series.Policy.Spec.Target.Follow == nil || series.Catalog == nil {
		return metav1.Condition{}
	}
	for _, v := range model.FleetVersionsAt(clusters, []*fleetv1.VersionCatalog{series.Catalog}, now) {
		if v.Newest == "" {
			return unknown(fleetv1.NotObservedReason, "the catalog has no current release to compare with "+v.Clusters[0]+", which runs "+v.Version)
		}
	}
	return metav1.Condition{}
}

func unknown(reason, message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionUnknown, Reason: reason, Message: message}
}
