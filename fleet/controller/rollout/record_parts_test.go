// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
)

const recordNamespace = "fleet"

// hour returns the given hour of the day on which the tests take place.
func hour(n int) metav1.Time { return metav1.NewTime(time.Date(2026, 12, 1, n, 0, 0, 0, time.UTC)) }

func object(name string, created int) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: recordNamespace, Name: name, CreationTimestamp: hour(created)}
}

func numberedRollout(name string, created int) *fleetv1.Rollout {
	ro := &fleetv1.Rollout{ObjectMeta: object(name, created)}
	ro.UID = "uid-ro"
	ro.Spec = fleetv1.RolloutSpec{
		Policy: fleetv1.LocalRef{Name: "k8s", UID: "uid-k8s"}, Number: 1,
		Target: fleetv1.Target{Channel: new("1.33-classic/stable"), Version: "v1.33.9"},
	}
	return ro
}

func upgrade(name string, position int32, s fleetv1.ClusterUpgradeStatus) *fleetv1.ClusterUpgrade {
	return &fleetv1.ClusterUpgrade{
		ObjectMeta: object("k8s-1-"+name, 1),
		Spec: fleetv1.ClusterUpgradeSpec{
			Rollout: fleetv1.LocalRef{Name: "k8s-1", UID: "uid-ro"}, ManagementCluster: "a", Wave: "rest", Position: position,
			Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: name, UID: "uid-1"}, From: []string{"v1.33.4"},
		},
		Status: s,
	}
}

