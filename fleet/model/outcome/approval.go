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
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// Jane has approved a wave, and it still waits. Perhaps she has requested the change herself, her approval has expired, or someone has
// raised maxConcurrency since. This file writes that cause into the condition Valid of her Approval. It changes no start:
// policy/approval.go does the counting.

// Gate holds the inputs that determine whether an Approval counts.
type Gate struct {
	// Rollout is the object that the Approval names, or nil.
	Rollout *fleetv1.Rollout
	// RequestedBy is the user who requested the change, and may not approve it. RequesterUnknown means that the policy
	// names no requester.
	RequestedBy      string
	RequesterUnknown bool
	// Others are the Approvals of that Rollout. They may include the one that is checked.
	Others []*fleetv1.Approval
	// Unverified returns why the author of an Approval is not verified, or an empty string if the API server verified
	// them.
	Unverified func(*fleetv1.Approval) string
	// ExpiresAt is when the Approval stops counting; zero means never.
	ExpiresAt time.Time
	// Approved are the settings that the approved digest covers, as text; empty if they are no longer known.
	Approved string
}

// Approval returns the status of an Approval, and the next time at which it changes without an event; zero means
// never. The rules are those of package policy.
func Approval(a *fleetv1.Approval, g Gate, now time.Time) (s fleetv1.ApprovalStatus, next time.Time) {
	s = *a.Status.DeepCopy()
	s.ObservedGeneration, s.AuthorVerified = a.Generation, new(g.Unverified(a) == "")
	c := metav1.Condition{
		Type: fleetv1.ValidCondition, Status: metav1.ConditionFalse, ObservedGeneration: a.Generation,
		LastTransitionTime: metav1.NewTime(now.Truncate(time.Second)),
	}
	c.Reason, c.Message = g.refusal(a, now)
	s.ObservedDigest = ""
	switch c.Reason {
	case fleetv1.DigestChangedReason:
		s.ObservedDigest = g.Rollout.Status.Digest
	case fleetv1.AuthorUnverifiedReason:
		c.Status = metav1.ConditionUnknown
	case "":
		c.Status, c.Reason, c.Message = metav1.ConditionTrue, fleetv1.CountedReason, g.note(a)
		next = g.ExpiresAt
	}
	c.Message = fleetv1.Bound(c.Message)
	meta.SetStatusCondition(&s.Conditions, c)
	return s, next
}

// note explains an Approval that counts, if its effect is not obvious.
func (g *Gate) note(a *fleetv1.Approval) string {
	switch {
	case g.Rollout.Status.Plan != nil && !g.isNeeded(a) && !g.Rollout.Status.KeepsRejection(a):
		return fmt.Sprintf("wave %s needs no approval", a.Spec.Wave)
	case a.Spec.Decision != fleetv1.DecisionApproved:
		return fmt.Sprintf("no cluster of wave %s starts while this rejection exists", a.Spec.Wave)
	}
	return ""
}

// refusal returns why an Approval does not count; the reason is empty if it does.
func (g *Gate) refusal(a *fleetv1.Approval, now time.Time) (reason, message string) {
	if why := a.Spec.WhyUnknown(); why != "" && a.Spec.Decision != fleetv1.DecisionRejected {
		return fleetv1.UnknownFieldReason, why
	}
	switch {
	case g.Rollout == nil:
		return fleetv1.UnknownRolloutReason, "there is no Rollout " + a.Spec.Rollout
	case g.Rollout.Status.Plan != nil && !slices.ContainsFunc(g.Rollout.Status.Waves, named(a.Spec.Wave)):
		return fleetv1.UnknownRolloutReason, fmt.Sprintf("Rollout %s has no wave %s", a.Spec.Rollout, a.Spec.Wave)
	}
	if reason, message := g.authorProblem(a); reason != "" {
		return reason, message
	}
	if reason, message := g.lapse(a, now); reason != "" {
		return reason, message
	}
	if g.RequesterUnknown && g.isNeeded(a) && a.Spec.Decision == fleetv1.DecisionApproved {
		return fleetv1.RequesterUnknownReason, "the policy does not name the requester of the change; set spec.change.requestedBy"
	}
	return "", ""
}

// lapse returns why an Approval no longer counts. A rejection that has ended is no longer kept either, but it was not an edit that
// ended it.
func (g *Gate) lapse(a *fleetv1.Approval, now time.Time) (reason, message string) {
	switch newer := g.newer(a); {
	case !g.isForPlan(a) && a.Spec.Decision == fleetv1.DecisionApproved:
	case newer != nil:
		return fleetv1.ReplacedReason, newer.Name + " of the same author is newer"
	case !g.ExpiresAt.IsZero() && !now.Before(g.ExpiresAt):
		return fleetv1.ExpiredReason, "expired at " + formatTime(g.ExpiresAt)
	case g.isForPlan(a):
		return "", ""
	}
	return fleetv1.DigestChangedReason, g.digestChanged(a)
}

