// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package gates_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	// hub and mgmt are the API servers.
	hub, mgmt = "", "mgmt"
	// The clusters start with virtual.InitialVersion.
	patch, nextPatch, minor, minorFix = "v1.33.9", "v1.33.10", "v1.34.2", "v1.34.3"
	channel                           = "1.33-classic/stable"
	// machineTime is long enough to tell a start now from one after the next cluster.
	machineTime = 10 * time.Minute
)

// fleet is a hub with four clusters of one machine each. The policy k8s upgrades canary, then ahead and held in the wave early, and then later.
type fleet struct {
	*virtual.Env

	t     *testing.T
	setup scenario
	// judge is that of mgmt. A fork has none.
	judge *virtual.Judge
	// upgradedAt is when all nodes of a cluster first ran the wanted version.
	upgradedAt map[string]time.Time
	// heldMachines is the result of machines for held, from when it must wait.
	heldMachines map[string]int
	commands     int
	// explained is the last result of explanation, which logs only changes.
	explained string
}

var clusterNames = []string{"canary", "ahead", "held", "later"}

func newFleet(t *testing.T, s scenario) *fleet {
	t.Helper()
	f := &fleet{Env: virtual.New(t, fakeapi.Start), t: t, setup: s, upgradedAt: map[string]time.Time{}}
	t.Cleanup(f.logState)
	f.BootTime = machineTime - f.DrainTime
	f.RefreshTime = machineTime
	f.Releases["channel="+channel] = patch
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{AdmitsDowngrades: true}) // Its admission must not stand in for the hub.
	for _, name := range s.remote {
		f.AddManagementCluster(f.managerOf(name), virtual.ManagementCluster{})
	}
	for _, name := range clusterNames {
		c := virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Labels: map[string]string{"name": name}}
		if s.inPlace {
			c.Kind = virtual.Canonical
		}
		if s.edit != nil {
			s.edit(&c)
		}
		f.AddCluster(f.managerOf(name), c)
	}
	f.StartHub()
	f.judge = f.FailOnViolations(t, mgmt)
	f.Run(time.Minute)
	return f
}

// fork returns a copy with a hub of its own, for a command that must not affect the scenario.
func (f *fleet) fork() *fleet {
	other := &fleet{Env: f.Fork(f.t), t: f.t, setup: f.setup, upgradedAt: map[string]time.Time{}, commands: f.commands}
	other.StartHub()
	return other
}

// managerOf returns the management cluster of a cluster. A wave takes those in the order of their names, which keeps ahead before held.
func (f *fleet) managerOf(cluster string) string {
	switch {
	case !slices.Contains(f.setup.remote, cluster):
		return mgmt
	case cluster == "ahead":
		return "ahead-" + mgmt
	}
	return mgmt + "-" + cluster
}

// selects returns a selector for some clusters, in YAML.
func selects(clusters ...string) string {
	return "selector: {matchExpressions: [{key: name, operator: In, values: [" + strings.Join(clusters, ", ") + "]}]}"
}

// waves returns the usual waves, with further settings for the wave early.
func waves(early string) string {
	return "waves: [{name: early, " + selects("ahead", "held") + ", " + early + "}, {name: rest, rest: true}]"
}

// apply creates a lenient policy, so that only the gate of the scenario holds a cluster back. Each field, in YAML, replaces the default.
func (f *fleet) apply(name string, fields ...string) {
	f.t.Helper()
	defaults := []string{
		"target: {version: " + patch + ", clusterAPI: {}}", "clusters: {all: true}", "anyTime: true", "canaries: {names: [mgmt/shop/canary]}",
		waves("maxConcurrency: 1"), "upgrade: {machine: {expected: 10m}}",
	}
	if f.setup.inPlace {
		defaults = append(defaults, "target: {version: "+patch+", channel: "+channel+"}", "upgrade: {machine: {expected: 10m}, singleControlPlane: Allow}")
	}
	spec := map[string]json.RawMessage{}
	for _, text := range append(defaults, fields...) {
		f.must(yaml.Unmarshal([]byte(text), &spec))
	}
	merged, err := json.Marshal(spec)
	f.must(err)
	p := &fleetv1.RolloutPolicy{}
	p.Name = name
	f.must(yaml.UnmarshalStrict(merged, &p.Spec))
	f.Create(lenient.Policy(p))
	f.Run(time.Second)
}

// applyOther creates a policy with one wave and no canaries.
func (f *fleet) applyOther(name string, clusters []string, fields ...string) {
	f.t.Helper()
	f.apply(name, append([]string{"clusters: {" + selects(clusters...) + "}", "canaries: {none: true}", "waves: [{name: rest, rest: true, maxConcurrency: 1}]"}, fields...)...)
}

// applyToHeld creates the policy k8s for held alone.
func (f *fleet) applyToHeld(fields ...string) {
	f.t.Helper()
	f.applyOther("k8s", []string{"held"}, fields...)
}

func (f *fleet) editPolicy(policy string, change func(*fleetv1.RolloutPolicySpec)) {
	virtual.Edit(f.Env, policy, func(p *fleetv1.RolloutPolicy) { change(&p.Spec) })
}

// publish adds a version to the catalog upstream.
func (f *fleet) publish(version string) {
	if len(virtual.List[*fleetv1.VersionCatalog](f.Env)) == 0 {
		f.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: "+virtual.InitialVersion+"}]}}")
	}
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: version})
	})
	f.Run(time.Second)
}

