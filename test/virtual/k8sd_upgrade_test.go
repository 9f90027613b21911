// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// canonicalFleet has cluster eu with held snaps, workload access, and a pool of each given architecture. The channel offers
// newVersion, as revisions 4002 and 4003.
type canonicalFleet struct{ *fixture }

var canonicalGrants = virtual.ManagementCluster{SetWorkerRelease: true, CompleteK8sdUpgrades: true}

func canonicalCluster(architectures ...string) virtual.Cluster {
	c := virtual.Cluster{Name: "eu", ControlPlane: 3, Snap: &virtual.Snap{Held: true, Architectures: map[string]string{}}}
	for i, architecture := range architectures {
		c.Pools = append(c.Pools, 1)
		c.Snap.Architectures[[]string{"md", "md2"}[i]] = architecture
	}
	return c
}

func newCanonicalFleet(t *testing.T, mc virtual.ManagementCluster, clusters ...virtual.Cluster) canonicalFleet {
	t.Helper()
	f := canonicalFleet{newFixture(t, mc, clusters...)}
	for _, c := range clusters {
		f.SetWorkloads(mgmt, c.Name, virtual.WorkloadsAvailable)
	}
	f.PublishSnap(newVersion)
	f.Run(time.Minute)
	return f
}

// canonicalEngines runs a test with each way to refresh machines.
func canonicalEngines(t *testing.T, mc virtual.ManagementCluster, test func(*testing.T, virtual.ManagementCluster)) {
	t.Helper()
	t.Parallel()
	provider, agent := mc, mc
	provider.Refresh = fleetv1.RefreshProvider
	agent.Agent = true
	for name, mc := range map[string]virtual.ManagementCluster{"K8sd": mc, "Provider": provider, "Agent": agent} {
		t.Run(name, func(t *testing.T) { test(t, mc) })
	}
}

// follow applies a policy that follows revisions.
func (f canonicalFleet) follow(byRevision bool) {
	f.Create(&fleetv1.VersionCatalog{
		Name: "snap", Spec: fleetv1.VersionCatalogSpec{Source: fleetv1.SourceSnap, URL: f.ServeSnapStore(f.t)},
	})
	f.apply(fleetv1.Target{
		Channel: new("${minor}-classic/stable"), SnapsHeld: byRevision, Follow: &fleetv1.Follow{Catalog: "snap", Revisions: new(true)},
	})
}

// wantCompleted runs the rollout to its end. No action may be required, and the cluster must not succeed before k8sd has finished.
func (f canonicalFleet) wantCompleted() {
	f.t.Helper()
	f.Run(time.Second)
	f.RunUntil(3*time.Hour, func() bool {
		s := f.upgrade("eu").Status
		if s.Until == fleetv1.UntilAct {
			f.t.Fatalf("action is required: %s", f.state("eu"))
		}
		return s.Phase == fleetv1.UpgradeSucceeded
	})
	if u := f.OpenK8sdUpgrade(mgmt, "eu"); u != nil {
		f.t.Fatalf("%+v is open: %s", u, f.state("eu"))
	}
	f.wantSuccess()
	for _, node := range f.Nodes() {
		if f.Node(node).HookFailed {
			f.t.Errorf("the hook of %s has failed", node)
		}
	}
}

// runCommand runs the command that the status requires, and gives the hub time to notice.
func (f canonicalFleet) runCommand() {
	f.t.Helper()
	s := f.upgrade("eu").Status
	args := regexp.MustCompile(`^kubectl --context=… (patch|delete) upgrades.k8sd.io (\S+)(?: --subresource=status --type=merge -p '(.*)')?$`).
		FindStringSubmatch(s.WorkloadCommand)
	c, err := f.ConnectWorkload(mgmt, "eu")
	if err != nil || args == nil || s.Until != fleetv1.UntilAct || !strings.HasSuffix(s.Message, s.WorkloadCommand) {
		f.t.Fatalf("command %q, until %q, error %v: %s", s.WorkloadCommand, s.Until, err, f.state("eu"))
	}
	if o := capi.Named(virtual.K8sdUpgradeKind, "", args[2]); args[1] == "delete" {
		err = c.Delete(f.t.Context(), o)
	} else {
		err = c.Status().Patch(f.t.Context(), o, client.RawPatch(types.MergePatchType, []byte(args[3])))
	}
	if err != nil {
		f.t.Fatal(err)
	}
	f.Run(time.Minute)
}

