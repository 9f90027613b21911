// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// declared returns a rollout of two clusters in Git, at the start of a window. A control plane takes 15 minutes, and a sync up to 30.
func declared(t *testing.T, window time.Duration) (h *hub, name string) {
	t.Helper()
	p, mc := policyWith("nights"), member("mgmt-a", 2)
	p.Spec.Target, mc.Spec.ClusterAPI = fleetv1.Target{Version: "v1.34.2", MinorUpgrade: fleetv1.MinorUpgradeAllow, ClusterAPI: &fleetv1.ClusterAPITarget{}}, true
	h = newHub(t, p, mc, newCluster("a"), newCluster("b"), calendar("nights", "0 2 * * *", window), &fleetv1.ClusterRepository{
		Namespace: namespace, Name: "git",
		Spec: fleetv1.ClusterRepositorySpec{Clusters: &metav1.LabelSelector{}, SyncTimeout: &metav1.Duration{Duration: 30 * time.Minute}},
	})
	h.reconcilePolicy()
	name = h.allRollouts()[0].Name
	if h.settle(name); h.plan(name) == nil {
		t.Fatalf("no plan: %+v", h.status(name).Waiting)
	}
	return h, name
}

func (h *hub) awaitCommit(name string, phase fleetv1.UpgradePhase) {
	h.t.Helper()
	h.setStatus(name, func(s *fleetv1.ClusterUpgradeStatus) {
		s.Phase, s.Claimed, s.Commit = phase, true, &fleetv1.CommitStatus{Base: "a", Hash: "b", Since: metav1.NewTime(h.clock.Now())}
	})
}

func TestTheSyncTimeoutMustFitIntoTheWindowUntilThePush(t *testing.T) {
	h, name := declared(t, 4*time.Hour)
	got := []string{h.intents()[name+"-a"], h.upgrades()[1].Spec.Predicted.StartAt.UTC().Format("15:04")}
	h.awaitCommit(name+"-a", fleetv1.UpgradeProgressing)
	h.settle(name)
	if diff := cmp.Diff([]string{"Run 2026-11-30T05:15:00Z", "03:00", "Run 2026-11-30T05:45:00Z"}, append(got, h.intents()[name+"-a"])); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	h, name = declared(t, 40*time.Minute)
	if w := h.status(name).Waiting; w.Reason != policy.ReasonWindowTooShort || !strings.Contains(w.Message, "takes 15m after a syncTimeout of 30m") {
		t.Errorf("got %+v", w)
	}
}

func TestAnUnappliedCommitKeepsItsSlotAndItsRollout(t *testing.T) {
	for text, c := range map[string]struct {
		phase fleetv1.UpgradePhase
		verb  fleetv1.Verb
	}{
		"cancelled": {fleetv1.UpgradeHolding, fleetv1.VerbCancel}, "skipped": {fleetv1.UpgradeHolding, fleetv1.VerbSkip},
		"failed": {phase: fleetv1.UpgradeFailed}, "retried": {fleetv1.UpgradeFailed, fleetv1.VerbRetry}, "deferred": {phase: fleetv1.UpgradeDeferred},
	} {
		h, name := declared(t, 4*time.Hour)
		if c.verb != "" {
			h.createAction("act", name, c.verb, "mgmt-a/shop/a")
		}
		for range 2 { // The second status confirms the new intent.
			h.awaitCommit(name+"-a", c.phase)
			h.settle(name)
		}
		if s := h.status(name); s.EndedAt != nil || s.Active != 1 || h.running() != 0 {
			t.Errorf("%s: ended at %v with %d active, intents %v", text, s.EndedAt, s.Active, h.intents())
		}
	}
}

func TestASupersededRolloutCanSkipAnUnappliedCommit(t *testing.T) {
	h, name := declared(t, 4*time.Hour)
	h.awaitCommit(name+"-a", fleetv1.UpgradeHolding)
	h.policy(func(s *fleetv1.RolloutPolicySpec) { s.Target.Version = "v1.34.3" })
	h.reconcilePolicy()
	h.settle(name)
	for _, cluster := range []string{"a", "b"} {
		h.createAction(cluster, name, fleetv1.VerbSkip, "mgmt-a/shop/"+cluster)
	}
	for _, ro := range h.allRollouts() {
		h.settle(ro.Name)
	}
	cu := &fleetv1.ClusterUpgrade{}
	if h.get(name+"-a", cu); !cu.Spec.Skip || h.running() != 0 || h.status(name).EndedAt != nil {
		t.Errorf("%s; intents %v", h.result("a"), h.intents())
	}
	if got := h.result("b"); got != "Refused mgmt-a/shop/b waits for no commit, and the rollout is Superseded" {
		t.Error(got)
	}
}

func TestOnlyADeferredPushIsRetried(t *testing.T) {
	for want, c := range map[string]fleetv1.ClusterUpgradeStatus{
		"Done retrying":            {Phase: fleetv1.UpgradeDeferred, Reason: policy.ReasonPushRejected},
		"still repeating the push": {Phase: fleetv1.UpgradeHolding, Reason: policy.ReasonPushRejected},
		"it is Deferred":           {Phase: fleetv1.UpgradeDeferred, Reason: policy.ReasonRepositoryUnreachable},
	} {
		h, name := declared(t, 4*time.Hour)
		for range 2 {
			h.setStatus(name+"-a", func(s *fleetv1.ClusterUpgradeStatus) { s.Phase, s.Reason = c.Phase, c.Reason })
			h.settle(name)
		}
		h.createAction("again", name, fleetv1.VerbRetry, "mgmt-a/shop/a")
		if h.settle(name); !strings.Contains(h.result("again"), want) {
			t.Errorf("got %q, want %q", h.result("again"), want)
		}
	}
}