// freeze creates the Freeze stop.
func (f *fleet) freeze(fields string) {
	f.CreateFromYAML(&fleetv1.Freeze{}, fmt.Sprintf("{metadata: {name: stop}, spec: {%s, by: %s, reason: test}}", fields, f.User))
}

func (f *fleet) unfreeze() { f.Delete(virtual.List[*fleetv1.Freeze](f.Env)[0]) }

// in formats a time from now.
func (f *fleet) in(d time.Duration) string { return f.Clock.Now().Add(d).Format(time.RFC3339) }

// addCheck creates the Check workloads, which passes in all clusters of mgmt for now.
func (f *fleet) addCheck() {
	f.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: workloads}, spec: {builtin: Workloads, timeout: 5m}}")
	f.repairWorkloads()
}

func (f *fleet) repairWorkloads() {
	for _, c := range f.Objects(mgmt, "Cluster") {
		f.SetWorkloads(mgmt, c.GetName(), virtual.WorkloadsAvailable)
	}
}

func (f *fleet) setReady(node string, ready bool) {
	f.EditNode(node, func(n *virtual.Node) { n.NotReady = !ready })
}

// rollout returns the newest Rollout of a policy.
func (f *fleet) rollout(policy string) *fleetv1.Rollout {
	newest := &fleetv1.Rollout{}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		if ro.Spec.Policy.Name == policy && ro.Spec.Number > newest.Spec.Number {
			newest = ro
		}
	}
	return newest
}

// upgrade returns the ClusterUpgrade of a cluster in the newest Rollout of k8s.
func (f *fleet) upgrade(cluster string) *fleetv1.ClusterUpgrade {
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		if cu.Spec.Rollout.UID == f.rollout("k8s").UID && cu.Spec.Cluster.Name == cluster {
			return cu
		}
	}
	return &fleetv1.ClusterUpgrade{}
}

// machines returns the number of refreshes of each machine in a cluster. That changes whenever a machine starts, with either method.
func (f *fleet) machines(cluster string) map[string]int {
	refreshes := map[string]int{}
	for _, name := range f.Nodes() {
		if strings.HasPrefix(name, cluster+"-") {
			refreshes[name] = len(f.Node(name).Requests)
		}
	}
	return refreshes
}

// checkUnchanged requires that no machine of held has started since heldMachines was set.
func (f *fleet) checkUnchanged() {
	f.t.Helper()
	if after := f.machines("held"); !maps.Equal(f.heldMachines, after) {
		f.fatalf("the gate is closed, but the machines and their refreshes have changed from %v to %v", f.heldMachines, after)
	}
}

func (f *fleet) isUpgraded(cluster string) bool { return !f.upgradedAt[cluster].IsZero() }

// runs reports whether all nodes of a cluster run a version.
func (f *fleet) runs(cluster, version string) bool {
	for name := range f.machines(cluster) {
		if f.NodeState(name).Kubelet != version {
			return false
		}
	}
	return true
}

// Run advances the time, and records when the clusters are upgraded.
func (f *fleet) Run(d time.Duration) {
	for end := f.Clock.Now().Add(d); f.Clock.Now().Before(end); {
		f.Env.Run(min(time.Minute, end.Sub(f.Clock.Now())))
		for _, name := range clusterNames {
			if !f.isUpgraded(name) && f.runs(name, cmp.Or(f.setup.want, patch)) {
				f.upgradedAt[name] = f.Clock.Now()
			}
		}
	}
}

// await runs until a condition holds.
func (f *fleet) await(what string, done func() bool) {
	f.t.Helper()
	f.awaitWithin(6*time.Hour, what, done)
}

// awaitWithin is await with a bound. After that, the judge also reports each cluster that lacks its release without a required action.
func (f *fleet) awaitWithin(bound time.Duration, what string, done func() bool) {
	f.t.Helper()
	for limit := f.Clock.Now().Add(bound); !done(); f.Run(time.Minute) {
		if f.Clock.Now().After(limit) {
			f.judge.Violations = append(f.judge.Violations, f.judge.Unreached(f.requiresAction)...)
			f.fatalf("timed out waiting for %s", what)
		}
	}
}

// awaitStart runs until the first machine of a cluster has started.
func (f *fleet) awaitStart(cluster string) {
	f.t.Helper()
	before := fmt.Sprint(f.machines(cluster))
	f.await("the start of "+cluster, func() bool { return fmt.Sprint(f.machines(cluster)) != before })
}

func (f *fleet) errorf(format string, args ...any) {
	f.t.Helper()
	f.t.Errorf("at "+f.in(0)+": "+format, args...)
}

// logState logs the policies, rollouts and upgrades if the test has failed.
func (f *fleet) logState() {
	if !f.t.Failed() {
		return
	}
	var lines []string
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](f.Env) {
		for _, step := range p.Status.Steps {
			lines = append(lines, fmt.Sprintf("policy %s: %s %s", p.Name, step.Reason, step.Message))
		}
	}
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		lines = append(lines, fmt.Sprintf("rollout %s: %s %+v", ro.Name, ro.Status.Phase, ro.Status.Waiting))
	}
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		lines = append(lines, fmt.Sprintf("%s in %s: %s %s %s %s", cu.Spec.Cluster.Name, cu.Spec.Rollout.Name, cu.Spec.Intent, cu.Status.Phase, cu.Status.Reason, cu.Status.Message))
	}
	slices.Sort(lines)
	f.t.Log(strings.Join(lines, "\n"))
}

func (f *fleet) fatalf(format string, args ...any) {
	f.t.Helper()
	f.errorf(format, args...)
	f.t.FailNow()
}

func (f *fleet) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}