func TestK8sdCompletesItsUpgradeWithoutAnAction(t *testing.T) {
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		f := newCanonicalFleet(t, mc, canonicalCluster(virtual.AMD64))
		f.FeatureTime = 15 * time.Minute
		f.apply(inPlace())
		f.wantCompleted()
		f.await(0, "eu", "^Succeeded Proven .*Nodes, k8sd's Upgrades$")
		f.wantTemplates("")
	})
}

func TestK8sdFeaturesThatNeverFinishFailTheCluster(t *testing.T) {
	t.Parallel()
	f := newCanonicalFleet(t, canonicalGrants, canonicalCluster(virtual.AMD64))
	f.FeatureTime = 3 * time.Hour
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.ProgressDeadline = minutes(120) })
	f.await(3*time.Hour, "eu", "^Failed ProgressDeadlineExceeded .*k8sd is upgrading the network")
	f.Run(10 * time.Minute)
	f.await(0, "eu", "^Failed")
	f.wantTemplates("")
	f.await(day, "eu", "^Succeeded")
}

func TestK8sdUpgradeOfAnEarlierRevisionIsCompleted(t *testing.T) {
	canonicalEngines(t, canonicalGrants, func(t *testing.T, mc virtual.ManagementCluster) {
		f := newCanonicalFleet(t, mc, canonicalCluster(virtual.AMD64, virtual.ARM64))
		f.RefreshByHand("eu-cp-1", "channel="+channel)
		f.Run(5 * time.Minute)
		f.PublishSnap("v1.33.10")
		f.apply(fleetv1.Target{Channel: new(channel), Version: "v1.33.10"})
		f.wantCompleted()
		f.wantNoErrors()
	})
}

func TestK8sdUpgradeThatStaysOpenDefersOnlyItsCluster(t *testing.T) {
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		arm := single("arm")
		arm.Snap = &virtual.Snap{Held: true, Architectures: map[string]string{"cp": virtual.ARM64}}
		f := newCanonicalFleet(t, mc, single("amd"), arm, canonicalCluster(virtual.ARM64), single("us"))
		f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) { s.Canaries.Names = []string{path("amd"), path("arm")} })
		f.await(time.Hour, "us", "^Succeeded")
		f.Run(10 * time.Minute)
		f.await(0, "eu", `^Deferred WaitingForK8sd .*another revision than 4002 \(eu-md-1\)`)
		f.wantAdvice("kubectl.* patch upgrades.k8sd.io")

		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable)
		f.StopHub()
		f.StartHub()
		f.Run(10 * time.Minute)
		f.await(0, "eu", "^Deferred WaitingForK8sd .*unreachable")
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
		f.Run(2 * time.Minute)

		f.runCommand()
		f.wantCompleted()
		f.await(0, "eu", "^Succeeded Proven")
	})
}

func TestK8sdUpgradeIsCompletedAfterALateGrant(t *testing.T) {
	t.Parallel()
	f := newCanonicalFleet(t, virtual.ManagementCluster{}, canonicalCluster(virtual.ARM64))
	f.apply(inPlace())
	f.await(time.Hour, "eu", "^Deferred WaitingForK8sd")
	freeze := f.freeze()
	f.Run(time.Minute)
	f.Register(mgmt, func(s *fleetv1.ManagementClusterSpec) { s.CompleteK8sdUpgrades = true })
	if f.Run(time.Hour); f.OpenK8sdUpgrade(mgmt, "eu") == nil {
		t.Error("the features were upgraded during a Freeze")
	}
	f.Delete(freeze)
	f.wantCompleted()
}

