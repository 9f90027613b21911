// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// omissions returns a warning for each recovery of the hub that may apply to a finished simulation, but is not part of it.
func (s *Series) omissions() (all []string) {
	for _, step := range s.steps {
		if step.simulation != nil {
			all = slices.Concat(all, step.omittedRecoveries(), s.omittedDamage(step), s.omittedTakeover(step), s.omittedHold(step))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

// omittedRecoveries is about the clusters that have failed in a step.
func (s *seriesStep) omittedRecoveries() (all []string) {
	var timedOut, declared []string
	for i, c := range s.simulation.Clusters {
		cu := s.Hub.Upgrades[i]
		if s.Policy.RecoversAutomatically() && s.Fleet.Clusters[i].HasRetryLeft() {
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

// omittedDamage is about events that break an upgraded cluster. They only affect the rollouts that are running.
func (s *Series) omittedDamage(step *seriesStep) (all []string) {
	observed := len(observe.Followers(step.Policy.Name, s.policies)) > 0 && s.chosen().RecoversAutomatically()
	for _, e := range s.in.Events {
		c, upgraded := step.succeeded(e.Cluster)
		if !upgraded || e.At.Before(c.Began) || step.Hub.Rollout.IsRollback() {
			continue
		}
		ended := step.simulation.EndedAt
		running := ended.IsZero() || e.At.Before(ended)
		switch {
		case e.Kind == simulate.ClusterSick && running && rollsBack(step.Policy):
			all = append(all, "the forecast omits that the hub may roll back "+c.Path+" if it stays unhealthy after its upgrade")
		case observed && (e.Kind == simulate.ClusterSick || e.Kind == simulate.CheckFails && !running):
			all = append(all, "the forecast omits that the hub may suspend the release of "+c.Path+" if that breaks after its upgrade")
		}
	}
	return all
}

// omittedTakeover is about a rollback that has not started when the next rollout of its cluster does.
func (s *Series) omittedTakeover(step *seriesStep) []string {
	undo := step.Hub.Rollout.Spec.Rollback
	if undo == nil || len(step.simulation.Clusters) == 0 {
		return nil
	}
	began := step.simulation.Clusters[0].Began
	for _, later := range s.steps[slices.Index(s.steps, step)+1:] {
		includes := slices.ContainsFunc(later.Fleet.Clusters, func(c policy.Cluster) bool { return c.Path == undo.Cluster })
		if includes && (began.IsZero() || later.At.Before(began)) {
			return []string{fmt.Sprintf("the forecast omits that the hub drops the rollback of %s if Rollout %s reaches it first", undo.Cluster, later.Hub.Rollout.Name)}
		}
	}
	return nil
}

// omittedHold is about a suspension in the followed policy while a step is running.
func (s *Series) omittedHold(step *seriesStep) (all []string) {
	after := s.policy(cmp.Or(step.Policy.Spec.Target.Follow, &fleetv1.Follow{}).After)
	if after == nil {
		return nil
	}
	ended := step.simulation.EndedAt
	for _, x := range after.Status.Suspensions {
		installs := slices.ContainsFunc(step.Fleet.Clusters, func(c policy.Cluster) bool { return c.Artifact == x.Artifact })
		if installs && (ended.IsZero() || x.Since.Time.Before(ended)) {
			all = append(all, fmt.Sprintf("the forecast omits that Rollout %s waits while policy %s suspends %s", step.Hub.Rollout.Name, after.Name, x.Artifact))
		}
	}
	return all
}
