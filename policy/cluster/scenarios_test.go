// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"slices"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// clone returns an independent copy of the simulation.
func (w *simulation) clone() *simulation {
	c := &simulation{o: w.o, now: w.now, refreshes: w.refreshes}
	c.o.Groups, c.o.ProviderOrders = slices.Clone(c.o.Groups), slices.Clone(c.o.ProviderOrders)
	for i := range c.o.Groups {
		c.o.Groups[i].Machines = slices.Clone(c.o.Groups[i].Machines)
	}
	return c
}

// runToEnd runs the simulation until the upgrade has ended and is cleaned up.
func (w *simulation) runToEnd(t fataler) {
	t.Helper()
	for range 40 {
		if step := w.settle(t); step.Phase.Ended() && step.Settled {
			return
		}
		w.engine()
	}
}

// At each step of an upgrade, the hub crashes once after storing the status and once after applying the action. No machine
// may be refreshed twice.
func TestRestartedHubContinuesFromEveryState(t *testing.T) {
	w := &simulation{o: idle(), now: noon}
	states, seen := 0, map[cluster.Action]bool{}
	for range 200 {
		step := cluster.Next(w.o, w.now)
		w.storeStatus(step)
		killed := []*simulation{w.clone()} // The step is stored but not applied.
		w.apply(step)
		killed = append(killed, w.clone()) // The step is applied but not observed.
		for _, k := range killed {
			states++
			k.runToEnd(t)
			if k.o.Phase != policy.Succeeded || !k.o.Settled || k.refreshes != 6 || k.o.Claim.State != cluster.ClaimNone {
				t.Fatalf("killed at %v: ends as %s(%s) after %d refreshes\n%s", step, k.o.Phase, k.o.Reason, k.refreshes, k.log.String())
			}
		}
		seen[step.Action] = true
		if step.Phase == policy.Succeeded && step.Settled {
			break
		}
		if step.Action == cluster.None {
			w.engine()
		}
	}
	for _, a := range []cluster.Action{
		cluster.TakeClaim, cluster.SetPermission, cluster.GrantOwner, cluster.None, cluster.Settle, cluster.ReleaseClaim,
	} {
		if !seen[a] || states < 20 {
			t.Errorf("never killed at %s (%d states)", a, states)
		}
	}
}

func TestRestartedHubWithdrawsFromEveryState(t *testing.T) {
	w := &simulation{o: idle(), now: noon}
	for range 200 {
		step := cluster.Next(w.o, w.now)
		w.storeStatus(step)
		w.apply(step)
		k := w.clone()
		k.o.Intent = policy.Withdraw
		k.runToEnd(t)
		if !k.o.Phase.Ended() || !k.o.Settled || k.o.Claim.State != cluster.ClaimNone || !k.o.StartBefore.IsZero() {
			t.Fatalf("killed at %v: %s(%s), claim %s\n%s", step, k.o.Phase, k.o.Reason, k.o.Claim.State, k.log.String())
		}
		if step.Phase == policy.Succeeded && step.Settled {
			return
		}
		if step.Action == cluster.None {
			w.engine()
		}
	}
	t.Fatal("not through")
}

// A node group with a stale status appears done for two seconds.
func TestSuccessRequiresTwoConsistentReads(t *testing.T) {
	w := &simulation{o: idle(), now: noon}
	for _, edit := range []edit{claimed, permitted(noon), finished("cp", "pool-a", "pool-b")} {
		edit(&w.o)
	}
	w.settle(t)
	w.now = noon.Add(2 * time.Second)
	machine("pool-a", 1, func(m *cluster.Machine) {
		m.Kubelet, m.Release, m.Verified = old, "", cluster.Verdict{Status: cluster.False}
	})(&w.o)
	if step := w.settle(t); step.Phase != policy.Progressing || !w.o.VerifiedSince.IsZero() {
		t.Errorf("after two seconds: %v, proven since %s", step, w.o.VerifiedSince)
	}
	finished("pool-a")(&w.o)
	w.now = noon.Add(time.Minute)
	if step := w.settle(t); step.Phase != policy.Verifying {
		t.Errorf("proven anew it is read once more, too: %v", step)
	}
	w.now = w.now.Add(cluster.ConfirmAfter - 1)
	if step := w.settle(t); step.Phase != policy.Verifying {
		t.Errorf("too early: %v", step)
	}
	w.now = w.now.Add(1)
	if step := w.settle(t); step.Phase != policy.Succeeded {
		t.Errorf("%v", step)
	}
}