func TestK8sdUpgradeThatIsNotCoveredIsReported(t *testing.T) {
	t.Parallel()
	const open = "Upgrade cluster-upgrade-to-k8s-1.33.9-rev-4002 stays open for Nodes that this rollout does not upgrade: "
	for name, tc := range map[string]struct {
		mc      virtual.ManagementCluster
		order   fleetv1.Order
		prepare func(canonicalFleet)
		want    string
	}{
		"no access": {prepare: func(f canonicalFleet) { f.RevokeWorkloadAccess(mgmt) }, want: "Upgrade was not checked .no workload access"},
		"unreachable": {
			prepare: func(f canonicalFleet) { f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable) }, want: "Upgrade were not checked, .*unreachable",
		},
		"ControlPlaneOnly": {mc: canonicalGrants, order: fleetv1.OrderControlPlaneOnly, prepare: func(canonicalFleet) {}, want: open + "eu-md-1.* eu-md2-1"},
		"an excluded pool": {
			mc: canonicalGrants, want: open + "eu-md-1",
			prepare: func(f canonicalFleet) { f.Owner(mgmt, "eu").Exclude(machineDeployment, "eu-md", virtual.Exclusion{}) },
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newCanonicalFleet(t, tc.mc, canonicalCluster(virtual.AMD64, virtual.ARM64))
			tc.prepare(f)
			f.Run(time.Minute)
			f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.Order = tc.order })
			f.await(time.Hour, "eu", "^Succeeded Proven .*"+tc.want)
			f.wantTemplates("")
			if f.OpenK8sdUpgrade(mgmt, "eu") == nil {
				t.Error("the Upgrade is not open")
			}
		})
	}
}

func (f canonicalFleet) addFinishedUpgrade() {
	f.SetK8sdUpgrade(mgmt, "eu", virtual.K8sdUpgrade{Name: "cluster-upgrade-to-k8s-1.33.9-rev-4002", Phase: "Completed"})
}

func TestK8sdUpgradeOfTheTargetRevisionIsDeletedFirst(t *testing.T) {
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		for _, granted := range []bool{true, false} {
			mc.CompleteK8sdUpgrades = granted
			f := newCanonicalFleet(t, mc, canonicalCluster(virtual.AMD64))
			f.addFinishedUpgrade()
			f.follow(true)
			if !granted {
				f.await(time.Hour, "eu", "^Deferred WaitingForK8sd")
				f.runCommand()
			}
			f.wantCompleted()
		}
	})
}

func TestK8sdUpgradeIsDeletedForAStragglerByChannel(t *testing.T) {
	t.Parallel()
	f := newCanonicalFleet(t, canonicalGrants, canonicalCluster(virtual.AMD64))
	f.RefreshByHand("eu-cp-1", "channel="+channel)
	f.Run(5 * time.Minute)
	f.addFinishedUpgrade()
	f.apply(inPlace())
	f.wantCompleted()
}

func TestK8sdRevisionFromAMovedChannelContradictsTheTarget(t *testing.T) {
	t.Parallel()
	f := newCanonicalFleet(t, canonicalGrants, canonicalCluster(virtual.AMD64))
	f.follow(false)
	f.await(time.Hour, "eu", `Upgrading \[eu-cp-2\]`)
	f.PublishSnap(newVersion)
	f.await(time.Hour, "eu", "runs revision 4004, expected 4002")
	f.wantCompleted()
	for _, node := range f.Nodes() {
		if got := f.NodeState(node).Revision; got != "4004" {
			t.Errorf("%s runs revision %s", node, got)
		}
	}
}

func TestK8sdWritesAndTemplatesSurviveACrash(t *testing.T) {
	t.Parallel()
	c := canonicalCluster(virtual.ARM64)
	c.ControlPlane = 1
	f := newCanonicalFleet(t, canonicalGrants, c)
	f.addFinishedUpgrade()
	f.follow(true)
	for _, point := range samplePoints(t, f.crashPoints(f.wantCompleted)) {
		f := canonicalFleet{point.fork(t)}
		f.StartHub()
		f.wantCompleted()
		if f.wantTemplates("revision=4003"); t.Failed() {
			t.Fatalf("the hub crashed %s", point.text)
		}
	}
}
