// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

const diskFull = `Download snap "k8s" (3621) from channel "1.33-classic/stable" (no space left on device)`

const fixedPolicy = `
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: k8s-1-33, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {all: true}
  canaries: {names: [mgmt-eu/shop/eu-1], soakDuration: 30m}
  waves:
  - {name: early, percent: 40, maxConcurrency: 2}
  - {name: rest, rest: true, maxConcurrency: 2, maxFailures: 1, approval: {count: 1}}
  anyTime: true
  change: {reference: CHG0042, requestedBy: rita@example.com}
`

const badImagePolicy = `
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: images, namespace: fleet}
spec:
  target: {version: v1.33.9, clusterAPI: {templates: {controlPlane: ubuntu-v1}}}
  clusters: {names: [mgmt-eu/shop/eu-1]}
  canaries: {none: true}
  waves: [{name: all, rest: true}]
  anyTime: true
`

const urgentPolicy = `
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: urgent, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {names: [mgmt-us/shop/us-3]}
  canaries: {none: true}
  waves: [{name: now, rest: true}]
  anyTime: true
  priority: 100
`

func TestCommandsWithAFixedTargetAndManualRecovery(t *testing.T) {
	sample.Long(t)
	t.Setenv("KUBECONFIG", clitest.Kubeconfig(t, "https://hub.example.com"))
	for name, scenario := range manualSituations {
		t.Run(name, func(t *testing.T) {
			s := newSituation(t)
			scenario(s)
			s.wantRecorded("manual", name)
		})
	}
}

var manualSituations = map[string]func(*situation){
	"A canary failed": func(s *situation) {
		s.fillDisk("eu-1-cp-2")
		s.startRollout(45 * time.Minute)
		s.record("status")
		s.repair("eu-1-cp-2")
		s.record(`retry k8s-1-33-bd968 --failed -n fleet --reason="disk replaced"`)
		s.Run(15 * time.Minute)
		s.record("status")
	},
	"Too many clusters of a wave failed": func(s *situation) {
		s.fillDisk("eu-2-cp-1")
		s.fillDisk("us-1-cp-1")
		s.startRollout(115 * time.Minute)
		s.record("status")
		s.repair("us-1-cp-1")
		s.record(`retry k8s-1-33-bd968 us-1 -n fleet --reason="disk replaced"`)
		s.record(`skip k8s-1-33-bd968 eu-2 -n fleet --reason="in repair until May"`)
		s.Run(10 * time.Minute)
		s.record("status")
	},
	"Cluster API does not finish replacing machines": func(s *situation) {
		s.useKubeadm()
		s.addImages()
		s.Create(lenientPolicyOf(s.t, badImagePolicy))
		s.Settle()
		s.Run(40 * time.Minute)
		s.record("status")
		virtual.Edit(s.Env, "images", func(p *fleetv1.RolloutPolicy) { p.Spec.Target.ClusterAPI.Templates.ControlPlane = "ubuntu-v2" })
		s.Run(5 * time.Minute)
		s.record("status")
	},
	"A pool is held": func(s *situation) {
		s.holdPool()
		s.record("status")
	},
	"A management cluster is unreachable": func(s *situation) {
		s.startRollout(95 * time.Minute)
		s.SetUnreachable("mgmt-us", virtual.ProbeError("mgmt-us"))
		s.Run(15 * time.Minute)
		s.record("status")
		s.record("explain us-1")
		s.SetUnreachable("mgmt-us", "")
		s.Run(10 * time.Minute)
		s.record("status")
	},
	"Stop everything now": func(s *situation) {
		s.startRollout(95 * time.Minute)
		s.record(`freeze --all --reason="nodes lose their disks" --reference=INC4711`)
		s.Run(10 * time.Minute)
		s.record("status")
		s.record(`thaw freeze-all-x7k2b -n fleet --reason="disks replaced"`)
		s.Run(5 * time.Minute)
		s.record("status")
	},
	"Upgrade one cluster during a freeze": func(s *situation) {
		s.startRollout(135 * time.Minute)
		s.freeze()
		s.record(`upgrade-now k8s-1-33 us-3 --bypass=freeze --reason="CVE-2026-1234"`)
		s.record("explain us-3")
		s.record(`approve k8s-1-33 rest --reason="for us-3, CVE-2026-1234"`)
		s.Run(10 * time.Minute)
		s.record("status")
	},
	"Upgrade one cluster outside its rollout": func(s *situation) {
		s.fillDisk("eu-1-cp-2")
		s.startRollout(45 * time.Minute)
		s.freeze()
		s.record(`upgrade-now k8s-1-33 us-3 --reason="CVE-2026-1234"`)
		s.Create(lenientPolicyOf(s.t, urgentPolicy))
		s.Settle()
		s.record(`upgrade-now urgent us-3 --bypass=freeze --reason="CVE-2026-1234"`)
		s.Run(10 * time.Minute)
		s.record("status")
	},
	"Approve a wave": func(s *situation) {
		s.startRollout(150 * time.Minute)
		s.record("status")
		s.record(`approve k8s-1-33-bd968 --dry-run=server -n fleet --reason="a look"`)
		s.record(`approve k8s-1-33-bd968 -n fleet --reason="no alarms"`)
		s.Run(10 * time.Minute)
		s.record("status")
	},
	"Clusters are behind": func(s *situation) {
		s.startRollout(150 * time.Minute)
		s.approve()
		s.Run(100 * time.Minute)
		s.AddCluster("mgmt-us", exampleCluster("us-4"))
		s.Run(10 * time.Minute)
		s.record("status")
		s.record(`restart k8s-1-33-bd968 -n fleet --reason="us-4 joined"`)
		s.Run(10 * time.Minute)
		s.record("status")
	},
	"Cancel and restart a rollout": func(s *situation) {
		s.startRollout(95 * time.Minute)
		s.record(`cancel k8s-1-33 --reason="the proxy is down"`)
		s.Run(10 * time.Minute)
		s.record("explain eu-2")
		s.record(`restart k8s-1-33 --reason="the proxy is up again"`)
		s.Run(10 * time.Minute)
		s.record("status")
	},
	"The hub has no leader": func(s *situation) {
		s.startRollout(15 * time.Minute)
		s.StopHub()
		s.Run(10 * time.Minute)
		s.record("status")
	},
	"Audit a rollout": func(s *situation) {
		s.startRollout(135 * time.Minute)
		s.freeze()
		s.approve()
		s.windlass("upgrade-now", "k8s-1-33", "us-3", "--bypass=freeze", "--reason=CVE-2026-1234", "--reference=INC4711")
		s.Run(55 * time.Minute)
		s.windlass("thaw", "holidays", "--reason=all are back")
		s.Run(55 * time.Minute)
		s.record("report k8s-1-33-bd968")
		s.recorded.WriteString("$ windlass report k8s-1-33-bd968 -o csv\n" + s.windlass("report", "k8s-1-33-bd968", "-o", "csv") + "\n") // CSV is not wrapped.
	},
}

