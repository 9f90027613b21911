// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// convertWithStages also converts the earlier policies, which only the choice of the next Rollout needs.
func (s Series) convertWithStages() *converter {
	c := s.convert()
	c.state.Stages = s.stages()
	return c
}

// stages returns the policy in follow.after and those that it follows, in that order. Only follow.afterTimeout needs them. The policies
// may form a cycle.
func (s Series) stages() (all []release.Stage) {
	follow := value(s.Policy.Spec.Target.Follow)
	if follow.AfterTimeout == nil {
		return nil
	}
	left := ByName(s.Policies)
	delete(left, s.Policy.Name)
	for p := left[follow.After]; p != nil; p = left[value(p.Spec.Target.Follow).After] {
		delete(left, p.Name)
		earlier := s.series(p, s.Members)
		state := earlier.state()
		stage := release.Stage{
			Status: state.Status, CreatedAt: p.CreationTimestamp.Time, Paused: p.Spec.Paused, Rollouts: state.Rollouts,
			Freezes: earlier.coveringFreezes(),
		}
		for _, excluded := range p.Status.Excluded {
			stage.Excluded = append(stage.Excluded, excluded.Version)
		}
		all = append(all, stage)
	}
	return all
}

// coveringFreezes returns the names and periods of the Freezes that cover the policy or any of its clusters.
func (s Series) coveringFreezes() (all []policy.Freeze) {
	for _, f := range s.Freezes {
		scope := &f.Spec.Scope
		named := FreezeUnreadable(&f.Spec) || value(scope.All) || slices.Contains(scope.Policies, s.Policy.Name)
		if named || Frozen(&f.Spec, s.Selected(), nil) > 0 {
			from, until := FreezeSpan(&f.Spec)
			all = append(all, policy.Freeze{Name: f.Name, From: from, Until: until})
		}
	}
	return all
}

func afterClockOf(stored *fleetv1.AfterClock) release.AfterClock {
	c := value(stored)
	return release.AfterClock{StartedAt: c.StartedAt.Time, Clock: clockOf(c.ElapsedSeconds, c.Since)}
}

func afterClockStatus(c release.AfterClock) *fleetv1.AfterClock {
	if c.StartedAt.IsZero() {
		return nil
	}
	return &fleetv1.AfterClock{
		StartedAt: metav1.NewTime(c.StartedAt), ElapsedSeconds: int64(c.Clock.Elapsed / time.Second), Since: fleetv1.WholeSeconds(c.Clock.Since),
	}
}
