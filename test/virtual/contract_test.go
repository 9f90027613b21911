// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// contract lists the guarantees of each upgrade method, wherever the hub is interrupted. Each function gets the state after a crash.
var contract = map[string]func(*fixture){
	"the next hub finishes": func(f *fixture) {
		f.StartHub()
		f.wantUpgradedOnce()
	},
	"a freeze stops the workers until it ends": func(f *fixture) {
		freeze := f.freeze()
		f.StartHub()
		f.wantWorkersStopped()
		f.Delete(freeze)
		f.wantUpgradedOnce()
	},
	"a deletion stops the workers and leaves only listed holds": func(f *fixture) {
		f.deleteRollouts()
		f.StartHub()
		f.wantWorkersStopped()
		f.wantOnlyListedHolds()
	},
}

func (f *fixture) deleteRollouts() {
	deleteAll[*fleetv1.RolloutPolicy](f)
	deleteAll[*fleetv1.ClusterUpgrade](f)
	deleteAll[*fleetv1.Rollout](f)
}

func TestEachMethodKeepsTheContractAfterACrash(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, m := range map[string]struct {
		target  fleetv1.Target
		refresh fleetv1.Refresh
		cluster virtual.Cluster
	}{
		"in place through k8sd":         {target: inPlace()},
		"in place through the provider": {target: inPlace(), refresh: fleetv1.RefreshProvider},
		"replacement":                   {target: replaceWith("good"), cluster: virtual.Cluster{Kind: virtual.Kubeadm}},
		"replacement with a class":      {target: replaceWith("good"), cluster: virtual.Cluster{Kind: virtual.Kubeadm, Class: true}},
		"a chart in Git":                {target: to(newVersion), cluster: virtual.Cluster{Kind: virtual.Kubeadm, Git: virtual.MarkVersion}},
		"a class in Git": {
			target: to(newVersion), cluster: virtual.Cluster{Kind: virtual.Kubeadm, Pools: []int{2}, MachinePools: []int{1}, Class: true, Git: virtual.MarkVersion},
		},
		"a hosted control plane and MachinePools": {
			target: replaceWith("good"), cluster: virtual.Cluster{Kind: virtual.Kamaji, MachinePools: []int{2, 1}},
		},
		"a control plane without kubelets, and MachinePools with Machines in a class": {
			target: replaceWith("good"), cluster: virtual.Cluster{Kind: virtual.K0s, MachinePools: []int{2, 1}, PoolMachines: true, Class: true},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if m.cluster.Name, m.cluster.ControlPlane = "eu", 1; m.cluster.MachinePools == nil {
				m.cluster.Pools = []int{2, 1}
			}
			f := newFixture(t, virtual.ManagementCluster{Refresh: m.refresh}, m.cluster)
			f.Git.SyncDelay = time.Minute
			f.apply(m.target)
			points := f.crashPoints(f.wantUpgradedOnce)
			if len(points) < 30 {
				t.Fatalf("the rollout has only %d crash points", len(points))
			}
			for clause, check := range contract {
				for _, point := range samplePoints(t, points) {
					if check(point.fork(t)); t.Failed() {
						t.Fatalf("%s: violated after a crash %s", clause, point.text)
					}
				}
			}
		})
	}
}

// started counts the machine upgrades that have started in node groups whose name contains group. A machine that is
// upgraded twice counts twice.
func (f *fixture) started(group string) (n int) {
	for _, name := range f.Nodes() {
		if strings.Contains(name, group) {
			n += len(f.Node(name).Requests)
		}
	}
	for _, name := range f.Created {
		if strings.Contains(name, group) {
			n++
		}
	}
	return n
}

// wantUpgradedOnce runs the rollout to its end, which must be a success that upgrades each machine once and leaves nothing behind.
func (f *fixture) wantUpgradedOnce() {
	f.t.Helper()
	f.wantSuccess()
	if started, machines := f.started(""), len(f.Nodes()); started != machines {
		f.t.Errorf("%d upgrades of %d machines", started, machines)
	}
	f.wantNoErrors()
}

// wantSuccess runs the newest rollout to its end, and has the judge confirm its success.
func (f *fixture) wantSuccess() {
	f.t.Helper()
	f.Run(time.Second)
	f.RunUntil(6*time.Hour, func() bool { return f.rollout().Status.EndedAt != nil })
	f.Run(time.Minute)
	if s := f.rollout().Status; s.Phase != fleetv1.RolloutSucceeded {
		f.t.Fatalf("the rollout is %s %+v; its canary is %s", s.Phase, s.Waiting, f.state(f.canary))
	}
	for _, c := range f.Objects(mgmt, "Cluster") {
		if problems := f.NotAtTarget(mgmt, c.GetName(), f.rollout().Spec.Target); len(problems) > 0 {
			f.t.Errorf("false success: %q", problems)
		}
		if f.Owner(mgmt, c.GetName()).DiffersFromGit() {
			f.t.Errorf("%s differs from Git:\n%s", c.GetName(), f.Git.File(virtual.FileOf(c.GetName())))
		}
	}
	if left := f.Leftovers(mgmt); len(left) > 0 {
		f.t.Errorf("left behind: %q", left)
	}
}

// wantWorkersStopped gives the hub and the provider a moment to react. No worker may start after that, except in a MachinePool that
// has started.
func (f *fixture) wantWorkersStopped() {
	f.t.Helper()
	f.Run(time.Second)
	before := map[string]int{"-md": f.started("-md")}
	for _, pool := range f.Objects(mgmt, "MachinePool") {
		if f.started(pool.GetName()+"-") == 0 {
			before[pool.GetName()+"-"] = 0
		}
	}
	f.Run(time.Hour)
	for group, n := range before {
		if n = f.started(group) - n; n > 0 {
			f.t.Errorf("%d workers of %s started after the stop", n, group)
		}
	}
}

// wantOnlyListedHolds compares the objects on which something is left with the holds in the inventory.
func (f *fixture) wantOnlyListedHolds() {
	f.t.Helper()
	var left, listed []string
	for _, line := range f.Leftovers(mgmt) {
		object, _, _ := strings.Cut(line, ":")
		left = append(left, object)
	}
	for _, wc := range virtual.List[*fleetv1.WorkloadCluster](f.Env) {
		for _, h := range wc.Status.Holds {
			listed = append(listed, h.Kind+" "+h.Name)
		}
	}
	slices.Sort(listed)
	slices.Sort(left)
	if diff := cmp.Diff(listed, slices.Compact(left)); diff != "" {
		f.t.Errorf("objects with leftovers (-listed +actual):\n%s\n%q", diff, f.Leftovers(mgmt))
	}
}
