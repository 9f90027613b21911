// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// reportStatus writes the status after a decision, and then emits events for notable changes, a missed maintenance
// window and the removal of all calendars. Each event is emitted once, because it is derived from a status change.
func (r *Reconciler) reportStatus(
	ctx context.Context, ro *fleetv1.Rollout, next fleetv1.RolloutStatus, f policy.Fleet, d policy.Decision,
) error {
	before := *ro.Status.DeepCopy()
	if err := r.writer().writeStatus(ctx, ro, next); err != nil {
		return err
	}
	for _, e := range append(outcome.WaveEvents(before.Waves, ro.Status.Waves), outcome.Changes(before, ro.Status, r.Clock.Now())...) {
		if e.What == "Halted" || e.What == "Stalled" {
			e.Message += ". For the next steps, run windlass status " + ro.Spec.Policy.Name + " -n " + ro.Namespace
		}
		if e.What == "ApprovalWanted" {
			e.Subject = ro.Spec.Target.Version
			e.Message += ". To approve it, run " + approveCommand(ro)
		}
		r.event(ro, e)
	}
	if missed := ro.Status.Missed; missed != nil && needsAttention(d.Missed, &before) && !equality.Semantic.DeepEqual(missed, before.Missed) {
		r.event(ro, outcome.WindowMissed(*d.Missed))
	}
	if pending := countNotStarted(f); pending > 0 && calendarsRemoved(before.Settings, ro.Status.Settings) {
		r.event(ro, outcome.AnyTime(pending))
	}
	return nil
}

// approveCommand names the wave and the digest, so that a message from last week approves neither a later wave nor an edited plan.
// During catch-up, windlass approve finds the wave.
func approveCommand(ro *fleetv1.Rollout) string {
	subject := ro.Name
	if wave := ro.Status.Wave; wave != "" && wave != fleetv1.WaveCatchUp {
		subject += " " + wave
	}
	if digest := ro.Status.Digest; digest != "" {
		subject += " --digest=" + policy.ShortDigest(digest)
	}
	return fmt.Sprintf(`windlass approve %s -n %s --reason="…"`, subject, ro.Namespace)
}

// needsAttention reports whether a window was missed because the hub was down or action was required. Other waits, such as a soak, end
// by themselves.
func needsAttention(missed *policy.Missed, before *fleetv1.RolloutStatus) bool {
	if missed == nil {
		return false
	}
	return missed.Reason == policy.ReasonHubDown || before.Until == fleetv1.UntilAct
}

// calendarsRemoved reports whether the policy named calendars before and now sets anyTime.
func calendarsRemoved(before, after string) bool {
	previous, err := plan.ParseSettings(before)
	if err != nil || previous.AnyTime {
		return false
	}
	current, err := plan.ParseSettings(after)
	return err == nil && current.AnyTime
}

// countNotStarted counts the clusters that have not been started yet.
func countNotStarted(f policy.Fleet) int {
	n := 0
	for i := range f.Clusters {
		c := &f.Clusters[i]
		if (c.Intent == policy.Wait || c.Intent == "") && !c.Phase.Ended() {
			n++
		}
	}
	return n
}

func (r *Reconciler) event(ro *fleetv1.Rollout, e outcome.Event) {
	if r.Events != nil {
		r.Events.Eventf(ro, nil, e.Type, e.What, e.Action, "%s", e)
	}
}

// reportOverruledDeferrals records an event for each cluster that has just started against the request of its owner.
func (r *Reconciler) reportOverruledDeferrals(h model.Hub, written []desiredSpec, now time.Time) {
	for _, w := range written {
		starts := w.cu.Spec.Intent == fleetv1.IntentWait && w.spec.Intent == fleetv1.IntentRun
		if !starts || w.cu.Status.DeferredSince == nil || model.Bypasses(w.cu, fleetv1.BypassDeferral, now) {
			continue
		}
		r.event(h.Rollout, outcome.Event{
			Type: corev1.EventTypeWarning, What: "DeferralOverruled", Action: "Deciding",
			Message: w.cu.Path() + " starts although its owner defers it, because deferral.max of the policy has passed",
		})
	}
}