func TestNextHandlesLeftoversScalingAndUnsupportedClusters(t *testing.T) {
	half := func(o *cluster.Observation) { // One of the three machines of pool-b is upgraded.
		*find(o, "pool-b") = owner(cluster.Workers, "MachineDeployment", "pool-b", 3)
		m := &find(o, "pool-b").Machines[0]
		m.Release, m.Kubelet, m.Verified = text, latest, cluster.Verdict{Status: cluster.True}
	}
	through := finished("cp", "pool-a")
	classed := func(o *cluster.Observation) { o.RefusedClass = "quick-start" }
	for name, r := range map[string]row{
		"waits for another policy's machine in progress": {[]edit{machine("cp", 0, busy)}, "Pending ForeignUpgrade"},
		"leftover annotations do not block the start":    {[]edit{machine("cp", 0, hasLeftovers)}, "Progressing Starting TakeClaim"},
		"a release annotation requires a matching kubelet": {
			[]edit{claimed, machine("cp", 0, func(m *cluster.Machine) { m.Release = text })},
			"Progressing Starting GrantOwner CK8sControlPlane/cp",
		},
		"a leftover claim blocks the start": {[]edit{foreign}, "Pending ClaimedByOther"},
		"no success while a pool is to have more machines": {
			[]edit{claimed, permitted(noon), through, finished("pool-b"), change("pool-a", func(o *cluster.NodeGroup) { o.Replicas = 5 })},
			"Progressing OwnerScaling SetPermission",
		},
		"no success while a new machine is outdated": {
			[]edit{claimed, through, finished("pool-b"), change("pool-a", func(o *cluster.NodeGroup) {
				o.Replicas, o.Machines = 3, append(o.Machines, owner(cluster.Workers, "", "late", 1).Machines...)
			})}, "Progressing Starting GrantOwner MachineDeployment/pool-a",
		},
		"no success while a new pool is outdated": {
			[]edit{claimed, through, finished("pool-b"), func(o *cluster.Observation) {
				o.Groups = append(o.Groups, owner(cluster.Workers, "MachineDeployment", "pool-new", 1))
			}}, "Progressing Starting GrantOwner MachineDeployment/pool-new",
		},
		"the target does not change while a machine is in progress": {
			[]edit{claimed, granted("cp"), machine("cp", 0, busy), change("cp", func(o *cluster.NodeGroup) { o.To = older })},
			"Holding WaitingForOwner",
		},
		"a control plane of one machine is left alone": {[]edit{size("cp", 1)}, "Pending SingleControlPlane"},
		"a control plane of two would lose its quorum": {[]edit{size("cp", 2)}, "Pending SingleControlPlane"},
		"unless that is allowed": {
			[]edit{size("cp", 1), func(o *cluster.Observation) { o.AllowSingleControlPlane = true }}, "Progressing Starting TakeClaim",
		},
		"a cluster that got a ClusterClass does not start": {[]edit{classed}, "Pending ManagedTopology"},
		"a new ClusterClass blocks the next node group":    {[]edit{classed, claimed, finished("cp")}, "Holding ManagedTopology"},
		"a node group without its machines is never done": {
			[]edit{claimed, through, finished("pool-b"), change("pool-a", func(o *cluster.NodeGroup) { o.Machines = nil })},
			"Progressing OwnerScaling",
		},
		"one pool that failed fails the cluster": {
			[]edit{claimed, through, half, granted("pool-b"), machine("pool-b", 1, quarantined)},
			"Failed MachineQuarantined WithdrawOwner MachineDeployment/pool-b",
		},
		"an unfinished pool prevents success": {
			[]edit{claimed, through, half, granted("pool-b"), machine("pool-b", 1, busy)}, "Progressing Upgrading",
		},
	} {
		t.Run(name, r.check)
	}
}

func TestBackwardClockStepEndsNoWaitEarly(t *testing.T) {
	back := noon.Add(-5 * time.Minute)
	for name, c := range map[string]struct {
		edits []edit
		want  string
	}{
		"the second read is not taken early": {
			[]edit{claimed, permitted(noon), finished("cp", "pool-a", "pool-b"), proven(noon)}, "Verifying Confirming",
		},
		"the permission is not renewed early": {[]edit{claimed, granted("cp"), permitted(noon.Add(time.Hour - 5*time.Minute))}, "Progressing Upgrading"},
		"a deferral stays in effect": {
			[]edit{ownerRequests(cluster.OwnerRequest{Hold: true}), honoredSince(noon)}, "Deferred DeferredByOwner",
		},
		"an outage does not appear longer": {[]edit{unreachableForAnHour, func(o *cluster.Observation) { o.UnreachableSince = noon }}, "Pending MemberUnreachable"},
	} {
		t.Run(name, func(t *testing.T) {
			o := idle()
			for _, edit := range c.edits {
				edit(&o)
			}
			if step := cluster.Next(o, back); string(step.Phase)+" "+step.Reason != c.want || step.Action != cluster.None {
				t.Errorf("%v", step)
			}
		})
	}
}
