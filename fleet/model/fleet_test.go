// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// upgrade returns a ClusterUpgrade of rollout ro-1 that has not started.
func upgrade(name string, change ...func(*fleetv1.ClusterUpgrade)) *fleetv1.ClusterUpgrade {
	cu := &fleetv1.ClusterUpgrade{
		Name: name, Generation: 1,
		Spec: fleetv1.ClusterUpgradeSpec{
			Rollout: fleetv1.LocalRef{Name: "ro", UID: "ro-1"}, ManagementCluster: "mgmt-a", Wave: "early",
			Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name}, Intent: fleetv1.IntentWait, Artifact: "v1.33.9",
		},
	}
	for _, c := range change {
		c(cu)
	}
	return cu
}

// intent sets the intent, its generation, and the generation that was confirmed.
func intent(i fleetv1.Intent, generation, observed int64) func(*fleetv1.ClusterUpgrade) {
	return func(cu *fleetv1.ClusterUpgrade) {
		cu.Spec.Intent, cu.Generation, cu.Status.ObservedGeneration = i, generation, observed
	}
}

func phase(p fleetv1.UpgradePhase) func(*fleetv1.ClusterUpgrade) {
	return func(cu *fleetv1.ClusterUpgrade) { cu.Status.Phase = p }
}

func claimed(cu *fleetv1.ClusterUpgrade) { cu.Status.Claimed = true }
func settled(cu *fleetv1.ClusterUpgrade) { cu.Status.Settled = true }
func ineligible(cu *fleetv1.ClusterUpgrade) {
	cu.Spec.Ineligible = &fleetv1.Ineligible{Reason: fleetv1.DowngradeReason}
}

// Limits count the intents that the hub has written (invariant "Intent before effect").
func TestAnUpgradeUsesASlotUntilItsReleaseIsConfirmed(t *testing.T) {
	cases := map[string]struct {
		cu                  *fleetv1.ClusterUpgrade
		inFlight, returning bool
	}{
		"created, never started": {upgrade("a"), false, false},
		"deferred, with the intent to run": {
			upgrade("a", intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeDeferred), settled), true, false,
		},
		"deferred, and the revocation is not confirmed": {
			upgrade("a", intent(fleetv1.IntentWait, 3, 2), phase(fleetv1.UpgradeDeferred), settled), true, true,
		},
		"deferred": {
			upgrade("a", intent(fleetv1.IntentWait, 3, 3), phase(fleetv1.UpgradeDeferred), settled), false, false,
		},
		"created and reconciled": {
			upgrade("a", intent(fleetv1.IntentWait, 1, 1), phase(fleetv1.UpgradePending)), false, false,
		},
		"created, not reconciled":   {upgrade("a", intent(fleetv1.IntentWait, 1, 0)), false, false},
		"started, not yet observed": {upgrade("a", intent(fleetv1.IntentRun, 2, 1)), true, false},
		"running": {
			upgrade("a", intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeProgressing)), true, false,
		},
		"running without a status": {upgrade("a", intent(fleetv1.IntentRun, 2, 0)), true, false},
		"on hold": {
			upgrade("a", intent(fleetv1.IntentHold, 3, 3), phase(fleetv1.UpgradeHolding)), true, false,
		},
		"withdrawing": {upgrade("a", intent(fleetv1.IntentWithdraw, 3, 2)), true, false},
		"succeeded, annotations not removed": {
			upgrade("a", intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeSucceeded)), true, false,
		},
		"succeeded and settled": {
			upgrade("a", intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeSucceeded), settled), false, false,
		},
		"failed, annotations not removed": {
			upgrade("a", intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeFailed)), true, false,
		},
		"failed and settled": {
			upgrade("a", intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeFailed), settled), false, false,
		},
		"withdrawn and settled": {
			upgrade("a", intent(fleetv1.IntentWithdraw, 3, 3), phase(fleetv1.UpgradeSkipped), settled), false, false,
		},
		"removed, with nothing to clean up": {
			upgrade("a", intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeRemoved)), false, false,
		},
		"settled, but not ended": {
			upgrade("a", intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeProgressing), settled), true, false,
		},
		"revoked, not yet observed": {upgrade("a", intent(fleetv1.IntentWait, 3, 2)), true, true},
		"revoked, and the claim is still held": {
			upgrade("a", intent(fleetv1.IntentWait, 3, 3), claimed), true, true,
		},
		"deferred while its claim cannot be released": {
			upgrade("a", intent(fleetv1.IntentWait, 3, 3), claimed, phase(fleetv1.UpgradeDeferred)), false, false,
		},
		"deferred, and the Wait intent is not yet observed": {
			upgrade("a", intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeDeferred), settled), true, false,
		},
		"revoked and released":                 {upgrade("a", intent(fleetv1.IntentWait, 3, 3)), false, false},
		"ineligible, regardless of its intent": {upgrade("a", intent(fleetv1.IntentRun, 2, 2), ineligible), false, false},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if got := model.InFlight(c.cu); got != c.inFlight {
				t.Errorf("in flight: %t", got)
			}
			f := model.Fleet(model.Hub{Rollout: rollout(), ClusterUpgrades: []*fleetv1.ClusterUpgrade{c.cu}})
			if len(f.Clusters) == 1 && f.Clusters[0].ReleasingSlot != c.returning {
				t.Errorf("returning: %t", f.Clusters[0].ReleasingSlot)
			}
		})
	}
}

