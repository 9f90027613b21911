// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// createAction creates a RolloutAction.
func (h *hub) createAction(name, rollout string, verb fleetv1.Verb, clusters ...string) {
	h.t.Helper()
	h.mustCreate(&fleetv1.RolloutAction{
		Namespace: namespace, Name: name, CreationTimestamp: metav1.NewTime(h.clock.Now()),
		Spec: fleetv1.RolloutActionSpec{
			Rollout: rollout, Verb: verb, Clusters: clusters, By: "oncall@example.com", Reason: "disk replaced",
		},
	})
}

func (h *hub) mustCreate(o client.Object) {
	h.t.Helper()
	if err := h.live.Create(h.t.Context(), o); err != nil {
		h.t.Fatal(err)
	}
}

// result returns the result of a RolloutAction, if it has one.
func (h *hub) result(action string) string {
	h.t.Helper()
	a := &fleetv1.RolloutAction{}
	h.get(action, a)
	return strings.TrimSpace(string(a.Status.Result) + " " + a.Status.Message)
}

// fail reports a ClusterUpgrade as failed and settled.
func (h *hub) fail(name string) {
	h.t.Helper()
	h.setStatus(name, func(s *fleetv1.ClusterUpgradeStatus) {
		s.Phase, s.Settled, s.EndedAt = fleetv1.UpgradeFailed, true, new(metav1.NewTime(h.clock.Now()))
	})
}

// halted returns a fleet in which two clusters have failed, one more than the failure budget allows.
func halted(t *testing.T) (h *hub, name string) {
	t.Helper()
	h, name = started(t)
	h.fail(name + "-a")
	h.settle(name)
	h.fail(name + "-b")
	h.settle(name)
	if s := h.status(name); s.Phase != fleetv1.RolloutHalted || s.Waiting.Reason != policy.ReasonFailureBudgetExceeded {
		t.Fatalf("%s: %+v", s.Phase, s.Waiting)
	}
	return h, name
}

func TestRetryContinuesAHaltedRollout(t *testing.T) {
	h, name := halted(t)
	h.createAction("again", name, fleetv1.VerbRetry, "mgmt-a/shop/b")
	h.settle(name)
	if got := h.result("again"); !strings.HasPrefix(got, "Done retrying with new attempts: mgmt-a/shop/b") {
		t.Fatalf("answer %q", got)
	}
	cu := &fleetv1.ClusterUpgrade{}
	h.get(name+"-b", cu)
	if cu.Spec.Retries != 1 || cu.Spec.Action != "again" {
		t.Fatalf("spec %+v", cu.Spec)
	}
	h.setStatus(name+"-b", func(s *fleetv1.ClusterUpgradeStatus) { // Simulate the upgrade controller.
		*s = fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradePending, Retries: 1, ObservedGeneration: s.ObservedGeneration}
	})
	h.settle(name)
	if s := h.status(name); s.Phase != fleetv1.RolloutHalted || s.Waiting.Reason != policy.ReasonRetrying || h.running() != 1 {
		t.Fatalf("meanwhile: %s %+v, %d run", s.Phase, s.Waiting, h.running())
	}
	h.succeed(name + "-b")
	h.settle(name)
	if s := h.status(name); s.Phase != fleetv1.RolloutProgressing || s.ActiveClusters[0] != "mgmt-a/shop/c" {
		t.Errorf("at last: %s, active %v", s.Phase, s.ActiveClusters)
	}
}

func TestResumeContinuesAHaltedRollout(t *testing.T) {
	h, name := halted(t)
	h.createAction("go-on", name, fleetv1.VerbResume)
	h.settle(name)
	if s := h.status(name); s.Phase != fleetv1.RolloutProgressing || s.ResumedAt == nil || h.running() != 1 {
		t.Errorf("%q: %s, %d run", h.result("go-on"), s.Phase, h.running())
	}
}

