// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

const mgmt = "mgmt"

// randomFleet is a hub with one management cluster, up to three clusters and the policy k8s.
type randomFleet struct {
	*virtual.Env

	t       *rapid.T
	replace bool
	// targets are those of all rollouts, by name. verified has "<rollout> <cluster>" for each success that was judged.
	targets  map[string]fleetv1.Target
	verified map[string]bool
	lies     []string
	commands int
	// checks are those of the policy. provenAt is when the workloads of a cluster were last reported as passing after its upgrade.
	checks   []fleetv1.PolicyCheck
	provenAt map[string]time.Time
}

// replacedKinds have a control plane of each shape.
var replacedKinds = []string{virtual.Kubeadm, virtual.Kubeadm, virtual.Talos, virtual.K0s, virtual.Kamaji, virtual.GKE}

func newRandomFleet(t *rapid.T) *randomFleet {
	f := &randomFleet{
		Env: virtual.New(t, fakeapi.Start), t: t, replace: rapid.IntRange(0, 2).Draw(t, "method") > 0,
		targets: map[string]fleetv1.Target{}, verified: map[string]bool{},
	}
	f.OnChange, f.RefreshTime, f.RestartTime = f.judge, time.Minute, 3*time.Second
	f.Releases = map[string]string{"channel=1.33/stable": "v1.33.9", "channel=1.33/candidate": "v1.33.9", "channel=1.33/edge": "v1.33.10"}
	for _, risk := range []string{"stable", "candidate", "edge"} {
		f.Releases["channel=1.34/"+risk] = "v1.34.2"
	}
	mc := virtual.ManagementCluster{OldPermissions: f.replace && rapid.IntRange(0, 3).Draw(t, "registration") == 3}
	if !f.replace && rapid.Bool().Draw(t, "provider") {
		mc.Refresh, mc.ProviderWinsRace = fleetv1.RefreshProvider, rapid.Bool().Draw(t, "provider wins race")
	}
	f.AddManagementCluster(mgmt, mc)
	for name, image := range map[string]virtual.Image{
		"good": {}, "other": {}, "never-boots": {NeverBoots: true}, "old-kubelet": {Kubelet: virtual.InitialVersion}, "broken-class": {BrokenClass: true},
	} {
		f.AddImage(mgmt, name, image)
	}
	for i := range rapid.IntRange(1, 3).Draw(t, "clusters") {
		c := virtual.Cluster{
			Name: fmt.Sprint("eu-", i+1), ControlPlane: rapid.SampledFrom([]int{1, 3}).Draw(t, "control plane"),
			Pools: rapid.SliceOfN(rapid.IntRange(1, 2), 1, 2).Draw(t, "pools"), Class: f.replace && rapid.Bool().Draw(t, "class"),
		}
		if i == 1 && rapid.Bool().Draw(t, "newer") {
			c.Version = "v1.34.0"
		}
		if f.replace {
			c.Kind = rapid.SampledFrom(replacedKinds).Draw(t, "provider")
		}
		if f.replace || i == 2 {
			c.MachinePools, c.PoolMachines = rapid.SliceOfN(rapid.IntRange(0, 2), 0, 2).Draw(t, "MachinePools"), rapid.Bool().Draw(t, "with Machines")
		}
		f.AddCluster(mgmt, c)
	}
	f.drawChecks()
	f.StartHub()
	f.createPolicy()
	return f
}

// drawTarget draws a target with one version, or sometimes with two.
func (f *randomFleet) drawTarget() fleetv1.Target {
	t := f.drawVersion()
	if rapid.IntRange(0, 3).Draw(f.t, "several versions") == 3 {
		t.Versions, t.Version, t.MinorUpgrade = []string{t.Version, "v1.34.2"}, "", rapid.SampledFrom([]fleetv1.MinorUpgrade{"Allow", "Refuse"}).Draw(f.t, "minor")
		if t.Channel != nil {
			t.Channel = new(strings.Replace(*t.Channel, "1.33", "${minor}", 1))
		}
	}
	return t
}

func (f *randomFleet) drawVersion() fleetv1.Target {
	if !f.replace {
		channel := rapid.SampledFrom([]string{"1.33/stable", "1.33/candidate", "1.33/edge"}).Draw(f.t, "channel")
		return fleetv1.Target{Channel: &channel, Version: f.Releases["channel="+channel]}
	}
	image := func(of string) string {
		return rapid.SampledFrom([]string{"good", "good", "other", "", "never-boots", "old-kubelet", "broken-class"}).Draw(f.t, of)
	}
	class := image("class and control plane template")
	return fleetv1.Target{
		Version:    rapid.SampledFrom([]string{"v1.33.9", "v1.33.9", "v1.33.10", virtual.InitialVersion}).Draw(f.t, "version"),
		ClusterAPI: &fleetv1.ClusterAPITarget{ClusterClass: class, Templates: fleetv1.MachineTemplates{ControlPlane: class, Workers: image("worker template")}},
	}
}

func (f *randomFleet) createPolicy() {
	p := &fleetv1.RolloutPolicy{ObjectMeta: metav1.ObjectMeta{Name: "k8s"}, Spec: fleetv1.RolloutPolicySpec{
		Target: f.drawTarget(), Clusters: fleetv1.ClusterSelection{All: new(true)}, AnyTime: new(true), Canaries: fleetv1.Canaries{None: new(true)},
		Waves:   []fleetv1.Wave{{Name: "rest", Rest: new(true), MaxFailures: new(intstr.FromInt(rapid.IntRange(0, 1).Draw(f.t, "maxFailures")))}},
		Checks:  f.checks,
		Upgrade: &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{Timeout: &metav1.Duration{Duration: 10 * time.Minute}}},
	}}
	if rapid.Bool().Draw(f.t, "canary") {
		p.Spec.Canaries = fleetv1.Canaries{Names: []string{"mgmt/shop/eu-1"}}
	}
	if !f.replace {
		p.Spec.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllow
	}
	f.Create(p)
}

