// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

func lasting(d time.Duration) *metav1.Duration { return &metav1.Duration{Duration: d} }

// The totals stay those of the commit. A wave that was removed from the policy does not change.
func TestPolicyEditsApplyToWavesImmediately(t *testing.T) {
	half, single := intstr.FromString("50%"), intstr.FromInt32(1)
	early := policy.Wave{Name: "early", Planned: 4, MaxConcurrency: 2, MaxFailures: 1}
	gone := plan.Settings{Waves: []plan.WaveSettings{{
		Name: "early", Soak: time.Hour, Approvals: 2, Deadline: 8 * time.Hour, DeadlineContinue: true,
	}}}
	cases := map[string]struct {
		waves  []fleetv1.Wave
		stored plan.Settings
		want   policy.Wave
	}{
		"a wave with all defaults": {
			[]fleetv1.Wave{{Name: "early"}}, gone, policy.Wave{Name: "early", Planned: 4, MaxConcurrency: 1, Approvals: 2, ApprovalsLowered: true},
		},
		"a percentage refers to the planned clusters": {
			[]fleetv1.Wave{{Name: "early", MaxConcurrency: &half, MaxFailures: &half}},
			gone,
			policy.Wave{Name: "early", Planned: 4, MaxConcurrency: 2, MaxFailures: 2, Approvals: 2, ApprovalsLowered: true},
		},
		"soak, deadline and approval": {
			[]fleetv1.Wave{{
				Name: "early", MaxConcurrency: &single, SoakDuration: lasting(time.Hour), Deadline: lasting(8 * time.Hour),
				OnDeadline: fleetv1.OnDeadlineContinue, Approval: &fleetv1.ApprovalGate{Count: 2},
			}},
			plan.Settings{},
			policy.Wave{
				Name: "early", Planned: 4, MaxConcurrency: 1, Soak: time.Hour, Deadline: 8 * time.Hour, DeadlineContinue: true,
				Approvals: 2,
			},
		},
		"a limit that cannot be read stays as it was": {
			[]fleetv1.Wave{{Name: "early", MaxConcurrency: new(intstr.FromString("many")), MaxFailures: new(intstr.FromString("-1"))}},
			plan.Settings{},
			early,
		},
		"renamed: as it was stored": {
			[]fleetv1.Wave{{Name: "soon", MaxConcurrency: &half}},
			gone,
			policy.Wave{
				Name: "early", Planned: 4, MaxConcurrency: 2, MaxFailures: 1, Soak: time.Hour, Deadline: 8 * time.Hour,
				DeadlineContinue: true, Approvals: 2,
			},
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			h := hubOf(anyTime(), nil)
			h.Policy.Spec.Waves = c.waves
			h.Rollout.Status.Settings = c.stored.Text()
			if diff := cmp.Diff(c.want, model.Fleet(h).Waves[1]); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// The highest minApprovals in a wave applies. It is not part of the digest, so lowering it invalidates no approval.
func TestWavesRequireTheMinApprovalsOfTheirManagementClusters(t *testing.T) {
	h := hubOf(anyTime(), nil, seen("mgmt-a/shop/a"), seen("mgmt-a/shop/b"), seen("mgmt-a/shop/c"))
	for i, in := range [][2]string{{"canaries", "mgmt-a"}, {"early", "bank"}, {"early", "mgmt-b"}} {
		h.ClusterUpgrades[i].Spec.Wave, h.ClusterUpgrades[i].Spec.ManagementCluster = in[0], in[1]
	}
	h.Members["bank"], h.Members["mgmt-b"] = member("bank", nil), member("mgmt-b", nil)
	h.Members["bank"].Spec.MinApprovals, h.Members["mgmt-b"].Spec.MinApprovals = 2, 1
	f := model.Fleet(h)
	var got []string
	for _, w := range f.Waves {
		got = append(got, fmt.Sprintf("%s %d %s", w.Name, w.ApprovalsNeeded(), w.MinApprovalsOf))
	}
	if diff := cmp.Diff([]string{"canaries 0 ", "early 2 bank", "catch-up 0 "}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	h.Members["bank"].Spec.MinApprovals = 1
	if lower := model.Fleet(h); lower.Digest != f.Digest || lower.Waves[1].ApprovalsNeeded() != 1 {
		t.Errorf("digest %s, was %s; %+v", lower.Digest, f.Digest, lower.Waves[1])
	}
}

func TestAWaveKeepsItsHighestApprovalCount(t *testing.T) {
	for name, c := range map[string]struct {
		stored fleetv1.RolloutStatus
		want   int
	}{
		"the count was lower":  {fleetv1.RolloutStatus{ApprovalCounts: []fleetv1.ApprovalCount{{Wave: "early", Count: 1}}}, 2},
		"the count was higher": {fleetv1.RolloutStatus{ApprovalCounts: []fleetv1.ApprovalCount{{Wave: "early", Count: 3}}}, 3},
		"an earlier release has stored a higher one": {
			fleetv1.RolloutStatus{Settings: plan.Settings{Waves: []plan.WaveSettings{{Name: "early", Approvals: 3}}}.Text()}, 3,
		},
		"an earlier release has applied the lower one": {fleetv1.RolloutStatus{
			Settings:         plan.Settings{Waves: []plan.WaveSettings{{Name: "early", Approvals: 2}}}.Text(),
			LoweredApprovals: []fleetv1.LoweredApproval{{Wave: "early", From: 3, To: 2}},
		}, 2},
	} {
		h := hubOf(anyTime(), nil)
		h.Policy.Spec.Waves = []fleetv1.Wave{{Name: "early", Approval: &fleetv1.ApprovalGate{Count: 2}}}
		s := &h.Rollout.Status
		s.ApprovalCounts, s.Settings, s.LoweredApprovals = c.stored.ApprovalCounts, c.stored.Settings, c.stored.LoweredApprovals
		if diff := cmp.Diff([]fleetv1.ApprovalCount{{Wave: "early", Count: int32(c.want)}}, model.ApprovalCounts(model.Fleet(h))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestTrialsKeepTheirApprovalsWithoutCanaries(t *testing.T) {
	h := hubOf(anyTime(), nil)
	h.Rollout.Status.Waves = h.Rollout.Status.Waves[1:]
	h.Rollout.Status.ApprovalCounts = []fleetv1.ApprovalCount{{Wave: fleetv1.WaveCanaries, Count: 1}}
	h.Policy.Spec.Canaries = fleetv1.Canaries{None: new(true)}
	if got := model.Fleet(h).Trials; !got.Enabled || got.Approvals != 1 {
		t.Errorf("got %+v", got)
	}
}

func TestPolicyEditsApplyToCanariesImmediately(t *testing.T) {
	h := hubOf(anyTime(), nil)
	h.Policy.Spec.Canaries = fleetv1.Canaries{
		Names: []string{"a"}, SoakDuration: lasting(time.Hour), Deadline: lasting(2 * time.Hour),
		Approval: &fleetv1.ApprovalGate{Count: 1},
	}
	want := policy.Wave{
		Name: "canaries", Canary: true, Planned: 1, MaxConcurrency: 1, StartedAt: now, Soak: time.Hour, Deadline: 2 * time.Hour,
		Approvals: 1,
	}
	if diff := cmp.Diff(want, model.Fleet(h).Waves[0]); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	h.Rollout.Status.Settings = model.Settings(h, model.Fleet(h)).Text()
	h.Policy.Spec.Canaries = fleetv1.Canaries{None: new(true)}
	if diff := cmp.Diff(want, model.Fleet(h).Waves[0]); diff != "" {
		t.Errorf("once the policy has none (-want +got):\n%s", diff)
	}
}

// Catch-up has the limits of the last wave.
func TestWaveClocksAreRestoredFromTheStatus(t *testing.T) {
	h := hubOf(anyTime(), nil)
	at := func(minutes int) *metav1.Time {
		return new(metav1.NewTime(now.Add(time.Duration(minutes) * time.Minute)))
	}
	h.Policy.Spec.Waves = []fleetv1.Wave{{Name: "early", MaxConcurrency: new(intstr.FromInt32(3))}}
	h.Rollout.Status.Waves[1].Soak = &fleetv1.WaveSoak{ElapsedSeconds: 60, Since: at(1)}
	h.Rollout.Status.Waves[1].Deadline = &fleetv1.WaveDeadline{ElapsedSeconds: 90}
	h.Rollout.Status.Waves[1].ClosedAt = at(7)
	h.Rollout.Status.Waves = append(h.Rollout.Status.Waves, fleetv1.WaveStatus{
		Name: "catch-up", StartedAt: at(8), MaxConcurrency: 9, MaxFailures: 9,
	})
	got := model.Fleet(h).Waves
	want := []policy.Wave{
		{
			Name: "early", Planned: 4, MaxConcurrency: 3, SoakClock: policy.Clock{Elapsed: time.Minute, Since: at(1).Time},
			DeadlineClock: policy.Clock{Elapsed: 90 * time.Second}, ClosedAt: at(7).Time,
		},
		{Name: "catch-up", CatchUp: true, MaxConcurrency: 3, StartedAt: at(8).Time},
	}
	if diff := cmp.Diff(want, got[1:]); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	h.Rollout.Status.Plan = nil
	if waves := model.Fleet(h).Waves; waves[len(waves)-1].CatchUp {
		t.Error("there is catch-up before anything is planned")
	}
}

func TestFleetUsesThePolicySettings(t *testing.T) {
	h := hubOf(anyTime(), nil)
	h.Policy.Spec.FailureBudget = fleetv1.BudgetReserved
	h.Policy.Spec.Unreachable = &fleetv1.Unreachable{Grace: lasting(time.Minute), MaxUnknown: new(int32(0))}
	h.Policy.Spec.CatchUp = &fleetv1.CatchUp{Until: lasting(time.Hour)}
	h.Policy.Spec.Change = &fleetv1.Change{RequestedBy: "jane"}
	h.Rollout.Status.Waiting = &fleetv1.Waiting{Reason: "Paused", Message: "m", Since: new(metav1.NewTime(now))}
	h.Rollout.Status.Until = fleetv1.UntilAct
	f := model.Fleet(h)
	if !f.ReserveBudget || f.Unreachable != (policy.Unreachable{Grace: time.Minute}) || f.CatchUpFor != time.Hour ||
		f.RequestedBy != "jane" {
		t.Errorf("%+v", f)
	}
	want := &policy.Waiting{Reason: "Paused", Message: "m", Since: now, RequiresAction: true}
	if diff := cmp.Diff(want, f.LastWaiting); diff != "" {
		t.Errorf("shown (-want +got):\n%s", diff)
	}
}

func TestLimitsCountOtherRollouts(t *testing.T) {
	site := func(name string) func(*fleetv1.WorkloadCluster) {
		return func(wc *fleetv1.WorkloadCluster) { wc.Labels["site"] = name }
	}
	clusters := []*fleetv1.WorkloadCluster{
		seen("mgmt-a/shop/a", site("north")), seen("mgmt-a/shop/b"), seen("mgmt-a/shop/c", site("south")),
	}
	h := hubOf(anyTime(), nil, clusters...)
	h.Policy.Spec.Limits = []fleetv1.Limit{
		{Per: fleetv1.LimitPerManagementCluster, Max: 3}, {PerLabel: "site", Max: 1},
	}
	other := func(wc *fleetv1.WorkloadCluster, i fleetv1.Intent) *fleetv1.ClusterUpgrade {
		cu := of(wc, intent(i, 2, 2))
		cu.Spec.Rollout.UID = "other"
		return cu
	}
	h.ClusterUpgrades = append(h.ClusterUpgrades,
		other(clusters[0], fleetv1.IntentRun), other(clusters[1], fleetv1.IntentHold), other(clusters[2], fleetv1.IntentWait))
	h.ClusterUpgrades[0].Spec.Intent = fleetv1.IntentRun // The rollout's own clusters are counted separately.
	f := model.Fleet(h)
	want := []policy.Limit{
		{Max: 3, Elsewhere: map[string]int{"mgmt-a": 2}},
		{Label: "site", Max: 1, Elsewhere: map[string]int{"north": 1, "": 1}},
	}
	if diff := cmp.Diff(want, f.Limits); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	groups := [][]string{f.Clusters[0].Groups, f.Clusters[1].Groups, f.Clusters[2].Groups}
	if diff := cmp.Diff([][]string{{"mgmt-a", "north"}, {"mgmt-a", ""}, {"mgmt-a", "south"}}, groups); diff != "" {
		t.Errorf("groups (-want +got):\n%s", diff)
	}
}
