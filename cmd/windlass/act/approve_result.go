// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// This file tells an approver what their decision does: whether it counts, who objects, and when the clusters start.

// refuseRequester gives a dry run the refusal that the hub would give. The API server accepts the Approval of a requester.
func (r review) refuseRequester(by string) error {
	f := r.state.Fleet(r.state.Rollout(r.rollout.Namespace, r.rollout.Name))
	withdraws := slices.ContainsFunc(r.waves, func(w *fleetv1.WaveStatus) bool { return r.hasRejected(by, w) })
	if !r.commands.isDryRun() || r.decision != fleetv1.DecisionApproved || !f.Requested(by) || withdraws {
		return nil
	}
	return &RefusedError{fmt.Sprintf("the approval would not be valid: %s has requested this change, so another user must approve it", by)}
}

// result returns the outcome from the status of a new Approval.
func (r review) result(o *fleetv1.Approval, wave *fleetv1.WaveStatus) (string, error) {
	by, valid := o.Spec.By, meta.FindStatusCondition(o.Status.Conditions, fleetv1.ValidCondition)
	withdraws := r.hasRejected(by, wave)
	switch {
	case valid == nil:
		return "", nil
	case valid.Reason == fleetv1.RequestedBySelfReason && withdraws:
		return fmt.Sprintf("%s has withdrawn the rejection. As a requester of the change, that user cannot also approve it.", by), nil
	case valid.Status != metav1.ConditionTrue:
		return "", &RefusedError{fmt.Sprintf("%s is not valid: %s", o.Name, valid.Message)}
	case o.Spec.Decision == fleetv1.DecisionRejected:
		return fmt.Sprintf("Rejected by %s. No cluster of wave %s starts until you approve it or delete Approval %s.", by, wave.Name, o.Name), nil
	}
	text, needsMore := counted(by, wave)
	if withdraws {
		text += " That withdraws the rejection."
	}
	for _, a := range r.rejections(wave) {
		if a.Spec.By != by {
			return fmt.Sprintf("%s No cluster starts until %s, who rejected the wave, approves it or deletes Approval %s.", text, a.Spec.By, a.Name), nil
		}
	}
	switch {
	case needsMore:
		return text + " The wave needs more approvals.", nil
	case wave.Approvals == nil && !withdraws:
		return text, nil
	}
	return text + " Its clusters start in order" + r.timing(wave).clause() + ".", nil
}

// counted returns a sentence with the approvals of a wave, including a new one.
func counted(by string, wave *fleetv1.WaveStatus) (text string, needsMore bool) {
	if wave.Approvals == nil {
		return fmt.Sprintf("Approved by %s, although wave %s needs no approval.", by, wave.Name), false
	}
	needed, given := int(wave.Approvals.Needed), int(wave.Approvals.Given)
	if !slices.Contains(wave.Approvals.By, by) {
		given++
	}
	return fmt.Sprintf("Approved by %s: %d of %s.", by, min(given, needed), term.Plural(needed, "approval")), given < needed
}

// rejections returns the Approvals that block a wave.
func (r review) rejections(wave *fleetv1.WaveStatus) []*fleetv1.Approval {
	return slices.DeleteFunc(r.approvalsOf(wave), func(a *fleetv1.Approval) bool {
		return !r.rollout.Status.KeepsRejection(a) || meta.IsStatusConditionFalse(a.Status.Conditions, fleetv1.ValidCondition)
	})
}

func (r review) hasRejected(by string, wave *fleetv1.WaveStatus) bool {
	return slices.ContainsFunc(r.rejections(wave), func(a *fleetv1.Approval) bool { return a.Spec.By == by })
}

// showRejections prints the objections to a wave. Those to an earlier rollout of the same release no longer block it.
func (r review) showRejections(wave *fleetv1.WaveStatus) {
	own := r.rollout
	for _, a := range r.rejections(wave) {
		r.commands.printf("Warning: %s has rejected this wave: %s.", a.Spec.By, term.Line(a.Spec.Reason))
	}
	for _, a := range r.state.Approvals {
		earlier := r.state.Rollout(own.Namespace, a.Spec.Rollout)
		if earlier == nil || earlier.UID == own.UID || earlier.Spec.Policy.Name != own.Spec.Policy.Name {
			continue
		}
		isSameChange := earlier.Spec.Target.Version == own.Spec.Target.Version && earlier.IsRollback() == own.IsRollback()
		wasBlocking := slices.ContainsFunc(earlier.Status.Waves, func(w fleetv1.WaveStatus) bool { return slices.Contains(w.Rejections, a.Name) })
		if isSameChange && wasBlocking && a.Spec.Wave == wave.Name {
			r.commands.printf("Warning: %s rejected this wave in the earlier rollout %s: %s.", a.Spec.By, earlier.Name, term.Line(a.Spec.Reason))
		}
	}
}

// timing counts the clusters of a wave that can still start, by what limits their times.
type timing struct{ inWindows, withoutCalendar, bypassing int }

func (r review) timing(wave *fleetv1.WaveStatus) (t timing) {
	f, now := r.state.Fleet(r.state.Rollout(r.rollout.Namespace, r.rollout.Name)), r.commands.Now
	for i := range f.Clusters {
		c := &f.Clusters[i]
		upgradesNow := c.Urgent != nil && c.Urgent.AnyTime && now.Before(c.Urgent.Until)
		switch {
		case c.Wave < 0, f.Waves[c.Wave].Name != wave.Name, c.Phase == policy.Succeeded, c.Phase == policy.Skipped:
		case len(c.Calendars) == 0:
			t.withoutCalendar++
		case upgradesNow, f.Expedite.BypassesCalendars(c, now):
			t.bypassing++
		default:
			t.inWindows++
		}
	}
	return t
}

// clause continues the sentence "Its clusters start in order". It is empty if they could not be read.
func (t timing) clause() string {
	anyTime := t.withoutCalendar + t.bypassing
	switch {
	case t.inWindows > 0 && anyTime > 0:
		return fmt.Sprintf(", %d inside maintenance windows and %d at any time", t.inWindows, anyTime)
	case t.inWindows > 0:
		return ", inside their maintenance windows"
	case t.bypassing > 0:
		return ", also outside their maintenance windows"
	case t.withoutCalendar > 0:
		return ", at any time"
	}
	return ""
}

// showBypass warns that the calendars which the settings name do not hold some clusters.
func (r review) showBypass(wave *fleetv1.WaveStatus) {
	if n := r.timing(wave).bypassing; n > 0 {
		r.commands.printf("Warning: the calendars are bypassed for %s of this wave, which can start outside a maintenance window.",
			term.Plural(n, "cluster"))
	}
}
