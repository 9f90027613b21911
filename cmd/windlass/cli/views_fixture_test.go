// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/clitest"
	"github.com/windlass-dev/windlass/test/virtual"
)

// views is a session that reads one fleet through each view.
type views struct {
	*session
	dashboard clitest.Dashboard
}

const (
	followsReleases = "target: {follow: {catalog: k8s}, clusterAPI: {}}"
	unattended      = "catchUp: {behind: Upgrade}, recovery: Automatic, deferral: {max: 336h}, announce: true, anyTime: true"
	canaryAndRest   = "clusters: {all: true}, canaries: {names: [mgmt/shop/a], soakDuration: 1h}, waves: [{name: rest, rest: true}]"
	checksWorkloads = "checks: [{name: workloads, at: AfterCluster}, {name: workloads, at: Soak}]"
)

// newViews has kubeadm clusters that run v1.33.4, a catalog with that version, and no policy.
func newViews(t *testing.T, names ...string) *views {
	t.Helper()
	v := emptyViews(t, virtual.ManagementCluster{RollbackPatches: true})
	for _, name := range names {
		v.addCluster(name)
	}
	v.create(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {versions: [{version: v1.33.4}]}}")
	v.env.Run(time.Hour)
	return v
}

// newSnapViews has clusters that run the snap of v1.33.4, and a catalog that reads the snap store.
func newSnapViews(t *testing.T, names ...string) *views {
	t.Helper()
	v := emptyViews(t, virtual.ManagementCluster{SetWorkerRelease: true, CompleteK8sdUpgrades: true})
	v.env.PublishSnap(virtual.InitialVersion, virtual.AMD64)
	for _, name := range names {
		v.env.AddCluster(mgmt, virtual.Cluster{Name: name, ControlPlane: 3, Pools: []int{1}, Snap: &virtual.Snap{Held: true}})
		v.env.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	v.create(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {source: Snap, url: '"+v.env.ServeSnapStore(t)+"'}}")
	v.env.Run(time.Hour)
	return v
}

func emptyViews(t *testing.T, mc virtual.ManagementCluster) *views {
	t.Helper()
	e := virtual.NewFleet(t, time.Date(2027, 1, 11, 8, 0, 0, 0, time.UTC), mgmt, mc)
	e.SkipIdlePolls = true
	v := &views{session: newSession(t, e), dashboard: clitest.NewDashboard(e)}
	v.create(&fleetv1.Check{}, "{metadata: {name: workloads}, spec: {builtin: Workloads}}")
	return v
}

func (v *views) addCluster(name string) {
	v.env.AddCluster(mgmt, virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
	v.env.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
}

// silently runs a command that the transcript omits.
func (v *views) silently(line string) string {
	v.t.Helper()
	s := &session{t: v.t, env: v.env}
	s.transcript.WriteString(v.transcript.String()) // It numbers the names of new objects.
	out := s.windlass(line)
	if !strings.HasSuffix(s.transcript.String(), "[exit code 0]\n\n") {
		v.t.Fatalf("windlass %s fails:\n%s", line, out)
	}
	return out
}

func (v *views) publish(version string) { v.silently("catalog add k8s " + version) }

// await runs the hub until the last upgrade of a cluster in a policy has a phase.
func (v *views) await(policy, cluster string, phase fleetv1.UpgradePhase) {
	v.t.Helper()
	matches := func(cu *fleetv1.ClusterUpgrade) bool {
		return strings.HasPrefix(cu.Spec.Rollout.Name, policy+"-") && cu.Spec.Cluster.Name == cluster && cu.Status.Phase == phase
	}
	if !v.env.RunUntil(8*time.Hour, func() bool { return slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](v.env), matches) }) {
		v.t.Fatalf("%s is not %s in policy %s:\n%s", cluster, phase, policy, v.windlass("status"))
	}
}

// look adds the output of all views to the transcript, with the details of one cluster.
func (v *views) look(cluster string) {
	v.t.Helper()
	for _, line := range []string{"status", "clusters", "explain " + cluster, "versions", "report --since 1d -o csv"} {
		v.windlass(line)
	}
	v.page("/", "Fleet map")
	v.page("/clusters", "")
	v.page("/cluster/fleet/mgmt/shop/"+cluster, "Node groups")
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](v.env) {
		fmt.Fprintf(&v.transcript, "kubectl: policy %s has BEHIND %d\n", p.Name, ptr.Deref(p.Status.Outdated, 0))
	}
	for _, name := range []string{"windlass_clusters", "windlass_fleet_clusters"} {
		gauges := clitest.Gauges(v.t, v.env, name)
		for _, labels := range slices.Sorted(maps.Keys(gauges)) {
			if gauges[labels] > 0 {
				fmt.Fprintf(&v.transcript, "metric: %s{%s} %d\n", name, labels, gauges[labels])
			}
		}
	}
	fmt.Fprintf(&v.transcript, "annotation: %s\n\n", v.env.Object(mgmt, "Cluster", cluster).GetAnnotations()[fleetv1.NextUpgradeAnnotation])
}

// page adds the text of a page of the dashboard to the transcript, up to a heading unless that is empty.
func (v *views) page(path, end string) {
	v.t.Helper()
	text := v.dashboard.Text(v.t, path)
	if end != "" {
		text, _, _ = strings.Cut(text, end+"\n")
	}
	fmt.Fprintf(&v.transcript, "GET %s\n%s\n", path, text)
}
