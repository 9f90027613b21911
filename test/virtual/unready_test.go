// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// unreadyFleet has the canary a, with two workers, and the cluster b. All workers are arm64.
func unreadyFleet(t *testing.T, mc virtual.ManagementCluster, controlPlane int) revisionFleet {
	t.Helper()
	mc.CompleteK8sdUpgrades = true
	a := virtual.Cluster{
		Name: "a", Version: oldRelease, Kind: virtual.Canonical, ControlPlane: controlPlane, Pools: []int{2},
		Snap: &virtual.Snap{Held: true, Architectures: map[string]string{"md": virtual.ARM64}},
	}
	b := a
	b.Name = "b"
	b.ControlPlane = 1
	b.Pools = []int{1}
	f := revisionFleet{newFixture(t, mc, a, b)}
	f.SetWorkloads(mgmt, "a", virtual.WorkloadsAvailable)
	f.SetWorkloads(mgmt, "b", virtual.WorkloadsAvailable)
	f.Create(&fleetv1.VersionCatalog{
		Name: "snap", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceSnap, URL: f.ServeSnapStore(t)},
	})
	return f
}

// breakNode publishes the revisions 4002 and 4003, of which that of one architecture leaves Nodes NotReady, and starts their rollout.
func (f revisionFleet) breakNode(architecture string, edits ...func(*fleetv1.RolloutPolicySpec)) {
	release := f.PublishSnap(oldRelease)
	release.Revisions = map[string]string{architecture: release.Revisions[architecture]}
	f.BreakSnap(release, virtual.NodeNeverReady)
	f.Run(time.Minute)
	f.followSnap(policyName, fleetv1.Follow{Revisions: new(true), MinAge: minutes(6 * 60)}, "a", "b")
	for _, edit := range edits {
		f.edit(edit)
	}
	f.await(7*time.Hour, "a", "^Progressing")
}

func (f revisionFleet) wantIncidentStates(want ...string) {
	f.t.Helper()
	var got []string
	for _, x := range f.policy(policyName).Status.Incidents {
		got = append(got, string(x.State))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Fatalf("incidents (-want +got):\n%s\n%+v", diff, f.policy(policyName).Status.Incidents)
	}
}

func (f revisionFleet) wantOneAction(pattern string) {
	f.t.Helper()
	if items := f.wantAdvice(pattern); len(items) != 1 {
		f.t.Fatalf("%d actions are required, want one: %+v", len(items), items)
	}
}

func (f revisionFleet) unreadyNode() string {
	f.t.Helper()
	unready := slices.DeleteFunc(f.Nodes(), func(node string) bool { return f.NodeState(node).Ready })
	if len(unready) != 1 {
		f.t.Fatalf("the unready nodes are %q, want one", unready)
	}
	return unready[0]
}

func manualRecovery(s *fleetv1.RolloutPolicySpec) { s.Recovery = fleetv1.RecoveryManual }

func drainsNodes(s *fleetv1.RolloutPolicySpec) {
	s.Upgrade.Drain = &fleetv1.Drain{}
}

const (
	brokenControlPlane = "4002 4000 4000 4001 4001 4000 4001"
	onlyCanaryRepaired = "4004 4004 4004 4005 4005 4000 4001"
	allRepaired        = "4004 4004 4004 4005 4005 4004 4005"
)

