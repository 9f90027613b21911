// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/text"
)

// The controller of policies copies the accepted Expedite actions to status.expedited, from which all decisions and reports read them.

func expeditedUntil(p *fleetv1.RolloutPolicy) map[string]time.Time {
	until := map[string]time.Time{}
	for _, e := range p.Status.Expedited {
		until[e.Release] = e.Until.Time
	}
	return until
}

// Expedited returns the entry of a policy, which may be nil, for the release of a Rollout. A minor upgrade is never expedited.
func Expedited(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) (e fleetv1.ExpeditedRelease, found bool) {
	if p == nil || ro.IsRollback() || ro.Status.Plan == nil || ro.Status.Plan.Minor > 0 {
		return e, false
	}
	for _, e := range p.Status.Expedited {
		if e.Release == ReleaseID(ro.Spec.Target) {
			return e, true
		}
	}
	return e, false
}

// expedite returns how an Expedite action changes the rollout: it hurries, or yields to the expedited release.
func (h Hub) expedite() policy.Expedite {
	ro := h.Rollout
	if undone := h.UndoneUpgrade(); undone != nil && undone.Spec.AnyTime {
		// What was broken outside a window is also repaired outside one.
		since := fleetv1.Instant(cmp.Or(undone.Status.EndedAt, undone.Status.StartedAt))
		return policy.Expedite{Until: since.Add(release.ObservationPeriod), AnyTime: true}
	}
	if h.Policy != nil && slices.Contains(h.Policy.Status.Yielding, ro.Name) {
		for _, e := range h.Policy.Status.Expedited {
			if release.SameMinor(e.Version(), ro.Spec.Target.Version) && e.Release != ReleaseID(ro.Spec.Target) {
				// Without the bypass, one cluster that awaits its next window would hold the release for the whole fleet.
				return policy.Expedite{Until: e.Until.Time, AnyTime: e.AnyTime, YieldTo: e.Version()}
			}
		}
	}
	e, _ := Expedited(h.Policy, ro)
	return policy.Expedite{Until: e.Until.Time, Soak: e.Soak(), AnyTime: e.AnyTime}
}

// DescribeExpedited returns a sentence about an expedited release, without the reason.
func DescribeExpedited(e fleetv1.ExpeditedRelease) string {
	message := fmt.Sprintf("%s is expedited by %s until %s, with soaks of at most %s", e.Version(), e.By, e.Until.UTC().Format(time.RFC3339), text.Setting(e.Soak()))
	if e.AnyTime {
		message += ", also outside maintenance windows"
	}
	return message
}

// RecordExpedite adds the action that applies to the Rollout to its next status, and reports whether it was missing.
func (h Hub) RecordExpedite(s *fleetv1.RolloutStatus, now time.Time) (added bool) {
	e, found := Expedited(h.Policy, h.Rollout)
	if !found || !now.Before(e.Until.Time) {
		return false
	}
	message := fleetv1.Bound(DescribeExpedited(e))
	if slices.ContainsFunc(s.Actions, func(a fleetv1.RecordedAction) bool { return a.Name == e.Action && a.Message == message }) {
		return false
	}
	s.Actions = append(s.Actions[max(0, len(s.Actions)+1-fleetv1.MaxActions):], fleetv1.RecordedAction{
		Name: e.Action, Verb: fleetv1.VerbExpedite, By: e.By, At: metav1.NewTime(now.Truncate(time.Second)),
		Reason: e.Reason, Reference: e.Reference, Message: message,
	})
	return true
}

// ReleaseIDs returns each ReleaseID that the policy has for a version, the current one first.
func (s Series) ReleaseIDs(v string) []string { return release.Names(s.state(), v) }

func wasExpedited(status *fleetv1.RolloutStatus) bool {
	return slices.ContainsFunc(status.Actions, func(a fleetv1.RecordedAction) bool { return a.Verb == fleetv1.VerbExpedite })
}
