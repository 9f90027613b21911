// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

// The log reports changes, not reconciles. Each line follows a successful write and repeats the stored reason and message, so neither
// a retry nor a restart logs a fact twice. Text from users and clusters is always a value, never the message of a line.

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// maxLoggedIntents is how many clusters one line names.
const maxLoggedIntents = 20

// logIntents logs the clusters that were just started, held or withdrawn. A renewed start deadline is not logged.
func logIntents(ctx context.Context, d policy.Decision, changes []policy.IntentChange) {
	for batch := range slices.Chunk(changes, maxLoggedIntents) {
		d.Intents = batch
		log.FromContext(ctx).Info("deciding", "reason", d.Reason, "decision", d.String())
	}
}

// changedIntents returns the intents that writing the specs changes, each with the path of its cluster as the ID.
func changedIntents(wants []desiredSpec) (changes []policy.IntentChange) {
	for _, want := range wants {
		if want.spec.Intent != want.cu.Spec.Intent {
			changes = append(changes, policy.IntentChange{ID: want.cu.Path(), Intent: policy.Intent(want.spec.Intent)})
		}
	}
	return changes
}

// logStatusChange logs the difference between two consecutive stored statuses of a Rollout.
func logStatusChange(ctx context.Context, before *fleetv1.RolloutStatus, ro *fleetv1.Rollout) {
	logger, after := log.FromContext(ctx), &ro.Status
	for _, e := range outcome.WaveEvents(before.Waves, after.Waves) {
		logger.Info("wave changed", "reason", e.What, "message", e.Message)
	}
	for _, e := range outcome.Changes(*before, *after, time.Time{}) { // The time only affects WaveBeginsSoon.
		switch {
		case e.What == "Ended":
			logEnd(ctx, ro, e.Message)
		case e.What == "Continued", e.What == "Recovered":
			logger.Info("rollout continues", "reason", e.What, "message", e.Message)
		}
	}
	if !startsWaiting(before, after) {
		return
	}
	if policy.ReasonIs(after.Waiting.Reason, policy.Pacing) {
		logger = logger.V(1)
	}
	logger.Info("rollout is waiting", "phase", after.Phase, "wave", after.Wave, "reason", after.Waiting.Reason,
		"message", after.Waiting.Message, "until", after.Until)
}

// startsWaiting reports whether a rollout has a new wait. A message that changes, such as a count of approvals, is the same wait.
func startsWaiting(before, after *fleetv1.RolloutStatus) bool {
	if after.Waiting == nil || after.EndedAt != nil {
		return false
	}
	previous := ptr.Deref(before.Waiting, fleetv1.Waiting{})
	nowNeedsAction := after.Until == fleetv1.UntilAct && before.Until != fleetv1.UntilAct
	return previous.Reason != after.Waiting.Reason || previous.Freeze != after.Waiting.Freeze || before.Wave != after.Wave || nowNeedsAction
}

func logEnd(ctx context.Context, ro *fleetv1.Rollout, summary string) {
	logger := log.FromContext(ctx)
	if i := slices.IndexFunc(ro.Status.Actions, func(a fleetv1.RecordedAction) bool { return a.Verb == fleetv1.VerbCancel }); i >= 0 {
		logger = logger.WithValues("by", ro.Status.Actions[i].By)
	}
	ready := readyCondition(ro.Status.Conditions)
	logger.Info("rollout ended", "phase", ro.Status.Phase, "version", ro.Spec.Target.Version, "reason", ready.Reason,
		"message", ready.Message, "summary", summary)
}

// logPolicyWait logs a new reason for which a policy is not ready, unless its current Rollout, which may be nil, logs that reason.
func logPolicyWait(ctx context.Context, before metav1.Condition, p *fleetv1.RolloutPolicy, current *fleetv1.Rollout) {
	ready := readyCondition(p.Status.Conditions)
	switch {
	case ready.Status == metav1.ConditionTrue, ready.Reason == before.Reason, ready.Reason == policy.ReasonPlanning:
	case current != nil && ready.Reason == readyCondition(current.Status.Conditions).Reason:
	case current != nil && ready.Reason == string(current.Status.Phase): // A cancellation changes the phase before the conditions.
	default:
		log.FromContext(ctx).Info("policy is waiting", "reason", ready.Reason, "message", ready.Message)
	}
}

func readyCondition(conditions []metav1.Condition) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(conditions, fleetv1.ReadyCondition), metav1.Condition{})
}

// logAction logs the stored result of an action.
func logAction(ctx context.Context, a *fleetv1.RolloutAction) {
	line := "applied an action"
	if a.Status.Result == fleetv1.ActionRefused {
		line = "refused an action"
	}
	log.FromContext(ctx).Info(line, "action", a.Name, "verb", a.Spec.Verb, "by", a.Spec.By, "reason", a.Spec.Reason,
		"result", a.Status.Result, "message", a.Status.Message)
}