var unreadyScenarios = map[string]func(revisionFleet){
	"a correction repairs the control plane": func(f revisionFleet) {
		f.breakNode(virtual.AMD64, rollsBackPatches)
		f.wantRevisions(25*time.Minute, 1, brokenControlPlane)
		f.wantIncidentStates()
		f.wantRevisions(2*time.Hour, 1, brokenControlPlane)
		f.wantIncidentStates("Suspended")
		f.wantOneAction("^CanaryFailed.*has not been ready for 30m")
		f.PublishSnap(oldRelease)
		f.wantRevisions(2*time.Hour, 2, onlyCanaryRepaired)
		f.wantIncidentStates("Failed")
		f.wantAdvice("^$")
		f.wantRevisions(8*time.Hour, 3, allRepaired)
		f.wantRefreshes("a", 2, 1, 1, 1, 1)
		f.wantAdvice("^$")
	},
	"a correction repairs a worker first, without a drain": func(f revisionFleet) {
		f.breakNode(virtual.ARM64, rollsBackPatches, drainsNodes)
		f.wantRevisions(3*time.Hour, 1, "4002 4002 4002 4003 4001 4000 4001")
		f.wantOneAction("^CanaryFailed")
		f.EditNode(f.unreadyNode(), func(n *virtual.Node) { n.DisruptionBudget = "web" })
		f.PublishSnap(oldRelease)
		f.wantRevisions(2*time.Hour, 2, onlyCanaryRepaired)
		f.wantAdvice("^$")
	},
	"the correction is bad too": func(f revisionFleet) {
		f.breakNode(virtual.AMD64, rollsBackPatches)
		f.Run(2 * time.Hour)
		f.BreakSnap(f.PublishSnap(oldRelease), virtual.NodeNeverReady)
		f.wantRevisions(3*time.Hour, 2, "4004 4000 4000 4001 4001 4000 4001")
		f.wantOneAction("^FailureBudgetExceeded.*has not been ready")
		f.PublishSnap(oldRelease)
		f.wantRevisions(2*time.Hour, 3, "4006 4006 4006 4007 4007 4000 4001")
		f.wantAdvice("^$")
	},
	"the next release repairs it without rollback: Patches": func(f revisionFleet) {
		f.breakNode(virtual.AMD64)
		f.Run(2 * time.Hour)
		f.PublishSnap(oldRelease)
		f.wantRevisions(5*time.Hour, 1, brokenControlPlane)
		f.wantOneAction("^CanaryFailed")
		f.wantRevisions(5*time.Hour, 2, allRepaired)
		f.wantAdvice("^$")
	},
	"no repair starts while another control plane machine is down": func(f revisionFleet) {
		f.breakNode(virtual.AMD64, rollsBackPatches)
		f.Run(2 * time.Hour)
		other := f.Nodes()[1]
		f.EditNode(other, func(n *virtual.Node) { n.NotReady = true })
		f.PublishSnap(oldRelease)
		f.wantRevisions(2*time.Hour, 2, brokenControlPlane)
		f.wantOneAction("^ClusterBroken.*etcd could lose its quorum")
		for _, step := range f.wantAdvice("^ClusterBroken")[0].Steps {
			if step.Verb == "upgrade-now" {
				f.t.Errorf("no bypass starts the repair, but the action offers %s", step.Command("", ""))
			}
		}
		f.EditNode(other, func(n *virtual.Node) { n.NotReady = false })
		f.wantRevisions(2*time.Hour, 2, onlyCanaryRepaired)
	},
	"the repair does not reach the node, and the cluster owner refreshes it": func(f revisionFleet) {
		f.breakNode(virtual.AMD64)
		f.Run(2 * time.Hour)
		node := f.unreadyNode()
		f.EditNode(node, func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Refused} })
		f.PublishSnap(oldRelease)
		f.Run(32 * time.Hour)
		f.wantOneAction("snap refresh")
		f.EditNode(node, func(n *virtual.Node) { n.Outcomes = nil })
		f.RefreshByHand(node, "revision=4004")
		f.RunUntil(26*time.Hour, func() bool { return f.NodeState(f.Nodes()[1]).Revision == "4004" })
		f.wantRevisions(3*time.Hour, 2, allRepaired)
		f.wantAdvice("^$")
	},
	"the cluster owner returns the node to its revision, and the bad one stays suspended": func(f revisionFleet) {
		f.breakNode(virtual.AMD64)
		f.Run(40 * time.Minute)
		f.RefreshByHand(f.unreadyNode(), "revision=4000")
		f.wantRevisions(6*time.Hour, 1, "4000 4000 4000 4001 4001 4000 4001")
		f.wantIncidentStates("Suspended")
		f.wantOneAction("^CanaryFailed")
	},
	"the cluster owner installs the next revision, and no other node gets the bad one": func(f revisionFleet) {
		f.breakNode(virtual.AMD64)
		f.Run(2 * time.Hour)
		f.PublishSnap(oldRelease)
		f.RefreshByHand(f.unreadyNode(), "revision=4004")
		f.wantRevisions(3*time.Hour, 1, "4004 4000 4000 4001 4001 4000 4001")
		f.wantRevisions(7*time.Hour, 2, allRepaired)
		f.wantAdvice("^$")
	},
	"the Node becomes ready late, and the release continues": func(f revisionFleet) {
		f.PublishSnap(oldRelease)
		node := f.Nodes()[0]
		f.Run(time.Minute)
		f.followSnap(policyName, fleetv1.Follow{Revisions: new(true)}, "a", "b")
		f.RunUntil(time.Hour, func() bool { return f.NodeState(node).Revision == "4002" && f.NodeState(node).Ready })
		f.Run(30 * time.Second)
		f.EditNode(node, func(n *virtual.Node) { n.NotReady = true })
		f.await(time.Hour, "a", "^Failed")
		f.Run(10 * time.Minute)
		f.wantIncidentStates("Suspended")
		f.wantAdvice("^$")
		f.EditNode(node, func(n *virtual.Node) { n.NotReady = false })
		f.wantRevisions(4*time.Hour, 1, "4002 4002 4002 4003 4003 4002 4003")
		f.wantAdvice("^$")
	},
	"with manual recovery, a repair by hand does not pass the canary": func(f revisionFleet) {
		f.breakNode(virtual.AMD64, manualRecovery)
		f.await(time.Hour, "a", "^Failed")
		next := f.PublishSnap(oldRelease)
		for _, node := range f.Nodes()[:5] {
			architecture := virtual.AMD64
			if strings.Contains(node, "-md") {
				architecture = virtual.ARM64
			}
			f.RefreshByHand(node, "revision="+next.Revisions[architecture])
			f.Run(10 * time.Minute)
		}
		f.wantRevisions(3*time.Hour, 1, onlyCanaryRepaired)
	},
	"with manual recovery, the next release repairs it": func(f revisionFleet) {
		f.breakNode(virtual.AMD64, manualRecovery)
		f.await(time.Hour, "a", "^Failed")
		f.PublishSnap(oldRelease)
		f.request("next", fleetv1.VerbCancel)
		f.wantRevisions(12*time.Hour, 2, allRepaired)
		f.wantAdvice("^$")
	},
	"upgrade-now repairs a cluster whose rollout was cancelled before it failed": func(f revisionFleet) {
		f.breakNode(virtual.AMD64, manualRecovery)
		f.Run(10 * time.Minute)
		f.request("early", fleetv1.VerbCancel)
		f.PublishSnap(oldRelease)
		f.Run(9 * time.Hour)
		f.Create(&fleetv1.RolloutAction{Name: "now", Spec: fleetv1.RolloutActionSpec{
			Rollout: f.rollout().Name, Verb: fleetv1.VerbUpgradeNow, By: f.User, Reason: "test", Clusters: []string{path("a")},
			Bypass: []fleetv1.Bypass{fleetv1.BypassHealth}, Until: new(metav1.NewTime(f.Clock.Now().Add(time.Hour))),
		}})
		f.wantRevisions(4*time.Hour, 2, allRepaired)
	},
}