// rollout returns a Rollout with a committed plan of canaries and one wave.
func rollout(change ...func(*fleetv1.Rollout)) *fleetv1.Rollout {
	ro := &fleetv1.Rollout{
		Name: "ro", UID: "ro-1",
		Spec: fleetv1.RolloutSpec{Target: target},
		Status: fleetv1.RolloutStatus{
			Plan: &fleetv1.RolloutPlan{Hash: "h"},
			Waves: []fleetv1.WaveStatus{
				{Name: "canaries", Canary: true, Planned: 1, MaxConcurrency: 1, StartedAt: new(metav1.NewTime(now))},
				{Name: "early", Planned: 4, MaxConcurrency: 2, MaxFailures: 1},
			},
			Proven: []fleetv1.ProvenVersion{{Architecture: "amd64", Version: "v1.33.9"}},
		},
	}
	for _, c := range change {
		c(ro)
	}
	return ro
}

func TestFleetConvertsHubObjects(t *testing.T) {
	at := func(position int32, wave string) func(*fleetv1.ClusterUpgrade) {
		return func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Position, cu.Spec.Wave = position, wave }
	}
	of := func(uid types.UID) func(*fleetv1.ClusterUpgrade) {
		return func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Rollout.UID = uid }
	}
	done := func(cu *fleetv1.ClusterUpgrade) {
		cu.Status.Phase, cu.Status.Reason, cu.Status.Message = fleetv1.UpgradeSucceeded, "Proven", "m"
		cu.Status.Since, cu.Status.EndedAt = new(metav1.NewTime(now)), new(metav1.NewTime(now.Add(time.Minute)))
		cu.Status.LastError, cu.Status.Settled = "once", true
		cu.Status.Versions = []fleetv1.ProvenVersion{{Architecture: "amd64", Version: "v1.33.9"}}
	}
	until := func(text string) func(*fleetv1.ClusterUpgrade) {
		return func(cu *fleetv1.ClusterUpgrade) { cu.Status.Until = text }
	}
	hub := model.Hub{
		Rollout:  rollout(),
		Policy:   &fleetv1.RolloutPolicy{Spec: fleetv1.RolloutPolicySpec{Paused: true, AnyTime: new(true)}},
		Members:  map[string]*fleetv1.ManagementCluster{"mgmt-a": member("mgmt-a", nil)},
		Siblings: map[types.UID]bool{"ro-0": true},
		ClusterUpgrades: []*fleetv1.ClusterUpgrade{
			upgrade("c", at(3, "early"), until("2026-12-05T02:00:00Z")),
			upgrade("b", at(2, "early"), intent(fleetv1.IntentRun, 2, 2), phase(fleetv1.UpgradeProgressing)),
			upgrade("a", at(1, "canaries"), intent(fleetv1.IntentRun, 2, 2), done),
			upgrade("d", at(4, "a wave that is gone"), until(fleetv1.UntilAct)),
			upgrade("e", at(5, "early"), ineligible),
			upgrade("older", of("ro-0"), intent(fleetv1.IntentRun, 2, 2)),
			upgrade("older-done", of("ro-0"), done),
			upgrade("another-policy", of("ro-9"), intent(fleetv1.IntentRun, 2, 2)),
		},
		PlanReason: "r", PlanMessage: "m",
	}
	cluster := func(id string, wave int, i policy.Intent) policy.Cluster {
		return policy.Cluster{ID: id, Path: "mgmt-a/shop/" + id, Member: "mgmt-a", Wave: wave, Artifact: "v1.33.9", Intent: i, Removed: true} // There is no inventory.
	}
	a, b := cluster("a", 0, policy.Run), cluster("b", 1, policy.Run)
	a.Phase, a.Reason, a.Message, a.LastError, a.Settled = policy.Succeeded, "Proven", "m", "once", true
	a.Fault = "m"
	a.Since, a.EndedAt, a.Versions = now, now.Add(time.Minute), map[string]string{"amd64": "v1.33.9"}
	b.Phase, b.Versions = policy.Progressing, map[string]string{}
	c, d := cluster("c", 1, policy.Wait), cluster("d", -1, policy.Wait)
	c.Versions, d.Versions = map[string]string{}, map[string]string{}
	c.Until, d.RequiresAction = time.Date(2026, 12, 5, 2, 0, 0, 0, time.UTC), true
	want := policy.Fleet{
		Name: "ro", Committed: true, PlanReason: "r", PlanMessage: "m", Paused: true, HasCanaries: true, OnMovedHalt: true,
		Trials:      policy.Trials{Enabled: true},
		OtherActive: 1, Verified: map[string]string{"amd64": "v1.33.9"}, Clusters: []policy.Cluster{a, b, c, d},
		Waves: []policy.Wave{
			{Name: "canaries", Canary: true, Planned: 1, MaxConcurrency: 1, StartedAt: now},
			{Name: "early", Planned: 4, MaxConcurrency: 2, MaxFailures: 1},
			{Name: "catch-up", CatchUp: true, MaxConcurrency: 2, MaxFailures: 1},
		},
		Calendars:   map[string]policy.Calendar{},
		Unreachable: policy.Unreachable{Grace: 10 * time.Minute, MaxUnknown: -1}, CatchUpFor: 720 * time.Hour,
		Members: map[string]policy.Member{"mgmt-a": {
			Active: 3, NeverAnswered: true, Reason: fleetv1.ConnectingReason, Message: "it has not been reconciled yet",
		}},
	}
	got := model.Fleet(hub)
	if len(got.Digest) != 64 {
		t.Errorf("digest %q", got.Digest)
	}
	if diff := cmp.Diff(want, got, cmpopts.IgnoreFields(want, "Digest")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestARolloutWithoutItsPolicyIsCancelled(t *testing.T) {
	policyThere := &fleetv1.RolloutPolicy{}
	deleted := func(ro *fleetv1.Rollout) { ro.DeletionTimestamp = new(metav1.NewTime(now)) }
	cases := map[string]struct {
		hub  model.Hub
		want bool
	}{
		"its policy exists":   {model.Hub{Rollout: rollout(), Policy: policyThere}, false},
		"its policy is gone":  {model.Hub{Rollout: rollout()}, true},
		"it is being deleted": {model.Hub{Rollout: rollout(deleted), Policy: policyThere}, true},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if got := model.Fleet(c.hub).Cancelled; got != c.want {
				t.Errorf("cancelled: %t", got)
			}
		})
	}
}

