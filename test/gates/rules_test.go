// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gates_test

import (
	"maps"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

// A pause, a blocked release or a lost quorum also holds a cluster back, but has no row in the tables of gates. Other rules close a gate in
// a way that its scenario does not, such as a rejection. Each has a mutant in test/mutants, and a scenario here that is named after it.

const (
	// closedFor is long enough for held to start after canary and ahead.
	closedFor = 3 * machineTime
	// upgradeBound is the time within which held must then have its release.
	upgradeBound = 90 * time.Minute
)

func TestEachRuleHoldsAClusterBack(t *testing.T) {
	virtual.RaiseBudget(t, 12_000) // It has a case for each mutant.
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	all := stopScenarios()
	maps.Copy(all, orderScenarios())
	maps.Copy(all, minorUpgradeScenarios())
	maps.Copy(all, nodeScenarios())
	for name, s := range all {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFleet(t, s)
			f.heldMachines = f.machines("held")
			s.close(f)
			f.Run(closedFor)
			f.checkUnchanged()
			if s.open != nil {
				s.open(f)
			}
			f.awaitWithin(upgradeBound, "the upgrade of held", func() bool { return f.isUpgraded("held") })
			f.Run(time.Minute) // The judge also sees the result.
		})
	}
}

// stopScenarios are for approvals and stops. The judge tolerates a start in the first seconds of a stop, so held is not the first cluster.
func stopScenarios() map[string]scenario {
	return map[string]scenario{
		"rejection": {
			close: func(f *fleet) {
				f.applyWithApproval()
				f.Run(time.Minute)
				f.decide("no", fleetv1.DecisionRejected)
				f.editPolicy("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxFailures = new(intstr.FromInt32(1)) })
				f.Run(time.Minute)
				objector := f.User
				f.User = "another"
				f.decide("also", fleetv1.DecisionApproved)
				f.User = objector
			},
			open: func(f *fleet) { f.decide("yes", fleetv1.DecisionApproved) },
		},
		"lowered-approval": {
			close: func(f *fleet) {
				f.applyWithApproval()
				f.Run(time.Minute)
				f.editPolicy("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = nil })
			},
			open: (*fleet).approve,
		},
		"max-versions": {
			close: func(f *fleet) {
				f.publish(patch)
				f.apply("k8s", "target: {follow: {catalog: upstream, maxVersions: ["+virtual.InitialVersion+"]}, clusterAPI: {}}")
			},
			open: func(f *fleet) {
				f.editPolicy("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MaxVersions = []string{patch} })
			},
		},
		"pause": {
			close: func(f *fleet) { f.apply("k8s", "paused: true") },
			open:  func(f *fleet) { f.setPaused("k8s", false) },
		},
		"blocked-release": {
			want: nextPatch,
			close: func(f *fleet) {
				f.publish(patch)
				f.apply("k8s", followsCatalog, canarySoaks("5m"), "recovery: Automatic")
				f.await("the patch in canary", func() bool { return f.runs("canary", patch) })
				virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.Versions[1].Blocked = true })
			},
			open: func(f *fleet) { f.publish(nextPatch) },
		},
		"failure-budget": {
			close: func(f *fleet) {
				f.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: smoke}, spec: {job: {cronJob: "+virtual.CronJob+"}}}")
				f.repairWorkloads()
				f.SetWorkloads(mgmt, "ahead", virtual.WorkloadsBroken)
				f.apply("k8s", "checks: [{name: smoke, at: AfterCluster}]")
				f.awaitStart("ahead")
			},
			open: func(f *fleet) { f.windlass("resume k8s --reason=test") },
		},
	}
}

// decide approves or rejects the wave early.
func (f *fleet) decide(name string, decision fleetv1.Decision) {
	ro := f.rollout("k8s")
	f.Create(&fleetv1.Approval{Name: name, Spec: fleetv1.ApprovalSpec{
		Rollout: ro.Name, Wave: "early", PlanDigest: ro.Status.Digest, Decision: decision, By: f.User, Reason: "test",
	}})
}

func canarySoaks(duration string) string {
	return "canaries: {names: [mgmt/shop/canary], soakDuration: " + duration + "}"
}

// orderScenarios are for the rules that let other clusters go first.
func orderScenarios() map[string]scenario {
	// A check without data neither passes nor fails, so no halt holds the cluster back in its place.
	checkWithoutData := func(at fleetv1.CheckPoint) scenario {
		return scenario{
			close: func(f *fleet) {
				f.addCheck()
				f.apply("k8s", canarySoaks("5m"), waves(twoAtOnce), "checks: [{name: workloads, at: "+string(at)+"}]")
				f.SetWorkloads(mgmt, "canary", virtual.WorkloadsUnreachable)
			},
			open: (*fleet).repairWorkloads,
		}
	}
	// The four machines of the cluster busy take longer than closedFor.
	return map[string]scenario{
		"after-cluster": checkWithoutData(fleetv1.AfterCluster),
		"soak-check":    checkWithoutData(fleetv1.Soak),
		"canaries-first": {
			close: func(f *fleet) {
				f.addCluster("busy", 3)
				f.apply("k8s", "canaries: {names: [mgmt/shop/busy]}", waves(twoAtOnce))
			},
		},
		"lookup-trial": {
			edit: func(c *virtual.Cluster) {
				c.Infrastructure = &virtual.Infrastructure{Kind: "AzureMachineTemplate", Spec: "{size: small}"}
				if c.Name == "canary" {
					c.Infrastructure.Kind = "AWSMachineTemplate"
				}
			},
			close: func(f *fleet) {
				f.apply("k8s", canarySoaks("25m"), waves(twoAtOnce))
				f.awaitStart("ahead") // It goes first, and soaks too.
			},
		},
		"follow-after": {
			close: func(f *fleet) {
				f.addCluster("busy", 3)
				f.publish(patch)
				f.applyOther("staging", []string{"busy"}, followsCatalog)
				f.applyToHeld("target: {follow: {catalog: upstream, after: staging}, clusterAPI: {}}")
			},
		},
		"policy-limit": {
			close: func(f *fleet) {
				f.addCluster("busy", 3)
				f.applyOther("other", []string{"busy"})
				f.Run(time.Minute)
				f.applyToHeld("limits: [{per: ManagementCluster, max: 1}]")
			},
		},
	}
}

