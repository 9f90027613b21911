// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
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
	broken := show.BrokenCluster{Namespace: "fleet", Cluster: "mgmt-a/shop/eu-1", WaitsUntil: noon, Outlook: "action is required from 2026-12-01T12:00:00Z, unless it recovers"}
	blocked := []show.BlockedCluster{{Namespace: "fleet", Cluster: "c", Release: "v1.33.9"}}
	states := func(s status.State) string { return "/clusters?state=" + string(s) }
	for name, c := range map[string]struct {
		report show.Report
		want   headline
	}{
		"a cluster may still recover": {
			show.Report{Broken: []show.BrokenCluster{broken}, States: counts{status.StateBroken: 1}},
			headline{status.StateBroken, "eu-1 is broken", "Action is required from 2026-12-01T12:00:00Z, unless it recovers.", clusterPath("eu-1")},
		},
		"broken clusters come before blocked releases and actions": {
			show.Report{Broken: []show.BrokenCluster{{Namespace: "fleet", Cluster: "a"}, {Namespace: "fleet", Cluster: "b"}}, Blocked: blocked, Required: make([]advice.Item, 2)},
			headline{status.StateBroken, "2 clusters are broken: a, b", "1 cluster runs a blocked release (v1.33.9): c. 2 actions are required.", "/clusters?health=broken"},
		},
		"a blocked release is harm": {
			show.Report{Blocked: blocked},
			headline{status.StateBroken, "1 cluster runs a blocked release (v1.33.9): c", noAction, "/clusters?patch=blocked"},
		},
		"an action is no harm": {
			show.Report{Required: make([]advice.Item, 1), States: counts{status.StateUpToDate: 2, status.StateUnhealthy: 1}},
			headline{status.StateNeedsAction, "1 action is required", "2 of 3 clusters are up to date.", "/actions"},
		},
		"ill health comes before upgrades": {
			show.Report{States: counts{status.StateUpgrading: 2, status.StateUnhealthy: 1}},
			headline{status.StateUnhealthy, "1 of 3 clusters is unhealthy", noAction, states(status.StateUnhealthy)},
		},
		"ill health comes before a Freeze": {
			show.Report{Freezes: []status.Freeze{{Active: true, Clusters: []string{"a"}}}, States: counts{status.StateUnhealthy: 1}},
			headline{status.StateUnhealthy, "1 cluster is unhealthy", noAction, states(status.StateUnhealthy)},
		},
		"nothing is planned": {
			show.Report{States: counts{status.StateBehind: 2, status.StateUpToDate: 1}},
			headline{status.StateBehind, "2 of 3 clusters are behind, and no upgrade is planned", noAction, states(status.StateBehind)},
		},
		"a release is on its way": {
			show.Report{States: counts{status.StateWaiting: 2, status.StateExempt: 1}},
			headline{status.StateWaiting, "2 of 3 clusters are waiting for a release", noAction, states(status.StateWaiting)},
		},
		"a Freeze is no harm": {
			show.Report{Freezes: []status.Freeze{{Active: true}}, States: counts{status.StateUpToDate: 8, status.StateExempt: 1}},
			headline{status.StateUpToDate, "8 of 9 clusters are up to date", noAction, states(status.StateUpToDate)},
		},
		"a fleet that is up to date is frozen": {
			show.Report{Freezes: []status.Freeze{{Name: "launch", Active: true, Clusters: []string{"a", "b"}, By: "carol", Until: noon}}, States: counts{status.StateUpToDate: 2}},
			headline{status.StateExempt, "The fleet is frozen", "Freeze launch by carol stops all 2 clusters until 2026-12-01T12:00:00Z. " + noAction, ""},
		},
		"a machine finishes in a frozen fleet": {
			show.Report{Freezes: []status.Freeze{{Name: "launch", Active: true, Clusters: []string{"a", "b"}}}, States: counts{status.StateExempt: 1, status.StateUpgrading: 1}},
			headline{status.StateExempt, "The fleet is frozen", "Freeze launch stops all 2 clusters until it is thawed. " + noAction + " 1 of 2 clusters is still being upgraded.", ""},
		},
		"all are frozen": {
			show.Report{States: counts{status.StateExempt: 2}},
			headline{status.StateExempt, "All 2 clusters are frozen or deferred", noAction, states(status.StateExempt)},
		},
		"all are up to date": {
			show.Report{States: counts{status.StateUpToDate: 1200}},
			headline{status.StateUpToDate, "All 1,200 clusters are up to date", noAction, states(status.StateUpToDate)},
		},
		"there is no policy": {
			show.Report{States: counts{status.StateNotManaged: 2}},
			headline{status.StateNotManaged, "All 2 clusters are without a policy", noAction, states(status.StateNotManaged)},
		},
	} {
		t.Run(name, func(t *testing.T) {
			c.report.Namespace = "fleet"
			for _, n := range c.report.States {
				c.report.Clusters = append(c.report.Clusters, slices.Repeat([]show.ClusterState{{Namespace: "fleet", Cluster: broken.Cluster, ShortName: "eu-1"}}, n)...)
			}
			if diff := cmp.Diff(c.want, headlineOf(&c.report)); diff != "" {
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
