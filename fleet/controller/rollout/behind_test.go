// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// If the policy enables it, the next Rollout is created an hour after the last one ended. It excludes clusters that
// failed.
func TestClustersThatAreBehindGetTheNextRollout(t *testing.T) {
	h, name := started(t)
	p := &fleetv1.RolloutPolicy{}
	h.get("k8s", p)
	p.Spec.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
	if err := h.live.Update(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	h.fail(name + "-a")
	h.settle(name)
	for _, cluster := range []string{"-b", "-c"} {
		h.succeed(name + cluster)
		h.settle(name)
	}
	if s := h.status(name); s.Phase != fleetv1.RolloutCompletedWithFailures || s.EndedAt == nil {
		t.Fatalf("%s", s.Phase)
	}
	for _, cluster := range []string{"b", "c"} { // Update the inventory.
		h.bringToTarget("mgmt-a-" + cluster + "-" + cluster)
	}
	h.clock.Step(2 * time.Hour)
	h.reconcilePolicy()
	if n := len(h.allRollouts()); n != 1 {
		t.Fatalf("%d rollouts, and only the cluster that failed is behind", n)
	}
	h.mustCreate(newCluster("d"))
	h.mustCreate(newCluster("e"))
	h.reconcilePolicy()
	h.reconcilePolicy()
	all := h.allRollouts()
	if len(all) != 2 {
		t.Fatalf("%d rollouts for a cluster that was created later", len(all))
	}
	next := all[0]
	if next.Name == name {
		next = all[1]
	}
	h.settle(next.Name)
	got := map[string]string{}
	for _, cu := range h.upgrades() {
		if cu.Spec.Rollout.Name == next.Name {
			got[cu.Path()] = string(cu.Spec.Intent)
			if cu.Spec.Ineligible != nil {
				got[cu.Path()] = cu.Spec.Ineligible.Reason
			}
		}
	}
	if got["mgmt-a/shop/a"] != policy.ReasonFailedBefore || got["mgmt-a/shop/d"] != "Run" || got["mgmt-a/shop/e"] != "Wait" || len(got) != 3 {
		t.Errorf("clusters of the next rollout: %v", got)
	}
}

// bringToTarget lets the inventory report a cluster at the first target.
func (h *hub) bringToTarget(name string) {
	h.t.Helper()
	wc := &fleetv1.WorkloadCluster{}
	h.get(name, wc)
	for _, o := range []*fleetv1.OwnerStatus{wc.Status.ControlPlane, &wc.Status.Pools[0]} {
		o.ByKubelet = []fleetv1.VersionCount{{Name: "v1.33.9", Count: 3}}
		o.ByRelease = []fleetv1.VersionCount{{Name: "channel=1.33-classic/stable", Count: 3}}
	}
	if err := h.live.Status().Update(h.t.Context(), wc); err != nil {
		h.t.Fatal(err)
	}
}
