// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package scenarios_test

import (
	"cmp"
	"fmt"
	"maps"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// gate is a situation in which one rule, and no other, holds back the cluster with the name held.
type gate struct {
	clusters []virtual.Cluster
	// close creates the situation, and returns before held would start without the rule. open ends it.
	close, open func(*fleet)
	// want is the version that held gets then. Default: patch.
	want string
}

// closedFor is longer than the upgrades of three clusters.
const closedFor = 25 * time.Minute

func runGates(t *testing.T, gates map[string]gate) {
	t.Helper()
	t.Parallel()
	for name, g := range gates {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFleet(t, g.clusters)
			g.close(f)
			before := f.machines("held")
			f.Run(closedFor)
			if after := f.machines("held"); !maps.Equal(before, after) {
				t.Fatalf("the gate is closed, but the machines and their refreshes have changed from %v to %v\n%s", before, after, f.describe())
			}
			g.open(f)
			f.awaitVersion("held", cmp.Or(g.want, patch))
			f.Run(time.Minute) // The judge also sees the result.
		})
	}
}

// wait opens a gate that ends by itself.
func wait(*fleet) {}

const (
	noCanaries     = "canaries: {none: true}"
	followsCatalog = "target: {follow: {catalog: upstream}, clusterAPI: {}}"
)

func only(cluster string) string { return "clusters: {names: [mgmt/shop/" + cluster + "]}" }

// decide approves or rejects the wave rest.
func (f *fleet) decide(name string, decision fleetv1.Decision) {
	ro := f.rollout("k8s")
	f.Create(&fleetv1.Approval{Name: name, Spec: fleetv1.ApprovalSpec{
		Rollout: ro.Name, Wave: "rest", PlanDigest: ro.Status.Digest, Decision: decision, By: f.User, Reason: "test",
	}})
}

func TestApprovalsAndStops(t *testing.T) {
	runGates(t, map[string]gate{
		"approval": {
			clusters: kubeadm("canary", "held"),
			close: func(f *fleet) {
				f.apply("k8s", "waves: [{name: rest, rest: true, approval: {count: 1}}]", "change: {requestedBy: author}")
			},
			open: func(f *fleet) { f.decide("yes", fleetv1.DecisionApproved) },
		},
		"rejection": {
			clusters: kubeadm("canary", "held"),
			close: func(f *fleet) {
				f.apply("k8s", "waves: [{name: rest, rest: true, approval: {count: 1}}]", "change: {requestedBy: author}")
				f.Run(time.Minute)
				f.decide("no", fleetv1.DecisionRejected)
				f.edit("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxFailures = new(intstr.FromInt32(1)) })
				f.Run(time.Minute)
				objector := f.User
				f.User = "another"
				f.decide("also", fleetv1.DecisionApproved)
				f.User = objector
			},
			open: func(f *fleet) { f.decide("yes", fleetv1.DecisionApproved) },
		},
		"lowered": {
			clusters: kubeadm("canary", "held"),
			close: func(f *fleet) {
				f.apply("k8s", "waves: [{name: rest, rest: true, approval: {count: 1}}]", "change: {requestedBy: author}")
				f.Run(time.Minute)
				f.edit("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = nil })
			},
			open: func(f *fleet) { f.decide("yes", fleetv1.DecisionApproved) },
		},
		"maxVersions": {
			clusters: kubeadm("held"),
			close: func(f *fleet) {
				f.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: "+patch+"}]}}")
				f.Run(time.Minute)
				f.apply("k8s", noCanaries, "target: {follow: {catalog: upstream, maxVersions: ["+virtual.InitialVersion+"]}, clusterAPI: {}}")
			},
			open: func(f *fleet) {
				f.edit("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MaxVersions = []string{patch} })
			},
		},
		"freeze": {
			clusters: kubeadm("held"),
			close: func(f *fleet) {
				f.freeze("all: true")
				f.apply("k8s", noCanaries)
			},
			open: (*fleet).unfreeze,
		},
		"pause": {
			clusters: kubeadm("held"),
			close:    func(f *fleet) { f.apply("k8s", noCanaries, "paused: true") },
			open:     func(f *fleet) { f.edit("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Paused = false }) },
		},
		"window": {
			clusters: kubeadm("held"),
			close: func(f *fleet) {
				opens := f.Clock.Now().UTC().Add(closedFor + 5*time.Minute).Truncate(time.Minute)
				schedule := opens.Format("4 15 * * *")
				f.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf("{metadata: {name: daily}, spec: {windows: [{schedule: %q, duration: 4h}]}}", schedule))
				f.apply("k8s", noCanaries, "anyTime: null", "calendars: [daily]")
				f.judge.Closed = func(virtual.Start) string {
					if f.Clock.Now().Before(opens) {
						return "its window is closed"
					}
					return ""
				}
			},
			open: wait,
		},
		"blocked-release": {
			clusters: kubeadm("canary", "held"),
			close: func(f *fleet) {
				f.publish(patch)
				f.apply("k8s", followsCatalog, "canaries: {names: [mgmt/shop/canary], soakDuration: 5m}", "recovery: Automatic")
				f.awaitVersion("canary", patch)
				virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.Versions[1].Blocked = true })
			},
			open: func(f *fleet) { f.publish(nextPatch) },
			want: nextPatch,
		},
		"failure-budget": {
			clusters: kubeadm("canary", "fails", "held"),
			close: func(f *fleet) {
				f.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: smoke}, spec: {job: {cronJob: "+virtual.CronJob+"}}}")
				f.repairWorkloads()
				f.SetWorkloads(mgmt, "fails", virtual.WorkloadsBroken)
				f.apply("k8s", "checks: [{name: smoke, at: AfterCluster}]")
			},
			open: func(f *fleet) { f.request(fleetv1.VerbResume, "k8s") },
		},
	})
}

