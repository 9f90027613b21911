// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// The hub's code decides how an incident ends. This file gives it the results of the checks, as the events have set them.

// verdictPoll is how often a simulation looks whether another witness has soaked for long enough. The hub does so every minute.
const verdictPoll = 30 * time.Minute

// observingRuns returns the CheckRuns of a policy with incidents. A check passes unless an event has made it fail in a cluster with an
// incident. In a cluster that had already broken on the hub, its result is unknown until an event sets it.
func (s *Series) observingRuns(series model.Series) (runs []*fleetv1.CheckRun) {
	incidents := map[string]release.Incident{}
	for _, x := range model.Incidents(series.Policy) {
		incidents[x.Upgrade] = x
		// Without a baseline, the hub does not observe workloads.
		runs = append(runs, &fleetv1.CheckRun{Spec: fleetv1.CheckRunSpec{ClusterUpgrade: x.Upgrade}, Status: fleetv1.CheckRunStatus{Baseline: &fleetv1.Baseline{}}})
	}
	if len(incidents) == 0 {
		return nil
	}
	series.CheckRuns = runs
	for _, run := range series.Staging(s.now).Runs {
		x, hasIncident := incidents[run.Spec.ClusterUpgrade]
		e, isSet := lastCheckEvent(s.in.Events, x.Cluster, run.Spec.Check, s.now)
		run.Status = fleetv1.CheckRunStatus{Result: fleetv1.CheckPassed, ObservedAt: fleetv1.WholeSeconds(s.now), Since: fleetv1.WholeSeconds(e.At)}
		switch {
		case e.Kind == simulate.CheckFails:
			run.Status.Result = fleetv1.CheckFailed
			run.Status.Message = cmp.Or(e.Text, "simulated failure")
		case hasIncident && !isSet && s.isStored(x):
			run.Status.Result = fleetv1.CheckUnknown
		}
		runs = append(runs, run)
	}
	return runs
}

// isStored reports whether the fault of an incident has started before the simulation.
func (s *Series) isStored(x release.Incident) bool {
	return slices.ContainsFunc(s.objects.ClusterUpgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Name == x.Upgrade }) &&
		x.BrokeAt.Before(cmp.Or(s.in.From, s.now))
}

// lastCheckEvent returns the event that has set the result of a check in a cluster at a time.
func lastCheckEvent(events []simulate.Event, cluster, check string, at time.Time) (last simulate.Event, found bool) {
	for _, e := range events {
		isResult := e.Kind == simulate.CheckFails || e.Kind == simulate.CheckPasses
		if isResult && e.Cluster == cluster && e.Name == check && !e.At.After(at) && !e.At.Before(last.At) {
			last, found = e, true
		}
	}
	return last, found
}

// nextVerdict returns when to look again at an incident whose rollback has given no verdict, or zero.
func (s *Series) nextVerdict(p *fleetv1.RolloutPolicy) time.Time {
	undecided := func(x release.Incident) bool {
		return x.State == release.IncidentSuspended && x.Rollback != "" && s.now.Sub(x.Since) < release.ObservationPeriod
	}
	if !slices.ContainsFunc(model.Incidents(p), undecided) {
		return time.Time{}
	}
	return s.now.Add(verdictPoll)
}
