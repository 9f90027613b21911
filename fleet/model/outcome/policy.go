// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// Policy returns the status of a policy after a decision that leaves no Rollout to create. Progress is reported on the Rollouts.
func Policy(series model.Series, d model.Decision, now time.Time) fleetv1.RolloutPolicyStatus {
	var s fleetv1.RolloutPolicyStatus
	if series.Policy.Spec.Target.HasSteps() {
		s = steps(series, d.Next, now)
	} else {
		s = oneVersion(series, d, now)
	}
	if series.Policy.Spec.Target.HasSteps() || d.Current != nil {
		s.Yielding = d.Yielding
		s.Verified = series.VerifiedForFollowers(now)
		s.Unverified = series.Unverified()
		s.Artifacts = series.Artifacts()
		s.Deferrals = series.Deferrals(now)
		series.RecordLags(&s, now)
	}
	setUpToDate(&s, series, now)
	return s
}

// oneVersion returns the status of a policy whose target has one version.
func oneVersion(series model.Series, d model.Decision, now time.Time) fleetv1.RolloutPolicyStatus {
	ro := d.Current
	why := cmp.Or(d.Next.Problem, d.Withheld, whyNotPlanned(series.Policy, ro))
	if ro == nil {
		return withReady(series, notReady(why), now)
	}
	ready := notReady(why)
	if why.Reason == "" {
		ready = planned(planSummary(ro))
	}
	s := withReady(series, ready, now)
	setEffectiveValues(&s, ro)
	s.Behind = d.Behind
	s.Steps = nil
	s.Ineligible = nil
	return s
}

// NotReady returns the status of a policy that cannot continue. It keeps what the policy has recorded about its Rollouts.
func NotReady(series model.Series, why policy.Waiting, now time.Time) fleetv1.RolloutPolicyStatus {
	s := withReady(series, notReady(why), now)
	setCondition(&s, fleetv1.UpToDateCondition, unknown(why.Reason, why.Message), now)
	return s
}

func planned(message string) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionTrue, Reason: fleetv1.PlannedReason, Message: message}
}

func notReady(why policy.Waiting) metav1.Condition {
	return metav1.Condition{Status: metav1.ConditionFalse, Reason: why.Reason, Message: why.Message}
}

func withReady(series model.Series, ready metav1.Condition, now time.Time) fleetv1.RolloutPolicyStatus {
	p := series.Policy
	s := *p.Status.DeepCopy()
	s.ObservedGeneration = p.Generation
	s.Excluded = series.Excluded()
	s.ClusterNames = RecordClusterNames(series)
	if notes := p.Spec.Deprecations(); len(notes) > 0 {
		ready.Message = strings.TrimPrefix(ready.Message+"; "+strings.Join(notes, "; "), "; ")
	}
	setCondition(&s, fleetv1.ReadyCondition, ready, now)
	// An edit may be the correction, and a GitOps tool must be able to finish its sync. notify.RequiredActions sets Stalled again.
	s.Conditions = slices.DeleteFunc(s.Conditions, func(c metav1.Condition) bool {
		return c.Type == fleetv1.StalledCondition && c.ObservedGeneration != p.Generation
	})
	return s
}

func setCondition(s *fleetv1.RolloutPolicyStatus, kind string, c metav1.Condition, now time.Time) {
	c.Type = kind
	c.Message = fleetv1.Bound(c.Message)
	c.ObservedGeneration = s.ObservedGeneration
	c.LastTransitionTime = metav1.NewTime(now)
	meta.SetStatusCondition(&s.Conditions, c)
}

// whyNotPlanned has no reason if the Rollout of a policy with one version has a plan, and was neither cancelled nor deleted.
func whyNotPlanned(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) policy.Waiting {
	restart := fmt.Sprintf("windlass restart %s -n %s starts a new one of the same target", p.Name, p.Namespace)
	switch cancelled := string(fleetv1.RolloutCancelled); {
	case ro == nil:
		return policy.Waiting{Reason: cancelled, Message: fmt.Sprintf("Rollout %s was deleted, which cancels it; %s", p.Status.Rollout, restart)}
	case ro.Status.Phase == fleetv1.RolloutCancelled:
		return policy.Waiting{Reason: cancelled, Message: fmt.Sprintf("Rollout %s was cancelled; %s", ro.Name, restart)}
	case ro.Status.Plan != nil:
		return policy.Waiting{}
	case ro.Status.Waiting != nil:
		return policy.Waiting{Reason: ro.Status.Waiting.Reason, Message: ro.Status.Waiting.Message}
	}
	return policy.Waiting{Reason: string(fleetv1.RolloutPlanning)}
}

func planSummary(ro *fleetv1.Rollout) string {
	if ro.Status.Plan.Total == 0 {
		return fmt.Sprintf("Rollout %s has nothing to do: %s", ro.Name, atTarget(ro))
	}
	return fmt.Sprintf("Rollout %s is planned: %s in %s", ro.Name, text.Count(ro.Status.Plan.Total, "cluster"), text.Count(len(ro.Status.Waves), "wave"))
}

// atTarget explains why a Rollout upgrades no cluster, and how to target a newer patch version.
func atTarget(ro *fleetv1.Rollout) string {
	text := fmt.Sprintf("every selected cluster (%d) is already at the target", ro.Status.Plan.AtTarget)
	if v := ro.Spec.Target.Version; version.OnlyMinor(v) {
		text += fmt.Sprintf(", which is any patch of %s; for a newer one set spec.target.version, for example %s.9", v, v)
	}
	return text
}

// setEffectiveValues copies the values that the Rollout committed into the status of its policy.
func setEffectiveValues(s *fleetv1.RolloutPolicyStatus, ro *fleetv1.Rollout) {
	s.Target, s.Rollout, s.Number = model.Text(ro.Spec.Target), ro.Name, ro.Spec.Number
	s.Waves, s.Selected, s.Canaries = nil, 0, 0
	if ro.Status.Plan == nil {
		return
	}
	s.Selected = ro.Status.Plan.Total + ro.Status.Plan.AtTarget + ro.Status.Plan.Ineligible
	for _, w := range ro.Status.Waves {
		if w.Name == fleetv1.WaveCatchUp {
			continue
		}
		if w.Canary {
			s.Canaries = w.Planned
		}
		s.Waves = append(s.Waves, fleetv1.EffectiveWave{
			Name: w.Name, Clusters: w.Planned, MaxConcurrency: w.MaxConcurrency, MaxFailures: w.MaxFailures,
		})
	}
}

// AffectsPolicy reports whether a change of a Rollout can change the status of its policy.
func AffectsPolicy(before, after *fleetv1.Rollout) bool {
	var previous, current fleetv1.RolloutPolicyStatus
	setEffectiveValues(&previous, before)
	setEffectiveValues(&current, after)
	a, b := &before.Status, &after.Status
	return a.Plan == nil || a.Phase != b.Phase || a.Failed != b.Failed || !a.EndedAt.Equal(b.EndedAt) || !equality.Semantic.DeepEqual(previous, current)
}