func TestChecks(t *testing.T) {
	// A check without data neither passes nor fails, so no halt holds the cluster back in its place.
	before := func(at fleetv1.CheckPoint) gate {
		return gate{
			clusters: kubeadm("held"),
			close: func(f *fleet) {
				f.addCheck()
				f.SetWorkloads(mgmt, "held", virtual.WorkloadsUnreachable)
				f.apply("k8s", noCanaries, fmt.Sprintf("checks: [{name: workloads, at: %s}]", at))
			},
			open: (*fleet).repairWorkloads,
		}
	}
	after := func(at fleetv1.CheckPoint) gate {
		return gate{
			clusters: kubeadm("canary", "held"),
			close: func(f *fleet) {
				f.addCheck()
				f.apply("k8s", "canaries: {names: [mgmt/shop/canary], soakDuration: 5m}", fmt.Sprintf("checks: [{name: workloads, at: %s}]", at))
				f.awaitStart("canary")
				f.SetWorkloads(mgmt, "canary", virtual.WorkloadsUnreachable)
			},
			open: (*fleet).repairWorkloads,
		}
	}
	runGates(t, map[string]gate{
		"before-wave":    before(fleetv1.BeforeWave),
		"before-cluster": before(fleetv1.BeforeCluster),
		"after-cluster":  after(fleetv1.AfterCluster),
		"soak-check":     after(fleetv1.Soak),
		"failing-check": {
			clusters: kubeadm("canary", "fails", "held"),
			close: func(f *fleet) {
				f.addCheck()
				f.freeze("clusters: [mgmt/shop/held]") // until the check has failed beyond its timeout
				f.apply("k8s", "recovery: Automatic", "waves: [{name: rest, rest: true, maxConcurrency: 2}]", "checks: [{name: workloads, at: AfterCluster}]")
				f.awaitStart("fails")
				f.SetWorkloads(mgmt, "fails", virtual.WorkloadsBroken)
				f.Run(20 * time.Minute)
				f.unfreeze()
			},
			open: (*fleet).repairWorkloads,
		},
	})
}

func TestCanariesAndStaging(t *testing.T) {
	runGates(t, map[string]gate{
		"canaries-first": {
			clusters: kubeadm("slow", "held"),
			close: func(f *fleet) {
				f.blockDrain()
				f.apply("k8s", "canaries: {names: [mgmt/shop/slow]}", "waves: [{name: rest, rest: true, maxConcurrency: 2}]")
			},
			open: (*fleet).allowDrain,
		},
		"one-trial": {
			clusters: kubeadm("canary", "first", "held"),
			close: func(f *fleet) {
				f.AddImage(mgmt, "tested", virtual.Image{})
				f.AddImage(mgmt, "untested", virtual.Image{})
				f.CreateFromYAML(&fleetv1.VersionCatalog{}, `{metadata: {name: upstream}, spec: {versions: [{version: `+patch+`, values: [
					{name: image, value: tested, clusters: {matchLabels: {name: canary}}}, {name: image, value: untested}]}]}}`)
				f.apply("k8s", `target: {follow: {catalog: upstream}, clusterAPI: {templates: {workers: "${values.image}"}}}`,
					"canaries: {names: [mgmt/shop/canary], soakDuration: 25m}", "waves: [{name: rest, rest: true, maxConcurrency: 2}]")
				f.awaitVersion("canary", patch)
				f.Run(20 * time.Minute)
			},
			open: wait,
		},
		"soak-duration": {
			clusters: kubeadm("canary", "held"),
			close:    func(f *fleet) { f.apply("k8s", "canaries: {names: [mgmt/shop/canary], soakDuration: 30m}") },
			open:     wait,
		},
		"wave-soak": {
			clusters: kubeadm("canary", "early", "held"),
			close: func(f *fleet) {
				f.apply("k8s", "waves: [{name: early, names: [mgmt/shop/early], soakDuration: 30m}, {name: rest, rest: true}]")
			},
			open: wait,
		},
		"follow-after": {
			clusters: kubeadm("slow", "held"),
			close: func(f *fleet) {
				f.blockDrain()
				f.publish(patch)
				f.applyStages("slow")
			},
			open: (*fleet).allowDrain,
		},
	})
}