// examples is a hub with two management clusters of three clusters each, at midnight.
func examples(t *testing.T) *virtual.Env {
	t.Helper()
	return examplesOf(t, virtual.Canonical, virtual.InitialVersion)
}

// useKubeadm starts over with clusters whose patch upgrades Cluster API carries out.
func (s *situation) useKubeadm() {
	s.Env = examplesOf(s.t, virtual.Kubeadm, virtual.InitialVersion)
	s.hub = s.Operator()
}

// useTutorialFleet starts over with the clusters of the first rollout.
func (s *situation) useTutorialFleet(kind string) {
	s.Env = examplesOf(s.t, kind, guideVersion)
	s.Releases["channel="+virtual.StableChannel(guidePatch)] = guidePatch
	s.hub = s.Operator()
	s.patch = guidePatch
}

func examplesOf(t *testing.T, kind, version string) *virtual.Env {
	t.Helper()
	e := virtual.New(t, time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC))
	e.RefreshTime = 9 * time.Minute
	e.Releases["channel=1.33-classic/stable"], e.Releases["channel=1.34-classic/stable"] = "v1.33.9", "v1.34.9"
	for _, region := range []string{"eu", "us"} {
		e.AddManagementCluster("mgmt-"+region, virtual.ManagementCluster{})
		for _, n := range []string{"-1", "-2", "-3"} {
			c := exampleCluster(region + n)
			c.Kind = kind
			c.Version = version
			e.AddCluster("mgmt-"+region, c)
		}
	}
	e.StartHub()
	e.Settle()
	return e
}

func exampleCluster(name string) virtual.Cluster {
	return virtual.Cluster{Name: name, ControlPlane: 3, Pools: []int{2}}
}

// fillDisk makes each refresh of a node fail until it is repaired.
func (s *situation) fillDisk(node string) {
	s.EditNode(node, func(n *virtual.Node) { n.Outcomes, n.Error = []virtual.Outcome{virtual.Fails}, diskFull })
}

func (s *situation) repair(node string) { s.EditNode(node, func(n *virtual.Node) { n.Outcomes = nil }) }

// startRollout creates fixedPolicy, and runs its rollout for a duration.
func (s *situation) startRollout(d time.Duration) {
	s.t.Helper()
	s.Create(lenientPolicyOf(s.t, fixedPolicy))
	s.Run(d)
}

// addImages adds the machine templates ubuntu-v1, whose machines get no Node, and ubuntu-v2.
func (s *situation) addImages() {
	s.AddImage("mgmt-eu", "ubuntu-v1", virtual.Image{NeverBoots: true})
	s.AddImage("mgmt-eu", "ubuntu-v2", virtual.Image{})
}

// replacePolicy has Cluster API replace the machines of eu-1.
const replacePolicy = `{metadata: {name: images}, spec: {target: {version: v1.33.9, clusterAPI: {}}, clusters: {names: [mgmt-eu/shop/eu-1]},
  canaries: {none: true}, waves: [{name: all, rest: true}], anyTime: true}}`

// holdPool cancels a replacement between two workers.
func (s *situation) holdPool() {
	s.t.Helper()
	s.useKubeadm()
	s.Create(lenientPolicyOf(s.t, replacePolicy))
	s.RunUntil(time.Hour, func() bool { return slices.Contains(s.Nodes(), "eu-1-md-3") })
	s.windlass("cancel", "images", "--reason=test")
	s.Run(10 * time.Minute)
}

// freeze stops everything for the holidays.
func (s *situation) freeze() {
	s.t.Helper()
	s.Create(&fleetv1.Freeze{
		Name: "holidays",
		Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{All: new(true)}, Until: new(metav1.NewTime(time.Date(2027, 1, 4, 8, 0, 0, 0, time.UTC))),
			Reason: "Christmas holidays", By: "omar@example.com",
		},
	})
	s.Settle()
}

// approve approves the waiting wave as a different user.
func (s *situation) approve() {
	s.t.Helper()
	s.User = "jane@example.com"
	s.windlass("approve", "k8s-1-33", "rest", "--reason=no alarms", "--reference=CHG0042")
	s.User = "oncall@example.com"
}