// Other Rollouts may be reconciled between any two reconciles. The upgrade controller can write a status at any time,
// so the first attempt to withdraw a cluster may conflict.
func TestNothingStartsAfterACancelIsDone(t *testing.T) {
	h, name := started(t)
	refuse := true
	h.interceptPatches(func(cu client.Object, patch func() error) error {
		if refuse {
			return apierrors.NewConflict(schema.GroupResource{Resource: "clusterupgrades"}, cu.GetName(), errors.New("changed"))
		}
		return patch()
	})
	h.createAction("stop", name, fleetv1.VerbCancel)
	for _, want := range []string{"", "Done cancelled"} {
		if _, err := h.reconcile(name); err != nil {
			t.Fatal(err)
		}
		got := h.result("stop")
		if !strings.HasPrefix(got, want) || (got == "") != refuse || (h.running() == 0) == refuse {
			t.Errorf("withdrawals refused: %t; answered %q, and %d still run", refuse, got, h.running())
		}
		refuse = false
	}
}

func TestACancelledRolloutStaysCancelledAndCanBeRestarted(t *testing.T) {
	h, name := started(t)
	h.createAction("stop", name, fleetv1.VerbCancel)
	h.settle(name)
	if s := h.status(name); s.Phase != fleetv1.RolloutCancelled || s.EndedAt != nil {
		t.Fatalf("%s, ended at %v", s.Phase, s.EndedAt)
	}
	h.setStatus(name+"-a", func(s *fleetv1.ClusterUpgradeStatus) { s.Phase, s.Settled = fleetv1.UpgradeSkipped, true })
	h.settle(name)
	before := h.status(name)
	if before.EndedAt == nil {
		t.Fatal("nothing is left, and it has not ended")
	}
	h.reconcilePolicy()
	if n := len(h.allRollouts()); n != 1 {
		t.Fatalf("%d rollouts after a cancel", n)
	}
	h.createAction("anew", name, fleetv1.VerbRestart)
	h.createAction("twice", name, fleetv1.VerbRestart)
	h.settle(name)
	if got := h.result("anew"); !strings.HasPrefix(got, "Done Rollout ") {
		t.Fatalf("restart: %q", got)
	}
	if got := h.result("twice"); !strings.HasPrefix(got, "Refused RolloutPolicy k8s has a newer rollout") {
		t.Errorf("restart once more: %q", got)
	}
	h.reconcilePolicy()
	all := h.allRollouts()
	if len(all) != 2 {
		t.Fatalf("%d rollouts", len(all))
	}
	for _, ro := range all {
		if ro.Name != name && (ro.Spec.Number != 2 || ro.Spec.Action != "anew") {
			t.Errorf("the new one: %+v", ro.Spec)
		}
	}
	if after := h.status(name); !after.EndedAt.Equal(before.EndedAt) || after.Phase != before.Phase || len(after.Actions) != 1 {
		t.Errorf("the old one was written: %+v", after)
	}
}

// The hub crashes before and after each of its writes.
func TestAnActionIsAppliedOnceAcrossCrashes(t *testing.T) {
	ends := errors.New("the hub ends")
	for point := 1; ; point++ {
		h, name := halted(t)
		h.createAction("again", name, fleetv1.VerbRetry, "mgmt-a/shop/a", "mgmt-a/shop/b")
		seen := 0
		h.atWrite = func() error {
			if seen++; seen == point {
				return ends
			}
			return nil
		}
		_, err := h.reconcile(name)
		if err == nil && point > 8 {
			return // There are no more writes to interrupt.
		}
		if !errors.Is(err, ends) {
			t.Fatalf("point %d: %v", point, err)
		}
		h.restart()
		h.settle(name)
		for _, cluster := range []string{"-a", "-b"} {
			cu := &fleetv1.ClusterUpgrade{}
			h.get(name+cluster, cu)
			if cu.Spec.Retries != 1 {
				t.Errorf("point %d: %s was tried again %d times", point, cu.Name, cu.Spec.Retries)
			}
		}
		if got := h.result("again"); !strings.HasPrefix(got, "Done") || len(h.status(name).Actions) != 1 {
			t.Errorf("point %d: %q, remembered: %v", point, got, h.status(name).Actions)
		}
	}
}