// applyStages creates the policy staging for a cluster, and the policy production for held.
func (f *fleet) applyStages(stagingCluster string) {
	f.apply("staging", only(stagingCluster), noCanaries, followsCatalog)
	f.apply("production", only("held"), noCanaries, "target: {follow: {catalog: upstream, after: staging}, clusterAPI: {}}")
}

// applyMinor creates the policy minor. It takes its clusters and windows from patchedBy.
func (f *fleet) applyMinor(fields ...string) {
	const target = "target: {minorUpgrade: Allow, follow: {catalog: upstream, upTo: v1.34}, clusterAPI: {}}"
	f.apply("minor", append([]string{target, "clusters: {}", "anyTime: null"}, fields...)...)
}

func TestMinorUpgrades(t *testing.T) {
	runGates(t, map[string]gate{
		"minor-cancellation": {
			clusters: kubeadm("held"),
			close: func(f *fleet) {
				f.publish(minor)
				f.apply("production", noCanaries, followsCatalog)
				f.freeze("all: true")
				f.applyMinor("patchedBy: [production]", noCanaries)
				f.Run(time.Minute)
				f.request(fleetv1.VerbCancel, "minor")
				f.Run(time.Minute)
				f.unfreeze()
				f.publish(minorFix)
			},
			open: func(f *fleet) { f.request(fleetv1.VerbRestart, "minor") },
			want: minorFix,
		},
		"minor-fix": {
			clusters: kubeadm("held"),
			close: func(f *fleet) {
				f.publish(minor)
				f.apply("production", noCanaries, followsCatalog)
				f.applyMinor("patchedBy: [production]", noCanaries,
					"target: {minorUpgrade: Allow, follow: {catalog: upstream, upTo: v1.34, minAge: 30m}, clusterAPI: {}}")
				f.Run(15 * time.Minute)
				f.publish(minorFix) // It reaches minAge after the earlier release.
				f.Run(time.Minute)
				f.expedite("production", minorFix)
			},
			open: wait,
			want: minorFix,
		},
		"minor-freeze": {
			clusters: kubeadm("held"),
			close: func(f *fleet) {
				f.publish(minor)
				f.apply("production", noCanaries, followsCatalog)
				f.freeze("policies: [production]")
				f.applyMinor("patchedBy: [production]", noCanaries)
			},
			open: (*fleet).unfreeze,
			want: minor,
		},
		"minor-staging": {
			clusters: kubeadm("stage", "held"),
			close: func(f *fleet) {
				f.publish(minor)
				f.applyStages("stage")
				f.applyMinor("patchedBy: [staging, production]", "canaries: {names: [mgmt/shop/held]}", "clusters: {except: {names: [mgmt/shop/stage]}}")
			},
			open: func(f *fleet) {
				f.edit("minor", func(s *fleetv1.RolloutPolicySpec) { s.Clusters.Except = nil })
			},
			want: minor,
		},
	})
}

func (f *fleet) expedite(policy, release string) {
	f.Create(&fleetv1.RolloutAction{Name: "expedite", Spec: fleetv1.RolloutActionSpec{
		Verb: fleetv1.VerbExpedite, Policy: policy, Releases: []string{release}, By: f.User, Reason: "test",
		Soak: &metav1.Duration{Duration: time.Minute}, Until: new(metav1.NewTime(f.Clock.Now().Add(time.Hour))),
	}})
}

