// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package approval_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/plan"
)

// requested returns the policy of rollout k8s with the given requester.
func requested(by string) *fleetv1.RolloutPolicy {
	return &fleetv1.RolloutPolicy{
		Namespace: namespace, Name: "k8s", UID: "uid-policy",
		Spec: fleetv1.RolloutPolicySpec{Change: &fleetv1.Change{RequestedBy: by}},
	}
}

func TestTheStatusReportsWhetherAnApprovalCounts(t *testing.T) {
	type parts struct {
		a      *fleetv1.Approval
		ro     *fleetv1.Rollout
		p      *fleetv1.RolloutPolicy
		others []client.Object
	}
	newer := func(name, by string) *fleetv1.Approval {
		a := newApproval(name, by)
		a.CreationTimestamp = metav1.NewTime(noon.Add(time.Second))
		return a
	}
	for name, c := range map[string]struct {
		change func(*parts)
		want   string
	}{
		"it counts":                      {func(*parts) {}, "True Counted"},
		"a rejection counts":             {func(p *parts) { p.a.Spec.Decision = fleetv1.DecisionRejected }, "True Counted: no cluster of wave rest starts while this rejection exists"},
		"the wave needs none":            {func(p *parts) { p.a.Spec.Wave = "early" }, "True Counted: wave early needs no approval"},
		"the policy was deleted":         {func(p *parts) { p.p.Name = "other" }, "True Counted"},
		"a new policy has the same name": {func(p *parts) { p.p.UID, p.p.Spec.Change.RequestedBy = "uid-other", "jane" }, "True Counted"},
		"no rollout":                     {func(p *parts) { p.ro.Name = "other" }, "False UnknownRollout: there is no Rollout k8s"},
		"a rollout of another namespace": {func(p *parts) { p.ro.Namespace = "other" }, "False UnknownRollout: there is no Rollout k8s"},
		"no wave":                        {func(p *parts) { p.a.Spec.Wave = "late" }, "False UnknownRollout: Rollout k8s has no wave late"},
		"no plan yet": {
			func(p *parts) { p.ro.Status = fleetv1.RolloutStatus{} }, "False DigestChanged: Rollout k8s has no plan yet",
		},
		"another plan":     {func(p *parts) { p.a.Spec.PlanDigest = "d0" }, "False DigestChanged: the plan is d1 now"},
		"by the requester": {func(p *parts) { p.p.Spec.Change.RequestedBy = "jane" }, "False RequestedBySelf: jane has requested this change, so another user must approve it"},
		"by an earlier requester": {
			func(p *parts) { p.ro.Status.RequestedBy = []string{"jane", "joe"} },
			"False RequestedBySelf: jane has requested this change, so another user must approve it",
		},
		"the requester is unknown": {
			func(p *parts) { p.p.Spec.Change = nil },
			"False RequesterUnknown: the policy does not name the requester of the change; set spec.change.requestedBy",
		},
		"a rejection, and the requester is unknown": {
			func(p *parts) { p.p.Spec.Change, p.a.Spec.Decision = nil, fleetv1.DecisionRejected },
			"True Counted: no cluster of wave rest starts while this rejection exists",
		},
		"replaced":           {func(p *parts) { p.others = append(p.others, newer("b", "jane")) }, "False Replaced: b of the same author is newer"},
		"of another author":  {func(p *parts) { p.others = append(p.others, newer("b", "john")) }, "True Counted"},
		"an older one":       {func(p *parts) { p.a = newer("a", "jane"); p.others = append(p.others, newApproval("b", "jane")) }, "True Counted"},
		"of another wave":    {func(p *parts) { b := newer("b", "jane"); b.Spec.Wave = "early"; p.others = append(p.others, b) }, "True Counted"},
		"of another plan":    {func(p *parts) { b := newer("b", "jane"); b.Spec.PlanDigest = "d0"; p.others = append(p.others, b) }, "True Counted"},
		"of another rollout": {func(p *parts) { b := newer("b", "jane"); b.Spec.Rollout = "other"; p.others = append(p.others, b) }, "True Counted"},
		"replaced by a rejection of the same second": {
			func(p *parts) {
				b := newApproval("b", "jane")
				b.Spec.Decision = fleetv1.DecisionRejected
				p.others = append(p.others, b)
			},
			"False Replaced: b of the same author is newer",
		},
		"expired": {
			func(p *parts) { p.a.Spec.ExpiresAt = new(metav1.NewTime(noon)) }, "False Expired: expired at 2026-11-30T12:00:00Z",
		},
		"replaced by one that has expired": {
			func(p *parts) {
				b := newer("b", "jane")
				b.Spec.ExpiresAt = new(metav1.NewTime(noon))
				p.others = append(p.others, b)
			},
			"False Replaced: b of the same author is newer",
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := &parts{a: newApproval("a", "jane"), ro: planned(), p: requested("joe")}
			c.change(p)
			w := newFixture(t, append(append(installed(t), p.a, p.ro, p.p), p.others...)...)
			got, requeueAfter := w.status(newApproval("a", "jane"))
			if got != c.want || requeueAfter != 0 {
				t.Errorf("status %q, reconciled again after %s; want %q", got, requeueAfter, c.want)
			}
		})
	}
}

