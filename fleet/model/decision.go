// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// This file converts a release.Verdict into objects.

// Decision is all that a policy does now. The caller stores the suspensions before it creates a Rollout, which may replace a
// suspended artifact.
type Decision struct {
	Staging   Staging
	Rollbacks []fleetv1.RolloutSpec
	// Next has the Rollout to create, and why the policy is not ready. Only a policy with several versions has its other fields.
	Next Steps
	// Current, Behind and Withheld mean the same as in versionStep, for a policy with one version.
	Current  *fleetv1.Rollout
	Behind   *fleetv1.ClustersBehind
	Withheld policy.Waiting
	// Yielding is the new value for its status.
	Yielding []string
}

// Staging is what the upgraded clusters of a policy show, to itself and to the policies that follow it.
type Staging struct {
	// ObservedSince, Incidents and Suspensions are the new values for its status.
	ObservedSince *metav1.Time
	Incidents     []fleetv1.Incident
	Suspensions   []fleetv1.Suspension
	// Runs are the CheckRuns that observe its clusters.
	Runs []*fleetv1.CheckRun
	// Broken are the upgrades after which such a run has suspended an artifact, and Recovered those whose clusters have soaked again.
	Broken, Recovered []*fleetv1.ClusterUpgrade
	// Recheck is when an incident changes without an event; zero if none does.
	Recheck time.Time
}

// Steps is the decision about the next Rollout of a Series.
type Steps struct {
	// Steps are in the order of their minor versions.
	Steps []fleetv1.PolicyStep
	// Start is the Rollout to create now, if any. Others may follow once it exists.
	Start *fleetv1.RolloutSpec
	// Selected counts the clusters of the policy, and Ineligible names those that no step includes.
	Selected   int
	Ineligible []string
	// Canaries counts the selected clusters that the policy names or selects as canaries.
	Canaries int
	// Problem is why the policy is not ready.
	Problem policy.Waiting
	// Recheck is when the decision changes without an event; zero if it does not.
	Recheck time.Time
}

// versionStep is the decision about a policy with one version.
type versionStep struct {
	// Start is the Rollout to create now, if any.
	Start *fleetv1.RolloutSpec
	// Current is the newest Rollout if that has the target of the policy, and Behind the clusters that it leaves behind.
	Current *fleetv1.Rollout
	Behind  *fleetv1.ClustersBehind
	// Withheld is why the catalog keeps a Rollout from starting. An unfinished one reports its own waits.
	Withheld policy.Waiting
}

// BehindPause is the minimum time between the end of a Rollout and the start of one for clusters that are behind.
const BehindPause = release.BehindPause

// Decide returns the incidents, the rollbacks and the next rollout of a policy, as objects of the API.
func Decide(s Series, now time.Time) Decision {
	c := s.convertWithStages()
	selection := c.selection()
	v := c.state.Decide(selection, now)
	only := c.versionStep(v)
	return Decision{
		Staging: c.staging(v.Staging), Rollbacks: c.rollbacks(v.Rollbacks), Next: c.steps(selection, v),
		Current: only.Current, Behind: only.Behind, Withheld: only.Withheld, Yielding: v.Yielding,
	}
}

// Staging returns Decision.Staging.
func (s Series) Staging(now time.Time) Staging {
	c := s.convert()
	return c.staging(c.state.ReviewStaging(now))
}

// ComingRollbacks returns the rollbacks that the policy would create if each stored fault lasted. It needs no results of checks.
func (s Series) ComingRollbacks() []fleetv1.RolloutSpec {
	c := s.convert()
	for i := range c.state.Status.Incidents {
		x := &c.state.Status.Incidents[i]
		if x.State == release.IncidentBroken {
			x.State = release.IncidentSuspended
			x.Suspensions++
		}
		x.ObservedAt = x.DueAt
	}
	return c.rollbacks(c.state.DueRollbacks())
}

