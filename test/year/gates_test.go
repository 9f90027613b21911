// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file has the reviews of the user, and the events of a year in which patches need approvals too.

var eventsOfGates = []event{
	later((*year).rejectPatch), soon((*year).loosenGate), later((*year).loosenGate), soon((*year).approveAfterwards), later((*year).approveAfterwards),
}

func isPatchRollout(name string) bool {
	return strings.HasPrefix(name, staging+"-") || strings.HasPrefix(name, production+"-")
}

func (f *fleet) openPatchRollouts() []*fleetv1.Rollout {
	return slices.DeleteFunc(virtual.List[*fleetv1.Rollout](f.Env), func(ro *fleetv1.Rollout) bool {
		return !isPatchRollout(ro.Name) || ro.Status.EndedAt != nil
	})
}

// expectPatchApprovals allows one call for a rollout, since the user approves all its waves at once.
func (f *fleet) expectPatchApprovals(ro *fleetv1.Rollout) {
	if !f.gated || !isPatchRollout(ro.Name) {
		return
	}
	f.addCause(gatedPatch, ro.Name)
}

// requireApprovals follows docs/tasks/approvals.md.
func (u *user) requireApprovals(p *fleetv1.RolloutPolicy) {
	p.Spec.Change = &fleetv1.Change{RequestedBy: u.User}
	p.Spec.Canaries.SoakDuration = &metav1.Duration{Duration: p.Spec.CanarySoak(nil) + 5*time.Minute} // It is shortened later, but not below the default.
	p.Spec.Canaries.Approval = &fleetv1.ApprovalGate{Count: 1}
	p.Spec.Waves = []fleetv1.Wave{{Name: fleetv1.WaveRest, Rest: new(true), MaxConcurrency: new(intstr.FromInt(2)), Approval: &fleetv1.ApprovalGate{Count: 1}}}
}

// nextReviewer returns a new user for each command, so that a history cannot name a wrong approval unnoticed.
func (u *user) nextReviewer() string { return fmt.Sprintf("approver%d@example.com", len(u.reviews)) }

// review runs approve or reject as another user, and adds the Approvals that the command has created to the ledger.
func (u *user) review(by, verb string, args ...string) (added []*review) {
	defer func(author string) { u.User = author }(u.User)
	u.User = by
	known, reason := model.ByName(virtual.List[*fleetv1.Approval](u.Env)), fmt.Sprint("review ", len(u.reviews))
	at := u.now().Truncate(time.Second)
	u.windlass(verb, append(args, "--reason="+reason)...)
	for _, a := range virtual.List[*fleetv1.Approval](u.Env) {
		if known[a.Name] == nil {
			added = append(added, &review{rollout: a.Spec.Rollout, wave: a.Spec.Wave, by: by, reason: reason, at: at, rejects: verb == "reject"})
		}
	}
	u.reviews = append(u.reviews, added...)
	return added
}

// answer follows the advice to approve. Its first argument is the rollout.
func (u *user) answer(args []string) {
	u.beforeReview()
	by, rollout := u.nextReviewer(), args[0]
	switch {
	case !isPatchRollout(rollout):
		u.minor.clearedAt = u.now()
		u.review(by, "approve", args...)
	case u.rejectsNext:
		u.rejectsNext = false
		u.rejectUntilResolved(by, rollout)
	default:
		u.review(by, "approve", rollout, "--all")
		for _, c := range u.existing(staging, production) {
			if c.broken && strings.HasPrefix(rollout, c.tier+"-") {
				u.addCause(approvedRepair, c.name)
			}
		}
	}
}

// rejectUntilResolved rejects the wave that waits. Its author approves it two days later, if it still does.
func (u *user) rejectUntilResolved(by, rollout string) {
	u.addCause(rejectedPatch, rollout)
	u.entries = append(u.entries, entry{kind: "Rejection", from: u.now()})
	u.review(by, "reject", rollout)
	u.schedule(2*day, func() {
		u.beforeReview()
		u.endCauses(rejectedPatch, rollout)
		if model.ByName(u.openPatchRollouts())[rollout] != nil {
			u.review(by, "approve", rollout, "--all")
		}
	})
}

func (y *year) rejectPatch() { y.user.rejectsNext = true }

// when lets something happen at the first visit at which a condition holds.
func (y *year) when(holds func() bool, do func()) {
	y.awaited = append(y.awaited, awaited{holds, do})
}

// awaited is an event that waits for its occasion.
type awaited struct {
	holds func() bool
	do    func()
}

// keepAwaited lets the events happen whose occasion has come.
func (y *year) keepAwaited() {
	y.awaited = slices.DeleteFunc(y.awaited, func(a awaited) bool {
		holds := a.holds()
		if holds {
			y.schedule(0, a.do)
		}
		return holds
	})
}

// lastProductionApproval returns the latest review in production, if it is a valid approval of a rollout that is still open.
func (y *year) lastProductionApproval() *review {
	for _, r := range slices.Backward(y.reviews) {
		if !strings.HasPrefix(r.rollout, production+"-") {
			continue
		}
		if r.rejects || !r.voidedAt.IsZero() || model.ByName(y.openPatchRollouts())[r.rollout] == nil {
			return nil
		}
		return r
	}
	return nil
}

// loosenGate shortens the soak of production's canaries after a rollout was approved, which voids its approvals.
func (y *year) loosenGate() {
	isApproved := func() bool {
		r := y.lastProductionApproval()
		return r != nil && y.Clock.Since(r.at) < time.Hour && !y.isUpgrading()
	}
	y.when(isApproved, func() {
		soak := metav1.Duration{Duration: y.policy(production).Spec.Canaries.SoakDuration.Duration - time.Minute}
		y.user.kubectl("patch", "rolloutpolicy", production, "--type=merge", "-p", fmt.Sprintf(`{"spec": {"canaries": {"soakDuration": %q}}}`, soak.Duration))
		for _, ro := range y.openPatchRollouts() {
			if ro.Spec.Policy.Name != production {
				continue
			}
			y.expectPatchApprovals(ro)
			for _, r := range y.reviews {
				if r.rollout == ro.Name && r.voidedAt.IsZero() {
					r.voidedAt = y.now()
				}
			}
		}
	})
}

// approveAfterwards is a second user who approves the first wave of production once a cluster has its patch.
func (y *year) approveAfterwards() {
	hasPatchedOne := func() bool {
		r := y.lastProductionApproval()
		isPatched := func(c *cluster) bool {
			return len(c.stays) > 1 && c.lastStay().from.After(r.at) && c.lastStay().until.IsZero()
		}
		return r != nil && !y.isUpgrading() && slices.ContainsFunc(y.existing(production), isPatched)
	}
	y.when(hasPatchedOne, func() {
		rollout := y.lastProductionApproval().rollout
		first := y.reviews[slices.IndexFunc(y.reviews, func(r *review) bool { return r.rollout == rollout })]
		for _, r := range y.user.review(y.user.nextReviewer(), "approve", rollout, first.wave) {
			r.unasked = true
		}
	})
}

// requireGateEvents fails if an event has never had its occasion.
func (y *year) requireGateEvents() {
	if len(y.awaited) > 0 || y.user.rejectsNext {
		y.t.Errorf("%d events have not happened; a rejection is pending: %t", len(y.awaited), y.user.rejectsNext)
	}
}
