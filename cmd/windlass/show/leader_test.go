// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show_test

import (
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

func TestTheHubRunsWhileItsLeaseIsRenewed(t *testing.T) {
	renewed := func(d time.Duration) *coordinationv1.LeaseSpec {
		return &coordinationv1.LeaseSpec{HolderIdentity: new("a"), LeaseDurationSeconds: new(int32(15)), RenewTime: new(metav1.NewMicroTime(now.Add(-d)))}
	}
	for name, c := range map[string]struct {
		leader hubstate.Leader
		probed time.Duration
		want   string
	}{
		"renewed":                        {hubstate.Leader{Lease: renewed(2 * time.Second)}, 0, "True"},
		"during a takeover":              {hubstate.Leader{Lease: renewed(18 * time.Second)}, 0, "True"},
		"expired":                        {hubstate.Leader{Lease: renewed(21 * time.Second)}, 0, "False"},
		"released":                       {hubstate.Leader{Lease: &coordinationv1.LeaseSpec{}}, 0, "False"},
		"the local clock is ahead":       {hubstate.Leader{Lease: renewed(time.Hour), ServerTime: now.Add(-time.Hour)}, 0, "True"},
		"the local clock is behind":      {hubstate.Leader{Lease: renewed(0), ServerTime: now.Add(time.Hour)}, 0, "False"},
		"forbidden, with a recent probe": {hubstate.Leader{}, 5 * time.Minute, "Unknown"},
		"forbidden, with old probes":     {hubstate.Leader{}, 13 * time.Minute, "False"},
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