// isForPlan reports whether an Approval names the current digest, or is a rejection that outlasts edits.
func (g *Gate) isForPlan(a *fleetv1.Approval) bool {
	return a.Spec.PlanDigest == g.Rollout.Status.Digest || g.Rollout.Status.KeepsRejection(a)
}

// authorProblem returns why the author of an Approval may not approve. Anyone may reject.
func (g *Gate) authorProblem(a *fleetv1.Approval) (reason, message string) {
	switch why := g.Unverified(a); {
	case a.Spec.Decision == fleetv1.DecisionRejected:
	case why != "":
		return fleetv1.AuthorUnverifiedReason, why
	case g.isRequester(a.Spec.By):
		return fleetv1.RequestedBySelfReason, a.Spec.By + " has requested this change, so another user must approve it"
	}
	return "", ""
}

// isRequester reports whether a user is the current requester of the change, or was before another user edited the
// policy.
func (g *Gate) isRequester(by string) bool {
	return by != "" && by == g.RequestedBy || slices.Contains(g.Rollout.Status.RequestedBy, by)
}

// isNeeded reports whether the wave needs approvals.
func (g *Gate) isNeeded(a *fleetv1.Approval) bool {
	i := slices.IndexFunc(g.Rollout.Status.Waves, named(a.Spec.Wave))
	return i >= 0 && g.Rollout.Status.Waves[i].Approvals != nil
}

// digestChanged returns a message with the current plan digest and the settings that allow more than was approved. If
// the approved settings are no longer known, it keeps the stored message.
func (g *Gate) digestChanged(a *fleetv1.Approval) string {
	digest := g.Rollout.Status.Digest
	if digest == "" {
		return fmt.Sprintf("Rollout %s has no plan yet", a.Spec.Rollout)
	}
	text := "the plan is " + policy.ShortDigest(digest) + " now"
	if widenedSettings := g.widenedSettings(); len(widenedSettings) > 0 {
		return text + ": " + strings.Join(widenedSettings, "; ")
	}
	reported := meta.FindStatusCondition(a.Status.Conditions, fleetv1.ValidCondition)
	if reported != nil && reported.Reason == fleetv1.DigestChangedReason && a.Status.ObservedDigest == digest {
		return reported.Message
	}
	return text
}

func (g *Gate) widenedSettings() []string {
	approved, err := plan.ParseSettings(g.Approved)
	if err != nil {
		return nil
	}
	now, err := plan.ParseSettings(g.Rollout.Status.Settings)
	if err != nil {
		return nil
	}
	return plan.Wider(approved, now)
}

// newer returns a later Approval by the same author that replaces one, or nil.
func (g *Gate) newer(a *fleetv1.Approval) *fleetv1.Approval {
	newest := a
	for _, o := range g.Others {
		same := o.Spec.By == a.Spec.By && o.Spec.Wave == a.Spec.Wave && o.Spec.Rollout == a.Spec.Rollout
		if same && o.DeletionTimestamp.IsZero() && g.replaces(o, a) && takesPrecedence(o, newest) {
			newest = o
		}
	}
	if newest == a {
		return nil
	}
	return newest
}

// replaces reports whether a newer Approval takes the place of an older one. Any verified approval withdraws a rejection.
func (g *Gate) replaces(newer, older *fleetv1.Approval) bool {
	switch {
	case newer.Spec.Decision == fleetv1.DecisionRejected:
		return g.isForPlan(newer)
	case len(newer.Spec.Unknown) > 0, g.Unverified(newer) != "":
		return false
	}
	return older.Spec.Decision != fleetv1.DecisionApproved || g.isForPlan(newer)
}

// takesPrecedence orders the Approvals of one author: the newest first, and a rejection first if two were created in the
// same second.
func takesPrecedence(a, b *fleetv1.Approval) bool {
	approves := func(a *fleetv1.Approval) bool { return a.Spec.Decision == fleetv1.DecisionApproved }
	return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), policy.CompareBools(approves(a), approves(b)),
		strings.Compare(a.Name, b.Name)) < 0
}

func named(wave string) func(fleetv1.WaveStatus) bool {
	return func(s fleetv1.WaveStatus) bool { return s.Name == wave }
}