func TestARevisionLeavesANodeUnready(t *testing.T) {
	t.Parallel()
	names := slices.Sorted(maps.Keys(unreadyScenarios))
	for _, i := range sample.Below(t, len(names)) {
		t.Run(names[i], func(t *testing.T) {
			t.Parallel()
			unreadyScenarios[names[i]](unreadyFleet(t, virtual.ManagementCluster{}, 3))
		})
	}
}

func TestEachEngineRepairsAnUnreadyControlPlane(t *testing.T) {
	t.Parallel()
	sizes := []int{1, 3}
	for _, i := range sample.Below(t, len(refreshEngines)*len(sizes)) {
		mc, size := refreshEngines[i/len(sizes)], sizes[i%len(sizes)]
		t.Run(fmt.Sprint(mc.name, " with ", size), func(t *testing.T) {
			t.Parallel()
			f := unreadyFleet(t, mc.ManagementCluster, size)
			f.breakNode(virtual.AMD64, rollsBackPatches)
			f.Run(2 * time.Hour)
			f.unreadyNode()
			f.PublishSnap(oldRelease)
			f.wantRevisions(2*time.Hour, 2, strings.Repeat("4004 ", size)+"4005 4005 4000 4001")
			f.wantAdvice("^$")
		})
	}
}

// The record of the unready machine already names the channel, although it has the previous version.
func TestANewVersionRepairsAnUnreadyControlPlaneWithACheckBetweenMachines(t *testing.T) {
	t.Parallel()
	f := unreadyFleet(t, virtual.ManagementCluster{}, 3)
	f.Create(&fleetv1.Check{Name: "apps", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
	f.breakNode(virtual.AMD64, func(s *fleetv1.RolloutPolicySpec) {
		s.Target.SnapsHeld = false
		s.Checks = []fleetv1.PolicyCheck{{Name: "apps", At: fleetv1.AfterMachine}}
	})
	f.Run(2 * time.Hour)
	f.unreadyNode()
	f.PublishSnap(newRelease)
	f.wantRevisions(12*time.Hour, 2, "4004 4004 4004 4005 4005 4004 4005")
	f.wantAdvice("^$")
}
