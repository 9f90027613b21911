// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// BrokenCluster returns the path of a cluster that the status of a policy has seen break and not recover, or an empty string.
func BrokenCluster(s *fleetv1.RolloutPolicyStatus) string {
	isBroken := func(x release.Incident) bool { return x.IsBroken() && x.Cause.IsObserved() }
	return policy.First(Incidents(&fleetv1.RolloutPolicy{Status: *s}), isBroken).Cluster
}

// Incidents converts status.incidents of a policy, which may be nil.
func Incidents(p *fleetv1.RolloutPolicy) (all []release.Incident) {
	if p == nil {
		return nil
	}
	for i := range p.Status.Incidents {
		x := &p.Status.Incidents[i]
		all = append(all, release.Incident{
			Cluster: x.Cluster, Artifact: x.Artifact, Upgrade: x.Upgrade, Retries: int(x.Retries), Witness: x.Witness, Widespread: x.Widespread,
			Cause: release.Cause(x.Cause), Message: x.Message, BrokeAt: x.BrokeAt.Time,
			State: release.IncidentState(x.State), Since: x.Since.Time, Number: x.Number,
			DueAt: fleetv1.Instant(x.DueAt), ObservedAt: fleetv1.Instant(x.ObservedAt),
			Suspensions: int(x.Suspensions), Rollbacks: int(x.Rollbacks), Rollback: x.Rollback, Result: release.Result(x.Result),
			OwnFault: x.OwnFault, Dismissed: x.Dismissed, RequiresAction: x.RequiresAction,
		})
	}
	return all
}

func storedIncident(x release.Incident) fleetv1.Incident {
	return fleetv1.Incident{
		Cluster: x.Cluster, Artifact: x.Artifact, Upgrade: x.Upgrade, Retries: int32(x.Retries), Witness: x.Witness, Widespread: x.Widespread,
		Cause: fleetv1.IncidentCause(x.Cause), Message: fleetv1.BoundTo(fleetv1.MaxText, x.Message), BrokeAt: metav1.NewTime(x.BrokeAt.Truncate(time.Second)),
		State: fleetv1.IncidentState(x.State), Since: metav1.NewTime(x.Since), Number: x.Number,
		DueAt: fleetv1.WholeSeconds(x.DueAt), ObservedAt: fleetv1.WholeSeconds(x.ObservedAt),
		Suspensions: int32(x.Suspensions), Rollbacks: int32(x.Rollbacks), Rollback: x.Rollback, Result: fleetv1.RollbackResult(x.Result),
		OwnFault: x.OwnFault, Dismissed: x.Dismissed, RequiresAction: x.RequiresAction,
	}
}

// StoreIn writes the result of a review into the status of its policy.
func (s Staging) StoreIn(status *fleetv1.RolloutPolicyStatus) {
	status.ObservedSince = s.ObservedSince
	status.Incidents = s.Incidents
	status.Suspensions = s.Suspensions
}

func (c *converter) staging(review release.Staging) Staging {
	result := Staging{ObservedSince: fleetv1.WholeSeconds(review.ObservedSince), Recheck: review.Recheck}
	for _, x := range review.Incidents {
		result.Incidents = append(result.Incidents, storedIncident(x))
	}
	for _, x := range review.Suspensions {
		result.Suspensions = append(result.Suspensions, fleetv1.Suspension{
			Artifact: x.Artifact, Cluster: x.Cluster, State: fleetv1.SuspensionState(x.State),
			Message: fleetv1.BoundTo(fleetv1.MaxText, x.Message), Since: metav1.NewTime(x.Since.Truncate(time.Second)),
			GraceUntil: fleetv1.WholeSeconds(x.GraceUntil), //nolint:staticcheck // the API still documents it
		})
	}
	if len(review.Observed)+len(review.Broken)+len(review.Recovered) == 0 {
		return result
	}
	upgrades := ByName(c.series.ClusterUpgrades)
	for _, u := range review.Observed {
		for _, run := range c.observing(upgrades[u.Name]) {
			if review.Sampled[u.Name] {
				run.Annotations[fleetv1.SampledAnnotation] = "true"
			}
			result.Runs = append(result.Runs, run)
		}
	}
	for _, u := range review.Broken {
		result.Broken = append(result.Broken, upgrades[u.Name])
	}
	for _, u := range review.Recovered {
		result.Recovered = append(result.Recovered, upgrades[u.Name])
	}
	return result
}

// checksOf returns the checks of the policy's Rollout that has an upgrade.
func (c *converter) checksOf(cu *fleetv1.ClusterUpgrade) Checks {
	name := cu.Spec.Rollout.Name
	if _, found := c.checks[name]; !found {
		if ro := ByName(c.series.OwnRollouts)[name]; ro != nil {
			c.checks[name] = NewChecks(ro, ro.Status.Checks, c.series.Checks, c.series.CheckRuns)
		}
	}
	return c.checks[name]
}