// Other phases are recomputed by each decision.
func TestLastingPhasesKeepTheirReason(t *testing.T) {
	for p, want := range map[fleetv1.RolloutPhase]policy.Phase{
		fleetv1.RolloutPlanning: "", fleetv1.RolloutProgressing: "", fleetv1.RolloutPaused: "",
		fleetv1.RolloutSucceeded: "", fleetv1.RolloutCompletedWithFailures: "",
		fleetv1.RolloutHalted: policy.PhaseHalted, fleetv1.RolloutCancelled: policy.PhaseCancelled,
		fleetv1.RolloutSuperseded: policy.PhaseSuperseded,
	} {
		f := model.Fleet(model.Hub{Rollout: rollout(func(ro *fleetv1.Rollout) {
			ro.Status.Phase = p
			ro.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Reason: "CanaryFailed", Message: "m"}}
		})})
		reason, message := "", ""
		if want != "" {
			reason, message = "CanaryFailed", "m"
		}
		if f.Stopped != want || f.StoppedReason != reason || f.StoppedMessage != message {
			t.Errorf("%s: %q %q %q", p, f.Stopped, f.StoppedReason, f.StoppedMessage)
		}
	}
}

func TestAManagementClusterIsReadyOnlyByItsCondition(t *testing.T) {
	ready := func(status metav1.ConditionStatus, reason string) *fleetv1.ManagementCluster {
		mc := member("mgmt-a", nil)
		mc.Spec.Access, mc.Spec.MaxConcurrentClusters = fleetv1.AccessUpgrade, new(int32(3))
		mc.Status.ClusterID = "a-uid"
		mc.Status.Conditions = []metav1.Condition{{
			Type: fleetv1.ReadyCondition, Status: status, Reason: reason, Message: "m",
			LastTransitionTime: metav1.NewTime(now),
		}}
		return mc
	}
	cases := map[string]struct {
		mc   *fleetv1.ManagementCluster
		want policy.Member
	}{
		"never reconciled": {member("mgmt-a", nil), policy.Member{
			NeverAnswered: true, Reason: fleetv1.ConnectingReason, Message: "it has not been reconciled yet",
		}},
		"never reachable": {
			func() *fleetv1.ManagementCluster {
				mc := ready(metav1.ConditionFalse, "Unreachable")
				mc.Status.ClusterID = ""
				return mc
			}(),
			policy.Member{NeverAnswered: true, Upgrade: true, MaxConcurrentClusters: 3, Reason: "Unreachable", Message: "m", Since: now},
		},
		"ready": {
			ready(metav1.ConditionTrue, "Available"), policy.Member{Ready: true, Upgrade: true, MaxConcurrentClusters: 3},
		},
		"ready, and the hub lacks permissions for upgrades": {
			ready(metav1.ConditionTrue, fleetv1.UpgradeNotPermittedReason),
			policy.Member{Ready: true, MaxConcurrentClusters: 3, Message: "m"},
		},
		"not ready": {ready(metav1.ConditionFalse, "Unreachable"), policy.Member{
			Upgrade: true, MaxConcurrentClusters: 3, Reason: "Unreachable", Message: "m", Since: now,
		}},
		"ready at the last reconcile, with an unknown field since": {
			func() *fleetv1.ManagementCluster {
				mc := ready(metav1.ConditionTrue, "Available")
				mc.Spec.Unknown = []string{"spec.maxConcurentClusters"}
				return mc
			}(),
			policy.Member{
				Upgrade: true, MaxConcurrentClusters: 3, Reason: "UnknownField", Message: "unknown field " +
					"spec.maxConcurentClusters; see kubectl explain managementcluster.spec",
			},
		},
		"not known": {ready(metav1.ConditionUnknown, "Connecting"), policy.Member{
			Upgrade: true, MaxConcurrentClusters: 3, Reason: "Connecting", Message: "m", Since: now,
		}},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			f := model.Fleet(model.Hub{
				Rollout: rollout(), Members: map[string]*fleetv1.ManagementCluster{"mgmt-a": c.mc},
			})
			if diff := cmp.Diff(c.want, f.Members["mgmt-a"]); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestARolloutIsPausedWhileASpecCannotBeDecoded(t *testing.T) {
	const problem = "spec.x: bad time"
	for name, h := range map[string]model.Hub{
		"Rollout": {Rollout: rollout(func(ro *fleetv1.Rollout) { ro.Spec.Unreadable = problem })},
		"ClusterUpgrade": {Rollout: rollout(), ClusterUpgrades: []*fleetv1.ClusterUpgrade{
			upgrade("a", func(cu *fleetv1.ClusterUpgrade) { cu.Spec.Unreadable = problem }),
		}},
	} {
		if got := model.Fleet(h).UnknownField; !strings.HasPrefix(got, name+" ") || !strings.Contains(got, problem) {
			t.Errorf("%s: %q", name, got)
		}
	}
}
