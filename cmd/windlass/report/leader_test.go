// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report_test

import (
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
)

func TestTheHubRunsWhileItsLeaseIsRenewed(t *testing.T) {
	renewed := func(d time.Duration) *coordinationv1.LeaseSpec {
		return &coordinationv1.LeaseSpec{HolderIdentity: new("a"), LeaseDurationSeconds: new(int32(15)), RenewTime: new(metav1.NewMicroTime(now.Add(-d)))}
	}
	for name, c := range map[string]struct {
		leader report.Leader
		probed time.Duration
		want   string
	}{
		"renewed":                        {report.Leader{Lease: renewed(2 * time.Second)}, 0, "True"},
		"during a takeover":              {report.Leader{Lease: renewed(18 * time.Second)}, 0, "True"},
		"expired":                        {report.Leader{Lease: renewed(21 * time.Second)}, 0, "False"},
		"released":                       {report.Leader{Lease: &coordinationv1.LeaseSpec{}}, 0, "False"},
		"the local clock is ahead":       {report.Leader{Lease: renewed(time.Hour), ServerTime: now.Add(-time.Hour)}, 0, "True"},
		"the local clock is behind":      {report.Leader{Lease: renewed(0), ServerTime: now.Add(time.Hour)}, 0, "False"},
		"forbidden, with a recent probe": {report.Leader{}, 5 * time.Minute, "Unknown"},
		"forbidden, with old probes":     {report.Leader{}, 13 * time.Minute, "False"},
	} {
		in := allSucceeded()
		in.Leader = &c.leader
		for i := range in.ManagementClusters {
			in.ManagementClusters[i].Status.LastProbeTime = ago(c.probed)
		}
		if got := build(t, in).Hub.Running; got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}