// observedResults implements release.Upgrade.Checks.
func (c *converter) observedResults(cu *fleetv1.ClusterUpgrade) (all []policy.Check) {
	for _, run := range c.observing(cu) {
		all = append(all, c.checksOf(cu).State(run, cu.Path()))
	}
	return all
}

// observing returns the runs that observe a cluster: its checks after the upgrade that only read, unless a user has overridden them.
func (c *converter) observing(cu *fleetv1.ClusterUpgrade) (runs []*fleetv1.CheckRun) {
	checks, listed := c.checksOf(cu), map[string]bool{}
	for _, rule := range checks.Rules {
		spec := checks.Specs[rule.Name]
		if !spec.IsReadOnly() || !stored.ChecksAfterUpgrade(rule.At) || !rule.Gates(cu) || listed[rule.Name] || isOverridden(checks.Rollout, rule.Name, cu) {
			continue
		}
		listed[rule.Name] = true
		run := checks.newRun(fleetv1.PolicyCheck{Name: rule.Name, At: fleetv1.Soak}, cu.Spec.Wave, cu, "observes")
		run.Spec.Observes = true
		run.Labels[PolicyLabel] = checks.Rollout.Spec.Policy.Name
		// Once its baseline is deleted, a problem from before the upgrade would count against the artifact.
		if spec.Builtin != fleetv1.BuiltinWorkloads || checks.Runs[run.Name] != nil || c.hasBaseline()[cu.Name] || c.isUnchecked(cu) {
			runs = append(runs, run)
		}
	}
	return runs
}

// isUnchecked reports whether a cluster has not passed its checks, so that it keeps its last good state.
func (c *converter) isUnchecked(cu *fleetv1.ClusterUpgrade) bool {
	wc := c.clusters()[cu.Spec.WorkloadCluster.Name]
	return wc != nil && metav1.HasAnnotation(wc.ObjectMeta, fleetv1.UncheckedAnnotation)
}

// upgradesWithBaseline returns the names of the ClusterUpgrades whose baseline still exists.
func upgradesWithBaseline(runs []*fleetv1.CheckRun) map[string]bool {
	all := map[string]bool{}
	for _, run := range runs {
		if run.Status.Baseline != nil {
			all[run.Spec.ClusterUpgrade] = true
		}
	}
	return all
}

// unpassedFailures returns the failures of the checks after an upgrade that no pass has followed.
func unpassedFailures(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) []fleetv1.CheckFailure {
	return slices.DeleteFunc(slices.Clone(ro.Status.CheckHistory.Failures), func(f fleetv1.CheckFailure) bool {
		return f.Cluster != cu.Path() || f.PassedLater || !stored.ChecksAfterUpgrade(f.At)
	})
}

// isOverridden reports whether a user has let a cluster continue without a check.
func isOverridden(ro *fleetv1.Rollout, check string, cu *fleetv1.ClusterUpgrade) bool {
	return slices.ContainsFunc(unpassedFailures(ro, cu), func(f fleetv1.CheckFailure) bool {
		promoted := cu.Status.Phase == fleetv1.UpgradeSucceeded && !userPromotedAt(&ro.Status).Before(f.Time.Time)
		return f.Name == check && (promoted || bypassesChecks(cu))
	})
}

func bypassesChecks(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.Phase == fleetv1.UpgradeSucceeded && Bypasses(cu, fleetv1.BypassChecks, fleetv1.Instant(cu.Status.EndedAt))
}

func userPromotedAt(s *fleetv1.RolloutStatus) (last time.Time) {
	for i := range s.Actions {
		if a := &s.Actions[i]; a.Verb == fleetv1.VerbPromote && !a.Automatic {
			last = a.At.Time
		}
	}
	return last
}

// hasFailedJob implements release.Upgrade.FailedJob. A Check that no longer exists counts as one.
func (c *converter) hasFailedJob(cu *fleetv1.ClusterUpgrade) bool {
	checks := c.checksOf(cu)
	return checks.Rollout != nil && slices.ContainsFunc(unpassedFailures(checks.Rollout, cu), func(f fleetv1.CheckFailure) bool {
		return f.Result == fleetv1.CheckFailed && !checks.Specs[f.Name].IsReadOnly()
	})
}

// observedFault reports whether an incident follows the checks or the health of a cluster after an upgrade, and whether those still fail.
func observedFault(policies []*fleetv1.RolloutPolicy, cu *fleetv1.ClusterUpgrade) (isObserved, lasts bool) {
	for _, p := range policies {
		for i := range p.Status.Incidents {
			x := &p.Status.Incidents[i]
			isOwn := x.Upgrade == cu.Name || x.Rollback == cu.Spec.Rollout.Name
			if !isOwn || !release.Cause(x.Cause).IsObserved() {
				continue
			}
			state := release.IncidentState(x.State)
			isOpen := state == release.IncidentBroken || state == release.IncidentSuspended
			isObserved = true
			lasts = isOpen && x.Result == ""
			if x.OwnFault {
				lasts = !x.Dismissed
			}
		}
	}
	return isObserved, lasts
}
