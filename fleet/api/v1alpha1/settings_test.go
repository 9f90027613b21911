// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1_test

import (
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestSettings(t *testing.T) {
	defaults := fleetv1.UpgradeSettings{
		Order: fleetv1.OrderControlPlaneFirst, MaxConcurrentMachines: 1, SingleControlPlane: fleetv1.SingleControlPlaneAllowMarked,
		Machine: fleetv1.MachineSettings{
			Timeout: metav1.Duration{Duration: 30 * time.Minute}, MaxAttempts: 3, Backoff: metav1.Duration{Duration: time.Minute},
		},
		ProgressDeadline: &metav1.Duration{Duration: 4 * time.Hour}, ManagedTopology: fleetv1.ManagedTopologyRefuse,
	}
	with := func(edit func(*fleetv1.UpgradeSettings)) fleetv1.UpgradeSettings {
		s := defaults
		edit(&s)
		return s
	}
	tests := map[string]struct {
		upgrade *fleetv1.PolicyUpgrade
		want    fleetv1.UpgradeSettings
	}{
		"nothing said is all defaults":    {want: defaults},
		"empty settings are all defaults": {upgrade: &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{}}, want: defaults},
		"what is said is kept": {
			upgrade: &fleetv1.PolicyUpgrade{
				Order: fleetv1.OrderWorkersOnly, MaxConcurrentMachines: new(int32(4)),
				SingleControlPlane: fleetv1.SingleControlPlaneAllow, ManagedTopology: fleetv1.ManagedTopologyAllow,
			},
			want: with(func(s *fleetv1.UpgradeSettings) {
				s.Order, s.MaxConcurrentMachines = fleetv1.OrderWorkersOnly, 4
				s.SingleControlPlane, s.ManagedTopology = fleetv1.SingleControlPlaneAllow, fleetv1.ManagedTopologyAllow
			}),
		},
		"a machine's settings are filled in one by one": {
			upgrade: &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{MaxAttempts: new(int32(5))}},
			want:    with(func(s *fleetv1.UpgradeSettings) { s.Machine.MaxAttempts = 5 }),
		},
		"the time of all attempts is never too long": {
			upgrade: &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{Timeout: &metav1.Duration{Duration: 2 * time.Hour}}},
			want: with(func(s *fleetv1.UpgradeSettings) {
				s.Machine.Timeout = metav1.Duration{Duration: 2 * time.Hour}
				s.ProgressDeadline = &metav1.Duration{Duration: 6 * time.Hour}
			}),
		},
		"a drain has ten minutes": {
			upgrade: &fleetv1.PolicyUpgrade{Drain: &fleetv1.Drain{}},
			want: with(func(s *fleetv1.UpgradeSettings) {
				s.Drain = &fleetv1.Drain{Timeout: &metav1.Duration{Duration: 10 * time.Minute}}
			}),
		},
		"a backoff of zero is one": {
			upgrade: &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{Backoff: &metav1.Duration{}}},
			want:    with(func(s *fleetv1.UpgradeSettings) { s.Machine.Backoff = metav1.Duration{} }),
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, tc.upgrade.Settings()); diff != "" {
				t.Errorf("settings (-want +got):\n%s", diff)
			}
		})
	}
}

