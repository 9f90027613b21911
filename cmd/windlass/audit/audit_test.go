// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package audit_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/windlass-dev/windlass/cmd/windlass/audit"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/golden"
)

const (
	namespace = "fleet"
	rollout   = "k8s-1-33-7c2f1"
)

// at is a time in December 2026.
func at(day, hour, minute int) *metav1.Time {
	return new(metav1.NewTime(time.Date(2026, 12, day, hour, minute, 0, 0, time.UTC)))
}

func part(number int32, spec fleetv1.RolloutRecordSpec) *fleetv1.RolloutRecord {
	r := &fleetv1.RolloutRecord{Spec: spec}
	r.Namespace, r.Name = namespace, rollout+"-"+strconv.Itoa(int(number))
	r.Labels = map[string]string{
		"fleet.windlass.dev/policy": "k8s-1-33", "fleet.windlass.dev/part": strconv.Itoa(int(number)),
	}
	r.Spec.Rollout, r.Spec.Part, r.Spec.Parts = fleetv1.LocalRef{Name: rollout, UID: "u-1"}, number, 3
	return r
}

// hub has the record of a rollout of four clusters, and a Rollout that goes on.
func hub(t *testing.T) client.Client {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := fleetv1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	succeeded := func(name, wave string, started, ended *metav1.Time) fleetv1.RecordedCluster {
		return fleetv1.RecordedCluster{
			Name: name, UID: "c-1", Wave: wave, Result: fleetv1.UpgradeSucceeded, From: []string{"v1.33.4"}, To: []string{"v1.33.9"},
			StartedAt: started, EndedAt: ended, Attempts: 1, Windows: 1,
		}
	}
	urgent := succeeded("mgmt-a/shop/eu-2", "rest", at(1, 14, 30), at(1, 15, 12))
	urgent.Bypass, urgent.Action = []fleetv1.Bypass{fleetv1.BypassCalendar}, "now-eu-2"
	unseen := succeeded("mgmt-b/prod/us-1-19-shop", "rest", at(2, 22, 0), at(4, 0, 10))
	unseen.Windows = 2
	unseen.OutsideWindow = "machines us-1-cp-2 finished between 2026-12-03T02:00:00Z and 2026-12-03T04:00:00Z, while their management " +
		"cluster was unreachable and no machine was allowed to start"
	failed := fleetv1.RecordedCluster{
		Name: "mgmt-b/prod/us-2", Wave: "rest", Result: fleetv1.UpgradeFailed, From: []string{"v1.33.4"},
		To: []string{"v1.33.4", "v1.33.9"}, StartedAt: at(2, 22, 0), EndedAt: at(2, 23, 40), Attempts: 3, Windows: 1,
		Reason: "MachineQuarantined", Message: "=machine us-2-cp-1 failed 3 times: no space left on device",
	}
	older := fleetv1.RecordedCluster{
		Name: "mgmt-b/prod/us-3", Wave: "none", Result: fleetv1.UpgradeIneligible, From: []string{"v1.34.1"},
		Reason: "Downgrade", Message: "mgmt-b/prod/us-3: runs v1.34.1, which is newer than v1.33.9",
	}
	going := &fleetv1.Rollout{Spec: fleetv1.RolloutSpec{Policy: fleetv1.LocalRef{Name: "k8s-1-34"}}}
	going.Namespace, going.Name = namespace, "k8s-1-34-00000"
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(
		going,
		part(1, fleetv1.RolloutRecordSpec{
			Policy: "k8s-1-33", Target: "channel=1.33-classic/stable", Version: "v1.33.9", Reference: "CHG0042",
			RequestedBy: "rob@example.com", Phase: fleetv1.RolloutCompletedWithFailures, Reason: "FailuresWithinBudget",
			Message: "3 of 4 clusters succeeded, 1 failed, which maxFailures allows", StartedAt: at(1, 12, 0), EndedAt: at(4, 0, 10),
			Plan: &fleetv1.RolloutPlan{Hash: "h", Total: 4, AtTarget: 7, Ineligible: 1}, Done: 3, Failed: 1,
			Waves: []fleetv1.WaveStatus{
				{Name: "canaries"}, {Name: "rest", Approvals: &fleetv1.WaveApprovals{Needed: 1, Given: 1, By: []string{"jane@example.com"}}},
			},
			Approvals: []fleetv1.RecordedApproval{
				{
					Name: "rob", Wave: "rest", Decision: fleetv1.DecisionApproved, By: "rob@example.com", At: at(1, 13, 1),
					Valid: "RequestedBySelf", Reason: "go",
				},
				{
					Name: "jane", Wave: "rest", Decision: fleetv1.DecisionApproved, By: "jane@example.com", At: at(1, 13, 5), Valid: "Counted",
					Reason: "canaries checked, no alerts", Reference: "CHG0042",
				},
			},
			Actions: []fleetv1.RecordedAction{{
				Name: "now-eu-2", Verb: fleetv1.VerbUpgradeNow, By: "oncall@example.com", At: *at(1, 14, 29),
				Message: "1 cluster is next, and does not wait for calendars", Reason: "kernel hole", Reference: "INC4711",
			}},
			Freezes: []fleetv1.RecordedFreeze{{
				Name: "sale", Scope: "management clusters mgmt-b", From: at(1, 0, 0), Until: at(2, 20, 0), By: "omar@example.com",
				LiftedBy: "oncall@example.com", Reason: "winter sale",
			}},
		}),
		part(2, fleetv1.RolloutRecordSpec{Clusters: []fleetv1.RecordedCluster{
			succeeded("mgmt-a/shop/eu-1", "canaries", at(1, 12, 0), at(1, 12, 41)), urgent,
		}}),
		part(3, fleetv1.RolloutRecordSpec{Clusters: []fleetv1.RecordedCluster{unseen, failed, older}}),
	).Build()
}

