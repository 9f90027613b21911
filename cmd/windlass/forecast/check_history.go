// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// updateCheckHistory records the check results that decide whether the version of a finished step counts as verified.
func (s *seriesStep) updateCheckHistory(events []simulate.Event) {
	history := &s.Hub.Rollout.Status.CheckHistory
	for i, f := range history.Failures {
		history.Failures[i].PassedLater = f.PassedLater || s.checkedAgain(f)
	}
	events = chronological(events)
	for i, e := range events {
		if e.Kind == simulate.Promoted && !e.At.Before(s.At) && !e.At.After(s.simulation.EndedAt) {
			history.Failures = append(history.Failures, s.overridden(e, events[:i])...)
		}
	}
}

// overridden returns the failing soak checks of a wave that is promoted after some earlier events.
func (s *seriesStep) overridden(promotion simulate.Event, earlier []simulate.Event) (all []fleetv1.CheckFailure) {
	for _, rule := range s.Hub.CheckRules() {
		for _, c := range s.simulation.Clusters {
			applies := rule.AppliesTo(c.Wave) || c.Trial && rule.AppliesTo(fleetv1.WaveCanaries)
			soaks := applies && rule.At == fleetv1.Soak && c.Phase == policy.Succeeded && c.Wave == promotion.Wave
			if e, _ := lastCheckEvent(earlier, c.Path, rule.Name, promotion.At); soaks && e.Kind == simulate.CheckFails {
				all = append(all, fleetv1.CheckFailure{Time: metav1.NewTime(e.At), Cluster: c.Path, Name: e.Name, At: fleetv1.Soak, Result: fleetv1.CheckFailed})
			}
		}
	}
	return all
}

// checkedAgain reports whether a check that had failed on the hub runs again in the simulation, where it passes.
func (s *seriesStep) checkedAgain(f fleetv1.CheckFailure) bool {
	c, found := s.succeeded(f.Cluster)
	soaks := func(w simulate.WaveResult) bool { return w.Name == c.Wave && w.SoakedUntil.After(s.At) }
	return found && (c.Ended.After(s.At) || f.At == fleetv1.Soak && slices.ContainsFunc(s.simulation.Waves, soaks))
}

// succeeded returns the result of a cluster, and whether it has succeeded.
func (s *seriesStep) succeeded(path string) (simulate.ClusterResult, bool) {
	c := policy.First(s.simulation.Clusters, func(c simulate.ClusterResult) bool { return c.Path == path })
	return c, c.Phase == policy.Succeeded
}

// recordChecks gives a Rollout its checks, and the runs that have failed an upgrade. Only a Job or a webhook fails finally.
func (s *Series) recordChecks(step *seriesStep) {
	status := &step.Hub.Rollout.Status
	status.Checks = step.Hub.CheckRules()
	for _, c := range step.simulation.Clusters {
		if c.Reason != policy.ReasonCheckFailed || c.Ended.IsZero() || c.Ended.After(s.now) {
			continue
		}
		for _, rule := range status.Checks {
			e, _ := lastCheckEvent(s.in.Events, c.Path, rule.Name, c.Ended)
			failure := fleetv1.CheckFailure{Cluster: c.Path, Name: rule.Name, At: rule.At, Result: fleetv1.CheckFailed}
			failure.Time.Time = c.Ended
			if rule.RunsAt(fleetv1.AfterCluster) && e.Kind == simulate.CheckFails && !slices.Contains(status.CheckHistory.Failures, failure) {
				status.CheckHistory.Failures = append(status.CheckHistory.Failures, failure)
			}
		}
	}
}

// soakFailures returns the failed soak checks that have halted a rollout, or have failed an artifact.
func soakFailures(step simulate.Step) (all []fleetv1.CheckFailure) {
	failed := map[string]bool{}
	for _, a := range step.Decision.Artifacts {
		if a.Evidence == policy.EvidenceFailed {
			failed[a.Name] = true
		}
	}
	halted := step.Decision.Reason == policy.ReasonSoakCheckFailed
	if !halted && len(failed) == 0 {
		return nil
	}
	for i := range step.After.Clusters {
		c := &step.After.Clusters[i]
		for _, check := range c.Checks {
			final := check.At == policy.DuringSoak && check.Result == policy.CheckFailed && check.Done
			if final && (halted || failed[c.Artifact]) {
				all = append(all, fleetv1.CheckFailure{
					Time: metav1.NewTime(check.Since), Cluster: c.Path,
					Name: check.Name, At: fleetv1.Soak, Result: fleetv1.CheckFailed, Message: check.Message,
				})
			}
		}
	}
	return all
}

// recordSoakFailures adds the failed soaks until now to the history of a Rollout, from which the hub's code decides on a rollback.
func (s *seriesStep) recordSoakFailures(now time.Time) {
	history := &s.Hub.Rollout.Status.CheckHistory
	for _, stop := range s.standstills {
		for _, f := range stop.soakFailures {
			same := func(other fleetv1.CheckFailure) bool {
				return other.Cluster == f.Cluster && other.RecordedCheck == f.RecordedCheck && !other.PassedLater
			}
			if !stop.at.After(now) && !slices.ContainsFunc(history.Failures, same) {
				history.Failures = append(history.Failures, f)
			}
		}
	}
}