func minorUpgradeScenarios() map[string]scenario {
	applyBoth := func(f *fleet, fields ...string) {
		f.publish(minor)
		f.applyOther("production", []string{"held"}, followsCatalog)
		f.applyMinor("production", append(fields, "canaries: {none: true}")...)
	}
	return map[string]scenario{
		"minor-cancellation": {
			want: minorFix,
			close: func(f *fleet) {
				f.freeze("scope: {all: true}")
				applyBoth(f)
				f.windlass("cancel k8s --reason=test")
				f.Run(time.Minute)
				f.unfreeze()
				f.publish(minorFix)
			},
			open: func(f *fleet) { f.windlass("restart k8s --reason=test") },
		},
		"minor-fix": {
			want: minorFix,
			close: func(f *fleet) {
				applyBoth(f, "target: {minorUpgrade: Allow, follow: {catalog: upstream, upTo: v1.34, minAge: 40m}, clusterAPI: {}}")
				f.Run(20 * time.Minute)
				f.publish(minorFix) // It reaches minAge after the earlier release.
				f.Run(time.Minute)
				f.Create(&fleetv1.RolloutAction{Name: "expedite", Spec: fleetv1.RolloutActionSpec{
					Verb: fleetv1.VerbExpedite, Policy: "production", Releases: []string{minorFix}, By: f.User, Reason: "test",
					Soak: &metav1.Duration{Duration: time.Minute}, Until: new(metav1.NewTime(f.Clock.Now().Add(time.Hour))),
				}})
			},
		},
		"minor-freeze": {
			want: minor,
			close: func(f *fleet) {
				f.freeze("scope: {policies: [production]}")
				f.Run(time.Minute) // The judge tolerates a start in the first seconds of a Freeze.
				applyBoth(f)
			},
			open: (*fleet).unfreeze,
		},
	}
}

// nodeScenarios are for the rules about the versions and the health of nodes, and for clusters that catch up.
func nodeScenarios() map[string]scenario {
	threeMembers := func(c *virtual.Cluster) { c.ControlPlane = 3 }
	return map[string]scenario{
		"downgrade": {
			want: "v1.33.11",
			close: func(f *fleet) {
				f.freeze("scope: {all: true}")
				f.applyToHeld()
				f.SetKubelet("held-cp-1", nextPatch) // after the plan, which would have excluded the cluster
				f.Run(time.Minute)
				f.unfreeze()
			},
			open: func(f *fleet) {
				f.editPolicy("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Target.Version = "v1.33.11" })
			},
		},
		"control-plane-health": {
			inPlace: true, edit: threeMembers,
			close: func(f *fleet) {
				f.EditNode("held-cp-1", func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.FailsAtOnce, virtual.Succeeds} })
				f.applyToHeld()
				f.RunUntil(time.Hour, func() bool { return len(f.Node("held-cp-1").Requests) > 0 })
				f.heldMachines = f.machines("held") // That attempt was allowed.
				f.setReady("held-cp-3", false)      // during the backoff
			},
			open: func(f *fleet) { f.setReady("held-cp-3", true) },
		},
		"control-plane-lease": {
			inPlace: true, edit: threeMembers,
			close: func(f *fleet) {
				f.repairWorkloads()
				f.SwitchOff("held-cp-3")
				f.Run(20 * time.Second)
				f.applyToHeld()
			},
			open: func(f *fleet) { f.SwitchOn("held-cp-3") },
		},
		"verification": {
			edit: func(c *virtual.Cluster) { c.Pools = []int{1} },
			close: func(f *fleet) {
				f.AddImage(mgmt, "old-kubelet", virtual.Image{Kubelet: virtual.InitialVersion})
				f.apply("k8s", waves(twoAtOnce), "target: {version: "+patch+", clusterAPI: {templates: {workers: old-kubelet}}}")
			},
			open: func(f *fleet) {
				f.AddImage(mgmt, "corrected", virtual.Image{})
				f.editPolicy("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Target.ClusterAPI.Templates.Workers = "corrected" })
			},
		},
		"catch-up": {
			close: func(f *fleet) {
				f.apply("k8s")
				f.Owner(mgmt, "held").SetPaused(true)
				f.await("the last wave", func() bool { return f.isUpgraded("later") })
			},
			open: func(f *fleet) { f.Owner(mgmt, "held").SetPaused(false) },
		},
		"later-cluster": {
			close: func(f *fleet) {
				f.Owner(mgmt, "held").SetLabel("name", "unselected")
				f.Run(time.Minute)
				f.apply("k8s", "clusters: {"+selects("canary", "held")+"}", "catchUp: {behind: Upgrade}")
				f.await("the end of the rollout", func() bool { return f.rollout("k8s").Status.EndedAt != nil })
				f.Owner(mgmt, "held").SetLabel("name", "held")
			},
		},
	}
}
