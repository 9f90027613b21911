// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

func TestTheHeadlineIsTheMostUrgentFact(t *testing.T) {
	type counts = map[status.State]int
	const noAction = "No action is required."
	broken := show.BrokenCluster{Cluster: "mgmt/shop/eu-1", Outlook: "action is required from 2026-12-01T13:00:00Z, unless it recovers"}
	for name, c := range map[string]struct {
		report show.Report
		counts counts
		want   headline
	}{
		"a cluster may still recover": {
			report: show.Report{Broken: []show.BrokenCluster{broken}, Clusters: []show.ClusterState{{Cluster: broken.Cluster, ShortName: "eu-1"}}},
			want:   headline{status.StateBroken, "eu-1 is broken", "Action is required from 2026-12-01T13:00:00Z, unless it recovers."},
		},
		"broken clusters come before blocked releases and actions": {
			report: show.Report{Broken: []show.BrokenCluster{broken, broken}, Blocked: make([]show.BlockedCluster, 1), Required: make([]advice.Item, 2)},
			want:   headline{status.StateBroken, "2 clusters are broken", "2 actions are required. 1 cluster runs a blocked release."},
		},
		"a blocked release is harm": {
			report: show.Report{Blocked: make([]show.BlockedCluster, 3)},
			want:   headline{status.StateBroken, "3 clusters run a blocked release", noAction},
		},
		"an action is no harm": {
			report: show.Report{Required: make([]advice.Item, 1)},
			counts: counts{status.StateUpToDate: 2, status.StateUnhealthy: 1},
			want:   headline{status.StateNeedsAction, "1 action is required", "2 of 3 clusters are up to date."},
		},
		"ill health comes before upgrades": {
			counts: counts{status.StateUpgrading: 2, status.StateUnhealthy: 1},
			want:   headline{status.StateUnhealthy, "1 cluster is unhealthy", noAction},
		},
		"nothing is planned": {
			counts: counts{status.StateBehind: 2, status.StateUpToDate: 1},
			want:   headline{status.StateBehind, "2 clusters are behind, and no upgrade is planned", noAction},
		},
		"a release is on its way": {
			counts: counts{status.StateWaiting: 2, status.StateExempt: 1},
			want:   headline{status.StateWaiting, "A release is on its way to 2 clusters", noAction},
		},
		"a Freeze is no harm": {
			report: show.Report{Freezes: []status.Freeze{{Active: true}}},
			counts: counts{status.StateUpToDate: 8, status.StateExempt: 1},
			want:   headline{status.StateUpToDate, "8 of 9 clusters are up to date", noAction},
		},
		"a fleet that is up to date is frozen": {
			report: show.Report{Freezes: []status.Freeze{{Active: true, Clusters: []string{"a", "b"}, By: "carol", Until: noon}}},
			counts: counts{status.StateUpToDate: 2},
			want:   headline{status.StateExempt, "The fleet is frozen", "Until 2026-12-01T12:00:00Z, by carol."},
		},
		"a machine finishes in a frozen fleet": {
			report: show.Report{Freezes: []status.Freeze{{Active: true, Clusters: []string{"a", "b"}}}},
			counts: counts{status.StateExempt: 1, status.StateUpgrading: 1},
			want:   headline{status.StateExempt, "The fleet is frozen", "Until it is thawed. 1 cluster is still being upgraded."},
		},
		"all are frozen": {
			counts: counts{status.StateExempt: 2},
			want:   headline{status.StateExempt, "2 clusters are frozen or deferred", noAction},
		},
		"all are up to date": {
			counts: counts{status.StateUpToDate: 1200},
			want:   headline{status.StateUpToDate, "All 1,200 clusters are up to date", noAction},
		},
		"there is no policy": {
			counts: counts{status.StateNotManaged: 2},
			want:   headline{status.StateNotManaged, "No cluster is managed yet", "No policy selects a cluster."},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, headlineOf(&c.report, c.counts)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAClusterWhoseMachinesAreReplacedIsNotUnhealthy(t *testing.T) {
	wantTexts(t, sampleBoard(t), [][2]string{
		{clusterPath("running"), "running Upgrading"},
		{clusterPath("running"), "Health Its machines are being upgraded"},
		{clusterPath("running"), "!Unhealthy"},
		{clusterPath("sick"), "Health Unhealthy: a node is not ready"},
	}...)
}

func TestAContactIsText(t *testing.T) {
	const contact = "<a href=//example.com>#shop</a>"
	in, others := sample()
	in.WorkloadClusters[1].Status.Contact = contact
	b, _ := newTest(t, in, others...)
	wantTexts(t, b, [][2]string{{clusterPath("failed"), "Contact " + contact}, {"/", "Contact: " + contact}, {"/actions", "Contact: " + contact}}...)
}

func TestEachReaderCanReviewAnApproval(t *testing.T) {
	in, others := sample()
	s := &in.Rollouts[0].Status
	s.Phase = fleetv1.RolloutAwaitingApproval
	s.Waiting = &fleetv1.Waiting{Reason: "AwaitingApproval"}
	s.Until = fleetv1.UntilAct
	b, _ := newTest(t, in, others...)
	for _, b.sharing = range []*Sharing{nil, {}} {
		for _, path := range []string{"/", "/actions", rolloutPath} {
			visit(t, b, path).expect(t, map[string][]string{".review@href": {"/approval/fleet/prod-1?wave=rest"}})
		}
	}
}
