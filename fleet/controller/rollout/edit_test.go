// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// halfDone returns a rollout with one wave of five clusters, of which three are being upgraded.
func halfDone(t *testing.T) (h *hub, name string) {
	t.Helper()
	p := newPolicy("k8s")
	p.Spec.Waves[0].MaxConcurrency = new(intstr.FromInt32(3))
	h, name = newRollout(t, p, "a", "b", "c", "d", "e")
	if err := h.live.Create(t.Context(), calendar("nights", "0 22 * * *", time.Hour)); err != nil {
		t.Fatal(err)
	}
	h.settle(name)
	for _, c := range []string{"a", "b", "c"} {
		h.startMachine(name + "-" + c)
	}
	h.settle(name)
	return h, name
}

// Each case edits the policy during a rollout, and checks the running clusters and, after a has succeeded, the next
// ones. docs/reference/rollout-rules.md has the table.
func TestPolicyEditsApplyImmediatelyOrToTheNextRollout(t *testing.T) {
	type intents = map[string]fleetv1.Intent
	inProgress := intents{"a": "Run", "b": "Run", "c": "Run"}
	next := intents{"a": "Run", "b": "Run", "c": "Run", "d": "Run"}
	held := intents{"a": "Hold", "b": "Hold", "c": "Hold"}
	cases := map[string]struct {
		edit          func(*fleetv1.RolloutPolicySpec)
		before, after intents
	}{
		"no edit": {func(*fleetv1.RolloutPolicySpec) {}, inProgress, next},
		"a lower concurrency starts none, and stops none": {
			func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = new(intstr.FromInt32(1)) }, inProgress, inProgress,
		},
		"a higher concurrency starts more": {
			func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = new(intstr.FromString("80%")) },
			intents{"a": "Run", "b": "Run", "c": "Run", "d": "Run"},
			intents{"a": "Run", "b": "Run", "c": "Run", "d": "Run", "e": "Run"},
		},
		"a limit starts none, and stops none": {
			func(s *fleetv1.RolloutPolicySpec) { s.Limits = []fleetv1.Limit{{Per: "ManagementCluster", Max: 1}} }, inProgress, inProgress,
		},
		"a pause holds clusters in progress": {
			func(s *fleetv1.RolloutPolicySpec) { s.Paused = true }, held, intents{"a": "Hold", "b": "Hold", "c": "Hold"},
		},
		"a later window holds clusters in progress": {
			func(s *fleetv1.RolloutPolicySpec) { s.AnyTime, s.Calendars = nil, []string{"nights"} },
			held,
			intents{"a": "Hold", "b": "Hold", "c": "Hold"},
		},
		"a new approval requirement blocks the next cluster": {
			func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1} }, inProgress, inProgress,
		},
		"a renamed wave keeps its settings": {
			func(s *fleetv1.RolloutPolicySpec) {
				s.Waves[0].Name, s.Waves[0].MaxConcurrency = "renamed", new(intstr.FromInt32(1))
			}, inProgress, next,
		},
		"a wave in front of it waits for the next rollout": {
			func(s *fleetv1.RolloutPolicySpec) {
				s.Waves = append([]fleetv1.Wave{{Name: "front", Percent: new(int32(50))}}, s.Waves...)
			}, inProgress, next,
		},
		"a canary waits for the next rollout": {
			func(s *fleetv1.RolloutPolicySpec) { s.Canaries = fleetv1.Canaries{Names: []string{"mgmt-a/shop/e"}} }, inProgress, next,
		},
		"a cluster that is not selected any more finishes, but does not start": {
			func(s *fleetv1.RolloutPolicySpec) {
				s.Clusters = fleetv1.ClusterSelection{Names: []string{"mgmt-a/shop/a"}}
			},
			inProgress, inProgress,
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			h, rollout := halfDone(t)
			plan := h.plan(rollout)
			h.policy(c.edit)
			h.settle(rollout)
			if diff := cmp.Diff(c.before, h.active(rollout)); diff != "" {
				t.Errorf("at once (-want +got):\n%s", diff)
			}
			h.succeed(rollout + "-a")
			h.settle(rollout)
			got := h.active(rollout)
			got["a"] = c.after["a"] // It has ended, so its intent does not matter.
			if diff := cmp.Diff(c.after, got); diff != "" {
				t.Errorf("after the next success (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(plan, h.plan(rollout)); diff != "" {
				t.Errorf("the plan (-before +after):\n%s", diff)
			}
		})
	}
}

func TestALowerLimitStopsNoRunningCluster(t *testing.T) {
	h, name := halfDone(t)
	h.policy(func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = new(intstr.FromInt32(1)) })
	for _, c := range []string{"a", "b", "c"} {
		h.settle(name)
		if h.active(name)["d"] != "" {
			t.Fatalf("d begins while %s is at work", c)
		}
		h.succeed(name + "-" + c)
	}
	h.settle(name)
	if got := h.active(name); got["d"] != fleetv1.IntentRun || got["e"] != "" {
		t.Errorf("then %v", got)
	}
	if w := h.status(name).Waves[0]; w.MaxConcurrency != 1 {
		t.Errorf("the status shows a limit of %d", w.MaxConcurrency)
	}
}

func TestPlannedClustersKeepTheirSettings(t *testing.T) {
	h, name := halfDone(t)
	settings := func() map[string]fleetv1.UpgradeSettings {
		all := map[string]fleetv1.UpgradeSettings{}
		for _, cu := range h.upgrades() {
			all[cu.Name] = cu.Spec.Upgrade
		}
		return all
	}
	before := settings()
	h.policy(func(s *fleetv1.RolloutPolicySpec) {
		s.Upgrade = &fleetv1.PolicyUpgrade{
			Order: fleetv1.OrderWorkersOnly, MaxConcurrentMachines: new(int32(9)),
			Machine: &fleetv1.PolicyMachine{MaxAttempts: new(int32(9)), Timeout: &metav1.Duration{Duration: time.Hour}},
		}
		s.Unreachable = &fleetv1.Unreachable{BeforeStart: fleetv1.BeforeStartFail}
		s.Deferral = &fleetv1.Deferral{Max: &metav1.Duration{}}
	})
	h.settle(name)
	if diff := cmp.Diff(before, settings()); diff != "" {
		t.Errorf("(-before +after):\n%s", diff)
	}
}

func TestANewTargetReplacesTheRollout(t *testing.T) {
	h, old := halfDone(t)
	h.setTarget(second)
	h.reconcilePolicy()
	h.settle(old)
	want := map[string]fleetv1.Intent{"a": "Withdraw", "b": "Withdraw", "c": "Withdraw"}
	if diff := cmp.Diff(want, h.active(old)); diff != "" {
		t.Errorf("the old rollout (-want +got):\n%s", diff)
	}
	if s := h.status(old); s.Phase != fleetv1.RolloutSuperseded || len(h.allRollouts()) != 2 {
		t.Errorf("%s of %d rollouts", s.Phase, len(h.allRollouts()))
	}
}