func TestLimits(t *testing.T) {
	// besideAnotherPolicy starts the cluster slow under a policy of its own, and then creates one for held.
	besideAnotherPolicy := func(f *fleet, fields ...string) {
		f.blockDrain()
		f.apply("other", only("slow"), noCanaries)
		f.awaitStart("slow")
		f.apply("k8s", append(fields, only("held"), noCanaries)...)
	}
	runGates(t, map[string]gate{
		"max-concurrency": {
			clusters: kubeadm("canary", "first", "held"),
			close: func(f *fleet) {
				f.EditNode("first-md-1", func(n *virtual.Node) { n.DrainTime = closedFor })
				f.apply("k8s")
			},
			open: wait,
		},
		"policy-limit": {
			clusters: kubeadm("slow", "held"),
			close:    func(f *fleet) { besideAnotherPolicy(f, "limits: [{per: ManagementCluster, max: 1}]") },
			open:     (*fleet).allowDrain,
		},
		"management-cluster-limit": {
			clusters: kubeadm("slow", "held"),
			close: func(f *fleet) {
				f.Register(mgmt, func(s *fleetv1.ManagementClusterSpec) { s.MaxConcurrentClusters = new(int32(1)) })
				besideAnotherPolicy(f)
			},
			open: (*fleet).allowDrain,
		},
	})
}

func TestNodesAndResults(t *testing.T) {
	runGates(t, map[string]gate{
		"downgrade": {
			clusters: kubeadm("held"),
			close: func(f *fleet) {
				f.freeze("all: true")
				f.apply("k8s", noCanaries)
				f.Run(time.Minute)
				f.SetKubelet("held-cp-1", nextPatch) // after the plan, which would have excluded the cluster
				f.Run(time.Minute)
				f.unfreeze()
			},
			open: func(f *fleet) {
				f.edit("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Target.Version = "v1.33.11" })
			},
			want: "v1.33.11",
		},
		"control-plane-health": {
			clusters: []virtual.Cluster{{Name: "held", ControlPlane: 3}},
			close: func(f *fleet) {
				f.Releases["channel=1.33-classic/stable"] = patch
				f.apply("k8s", noCanaries, "target: {channel: 1.33-classic/stable, version: "+patch+"}")
				f.EditNode("held-cp-1", func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.FailsAtOnce, virtual.Succeeds} })
				f.RunUntil(time.Hour, func() bool { return len(f.Node("held-cp-1").Requests) > 0 })
				f.EditNode("held-cp-3", func(n *virtual.Node) { n.NotReady = true }) // during the backoff
			},
			open: func(f *fleet) { f.EditNode("held-cp-3", func(n *virtual.Node) { n.NotReady = false }) },
		},
		"control-plane-lease": {
			clusters: []virtual.Cluster{{Name: "held", ControlPlane: 3}},
			close: func(f *fleet) {
				f.Releases["channel=1.33-classic/stable"] = patch
				f.SetWorkloads(mgmt, "held", virtual.WorkloadsAvailable)
				f.SwitchOff("held-cp-3")
				f.Run(20 * time.Second)
				f.apply("k8s", noCanaries, "target: {channel: 1.33-classic/stable, version: "+patch+"}")
			},
			open: func(f *fleet) { f.SwitchOn("held-cp-3") },
		},
		"verification": {
			clusters: kubeadm("canary", "held"),
			close: func(f *fleet) {
				f.AddImage(mgmt, "old-kubelet", virtual.Image{Kubelet: virtual.InitialVersion})
				f.apply("k8s", "target: {version: "+patch+", clusterAPI: {templates: {workers: old-kubelet}}}")
			},
			open: func(f *fleet) {
				f.AddImage(mgmt, "corrected", virtual.Image{})
				f.edit("k8s", func(s *fleetv1.RolloutPolicySpec) { s.Target.ClusterAPI.Templates.Workers = "corrected" })
			},
		},
		"catch-up": {
			clusters: kubeadm("canary", "first", "held"),
			close: func(f *fleet) {
				f.Owner(mgmt, "held").SetPaused(true)
				f.apply("k8s")
			},
			open: func(f *fleet) { f.Owner(mgmt, "held").SetPaused(false) },
		},
		"later-cluster": {
			clusters: kubeadm("canary"),
			close: func(f *fleet) {
				f.apply("k8s", "catchUp: {behind: Upgrade}")
				f.await("the end of the rollout", func() bool { return f.rollout("k8s").Status.EndedAt != nil })
				f.AddCluster(mgmt, kubeadm("held")[0])
			},
			open: wait,
		},
	})
}
