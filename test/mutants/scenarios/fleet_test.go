// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package scenarios_test has a scenario for each mutant of test/mutants. It is a package of its own because each mutant compiles it again.
package scenarios_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	os.Exit(m.Run())
}

const (
	mgmt = "mgmt"
	// The clusters start with virtual.InitialVersion.
	patch, nextPatch, minor, minorFix = "v1.33.9", "v1.33.10", "v1.34.2", "v1.34.3"
)

// fleet is a hub with one management cluster, and its judge.
type fleet struct {
	*virtual.Env

	t     *testing.T
	judge *virtual.Judge
}

func newFleet(t *testing.T, clusters []virtual.Cluster) *fleet {
	t.Helper()
	f := &fleet{Env: virtual.New(t, fakeapi.Start), t: t}
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{AdmitsDowngrades: true})
	for _, c := range clusters {
		f.AddCluster(mgmt, c)
	}
	f.StartHub()
	f.judge = f.StartJudge(mgmt)
	t.Cleanup(func() {
		if len(f.judge.Violations) > 0 {
			t.Errorf("violations:\n%s", strings.Join(f.judge.Violations, "\n"))
		}
	})
	return f
}

// kubeadm returns clusters with two machines each.
func kubeadm(names ...string) (all []virtual.Cluster) {
	for _, name := range names {
		all = append(all, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Labels: map[string]string{"name": name}})
	}
	return all
}

// defaultSpec patches the canary, and then one cluster after another.
const defaultSpec = `
target: {version: ` + patch + `, clusterAPI: {}}
clusters: {all: true}
anyTime: true
canaries: {names: [mgmt/shop/canary]}
waves: [{name: rest, rest: true, maxConcurrency: 1}]`

// apply creates a lenient policy, in which no default stands in for a disabled gate. Each field, in YAML, replaces that of defaultSpec.
func (f *fleet) apply(name string, fields ...string) {
	f.t.Helper()
	spec := map[string]json.RawMessage{}
	for _, text := range append([]string{defaultSpec}, fields...) {
		f.must(yaml.Unmarshal([]byte(text), &spec))
	}
	merged, err := json.Marshal(spec)
	f.must(err)
	p := &fleetv1.RolloutPolicy{}
	p.Name = name
	f.must(yaml.UnmarshalStrict(merged, &p.Spec))
	f.Create(lenient.Policy(p))
}

func (f *fleet) edit(policy string, change func(*fleetv1.RolloutPolicySpec)) {
	virtual.Edit(f.Env, policy, func(p *fleetv1.RolloutPolicy) { change(&p.Spec) })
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

// request creates a RolloutAction for the newest Rollout of a policy.
func (f *fleet) request(verb fleetv1.Verb, policy string) {
	f.Create(&fleetv1.RolloutAction{
		Name: strings.ToLower(string(verb)),
		Spec: fleetv1.RolloutActionSpec{Rollout: f.rollout(policy).Name, Verb: verb, By: f.User, Reason: "test"},
	})
}

// publish adds a version to the catalog upstream.
func (f *fleet) publish(version string) {
	if len(virtual.List[*fleetv1.VersionCatalog](f.Env)) == 0 {
		f.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: upstream}, spec: {versions: [{version: "+virtual.InitialVersion+"}]}}")
	}
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: version})
	})
}

func (f *fleet) freeze(scope string) {
	f.CreateFromYAML(&fleetv1.Freeze{}, fmt.Sprintf("{metadata: {name: stop}, spec: {scope: {%s}, by: %s, reason: test}}", scope, f.User))
}

func (f *fleet) unfreeze() { f.Delete(virtual.List[*fleetv1.Freeze](f.Env)[0]) }

// addCheck creates the Check workloads, which passes in all clusters for now.
func (f *fleet) addCheck() {
	f.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: workloads}, spec: {builtin: Workloads, timeout: 5m}}")
	f.repairWorkloads()
}

func (f *fleet) repairWorkloads() {
	for _, c := range f.Objects(mgmt, "Cluster") {
		f.SetWorkloads(mgmt, c.GetName(), virtual.WorkloadsAvailable)
	}
}

// blockDrain keeps the upgrade of the cluster slow in progress, until allowDrain.
func (f *fleet) blockDrain() {
	f.EditNode("slow-md-1", func(n *virtual.Node) { n.DisruptionBudget = "shop/web" })
}

func (f *fleet) allowDrain() {
	f.EditNode("slow-md-1", func(n *virtual.Node) { n.DisruptionBudget = "" })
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

// awaitStart runs until the first machine of a cluster starts.
func (f *fleet) awaitStart(cluster string) {
	f.t.Helper()
	before := f.machines(cluster)
	f.await("the start of "+cluster, func() bool { return !maps.Equal(before, f.machines(cluster)) })
}

// awaitVersion runs until all nodes of a cluster run a version.
func (f *fleet) awaitVersion(cluster, version string) {
	f.t.Helper()
	f.await(version+" in "+cluster, func() bool {
		for name := range f.machines(cluster) {
			if f.NodeState(name).Kubelet != version {
				return false
			}
		}
		return true
	})
}

// await runs until a condition holds. Its limit is also the bound within which each cluster must reach its release.
func (f *fleet) await(what string, done func() bool) {
	f.t.Helper()
	if !f.RunUntil(90*time.Minute, done) {
		f.judge.Violations = append(f.judge.Violations, f.judge.Unreached(f.requiresAction)...)
		f.t.Fatalf("timed out waiting for %s\n%s", what, f.describe())
	}
}

// requiresAction reports whether windlass status lists an action for a policy.
func (f *fleet) requiresAction(_, policy string) bool {
	state, err := hubstate.Read(f.t.Context(), f.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	f.must(err)
	return slices.ContainsFunc(advice.Required(state, f.Clock.Now()), func(item advice.Item) bool { return item.Policy == policy })
}

func (f *fleet) describe() string {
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
		lines = append(lines, fmt.Sprintf("upgrade %s: %s %s %s", cu.Name, cu.Status.Phase, cu.Status.Reason, cu.Status.Message))
	}
	return strings.Join(lines, "\n")
}

func (f *fleet) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}