func TestTheReportAsTextAndCSV(t *testing.T) {
	r, err := audit.Load(t.Context(), hub(t), namespace, rollout)
	if err != nil {
		t.Fatal(err)
	}
	var text, csv strings.Builder
	if err := r.Text(&text); err != nil {
		t.Error(err)
	}
	if err := r.CSV(&csv); err != nil {
		t.Error(err)
	}
	golden.Fits(t, 80, text.String())
	golden.Equal(t, "testdata/report.txt", text.String())
	golden.Equal(t, "testdata/report.csv", csv.String())
}

func TestWhereThereIsNoRecordTheErrorSaysWhatToDo(t *testing.T) {
	for name, says := range map[string]string{
		"k8s-1-34-00000": "rollout k8s-1-34-00000 has not ended, so it has no record yet; see windlass status k8s-1-34 -n fleet",
		"k8s-1-33":       "k8s-1-33 is a policy; specify one of its rollouts (newest first): " + rollout,
		"k8s":            "there is no record of a rollout k8s in namespace fleet; kubectl get rolloutrecords -n fleet lists all",
	} {
		if _, err := audit.Load(t.Context(), hub(t), namespace, name); err == nil || err.Error() != says {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestNoCellIsAFormula: versions are what members say.
func TestNoCellIsAFormula(t *testing.T) {
	r, err := audit.Load(t.Context(), hub(t), namespace, rollout)
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		"=cmd|' /C calc'!A0": "'=cmd|' /C calc'!A0", "+1": "'+1", "-1": "'-1", "@SUM(A1)": "'@SUM(A1)", "\t\r\n=1": "'=1", "v1.33.4": "v1.33.4",
	} {
		r.Clusters[0].From = []string{text}
		var csv strings.Builder
		if err := r.CSV(&csv); err != nil || !strings.Contains(csv.String(), ","+want+",") {
			t.Errorf("%q: %v, %s", text, err, csv.String())
		}
	}
}
