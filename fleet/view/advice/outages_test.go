// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

func TestWhichOutagesAndWithdrawalsRequireAction(t *testing.T) {
	start := metav1.NewTime(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	notReady := func(reason string) []metav1.Condition {
		return []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: reason, LastTransitionTime: start}}
	}
	member := func(reason string, probed *metav1.Time) func(*hubstate.State) {
		return func(s *hubstate.State) {
			s.ManagementClusters = []*fleetv1.ManagementCluster{{Status: fleetv1.ManagementClusterStatus{Conditions: notReady(reason), LastProbeTime: probed}}}
		}
	}
	backwards := func(failures int32, versions ...fleetv1.SeenVersion) func(*hubstate.State) {
		return func(s *hubstate.State) {
			s.Catalogs[0].Status = fleetv1.VersionCatalogStatus{
				Conditions: notReady(fleetv1.SourceWentBackwardsReason), ReadAt: &start, NextReadAt: &start, Failures: failures, Versions: versions,
			}
		}
	}
	type counts struct{ Actions, Warnings int }
	for name, tc := range map[string]struct {
		change func(*hubstate.State)
		lasted time.Duration
		want   counts
	}{
		"unreachable for 14 minutes":    {member(fleetv1.UnreachableReason, &start), 14 * time.Minute, counts{Warnings: 1}},
		"unreachable for 15 minutes":    {member(fleetv1.UnreachableReason, &start), 15 * time.Minute, counts{Actions: 1}},
		"never reached":                 {member(fleetv1.UnreachableReason, nil), 0, counts{Actions: 1}},
		"a rejected token":              {member(fleetv1.UnauthorizedReason, &start), 0, counts{Actions: 1}},
		"an ignored response":           {backwards(1), time.Hour, counts{Warnings: 1}},
		"ignored responses for a day":   {backwards(30), 24 * time.Hour, counts{Actions: 1}},
		"a withdrawal in a used minor":  {backwards(0, fleetv1.SeenVersion{Version: "v1.33.5", Withdrawn: true}), 0, counts{Actions: 1}},
		"a withdrawal in another minor": {backwards(0, fleetv1.SeenVersion{Version: "v1.31.5", Withdrawn: true}), 0, counts{}},
	} {
		s := expiringState(t, "{}")
		s.Policies = nil
		tc.change(s)
		now := start.Add(tc.lasted)
		if diff := cmp.Diff(tc.want, counts{len(Required(s, now)), len(BriefOutages(s, now))}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAnOutageDoesNotGrowWhileTheHubIsNotRunning(t *testing.T) {
	start := metav1.NewTime(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	s := &hubstate.State{}
	s.Leader = &hubstate.Leader{Lease: &coordinationv1.LeaseSpec{
		HolderIdentity: new("hub-0"), RenewTime: new(metav1.NewMicroTime(start.Add(time.Minute))),
	}}
	s.ManagementClusters = []*fleetv1.ManagementCluster{{Status: fleetv1.ManagementClusterStatus{
		LastProbeTime: &start,
		Conditions:    []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: fleetv1.UnreachableReason, LastTransitionTime: start}},
	}}}
	var got []string
	for _, item := range Required(s, start.Add(24*time.Hour)) {
		got = append(got, item.Reason)
	}
	if diff := cmp.Diff([]string{noLeader}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
