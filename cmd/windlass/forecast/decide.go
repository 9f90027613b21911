// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file acts on the hub's decisions about the policies of a series.

// maxReviews limits how often the incidents of a policy change at one instant.
const maxReviews = 5

// reconcilePolicies starts the rollouts that are due, and returns when a policy changes next without an event.
func (s *Series) reconcilePolicies() (next time.Time, err error) {
	for _, p := range s.state.Policies {
		recheck, err := s.reconcile(p)
		switch {
		case err == nil:
		case p.Spec.Target.HasSteps() && !slices.Contains(s.chosen().Spec.PatchedBy, p.Name):
			return next, err
		default: // It is followed, only patches the clusters, or has had the rollout that the forecast is about.
			s.note(err.Error())
		}
		if recheck.After(s.now) {
			next = policy.Earlier(next, recheck)
		}
	}
	return next, nil
}

// reconcile repeats the decision about a policy until no Rollout is left to create, and then stores its status.
func (s *Series) reconcile(p *fleetv1.RolloutPolicy) (recheck time.Time, err error) {
	for reviews := 0; ; {
		s.applyRollbacks(p)
		series := s.seriesOf(p)
		d := model.Decide(series, s.now)
		changed := !equality.Semantic.DeepEqual(p.Status.Incidents, d.Staging.Incidents)
		d.Staging.StoreIn(&p.Status)
		switch {
		case len(d.Rollbacks) > 0:
			for _, spec := range d.Rollbacks {
				s.startRollback(p, rolloutOf(p, model.RollbackName(spec), spec))
			}
		case d.Next.Start != nil:
			if err := s.startRelease(p, *d.Next.Start); err != nil {
				return time.Time{}, err
			}
		case changed && reviews < maxReviews: // The hub reconciles again, with the checks that now observe the cluster.
			reviews++
		default:
			p.Status = outcome.Policy(series, d, s.now)
			s.makeWay(p)
			recheck = policy.Earlier(d.Next.Recheck, d.Staging.Recheck)
			return policy.Earlier(recheck, nextCatchUp(p, s.state.Rollouts, s.objects.Rollouts, s.now)), problemOf(p, d)
		}
	}
}

// nextCatchUp returns when a policy may start the clusters that a rollout of the hub was planned without, or zero. The hub finds that
// time by polling. A rollout that the forecast has planned lacks no cluster.
func nextCatchUp(p *fleetv1.RolloutPolicy, simulated, stored []*fleetv1.Rollout, now time.Time) (next time.Time) {
	if p.Status.Behind == nil || p.Status.Behind.Count == 0 {
		return next
	}
	for _, name := range p.Status.CurrentRollouts() {
		ro := model.Named(simulated, name)
		if ro == nil || ro.Status.EndedAt == nil || model.Named(stored, name) == nil {
			continue
		}
		if at := ro.Status.EndedAt.Add(release.BehindPause); at.After(now) {
			next = policy.Earlier(next, at)
		}
	}
	return next
}

// makeWay has the steps that now yield to an expedited release simulated again.
func (s *Series) makeWay(p *fleetv1.RolloutPolicy) {
	for _, step := range s.overlapping {
		if step.Fleet.Expedite.YieldTo == "" && slices.Contains(p.Status.Yielding, step.Hub.Rollout.Name) {
			step.Fleet.Expedite = model.Fleet(step.Hub).Expedite
			step.Fleet.Expedite.From = s.now.Add(time.Second) // The series has already passed this instant.
			step.simulation = nil
		}
	}
}

// problemOf returns why a policy cannot start a Rollout, or nil.
func problemOf(p *fleetv1.RolloutPolicy, d model.Decision) error {
	switch {
	case d.Next.Problem.Reason != "":
		return fmt.Errorf("RolloutPolicy %s: %s", p.Name, d.Next.Problem.Message)
	case d.Withheld.Reason != "" && d.Current == nil:
		return withheldError(p, d.Withheld)
	}
	return nil
}

func withheldError(p *fleetv1.RolloutPolicy, why policy.Waiting) error {
	return fmt.Errorf("RolloutPolicy %s cannot be planned: %s: %s", p.Name, why.Reason, why.Message)
}

// ensureRollout gives a policy with one version the rollout that its forecast is about. If the hub neither runs nor would start one,
// that is a restart.
func (s *Series) ensureRollout(p *fleetv1.RolloutPolicy) error {
	if p.Spec.Target.HasSteps() {
		return nil
	}
	series := s.seriesOf(p)
	if running := s.firstStep(p); running != nil {
		if ro := running.Hub.Rollout; series.ValuesChanged(ro.Spec.Target) {
			s.note(fmt.Sprintf("Rollout %s keeps its values; the new ones get a rollout of their own after it", ro.Name))
		}
		return nil
	}
	target, err := model.PolicyTarget(p.Spec.Target, series.Catalog)
	if err != nil {
		return fmt.Errorf("RolloutPolicy %s: %w", p.Name, err)
	}
	if why := series.WhyWithheld(target.Version); why.Reason != "" {
		return withheldError(p, why)
	}
	d := model.Decide(series, s.now)
	if d.Next.Start != nil {
		return s.startRelease(p, *d.Next.Start)
	}
	if ro := d.Current; ro != nil {
		s.note(fmt.Sprintf("Rollout %s of this target has ended (%s); the forecast is for a restart", ro.Name, ro.Status.Phase))
	}
	return s.startRelease(p, fleetv1.RolloutSpec{Target: target, Number: series.NextNumber(), Action: "restart", Defaults: true})
}

func (s *Series) startRelease(p *fleetv1.RolloutPolicy, spec fleetv1.RolloutSpec) error {
	err := s.start(p, rolloutOf(p, fmt.Sprintf("%s-%d", p.Name, spec.Number), spec))
	if err != nil && spec.Step {
		return fmt.Errorf("the step to %s: %w", spec.Target.Version, err)
	}
	return err
}

// rolloutOf returns a new Rollout of a policy.
func rolloutOf(p *fleetv1.RolloutPolicy, name string, spec fleetv1.RolloutSpec) *fleetv1.Rollout {
	spec.Policy = fleetv1.LocalRef{Name: p.Name, UID: p.UID}
	return &fleetv1.Rollout{Namespace: p.Namespace, Name: name, UID: types.UID(name), Spec: spec}
}