func TestSettingsOfAPolicy(t *testing.T) {
	long, short := &metav1.Duration{Duration: 8760 * time.Hour}, &metav1.Duration{Duration: time.Minute}
	after := metav1.NewTime(time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC))
	with := func(edit func(*fleetv1.UpgradeSettings)) fleetv1.UpgradeSettings {
		s := (*fleetv1.PolicyUpgrade)(nil).Settings()
		s.BeforeStart, s.DeferralMax = fleetv1.BeforeStartCatchUp, long
		s.Machine.StopAfterUndo = true
		s.FinishInWindow = true
		edit(&s)
		return s
	}
	tests := map[string]struct {
		spec fleetv1.RolloutPolicySpec
		want fleetv1.UpgradeSettings
	}{
		"nothing said is all defaults": {want: with(func(*fleetv1.UpgradeSettings) {})},
		"empty parts are all defaults": {
			spec: fleetv1.RolloutPolicySpec{Unreachable: &fleetv1.Unreachable{}, Deferral: &fleetv1.Deferral{}},
			want: with(func(*fleetv1.UpgradeSettings) {}),
		},
		"what is said is kept": {
			spec: fleetv1.RolloutPolicySpec{
				Target:      fleetv1.Target{RefreshedAfter: &after},
				Unreachable: &fleetv1.Unreachable{BeforeStart: fleetv1.BeforeStartWait},
				Deferral:    &fleetv1.Deferral{Max: short},
				Upgrade: &fleetv1.PolicyUpgrade{
					ProgressDeadline: long, Machine: &fleetv1.PolicyMachine{Expected: short},
					SingleControlPlane: fleetv1.SingleControlPlaneRefuse, FinishInWindow: new(false),
				},
			},
			want: with(func(s *fleetv1.UpgradeSettings) {
				s.RefreshedAfter, s.BeforeStart, s.DeferralMax = &after, fleetv1.BeforeStartWait, short
				s.ProgressDeadline, s.Machine.Expected = long, short
				s.SingleControlPlane = fleetv1.SingleControlPlaneRefuse
				s.FinishInWindow = false
			}),
		},
		"the default number of attempts, if it is set, also applies after an undo": {
			spec: fleetv1.RolloutPolicySpec{Upgrade: &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{MaxAttempts: new(int32(3))}}},
			want: with(func(s *fleetv1.UpgradeSettings) { s.Machine.StopAfterUndo = false }),
		},
		"no wish to wait is honoured": {
			spec: fleetv1.RolloutPolicySpec{Deferral: &fleetv1.Deferral{Max: &metav1.Duration{}}},
			want: with(func(s *fleetv1.UpgradeSettings) { s.DeferralMax = &metav1.Duration{} }),
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, tc.spec.Settings()); diff != "" {
				t.Errorf("settings (-want +got):\n%s", diff)
			}
		})
	}
}

func TestBound(t *testing.T) {
	long := strings.Repeat("é", fleetv1.MaxMessage)
	tests := map[string]struct{ message, want string }{
		"a short message stays":        {"refused", "refused"},
		"one of just the length stays": {long, long},
		"a sentence keeps its advice": {
			"the cause " + strings.Repeat("and more ", 200) + "is long. Fix it",
			"the cause " + strings.Repeat("and more ", 36) + "and … more " + strings.Repeat("and more ", 73) + "is long. Fix it",
		},
		"a longer one is cut, and says so":        {long + "é", strings.TrimSuffix(long, "é") + "…"},
		"what is no UTF-8 is replaced":            {"a\xffb", "a\uFFFDb"},
		"what is no UTF-8 is replaced and is cut": {long + "\xff", strings.TrimSuffix(long, "é") + "…"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, fleetv1.Bound(tc.message)); diff != "" {
				t.Errorf("message (-want +got):\n%s", diff)
			}
		})
	}
}

func FuzzBound(f *testing.F) {
	f.Add("refused")
	f.Add(strings.Repeat("é", fleetv1.MaxMessage) + "\xff")
	f.Fuzz(func(t *testing.T, message string) {
		got := fleetv1.Bound(message)
		if !utf8.ValidString(got) || utf8.RuneCountInString(got) > fleetv1.MaxMessage {
			t.Errorf("Bound(%q) = %q, which a status does not hold", message, got)
		}
	})
}

func TestUntilText(t *testing.T) {
	at := metav1.NewTime(time.Date(2026, 12, 1, 3, 0, 0, 0, time.FixedZone("", 3600)))
	got := []string{fleetv1.UntilText(&at), fleetv1.UntilText(nil), fleetv1.UntilText(&metav1.Time{})}
	if diff := cmp.Diff([]string{"2026-12-01T02:00:00Z", "act", "act"}, got); diff != "" {
		t.Errorf("until (-want +got):\n%s", diff)
	}
}

func TestPath(t *testing.T) {
	cluster := fleetv1.ObjectRef{Namespace: "shop", Name: "eu-1", UID: "u"}
	wc := &fleetv1.WorkloadCluster{Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: "mgmt-a", Cluster: cluster}}
	cu := &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{ManagementCluster: "mgmt-a", Cluster: cluster}}
	if diff := cmp.Diff([]string{"mgmt-a/shop/eu-1", "mgmt-a/shop/eu-1"}, []string{wc.Path(), cu.Path()}); diff != "" {
		t.Errorf("path (-want +got):\n%s", diff)
	}
}

func TestEveryKindIsInTheScheme(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := fleetv1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	for _, kind := range []string{
		"ManagementCluster", "WorkloadCluster", "RolloutPolicy", "Rollout", "ClusterUpgrade", "MaintenanceCalendar", "Freeze", "Approval",
	} {
		for _, name := range []string{kind, kind + "List"} {
			if !scheme.Recognizes(fleetv1.GroupVersion.WithKind(name)) {
				t.Errorf("the scheme lacks %s", name)
			}
		}
	}
}
