// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// removingRelease returns the input when a step removes the release of a node group.
func removingRelease(id, release string) outcome.Input {
	return outcome.Input{
		Seen: true, Orders: []cluster.ProviderOrders{{Group: id, Release: release, Status: "done"}},
		Step: cluster.Step{Phase: policy.Progressing, Action: cluster.RetireOwner, Group: id},
		Groups: []cluster.NodeGroup{
			{Kind: "CK8sControlPlane", Name: "cp", Role: cluster.ControlPlane},
		},
	}
}

func TestARemovedReleaseIsStoredOnceEvenIfItsGroupIsNotUpgraded(t *testing.T) {
	h := newHistory()
	h.report(0, removingRelease("CK8sControlPlane/cp", "channel=1.31/stable"))
	h.report(1, removingRelease("MachineDeployment/md", "channel=1.30/stable"))
	l := removingRelease("MachineDeployment/md", "") // The release was removed earlier, and stays stored.
	h.report(2, l)
	l.Step = cluster.Step{Phase: policy.Progressing}
	got := map[string]string{}
	for _, o := range h.report(3, l).Owners {
		got[string(o.Role)+" "+o.Name] = o.PreviousRelease
	}
	want := map[string]string{"ControlPlane cp": "channel=1.31/stable", "Workers md": "channel=1.30/stable"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
