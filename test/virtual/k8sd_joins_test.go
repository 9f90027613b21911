// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// wantTemplates checks the release annotation in the templates of the first pools.
func (f canonicalFleet) wantTemplates(releases ...string) {
	f.t.Helper()
	for i, want := range releases {
		pool := []string{"eu-md", "eu-md2"}[i]
		if got := f.Owner(mgmt, "eu").TemplateRelease(pool); got != want {
			f.t.Errorf("the template of %s has %q, want %q: %s", pool, got, want, f.state("eu"))
		}
	}
}

// publish publishes a version, and returns a target for its channel.
func (f canonicalFleet) publish(version string, minor fleetv1.MinorUpgrade) fleetv1.Target {
	f.PublishSnap(version)
	return fleetv1.Target{Channel: new(virtual.StableChannel(version)), Version: version, MinorUpgrade: minor}
}

func (f canonicalFleet) wantNewWorker(version string) {
	f.t.Helper()
	f.Owner(mgmt, "eu").ScalePool(machineDeployment, "eu-md", 2)
	f.Run(20 * time.Minute)
	if got := f.NodeState("eu-md-2").Kubelet; got != version {
		f.t.Fatalf("a new worker runs %q, want %s", got, version)
	}
}

func TestNewWorkersGetTheMinorVersionOfTheirCluster(t *testing.T) {
	canonicalEngines(t, canonicalGrants, func(t *testing.T, mc virtual.ManagementCluster) {
		f := newCanonicalFleet(t, mc, canonicalCluster(virtual.AMD64))
		f.apply(inPlace())
		f.wantCompleted()
		f.wantTemplates("channel=" + channel)
		f.retarget(f.publish("v1.34.1", fleetv1.MinorUpgradeAllow))
		f.wantCompleted()
		f.wantNewWorker("v1.34.1")
		if got := f.refreshes(); got != 8 {
			t.Errorf("%d refreshes of four nodes in two rollouts", got)
		}
	})
}

func TestNewWorkersWithTheOldMinorVersionAreLifted(t *testing.T) {
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		f := newCanonicalFleet(t, mc, canonicalCluster(virtual.AMD64))
		f.apply(f.publish("v1.34.1", fleetv1.MinorUpgradeAllow))
		f.wantCompleted()
		f.wantNewWorker(newVersion)
		f.retarget(f.publish("v1.34.2", ""))
		f.wantCompleted()
	})
}

func TestNewWorkersGetTheLastRevisionThatHasSucceeded(t *testing.T) {
	canonicalEngines(t, canonicalGrants, func(t *testing.T, mc virtual.ManagementCluster) {
		f := newCanonicalFleet(t, mc, canonicalCluster(virtual.AMD64, virtual.ARM64))
		f.follow(true)
		f.wantCompleted()
		f.wantTemplates("revision=4002", "revision=4003")
		f.PublishSnap(newVersion)
		f.await(day, "eu", "^Progressing")
		f.wantCompleted()
		f.BreakSnap(f.PublishSnap("v1.33.10"), virtual.RefreshFails)
		f.await(day, "eu", "^Failed")
		f.wantTemplates("revision=4004", "revision=4005")
		f.wantNewWorker(newVersion)
	})
}

func TestNewWorkersGetARevisionAfterAMinorUpgradeByChannel(t *testing.T) {
	t.Parallel()
	f := newCanonicalFleet(t, canonicalGrants, canonicalCluster(virtual.AMD64))
	f.PublishSnap("v1.34.1")
	f.follow(true)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Target.MinorUpgrade = fleetv1.MinorUpgradeAllow
		s.Target.Follow.UpTo = "v1.34"
	})
	f.Run(4 * time.Hour)
	f.wantTemplates("revision=4004")
}

func TestNewWorkersGetNoRevisionWithoutADeclaredHold(t *testing.T) {
	t.Parallel()
	f := newCanonicalFleet(t, canonicalGrants, canonicalCluster(virtual.AMD64))
	f.follow(false)
	f.wantCompleted()
	f.wantTemplates("channel=" + channel)
}