func TestAnApprovalWithAMisspelledFieldDoesNotCount(t *testing.T) {
	w := newFixture(t, append(installed(t), planned())...)
	a := newApproval("a", "jane")
	a.Spec.Unknown = []string{"spec.expires"}
	// The in-memory API server cannot store such a field.
	if got := statusOf(t, w, a); got != "False UnknownField: unknown field spec.expires; see kubectl explain approval.spec" {
		t.Errorf("status %q", got)
	}
}

func TestAnApprovalExpiresWithoutAnotherEvent(t *testing.T) {
	a := newApproval("a", "jane")
	a.Spec.ExpiresAt = new(metav1.NewTime(noon.Add(time.Minute)))
	w := newFixture(t, append(installed(t), planned(), a)...)
	got, requeueAfter := w.status(a)
	if got != "True Counted" || requeueAfter != 59*time.Second {
		t.Fatalf("status %q, reconciled again after %s", got, requeueAfter)
	}
	w.clock.Step(requeueAfter)
	requeueAfter = w.reconcile(a)
	if got := conditionText(t, a.Status.Conditions); got != "False Expired: expired at 2026-11-30T12:01:00Z" || requeueAfter != 0 {
		t.Errorf("status %q, reconciled again after %s", got, requeueAfter)
	}
}

// The message survives a restart of the hub, until the plan changes again.
func TestTheStatusListsChangesSinceTheApproval(t *testing.T) {
	ro := planned()
	faster := func(n int) string {
		return plan.Settings{AnyTime: true, Waves: []plan.WaveSettings{{Name: "rest", MaxConcurrency: n}}}.Text()
	}
	ro.Status.Settings = faster(2)
	w := newFixture(t, append(installed(t), ro, newApproval("a", "jane"))...)
	if got, _ := w.status(newApproval("a", "jane")); got != "True Counted" {
		t.Fatalf("status %q", got)
	}
	replan := func(digest string, n int) {
		ro.Status.Digest, ro.Status.Settings = digest, faster(n)
		if err := w.hub.Status().Update(t.Context(), ro); err != nil {
			t.Fatal(err)
		}
	}
	replan("d2", 5)
	const want = "False DigestChanged: the plan is d2 now: wave rest: maxConcurrency 5, was 2"
	for range 2 {
		if got, _ := w.status(newApproval("a", "jane")); got != want {
			t.Errorf("status %q", got)
		}
		w.restart()
	}
	replan("d3", 6)
	if got, _ := w.status(newApproval("a", "jane")); got != "False DigestChanged: the plan is d3 now" {
		t.Errorf("status %q", got)
	}
	replan("d1", 2)
	if got, _ := w.status(newApproval("a", "jane")); got != "True Counted" {
		t.Errorf("with the first plan again: status %q", got)
	}
}

func TestAStatusIsWrittenAtMostOnceASecond(t *testing.T) {
	ro := planned()
	w := newFixture(t, append(installed(t), ro, newApproval("a", "jane"))...)
	if got, _ := w.status(newApproval("a", "jane")); got != "True Counted" {
		t.Fatalf("status %q", got)
	}
	ro.Status.Digest = "d2"
	if err := w.hub.Status().Update(t.Context(), ro); err != nil {
		t.Fatal(err)
	}
	a := newApproval("a", "jane")
	if requeueAfter := w.reconcile(a); requeueAfter != time.Second {
		t.Errorf("reconciled again after %s", requeueAfter)
	}
	if got := conditionText(t, a.Status.Conditions); got != "True Counted" {
		t.Errorf("within a second: status %q", got)
	}
	w.clock.Step(time.Second)
	w.reconcile(a)
	if got := conditionText(t, a.Status.Conditions); got != "False DigestChanged: the plan is d2 now" {
		t.Errorf("after a second: status %q", got)
	}
}
