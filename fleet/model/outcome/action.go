// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Acted returns the status of a Rollout after an action was applied. Later decisions are based on it. The status
// records the action, so that a restored copy is not applied again.
func Acted(ro *fleetv1.Rollout, a *fleetv1.RolloutAction, o policy.Outcome, now time.Time) fleetv1.RolloutStatus {
	at := metav1.NewTime(now.Truncate(time.Second))
	s := *ro.Status.DeepCopy()
	reason := func(reason, message string) metav1.Condition {
		return metav1.Condition{Reason: reason, Message: message, ObservedGeneration: ro.Generation, LastTransitionTime: at}
	}
	s.Actions = append(s.Actions, fleetv1.RecordedAction{
		Name: a.Name, UID: a.UID, SpecHash: SpecHash(a), Verb: a.Spec.Verb, By: a.Spec.By, At: at, Message: fleetv1.Bound(o.Message),
		Reason: a.Spec.Reason, Reference: a.Spec.Reference,
	})
	s.Actions = s.Actions[max(0, len(s.Actions)-fleetv1.MaxActions):]
	switch {
	case a.Spec.Verb == fleetv1.VerbCancel && !Ended(s.Phase):
		s.Phase = fleetv1.RolloutCancelled
		message := fmt.Sprintf("cancelled by %s: %s", a.Spec.By, a.Spec.Reason)
		setConditions(&s.Conditions, reason(policy.ReasonCancelled, message), false, false, false)
	case a.Spec.Verb == fleetv1.VerbResume:
		s.Phase, s.ResumedAt = fleetv1.RolloutProgressing, &at
		for i := range s.Waves {
			if s.Waves[i].Name == s.Wave {
				s.Waves[i].Deadline = nil // Restart the wave's deadline.
			}
		}
	case o.Retrying:
		s.Waiting, s.Until = waiting(&policy.Waiting{Reason: policy.ReasonRetrying, Message: o.Message}, nil, at)
		setConditions(&s.Conditions, reason(policy.ReasonRetrying, o.Message), false, false, true)
	}
	for i := range s.Waves {
		if slices.Contains(o.Waves, s.Waves[i].Name) {
			s.Waves[i].PromotedAt = &at
		}
	}
	for _, trial := range o.Trials {
		hasScope := func(a fleetv1.RolloutArtifact) bool {
			return policy.Scope{Artifact: a.Name, Lookup: a.Lookup, Coverage: policy.Coverage(a.Coverage)} == trial.Scope()
		}
		if i := slices.IndexFunc(s.Artifacts, hasScope); i >= 0 {
			s.Artifacts[i].Artifact = artifactOf(trial)
		}
	}
	return s
}

// SpecHash identifies the spec of an action.
func SpecHash(a *fleetv1.RolloutAction) string {
	text, _ := json.Marshal(a.Spec) // The spec was decoded from JSON, so this cannot fail.
	return fmt.Sprintf("%.8x", sha256.Sum256(text))
}
