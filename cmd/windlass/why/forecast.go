// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package why

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// describeForecast returns when the hub expects an upgrade to start, or an empty string if that is unknown.
func describeForecast(in InRollout, now time.Time) string {
	predicted := in.Upgrade.Spec.Predicted
	if predicted == nil || predicted.StartAt == nil {
		return ""
	}
	// The hub updates the start neither in a halted rollout, nor for a cluster that has had a slot.
	if report.Over(string(in.Rollout.Status.Phase)) || !observe.NotStarted(in.Upgrade) {
		return ""
	}
	start, known := earliestStart(in.Conditions, now)
	if !known {
		return ""
	}
	// The hub updates a prediction only once a minute, and only if it moves by several minutes.
	start = policy.Later(start, predicted.StartAt.Time)
	sentence := "It is expected to start at about " + start.UTC().Format("Mon 2006-01-02 15:04 MST")
	isOutdated := start.Sub(predicted.StartAt.Time) > 10*time.Minute // It may be another window then.
	if predicted.Window != "" && !isOutdated {
		sentence += ", in the window " + predicted.Window
	}
	switch {
	case in.Rollout.Status.Phase == fleetv1.RolloutPaused:
		sentence += ", if the rollout continues now"
	case waitsFor(in.Conditions, policy.ReasonAwaitingApproval):
		sentence += ", if its wave is approved by then"
	}
	// Once deferral.max counts, the end of the wait includes it.
	if waitsFor(in.Conditions, policy.ReasonDeferredByOwner) && in.Upgrade.Status.DeferredSince == nil {
		sentence += ". It starts earlier if it is deferred for longer than deferral.max of the policy"
	}
	return sentence + "."
}

// earliestStart returns when the present soak, closed window, Freeze and deferral have ended. known is false if one of the last two has no end,
// or if the cluster waits for something that the prediction takes for granted, such as a passing check.
func earliestStart(conditions []policy.Condition, now time.Time) (start time.Time, known bool) {
	start = now
	// Later conditions include the checks that are not due yet.
	cause := slices.IndexFunc(conditions, func(c policy.Condition) bool { return c.Waiting != nil })
	for i, c := range conditions {
		if c.Waiting == nil {
			continue
		}
		switch c.Waiting.Reason {
		case policy.ReasonSoaking, policy.ReasonWindowClosed:
			start = policy.Later(start, c.Waiting.Until)
		case policy.ReasonFrozen, policy.ReasonDeferredByOwner:
			if c.Waiting.Until.IsZero() {
				return time.Time{}, false
			}
			start = policy.Later(start, c.Waiting.Until)
		case policy.ReasonAwaitingApproval, policy.ReasonPaused: // The sentence names these assumptions.
		default:
			if c.Waiting.NeedsPerson {
				return time.Time{}, false
			}
			awaitsResult := c.Waiting.Reason == policy.ReasonWaitingForCheck || policy.ReasonIs(c.Waiting.Reason, policy.InSoak)
			if awaitsResult && i == cause {
				return time.Time{}, false
			}
		}
	}
	return start, true
}

func waitsFor(conditions []policy.Condition, reason string) bool {
	return slices.ContainsFunc(conditions, func(c policy.Condition) bool { return c.Waiting != nil && c.Waiting.Reason == reason })
}
