// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Recreating a policy with the same target does not override a cancellation.
func TestARecreatedPolicyInheritsACancellation(t *testing.T) {
	for name, c := range map[string]struct {
		finished    bool
		target      fleetv1.Target
		starts      bool
		wantMessage string
	}{
		"after its rollout was cancelled": {false, first, false, "; to upgrade anyway: windlass restart "},
		"after its rollout succeeded":     {true, first, true, ""},
		"with another target":             {false, second, true, ""},
	} {
		t.Run(name, func(t *testing.T) {
			h, old := started(t)
			if c.finished {
				h.finish(old)
			}
			again := newPolicy("k8s")
			h.delete(again)
			again.UID, again.Spec.Target = "", c.target
			if err := h.live.Create(t.Context(), again); err != nil {
				t.Fatal(err)
			}
			ready := func() string {
				h.reconcilePolicy()
				h.get("k8s", again)
				c := meta.FindStatusCondition(again.Status.Conditions, fleetv1.ReadyCondition)
				return c.Reason + ": " + c.Message
			}
			if is := ready(); !c.starts && !strings.HasPrefix(is, "Planning: waiting for Rollout "+old+", of a deleted policy") {
				t.Errorf("while the old one is withdrawn: %s", is)
			}
			if !c.finished {
				h.settle(old)
				h.reportWithdrawn()
			}
			h.settle(old)
			is := ready()
			if started := len(h.allRollouts()) == 2; started != c.starts {
				t.Errorf("started: %t", started)
			}
			if !c.starts && !(strings.HasPrefix(is, "Cancelled: ") && strings.HasSuffix(is, c.wantMessage+old+" -n fleet")) {
				t.Errorf("it says %s", is)
			}
			h.createAction("anew", old, fleetv1.VerbRestart)
			h.settle(old)
			h.reconcilePolicy()
			if got := h.result("anew"); strings.HasPrefix(got, "Done ") == c.starts || len(h.allRollouts()) != 2 {
				t.Errorf("%d Rollouts after a restart: %s", len(h.allRollouts()), got)
			}
		})
	}
}

// No Rollout is left for an action to reference.
func TestARecreatedPolicyInheritsTheCancellationOfADeletedRollout(t *testing.T) {
	h, old := started(t)
	ro := &fleetv1.Rollout{}
	h.get(old, ro)
	h.delete(ro)
	h.get(old, ro)
	h.clock.SetTime(ro.DeletionTimestamp.Add(time.Minute))
	h.settle(old)
	again := newPolicy("k8s")
	h.delete(again)
	again.UID = ""
	h.mustCreate(again)
	h.reconcilePolicy()
	h.get("k8s", again)
	c := meta.FindStatusCondition(again.Status.Conditions, fleetv1.ReadyCondition)
	if len(h.allRollouts()) != 0 || !strings.HasSuffix(c.Message, "; to upgrade anyway: windlass restart k8s -n fleet") {
		t.Errorf("%d Rollouts: %s", len(h.allRollouts()), c.Message)
	}
}
