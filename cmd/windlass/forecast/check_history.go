// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"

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
	events = slices.SortedStableFunc(slices.Values(events), func(a, b simulate.Event) int { return a.At.Compare(b.At) })
	var results []simulate.Event
	for _, e := range events {
		if e.Kind == simulate.CheckFails || e.Kind == simulate.CheckPasses {
			results = append(slices.DeleteFunc(results, func(f simulate.Event) bool { return f.Cluster == e.Cluster && f.Name == e.Name }), e)
		}
		if e.Kind == simulate.Promoted && !e.At.Before(s.At) && !e.At.After(s.simulation.EndedAt) {
			history.Failures = append(history.Failures, s.overridden(e, results)...)
		}
	}
}

// checkedAgain reports whether a check that had failed on the hub runs again in the simulation, where it passes.
func (s *seriesStep) checkedAgain(f fleetv1.CheckFailure) bool {
	c, found := s.succeeded(f.Cluster)
	soaks := func(w simulate.WaveResult) bool { return w.Name == c.Wave && w.SoakedUntil.After(s.At) }
	return found && (c.Ended.After(s.At) || f.At == fleetv1.Soak && slices.ContainsFunc(s.simulation.Waves, soaks))
}

// overridden returns the failing soak checks of a wave that is promoted. results has the latest event of each check and cluster.
func (s *seriesStep) overridden(promotion simulate.Event, results []simulate.Event) (all []fleetv1.CheckFailure) {
	for _, e := range results {
		c, found := s.succeeded(e.Cluster)
		inSoak := func(rule fleetv1.PolicyCheck) bool {
			applies := rule.AppliesTo(c.Wave) || c.Trial && rule.AppliesTo(fleetv1.WaveCanaries)
			return rule.Name == e.Name && rule.At == fleetv1.Soak && applies
		}
		if e.Kind == simulate.CheckFails && found && c.Wave == promotion.Wave && slices.ContainsFunc(s.Hub.CheckRules(), inSoak) {
			all = append(all, fleetv1.CheckFailure{
				Time: metav1.NewTime(e.At), Cluster: c.Path, Name: e.Name, At: fleetv1.Soak, Result: fleetv1.CheckFailed,
			})
		}
	}
	return all
}

// succeeded returns the result of a cluster if it has succeeded.
func (s *seriesStep) succeeded(path string) (simulate.ClusterResult, bool) {
	for _, c := range s.simulation.Clusters {
		if c.Path == path {
			return c, c.Phase == policy.Succeeded
		}
	}
	return simulate.ClusterResult{}, false
}
