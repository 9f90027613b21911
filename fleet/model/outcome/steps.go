// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// catalogGrace is how long a catalog may fail before its policies require action.
const catalogGrace = 24 * time.Hour

// steps returns the status of a policy with several versions.
func steps(series model.Series, d model.Steps, now time.Time) fleetv1.RolloutPolicyStatus {
	p := series.Policy
	ready := planned(fmt.Sprintf("%s in %s", text.Count(d.Selected, "cluster"), text.Count(len(d.Steps), "step")))
	if why := cmp.Or(d.Problem, stalled(series, d, now)); why.Reason != "" {
		ready = notReady(why)
	}
	s := withReady(series, ready, now)
	s.Number = series.NextNumber() - 1
	s.Selected = int32(d.Selected)
	s.Canaries = int32(d.Canaries)
	s.Steps = d.Steps
	s.Waves = nil
	s.Rollout = ""
	s.Behind = &fleetv1.ClustersBehind{}
	s.Target = "versions=" + strings.Join(p.Spec.Target.Versions, ",")
	if f := p.Spec.Target.Follow; f != nil {
		s.Target = "follow=" + f.Catalog
	}
	s.Target = fleetv1.BoundTo(330, s.Target)
	behind := map[string]int{}
	for _, step := range d.Steps {
		s.Rollout = cmp.Or(step.Rollout, s.Rollout)
		b := cmp.Or(step.Behind, &fleetv1.ClustersBehind{})
		s.Behind.Count += b.Count
		for _, path := range b.Clusters {
			if behind[path]++; behind[path] > 1 { // It is listed by the step of its minor version and by the next one.
				s.Behind.Count--
			} else if len(s.Behind.Clusters) < 10 {
				s.Behind.Clusters = append(s.Behind.Clusters, path)
			}
		}
	}
	if minorUpgradeRunning(series) { // The next step cannot evaluate clusters that are between two minor versions.
		return s
	}
	s.Ineligible = nil
	if len(d.Ineligible) > 0 {
		s.Ineligible = &fleetv1.IneligibleClusters{Count: int32(len(d.Ineligible))}
		for _, message := range d.Ineligible[:min(len(d.Ineligible), 10)] {
			s.Ineligible.Messages = append(s.Ineligible.Messages, fleetv1.Bound(message))
		}
	}
	return s
}

// minorUpgradeRunning reports whether a policy that changes minor versions has a step in progress.
func minorUpgradeRunning(s model.Series) bool {
	return s.Policy.Spec.Target.MinorUpgrade == fleetv1.MinorUpgradeAllow &&
		slices.ContainsFunc(s.OwnRollouts, func(ro *fleetv1.Rollout) bool { return ro.Status.StartedAt != nil && ro.Status.EndedAt == nil })
}

// stalled returns why a valid policy does not keep its clusters up to date.
func stalled(s model.Series, d model.Steps, now time.Time) policy.Waiting {
	follows := s.Policy.Spec.Target.Follow != nil
	if follows && s.Catalog != nil {
		c := meta.FindStatusCondition(s.Catalog.Status.Conditions, fleetv1.ReadyCondition)
		if failing(s.Catalog, c) && (now.Sub(c.LastTransitionTime.Time) >= catalogGrace || len(s.Catalog.Status.Versions) == 0) {
			return policy.Waiting{Reason: policy.ReasonCatalogNotReady, Message: fmt.Sprintf("VersionCatalog %s: %s", s.Catalog.Name, c.Message)}
		}
		if c == nil && len(s.Catalog.Status.Versions) == 0 {
			return policy.Waiting{Reason: policy.ReasonPlanning, Message: fmt.Sprintf("VersionCatalog %s has not been read yet", s.Catalog.Name)}
		}
	}
	if d.Selected > 0 && len(d.Ineligible) == d.Selected && !minorUpgradeRunning(s) && !awaitsNextImage(s, d) {
		return policy.Waiting{Reason: policy.ReasonNoClusters, Message: "no version can be applied to any selected cluster: " + d.Ineligible[0]}
	}
	for _, step := range d.Steps {
		if step.Reason == policy.ReasonStepCancelled && !follows {
			return policy.Waiting{Reason: string(fleetv1.RolloutCancelled), Message: step.Message}
		}
	}
	return policy.Waiting{}
}

// awaitsNextImage reports whether the last rollout of a step is rolled back, so that clusters are ineligible only until the next one.
func awaitsNextImage(s model.Series, d model.Steps) bool {
	return slices.ContainsFunc(s.OwnRollouts, func(ro *fleetv1.Rollout) bool {
		return ro.IsRollback() && slices.ContainsFunc(d.Steps, func(step fleetv1.PolicyStep) bool { return step.Rollout == ro.Spec.Rollback.Rollout })
	})
}

// failing reports whether a catalog has stopped receiving releases. A withdrawal or an invalid value alone does not stop it.
func failing(c *fleetv1.VersionCatalog, ready *metav1.Condition) bool {
	return ready != nil && ready.Status == metav1.ConditionFalse && ready.Reason != policy.ReasonInvalid &&
		(ready.Reason != fleetv1.SourceWentBackwardsReason || c.Status.Failures > 0)
}
