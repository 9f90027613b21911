// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// omissions returns a warning for each recovery of the hub that may apply to a finished simulation, but is not part of it.
func (s *Series) omissions() (all []string) {
	for _, step := range s.steps {
		if step.simulation != nil {
			all = slices.Concat(all, step.omittedRecoveries(), s.omittedDamage(step), s.omittedDrops(step), s.omittedHold(step))
		}
	}
	for _, p := range s.state.Policies {
		all = append(all, s.omittedIncidents(p)...)
	}
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

// omittedRecoveries is about the clusters that have failed in a step.
func (s *seriesStep) omittedRecoveries() (all []string) {
	var timedOut, declared []string
	for i, c := range s.simulation.Clusters {
		cu := s.Hub.ClusterUpgrades[i]
		if s.Fleet.Recovers && s.Fleet.Clusters[i].HasRetryLeft() {
			timedOut = append(timedOut, c.Path)
		}
		failedSoak := slices.ContainsFunc(s.Hub.Rollout.Status.CheckHistory.Failures, func(f fleetv1.CheckFailure) bool {
			return f.Cluster == c.Path && f.At == fleetv1.Soak && !f.PassedLater
		})
		broken := c.Phase == policy.Failed || failedSoak
		if broken && rollsBack(s.Policy) && cu.Spec.Repository != nil && cu.Status.Commit == nil && !s.Hub.Rollout.IsRollback() {
			declared = append(declared, c.Path)
		}
	}
	if len(timedOut) > 0 {
		all = append(all, "the forecast omits the automatic retry of "+policy.JoinNames(timedOut)+", which starts if the late machine joins")
	}
	if len(declared) > 0 {
		all = append(all, "the forecast omits rollbacks in Git: the hub reverts its commit for "+policy.JoinNames(declared)+" if that has changed only the image")
	}
	return all
}

// omittedDamage is about events that break an upgraded cluster. They only affect the rollouts that are running, and a check only a soak.
func (s *Series) omittedDamage(step *seriesStep) (all []string) {
	for _, e := range s.in.Events {
		c, upgraded := step.succeeded(e.Cluster)
		if !upgraded || e.At.Before(c.Began) || step.Hub.Rollout.IsRollback() {
			continue
		}
		afterSoak := !step.runsAt(e.At) || e.At.After(c.Ended.Add(step.Fleet.Trials.Soak))
		breaks := e.Kind == simulate.ClusterSick || e.Kind == simulate.CheckFails && afterSoak
		if !breaks {
			continue
		}
		if s.isStaging(step.Policy) || step.wentFirst(c) {
			all = append(all, "the forecast omits that the hub may halt the release of "+c.Path+" if that breaks after its upgrade")
		}
		if rollsBack(step.Policy) && step.wentFirst(c) && !afterSoak {
			all = append(all, "the forecast omits that the hub may roll back "+c.Path+" if it stays broken after its upgrade")
		}
	}
	return all
}

func (s *seriesStep) runsAt(at time.Time) bool {
	return s.simulation.EndedAt.IsZero() || at.Before(s.simulation.EndedAt)
}

func (s *Series) isStaging(p *fleetv1.RolloutPolicy) bool {
	return len(model.Followers(p.Name, s.state.Policies)) > 0
}

// wentFirst reports whether a cluster was a canary or a trial.
func (s *seriesStep) wentFirst(c simulate.ClusterResult) bool {
	return c.Trial || slices.ContainsFunc(s.Hub.ClusterUpgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Canary && cu.Path() == c.Path })
}

// omittedIncidents is about faults from before the simulation that are left at its end.
func (s *Series) omittedIncidents(p *fleetv1.RolloutPolicy) (all []string) {
	for _, x := range model.Incidents(p) {
		if x.IsOpen() && x.Cause.IsObserved() && s.isStored(x) {
			all = append(all, "the forecast omits how the incident of "+x.Cluster+" ends, which depends on whether that cluster recovers")
		}
	}
	return all
}

// omittedDrops is about a rollback that still waits when its check passes again, or when the next rollout of its cluster starts.
func (s *Series) omittedDrops(step *seriesStep) (all []string) {
	undo := step.Hub.Rollout.Spec.Rollback
	if undo == nil || len(step.simulation.Clusters) == 0 {
		return nil
	}
	began := step.simulation.Clusters[0].Began
	waitsAt := func(at time.Time) bool { return began.IsZero() || at.Before(began) }
	for _, e := range s.in.Events {
		if e.Kind == simulate.CheckPasses && e.Cluster == undo.Cluster && e.At.After(step.At) && waitsAt(e.At) {
			all = append(all, "the forecast omits that the hub drops the rollback of "+undo.Cluster+" if that recovers before it starts")
		}
	}
	for _, later := range s.steps[slices.Index(s.steps, step)+1:] {
		if waitsAt(later.At) && slices.ContainsFunc(later.Fleet.Clusters, func(c policy.Cluster) bool { return c.Path == undo.Cluster }) {
			return append(all, fmt.Sprintf("the forecast omits that the hub drops the %s of %s if Rollout %s reaches it first",
				undo.Noun(), undo.Cluster, later.Hub.Rollout.Name))
		}
	}
	return all
}

// omittedHold is about a suspension in the followed policy while a step is running.
func (s *Series) omittedHold(step *seriesStep) (all []string) {
	after := model.Named(s.state.Policies, cmp.Or(step.Policy.Spec.Target.Follow, &fleetv1.Follow{}).After)
	if after == nil {
		return nil
	}
	for _, x := range after.Status.Suspensions {
		installs := slices.ContainsFunc(step.Fleet.Clusters, func(c policy.Cluster) bool { return c.Artifact == x.Artifact })
		if installs && step.runsAt(x.Since.Time) {
			all = append(all, fmt.Sprintf("the forecast omits that Rollout %s waits while policy %s halts %s", step.Hub.Rollout.Name, after.Name, x.Artifact))
		}
	}
	return all
}