func TestEachClusterIsRecorded(t *testing.T) {
	machines := func(kubelets ...string) (list []fleetv1.MachineProgress) {
		for _, k := range kubelets {
			list = append(list, fleetv1.MachineProgress{Kubelet: k})
		}
		return list
	}
	begun := func(phase fleetv1.UpgradePhase, kubelets ...string) fleetv1.ClusterUpgradeStatus {
		return fleetv1.ClusterUpgradeStatus{
			Phase: phase, StartedAt: new(hour(2)), EndedAt: new(hour(3)), Attempts: 1, Windows: 1, Machines: machines(kubelets...),
		}
	}
	for name, c := range map[string]struct {
		status fleetv1.ClusterUpgradeStatus
		change func(*fleetv1.ClusterUpgrade)
		want   fleetv1.RecordedCluster
	}{
		"upgraded": {
			status: begun(fleetv1.UpgradeSucceeded, "v1.33.9", "v1.33.9"),
			want: fleetv1.RecordedCluster{
				Result: fleetv1.UpgradeSucceeded, To: []string{"v1.33.9"}, StartedAt: new(hour(2)), EndedAt: new(hour(3)), Attempts: 1, Windows: 1,
			},
		},
		"failed half-way": {
			status: func() fleetv1.ClusterUpgradeStatus {
				s := begun(fleetv1.UpgradeFailed, "v1.33.10", "v1.33.9", "")
				s.Reason, s.Message = "MachineQuarantined", strings.Repeat("x", 1024)
				return s
			}(),
			want: fleetv1.RecordedCluster{
				Result: fleetv1.UpgradeFailed, To: []string{"v1.33.9", "v1.33.10"}, StartedAt: new(hour(2)), EndedAt: new(hour(3)), Attempts: 1,
				Windows: 1, Reason: "MachineQuarantined", Message: strings.Repeat("x", 511) + "…",
			},
		},
		"not started, so its machines are ignored": {
			status: fleetv1.ClusterUpgradeStatus{Machines: machines("v1.33.4")},
			want:   fleetv1.RecordedCluster{Result: fleetv1.UpgradePending},
		},
		"ineligible": {
			change: func(cu *fleetv1.ClusterUpgrade) {
				cu.Spec.Ineligible = &fleetv1.Ineligible{Reason: "Downgrade", Message: "it is newer"}
			},
			want: fleetv1.RecordedCluster{Result: fleetv1.UpgradeIneligible, Reason: "Downgrade", Message: "it is newer"},
		},
		"outside a window, unseen": {
			status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeSucceeded, Conditions: []metav1.Condition{
				{Type: fleetv1.OutsideWindowCondition, Message: "machines cp-1 ended between"},
			}},
			want: fleetv1.RecordedCluster{Result: fleetv1.UpgradeSucceeded, OutsideWindow: "machines cp-1 ended between"},
		},
		"urgent, bypassing the calendars": {
			status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeSucceeded, StartedAt: new(hour(2))},
			change: func(cu *fleetv1.ClusterUpgrade) {
				cu.Spec.Action, cu.Spec.Urgent = "now", &fleetv1.Urgent{Until: hour(4), Bypass: []fleetv1.Bypass{fleetv1.BypassCalendar}}
			},
			want: fleetv1.RecordedCluster{
				Result: fleetv1.UpgradeSucceeded, StartedAt: new(hour(2)), Action: "now", Bypass: []fleetv1.Bypass{fleetv1.BypassCalendar},
			},
		},
		"after it was no longer urgent": {
			status: fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeSucceeded, StartedAt: new(hour(5))},
			change: func(cu *fleetv1.ClusterUpgrade) {
				cu.Spec.Urgent = &fleetv1.Urgent{Until: hour(4), Bypass: []fleetv1.Bypass{fleetv1.BypassCalendar}}
			},
			want: fleetv1.RecordedCluster{Result: fleetv1.UpgradeSucceeded, StartedAt: new(hour(5))},
		},
	} {
		t.Run(name, func(t *testing.T) {
			cu := upgrade("eu-1", 0, c.status)
			if c.change != nil {
				c.change(cu)
			}
			other := upgrade("eu-2", 0, c.status)
			other.Spec.Rollout.UID = "another"
			parts := rollout.RecordParts(model.Hub{
				Rollout: numberedRollout("k8s-1", 1), ClusterUpgrades: []*fleetv1.ClusterUpgrade{other, cu},
			}, fleetv1.RolloutStatus{})
			c.want.Name, c.want.UID, c.want.Wave, c.want.From = "a/shop/eu-1", "uid-1", "rest", []string{"v1.33.4"}
			if diff := cmp.Diff([]fleetv1.RecordedCluster{c.want}, parts[1].Spec.Clusters); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestPart1RecordsUsersAndTheirActions(t *testing.T) {
	approval := func(name string, created int, valid string) *fleetv1.Approval {
		return &fleetv1.Approval{
			ObjectMeta: object(name, created),
			Spec: fleetv1.ApprovalSpec{
				Rollout: "k8s-1", Wave: "rest", PlanDigest: "d1", Decision: fleetv1.DecisionApproved, By: "jane", Reason: "fine", Reference: "CHG1",
			},
			Status: fleetv1.ApprovalStatus{Conditions: []metav1.Condition{{Type: fleetv1.ValidCondition, Reason: valid}}},
		}
	}
	freeze := func(in, name string, created int, until *metav1.Time) *fleetv1.Freeze {
		fz := &fleetv1.Freeze{ObjectMeta: object(name, created)}
		fz.Namespace = in
		fz.Spec = fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, By: "omar", Reason: "holidays", Until: until}
		fz.Status.Scope = "all"
		return fz
	}
	elsewhere := freeze(recordNamespace, "elsewhere", 2, nil)
	short := freeze(recordNamespace, "short", 1, new(hour(3)))
	short.Spec.LiftedBy = "erika"
	elsewhere.Spec.Scope = fleetv1.FreezeScope{Clusters: []string{"b/shop/us-1"}}
	actions := []fleetv1.RecordedAction{{Name: "retry", Verb: fleetv1.VerbRetry, By: "oncall", At: hour(4)}}
	waves := []fleetv1.WaveStatus{{Name: "rest", Planned: 1, Failed: 1}}
	h := model.Hub{
		Rollout: numberedRollout("k8s-1", 1),
		Policy: &fleetv1.RolloutPolicy{Spec: fleetv1.RolloutPolicySpec{
			Paused: true, Change: &fleetv1.Change{Reference: "CHG1", RequestedBy: "rob"},
		}},
		Approvals: []*fleetv1.Approval{approval("late", 3, "Expired"), approval("early", 2, "Counted")},
		Freezes: []*fleetv1.Freeze{
			freeze("windlass-system", "hub", 2, nil), freeze(recordNamespace, "over", 0, new(hour(0))), freeze(recordNamespace, "later", 9, nil),
			short, elsewhere,
		},
	}
	h.Rollout.Spec.Action = "restart"
	parts := rollout.RecordParts(h, fleetv1.RolloutStatus{
		Phase: fleetv1.RolloutCompletedWithFailures, StartedAt: new(hour(2)), EndedAt: new(hour(8)), Digest: "d1", Settings: "{}",
		Plan: &fleetv1.RolloutPlan{Hash: "h", Total: 1}, Failed: 1, Waves: waves, Actions: actions,
		Conditions: []metav1.Condition{{Type: fleetv1.ReadyCondition, Reason: "FailuresWithinBudget", Message: "1 failed"}},
	})
	given := func(name string, at int, valid string) fleetv1.RecordedApproval {
		return fleetv1.RecordedApproval{
			Name: name, Wave: "rest", Decision: fleetv1.DecisionApproved, By: "jane", At: new(hour(at)), PlanDigest: "d1", Valid: valid,
			Reason: "fine", Reference: "CHG1",
		}
	}
	want := &fleetv1.RolloutRecord{
		Namespace: recordNamespace, Name: "k8s-1-1", Annotations: map[string]string{"argocd.argoproj.io/sync-options": "Prune=false"},
		Labels: map[string]string{
			"fleet.windlass.dev/policy": "k8s", "fleet.windlass.dev/rollout": "k8s-1", "fleet.windlass.dev/part": "1",
			"fleet.windlass.dev/target": rollout.TargetHash(h.Rollout.Spec.Target),
		},
		Spec: fleetv1.RolloutRecordSpec{
			Rollout: fleetv1.LocalRef{Name: "k8s-1", UID: "uid-ro"}, Part: 1, Parts: 1, Policy: "k8s", Settings: "{}", Digest: "d1",
			Target: "channel=1.33-classic/stable", Version: "v1.33.9", Reference: "CHG1", RequestedBy: "rob",
			Action: "restart", Phase: fleetv1.RolloutCompletedWithFailures, Reason: "FailuresWithinBudget", Message: "1 failed",
			CreatedAt: new(hour(1)), StartedAt: new(hour(2)), EndedAt: new(hour(8)), Plan: &fleetv1.RolloutPlan{Hash: "h", Total: 1}, Failed: 1,
			Waves: waves, Actions: actions,
			Approvals: []fleetv1.RecordedApproval{given("early", 2, "Counted"), given("late", 3, "Expired")},
			Freezes: []fleetv1.RecordedFreeze{
				{Name: "short", Scope: "all", Effect: "NoNewMachines", From: new(hour(1)), Until: new(hour(3)), By: "omar", LiftedBy: "erika", Reason: "holidays"},
				{Name: "windlass-system/hub", Scope: "all", Effect: "NoNewMachines", From: new(hour(2)), By: "omar", Reason: "holidays"},
			},
		},
	}
	ignore := cmpopts.IgnoreFields(fleetv1.RolloutRecordSpec{}, "PolicySpec")
	if diff := cmp.Diff([]*fleetv1.RolloutRecord{want}, parts, ignore); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if text := parts[0].Spec.PolicySpec; !strings.Contains(text, "\npaused: true\n") {
		t.Errorf("the policy: %s", text)
	}
}

func TestARecordOf10000ClustersHasPartsUnder100KiB(t *testing.T) {
	h := model.Hub{Rollout: numberedRollout("k8s-1", 1)}
	long := strings.Repeat("x", 1024)
	for i := range 10000 {
		cu := upgrade(fmt.Sprintf("%0250d", i), int32(9999-i), fleetv1.ClusterUpgradeStatus{
			Phase: fleetv1.UpgradeFailed, Reason: "MachineQuarantined", Message: long, StartedAt: new(hour(1)), EndedAt: new(hour(2)),
			Attempts: 3, Windows: 2, Machines: []fleetv1.MachineProgress{{Kubelet: "v1.33.9"}, {Kubelet: "v1.33.4"}},
			Conditions: []metav1.Condition{{Type: fleetv1.OutsideWindowCondition, Message: long}},
		})
		cu.Spec.Action = strings.Repeat("a", 253)
		h.ClusterUpgrades = append(h.ClusterUpgrades, cu)
	}
	parts := rollout.RecordParts(h, fleetv1.RolloutStatus{})
	if len(parts) != 201 || parts[200].Name != "k8s-1-201" || parts[200].Spec.Parts != 201 {
		t.Fatalf("%d parts, the last is %s", len(parts), parts[len(parts)-1].Name)
	}
	if last := parts[200].Spec.Clusters; len(last) != 50 || !strings.HasSuffix(last[49].Name, "/"+strings.Repeat("0", 250)) {
		t.Errorf("the last part has %d clusters", len(last))
	}
	text, err := json.Marshal(parts[1])
	if err != nil || len(text) > 100<<10 {
		t.Errorf("a part has %d bytes: %v", len(text), err)
	}
}

func TestEquivalentTargetsHaveOneHash(t *testing.T) {
	at := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	target := func(version string, at time.Time) fleetv1.Target {
		resolved, err := model.Resolve(fleetv1.Target{
			Channel: new("1.33-classic/stable"), Version: version, RefreshedAfter: new(metav1.NewTime(at)),
		})
		if err != nil {
			t.Fatal(err)
		}
		return resolved
	}
	first := rollout.TargetHash(target("", at))
	if same := rollout.TargetHash(target("v1.33", at.In(time.FixedZone("", 3600)))); same != first || len(first) != 20 {
		t.Errorf("%s and %s", first, same)
	}
	if another := rollout.TargetHash(target("v1.33.9", at)); another == first {
		t.Error("another version has the same hash")
	}
}