func TestNewWorkersKeepATemplateOfAnotherOwner(t *testing.T) {
	t.Parallel()
	for want, edit := range map[string]func(*virtual.Cluster){
		"managed by a ClusterClass":      func(c *virtual.Cluster) { c.Class = true },
		"managed by Git or Helm":         func(c *virtual.Cluster) { c.Git = virtual.MarkVersion },
		"another client has reverted it": func(*virtual.Cluster) {},
	} {
		t.Run(want, func(t *testing.T) {
			c := canonicalCluster(virtual.AMD64)
			edit(&c)
			f := newCanonicalFleet(t, canonicalGrants, c)
			if c.Git != virtual.NotInGit {
				f.AddRepository()
			}
			f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.ManagedTopology = fleetv1.ManagedTopologyAllow })
			f.await(time.Hour, "eu", "^Succeeded")
			f.Owner(mgmt, "eu").SetTemplateRelease("eu-md", "")
			f.retarget(f.publish("v1.33.10", ""))
			f.Run(time.Second)
			f.await(time.Hour, "eu", `^Succeeded .*not set in MachineDeployment/eu-md \(`+want)
			f.wantTemplates("")
		})
	}
}

func TestNewWorkersOfAReplacementAreNotOverriddenByTheRelease(t *testing.T) {
	t.Parallel()
	for _, revoked := range []bool{false, true} {
		f := newCanonicalFleet(t, canonicalGrants, canonicalCluster(virtual.AMD64))
		f.apply(inPlace())
		f.wantCompleted()
		f.Register(mgmt, func(s *fleetv1.ManagementClusterSpec) { s.SetWorkerRelease = !revoked })
		f.PublishSnap("v1.34.1")
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Target = to("v1.34.1")
			s.Upgrade = nil
		})
		if revoked {
			f.await(time.Hour, "eu", "^Deferred VersionRefused .*in-place-upgrade-release. of MachineDeployment/eu-md")
			f.Owner(mgmt, "eu").SetTemplateRelease("eu-md", "")
		}
		f.wantSuccess()
		f.wantTemplates("")
	}
}

// loseControlPlaneMachine has k8sd refuse the replacement of a control plane machine.
func (f canonicalFleet) loseControlPlaneMachine(replacement string) {
	f.t.Helper()
	f.RemoveObject(mgmt, "Machine", "eu-cp-1")
	if f.Run(20 * time.Minute); f.Node(replacement).JoinRefusal == "" {
		f.t.Fatalf("%s was not refused: %q", replacement, f.Nodes())
	}
}

func keepQuorum(s *fleetv1.RolloutPolicySpec) { s.Upgrade.SingleControlPlane = "" }

func TestK8sdRefusingAMachineDoesNotDeferTheUpgrade(t *testing.T) {
	canonicalEngines(t, canonicalGrants, func(t *testing.T, mc virtual.ManagementCluster) {
		c := canonicalCluster(virtual.ARM64)
		c.ControlPlane = 5
		f := newCanonicalFleet(t, mc, c)
		f.loseControlPlaneMachine("eu-cp-6")
		f.AddHealthCheck(mgmt, "eu")
		f.apply(inPlace(), keepQuorum)
		f.wantCompleted()
		f.await(0, "eu", "^Succeeded Proven")
	})
}

func TestK8sdRefusingOneOfThreeMachinesLeavesNoQuorum(t *testing.T) {
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		f := newCanonicalFleet(t, mc, canonicalCluster(virtual.AMD64))
		f.RevokeWorkloadAccess(mgmt)
		f.loseControlPlaneMachine("eu-cp-4")
		f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) {
			s.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllowMarked
		})
		f.await(time.Hour, "eu", "^Deferred SingleControlPlane .*k8sd refuses control plane machine eu-cp-4")
		if got := f.refreshes(); got > 0 {
			t.Fatalf("%d refreshes without a quorum", got)
		}
		f.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.AllowSingleControlPlaneAnnotation: "true"})
		f.await(time.Hour, "eu", "^Deferred ClusterUnhealthy .*eu-cp-4 has not joined")
		f.RemoveObject(mgmt, "Machine", "eu-cp-4")
		f.wantCompleted()
	})
}

func TestK8sdAcceptingAMachineIsAwaited(t *testing.T) {
	t.Parallel()
	f := newCanonicalFleet(t, canonicalGrants, canonicalCluster(virtual.AMD64))
	f.PublishSnap(virtual.InitialVersion)
	f.RemoveObject(mgmt, "Machine", "eu-cp-1")
	f.Run(time.Second)
	f.follow(true)
	f.wantCompleted()
}
