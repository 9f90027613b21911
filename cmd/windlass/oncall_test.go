// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	fleetSection = "The example fleet"

	diskFull = `Download snap "k8s" (3621) from channel "1.33-classic/stable" (no space left on device)`
)

// situations defines the events before and between the commands of each section.
var situations = map[string]func(*situation){
	"A canary failed": func(s *situation) {
		s.fillDisk("eu-1-cp-2")
		s.startRollout(45 * time.Minute)
		s.run("status")
		s.repair("eu-1-cp-2")
		s.run("retry")
		s.Run(15 * time.Minute)
		s.run("status")
	},
	"Too many clusters of a wave failed": func(s *situation) {
		s.fillDisk("eu-2-cp-1")
		s.fillDisk("us-1-cp-1")
		s.startRollout(115 * time.Minute)
		s.run("status")
		s.repair("us-1-cp-1")
		s.run("retry", "skip")
		s.Run(10 * time.Minute)
		s.run("status")
	},
	"Cluster API does not finish replacing machines": func(s *situation) {
		s.useKubeadm()
		s.addImages()
		s.apply()
		s.Run(40 * time.Minute)
		s.run("status")
		virtual.Edit(s.Env, "images", func(p *fleetv1.RolloutPolicy) { p.Spec.Target.ClusterAPI.Templates.ControlPlane = "ubuntu-v2" })
		s.Run(5 * time.Minute)
		s.run("status")
	},
	"A pool is held": func(s *situation) {
		s.holdPool()
		s.run("status")
	},
	"A management cluster is unreachable": func(s *situation) {
		s.startRollout(95 * time.Minute)
		s.SetUnreachable("mgmt-us", virtual.ProbeError("mgmt-us"))
		s.Run(15 * time.Minute)
		s.run("status", "explain")
		s.SetUnreachable("mgmt-us", "")
		s.Run(10 * time.Minute)
		s.run("status")
	},
	"Stop everything now": func(s *situation) {
		s.startRollout(95 * time.Minute)
		s.run("freeze")
		s.Run(10 * time.Minute)
		s.run("status", "thaw")
		s.Run(5 * time.Minute)
		s.run("status")
	},
	"Upgrade one cluster during a freeze": func(s *situation) {
		s.startRollout(135 * time.Minute)
		s.freeze()
		s.run("upgrade-now", "explain", "approve")
		s.Run(10 * time.Minute)
		s.run("status")
	},
	"Upgrade one cluster outside its rollout": func(s *situation) {
		s.fillDisk("eu-1-cp-2")
		s.startRollout(45 * time.Minute)
		s.freeze()
		s.run("upgrade-now")
		s.apply()
		s.run("upgrade-now")
		s.Run(10 * time.Minute)
		s.run("status")
	},
	"Approve a wave": func(s *situation) {
		s.startRollout(150 * time.Minute)
		s.run("status", "approve", "approve")
		s.Run(10 * time.Minute)
		s.run("status")
	},
	"Clusters are behind": func(s *situation) {
		s.startRollout(150 * time.Minute)
		s.approve()
		s.Run(100 * time.Minute)
		s.AddCluster("mgmt-us", exampleCluster("us-4"))
		s.Run(10 * time.Minute)
		s.run("status", "restart")
		s.Run(10 * time.Minute)
		s.run("status")
	},
	"Cancel and restart a rollout": func(s *situation) {
		s.startRollout(95 * time.Minute)
		s.run("cancel")
		s.Run(10 * time.Minute)
		s.run("explain", "restart")
		s.Run(10 * time.Minute)
		s.run("status")
	},
	"The hub has no leader": func(s *situation) {
		s.startRollout(15 * time.Minute)
		s.StopHub()
		s.Run(10 * time.Minute)
		s.run("status")
	},
	"Audit a rollout": func(s *situation) {
		s.startRollout(135 * time.Minute)
		s.freeze()
		s.approve()
		s.windlass("upgrade-now", "k8s-1-33", "us-3", "--bypass=freeze", "--reason=CVE-2026-1234", "--reference=INC4711")
		s.Run(55 * time.Minute)
		s.windlass("thaw", "holidays", "--reason=all are back")
		s.Run(55 * time.Minute)
		s.run("report", "report")
	},
	fleetSection: func(s *situation) { s.apply() },
	"From the policy to the end of its rollout": func(s *situation) {
		s.run("policy", "policy", "plan", "apply")
		s.Run(65 * time.Minute)
		s.run("status")
		s.Run(4 * time.Hour)
		s.run("watch")
	},
}

// examples is a hub with two management clusters of three clusters each, at midnight.
func examples(t *testing.T) *virtual.Env {
	t.Helper()
	return examplesOf(t, virtual.Canonical)
}

// useKubeadm starts over with clusters whose patch upgrades Cluster API carries out.
func (s *situation) useKubeadm() {
	s.Env = examplesOf(s.t, virtual.Kubeadm)
	s.hub = s.Operator()
}

func examplesOf(t *testing.T, kind string) *virtual.Env {
	t.Helper()
	e := virtual.New(t, time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC))
	e.RefreshTime = 9 * time.Minute
	e.Releases["channel=1.33-classic/stable"], e.Releases["channel=1.34-classic/stable"] = "v1.33.9", "v1.34.9"
	for _, region := range []string{"eu", "us"} {
		e.AddManagementCluster("mgmt-"+region, virtual.ManagementCluster{})
		for _, n := range []string{"-1", "-2", "-3"} {
			c := exampleCluster(region + n)
			c.Kind = kind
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

// startRollout creates the policy that the page shows, and runs its rollout for a duration.
func (s *situation) startRollout(d time.Duration) {
	s.t.Helper()
	_, section, _ := strings.Cut(page(s.t, onCallPage), "## "+fleetSection+"\n")
	s.Create(policyOf(s.t, block.FindStringSubmatch(section)[2]))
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
	s.Create(policyOf(s.t, replacePolicy))
	s.RunUntil(time.Hour, func() bool { return slices.Contains(s.Nodes(), "eu-1-md-3") })
	s.windlass("cancel", "images", "--reason=test")
	s.Run(10 * time.Minute)
}

// freeze stops everything for the holidays.
func (s *situation) freeze() {
	s.t.Helper()
	s.Create(&fleetv1.Freeze{
		ObjectMeta: metav1.ObjectMeta{Name: "holidays"},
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