// The action is deleted, and then restored from Git or from a backup.
func TestACopyOfAnActionDoesNothing(t *testing.T) {
	h, name := halted(t)
	h.createAction("again", name, fleetv1.VerbRetry, "mgmt-a/shop/a")
	h.settle(name)
	a := &fleetv1.RolloutAction{}
	h.get("again", a)
	if err := h.live.Delete(t.Context(), a); err != nil {
		t.Fatal(err)
	}
	h.setStatus(name+"-a", func(s *fleetv1.ClusterUpgradeStatus) { s.Retries = 1 }) // The cluster has failed again.
	h.createAction("again", name, fleetv1.VerbRetry, "mgmt-a/shop/a")
	h.settle(name)
	cu := &fleetv1.ClusterUpgrade{}
	h.get(name+"-a", cu)
	if got := h.result("again"); !strings.HasPrefix(got, "Refused an action with this name and spec was applied") || cu.Spec.Retries != 1 {
		t.Errorf("the copy: %q, tried again %d times", got, cu.Spec.Retries)
	}
}

func TestInvalidActionsAreRefusedRegardlessOfRolloutState(t *testing.T) {
	h, name := started(t)
	h.createAction("no-such", "k8s-00000", fleetv1.VerbCancel)
	h.settle("k8s-00000")
	if got := h.result("no-such"); got != "Refused there is no Rollout k8s-00000 in namespace fleet" {
		t.Errorf("no such rollout: %q", got)
	}
	h.mustCreate(&fleetv1.RolloutAction{
		Namespace: namespace, Name: "long", CreationTimestamp: metav1.NewTime(h.clock.Now()),
		Spec: fleetv1.RolloutActionSpec{
			Rollout: name, Verb: fleetv1.VerbUpgradeNow, Clusters: []string{"mgmt-a/shop/c"}, By: "jane", Reason: "r",
			Until: new(metav1.NewTime(h.clock.Now().Add(25 * time.Hour))),
		},
	})
	h.settle(name)
	if got := h.result("long"); !strings.HasPrefix(got, "Refused spec.until: must be at most 24h") {
		t.Errorf("for too long: %q", got)
	}
	h.rollouts.UnverifiedAction = func(context.Context, *fleetv1.RolloutAction) (string, error) { return "who is that", nil }
	h.createAction("stranger", name, fleetv1.VerbCancel)
	h.settle(name)
	if got := h.result("stranger"); got != "Refused who is that" || h.status(name).Phase != fleetv1.RolloutProgressing {
		t.Errorf("an author that is not verified: %q", got)
	}
}

// Later changes to its clusters do not affect an ended Rollout.
func TestAnEndedRolloutIsNeverWritten(t *testing.T) {
	h, name := started(t)
	for _, cluster := range []string{"-a", "-b", "-c"} {
		h.succeed(name + cluster)
		h.settle(name)
	}
	before := &fleetv1.Rollout{}
	h.get(name, before)
	if before.Status.EndedAt == nil {
		t.Fatalf("not ended: %+v", before.Status)
	}
	h.mustCreate(newCluster("d"))
	h.setStatus(name+"-a", func(s *fleetv1.ClusterUpgradeStatus) {
		s.Versions = []fleetv1.ProvenVersion{{Architecture: "amd64", Version: "v1.33.10"}}
	})
	h.createAction("stop", name, fleetv1.VerbCancel)
	h.settle(name)
	after := &fleetv1.Rollout{}
	h.get(name, after)
	if after.ResourceVersion != before.ResourceVersion || len(h.upgrades()) != 3 {
		t.Errorf("written after its end: %+v", after.Status)
	}
	if got := h.result("stop"); got != "Done it has already ended: Succeeded" {
		t.Errorf("cancel: %q", got)
	}
}