func (c *converter) steps(selection release.Selection, v release.Verdict) Steps {
	if selection.Problem.Reason != "" {
		return Steps{Steps: c.series.Policy.Status.Steps, Problem: selection.Problem}
	}
	steps := Steps{Selected: len(selection.Candidates), Start: c.specOf(v.Start), Ineligible: v.Ineligible, Recheck: v.Recheck}
	for i := range selection.Candidates {
		if selection.Candidates[i].CanaryMatch {
			steps.Canaries++
		}
	}
	for _, s := range v.Steps[:min(len(v.Steps), fleetv1.MaxSteps)] {
		steps.Steps = append(steps.Steps, fleetv1.PolicyStep{
			Minor: release.MinorName(s.Minor), Rollout: s.Rollout, Version: s.Version, Values: s.Values, Phase: fleetv1.RolloutPhase(s.Phase),
			Behind: clustersBehind(s.Behind), Withdrawn: s.Withdrawn, AfterClock: afterClockStatus(s.AfterClock),
			Next: s.Outcome.Next, NotBefore: fleetv1.WholeSeconds(s.Outcome.NotBefore), Reason: s.Outcome.Reason, Message: fleetv1.Bound(s.Outcome.Message),
		})
	}
	return steps
}

func (c *converter) versionStep(v release.Verdict) versionStep {
	step := versionStep{Start: c.specOf(v.Start), Behind: clustersBehind(v.Behind), Withheld: v.Withheld}
	if v.Current != nil {
		step.Current = ByName(c.series.OwnRollouts)[v.Current.Name]
	}
	return step
}

func clustersBehind(b *release.Behind) *fleetv1.ClustersBehind {
	if b == nil {
		return nil
	}
	return &fleetv1.ClustersBehind{Count: int32(len(b.Paths)), Clusters: b.Paths[:min(len(b.Paths), 10)]}
}

// specOf returns nil without a rollout.
func (c *converter) specOf(next *release.NewRollout) *fleetv1.RolloutSpec {
	if next == nil {
		return nil
	}
	p, r := c.series.Policy, next.Record
	spec := &fleetv1.RolloutSpec{
		Policy: fleetv1.LocalRef{Name: p.Name, UID: p.UID}, Number: r.Number, Step: r.Step, Target: objectOf(r.Target), Behind: r.Behind,
		Recovery: recoveryOf(next.Succession), Defaults: true,
	}
	if spec.Recovery != nil {
		spec.Recovery.Finishes = r.Finishes
		spec.Recovery.Repeats = r.Repeats
		spec.Recovery.Resumes = r.Resumes
	}
	return spec
}

func recoveryOf(s *release.Succession) *fleetv1.RolloutRecovery {
	if s == nil {
		return nil
	}
	return &fleetv1.RolloutRecovery{
		Supersedes: s.Supersedes, Reason: fleetv1.BoundTo(fleetv1.MaxText, s.Reason), First: s.First[:min(len(s.First), fleetv1.MaxRecoveryClusters)],
	}
}

// RolloutName returns the name of a Rollout: the policy name, followed by 5 characters of a hash of the policy UID, the target
// and the number.
func RolloutName(p *fleetv1.RolloutPolicy, target fleetv1.Target, number int64) string {
	text := fmt.Appendf(nil, "%s\x00%s\x00%s\x00%d", p.UID, Text(target), target.Version, number)
	target.Channel, target.Revision, target.LocalPath, target.Version = nil, nil, nil, ""
	if rest, err := json.Marshal(target); err == nil && string(rest) != "{}" {
		text = append(text, rest...) // Every other field also identifies the target.
	}
	sum := sha256.Sum256(text)
	return p.Name + "-" + hex.EncodeToString(sum[:])[:5]
}

// HadRollout reports whether the last Rollout in the status of a policy with one version had a target.
func HadRollout(p *fleetv1.RolloutPolicy, target fleetv1.Target) bool {
	return p.Status.Number > 0 && p.Status.Rollout == RolloutName(p, target, p.Status.Number)
}