// pick calls a function with one of some things, if there are any.
func pick[T any](f *randomFleet, all []T, do func(T)) {
	if len(all) > 0 {
		do(all[rapid.IntRange(0, len(all)-1).Draw(f.t, "which")])
	}
}

func (f *randomFleet) names(kind string) []string {
	var names []string
	for _, o := range f.Objects(mgmt, kind) {
		names = append(names, o.GetName())
	}
	return names
}

func (f *randomFleet) editPolicy(edit func(*fleetv1.RolloutPolicySpec)) {
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
		virtual.Edit(f.Env, p.Name, func(p *fleetv1.RolloutPolicy) { edit(&p.Spec) })
	}
}

func deleteOne[P client.Object](f *randomFleet) {
	pick(f, virtual.List[P](f.Env), func(o P) { f.Delete(o) })
}

// disturb makes one thing happen.
func (f *randomFleet) disturb() {
	node := func(edit func(*virtual.Node)) func() {
		return func() { pick(f, f.Nodes(), func(name string) { f.EditNode(name, edit) }) }
	}
	command := func(args ...string) { // it may be refused
		out, _ := f.windlass(append(args, "--reason=test", "--timeout=1ms")...)
		f.t.Log(out)
	}
	events := map[string]func(){
		"crash the hub":    f.crashSoon,
		"stop the hub":     f.StopHub,
		"start the hub":    func() { f.StartHub() },
		"disconnect":       func() { f.SetUnreachable(mgmt, "i/o timeout") },
		"reconnect":        func() { f.SetUnreachable(mgmt, "") },
		"node not ready":   node(func(n *virtual.Node) { n.NotReady = true }),
		"change target":    func() { f.editPolicy(func(s *fleetv1.RolloutPolicySpec) { s.Target = f.drawTarget() }) },
		"pause or unpause": func() { f.editPolicy(func(s *fleetv1.RolloutPolicySpec) { s.Paused = !s.Paused }) },
		"delete rollout":   func() { deleteOne[*fleetv1.Rollout](f) },
		"delete upgrade":   func() { deleteOne[*fleetv1.ClusterUpgrade](f) },
		"delete cluster":   func() { pick(f, f.names("Cluster"), func(name string) { f.RemoveCluster(mgmt, name) }) },
		"recreate policy":  func() { deleteOne[*fleetv1.RolloutPolicy](f); f.createPolicy() },
		"freeze":           func() { command("freeze", "--all") },
		"skip":             func() { pick(f, f.names("Cluster"), func(name string) { command("skip", "k8s", name) }) },
		"retry":            func() { command("retry", "k8s", "--failed") },
		"resume":           func() { command("resume", "k8s") },
		"cancel":           func() { command("cancel", "k8s") },
		"restart":          func() { command("restart", "k8s") },
	}
	if f.replace {
		events["block a drain"] = node(func(n *virtual.Node) { n.DisruptionBudget = "web" })
		events["add a hook"] = func() {
			pick(f, f.names("Cluster"), func(name string) { f.Annotate(mgmt, "Cluster", name, map[string]string{virtual.HookAnnotation: ""}) })
		}
		events["revert a version"] = func() {
			kind := rapid.SampledFrom(replacedKinds).Draw(f.t, "kind")
			pick(f, f.names(kind), func(name string) { f.SetField(mgmt, kind, name, virtual.InitialVersion, "spec", "version") })
		}
		events["start another rollout"] = func() {
			pick(f, f.names("MachineDeployment"), func(name string) {
				f.SetField(mgmt, "MachineDeployment", name, f.Clock.Now().Format(time.RFC3339), "spec", "rollout", "after")
			})
		}
	} else {
		events["fail refreshes"] = node(func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails} })
		events["fail one refresh"] = node(func(n *virtual.Node) { n.Outcomes = []virtual.Outcome{virtual.Fails, virtual.Succeeds} })
	}
	f.addCheckEvents(events)
	events[rapid.SampledFrom(slices.Sorted(maps.Keys(events))).Draw(f.t, "event")]()
}

func (f *randomFleet) crashSoon() {
	at := f.Points + rapid.IntRange(1, 40).Draw(f.t, "points")
	f.AtPoint = func(p virtual.Point) {
		if f.Points == at {
			p.Process.Kill()
		}
	}
}

// repair ends all faults, pauses and freezes. A bad image stays bad.
func (f *randomFleet) repair() {
	f.SetUnreachable(mgmt, "")
	for _, name := range f.Nodes() {
		f.EditNode(name, func(n *virtual.Node) { n.Outcomes, n.NotReady, n.DisruptionBudget = nil, false, "" })
	}
	for _, name := range f.names("Cluster") {
		f.Annotate(mgmt, "Cluster", name, nil, virtual.HookAnnotation)
	}
	for name := range f.provenAt {
		f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	for _, freeze := range virtual.List[*fleetv1.Freeze](f.Env) {
		if err := f.Operator().Delete(context.Background(), freeze); err != nil {
			f.t.Fatal(err)
		}
	}
	f.editPolicy(func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
	if f.Hub == nil {
		f.StartHub()
	}
}
