// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"context"
	"errors"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// nodes is a fake Nodes that counts its reads.
type nodes struct {
	orchestrate.Nodes

	withProxy map[string]bool
	err       error
	reads     int
}

func (n *nodes) NodesWithProxy(context.Context, types.NamespacedName) (map[string]bool, error) {
	n.reads++
	return n.withProxy, n.err
}

// set sets a field of an object.
func (w *fixture) set(name string, value any, path ...string) {
	w.t.Helper()
	w.change(name, func(o *unstructured.Unstructured) {
		if err := unstructured.SetNestedField(o.Object, value, path...); err != nil {
			w.t.Fatal(err)
		}
	})
}

// condition adds a condition to an object.
func (w *fixture) condition(name, kind, status string) {
	w.t.Helper()
	w.change(name, func(o *unstructured.Unstructured) {
		list, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
		list = append(list, map[string]any{"type": kind, "status": status})
		_ = unstructured.SetNestedSlice(o.Object, list, "status", "conditions")
	})
}

// machineSet adds a MachineSet to pool a and makes it the controller of machines.
func (w *fixture) machineSet(name string, wanted, there int64, machines ...string) {
	w.t.Helper()
	s := object(kinds.MachineSet, name, map[string]string{capi.DeploymentNameLabel: "a"})
	s.SetOwnerReferences(controlledBy("MachineDeployment", "a"))
	s.Object["spec"] = map[string]any{"replicas": wanted, "clusterName": "eu"}
	s.Object["status"] = map[string]any{"replicas": there}
	if err := w.Client.Create(context.Background(), s); err != nil {
		w.t.Fatal(err)
	}
	for _, m := range machines {
		w.change(m, func(o *unstructured.Unstructured) { o.SetOwnerReferences(controlledBy("MachineSet", name)) })
	}
}

func controlledBy(kind, name string) []metav1.OwnerReference {
	return []metav1.OwnerReference{{
		APIVersion: capi.Group + "/v1beta2", Kind: kind, Name: name, UID: types.UID("uid-" + name), Controller: new(true),
	}}
}

// deleting deletes a machine, which stays because of a finalizer.
func (w *fixture) deleting(name string) {
	w.t.Helper()
	w.change(name, func(o *unstructured.Unstructured) { o.SetFinalizers([]string{"test/keep"}) })
	w.remove(name)
}

// shrink reduces the control plane to n machines.
func (w *fixture) shrink(n int64) {
	w.t.Helper()
	for _, name := range []string{"cp-0", "cp-1", "cp-2"}[n:] {
		w.remove(name)
	}
	w.set("cp", n, "spec", "replicas")
	w.set("cp", n, "status", "replicas")
	w.set("cp", n, "status", "readyReplicas")
}

// Each case has a state in which no machine may start, and the reason that the node group shows.
func TestNoMachineStartsWhileAGateBlocksIt(t *testing.T) {
	own := protocol.Provider
	for name, c := range map[string]struct {
		owner   string
		want    orchestrate.Reason
		prepare func(w *fixture)
	}{
		"the node group is paused": {"a", "", func(w *fixture) {
			w.annotate("a", map[string]string{capi.PausedAnnotation: ""})
		}},
		"the cluster is paused": {"a", "", func(w *fixture) {
			w.annotate("eu", map[string]string{capi.PausedAnnotation: ""})
		}},
		"the cluster is paused by its spec": {"cp", "", func(w *fixture) { w.set("eu", true, "spec", "paused") }},
		"the node group is being deleted":   {"a", "", func(w *fixture) { w.deleting("a") }},
		"the cluster is being deleted":      {"cp", orchestrate.NotPermitted, func(w *fixture) { w.deleting("eu") }},
		"the permission is over": {"a", orchestrate.NotPermitted, func(w *fixture) {
			w.annotate("eu", map[string]string{protocol.StartBeforeKey: protocol.FormatStartBefore(start)})
		}},
		"the permission is absent": {"a", orchestrate.NotPermitted, func(w *fixture) {
			w.annotate("eu", nil, protocol.StartBeforeKey)
		}},
		"the permission belongs to another upgrade": {"a", orchestrate.NotPermitted, func(w *fixture) {
			w.annotate("eu", map[string]string{protocol.ClaimKey: `{"v":1,"hub":"hub","uid":"2"}`})
			w.annotate("a", map[string]string{protocol.HolderKey: "hub/1"})
		}},
		"the permission is malformed": {"a", orchestrate.NotPermitted, func(w *fixture) {
			w.annotate("eu", map[string]string{protocol.StartBeforeKey: "x"})
		}},
		"a control plane machine is upgrading": {"a", orchestrate.ControlPlaneInFlight, func(w *fixture) {
			w.annotate("cp-1", map[string]string{keys.To: target})
		}},
		"the control plane has a request too": {"a", orchestrate.ControlPlaneInFlight, func(w *fixture) {
			w.annotate("cp", map[string]string{keys.To: target})
		}},
		"all machines are unhealthy": {"a", orchestrate.MachineUnhealthy, func(w *fixture) {
			w.healthy("a-0", false)
			w.healthy("a-1", false)
		}},
		"a health check wants all machines replaced": {"a", orchestrate.MachineUnhealthy, func(w *fixture) {
			w.condition("a-0", "HealthCheckSucceeded", "False")
			w.condition("a-1", "HealthCheckSucceeded", "False")
		}},
		"another pool machine has a manual request": {"a", orchestrate.AskedByHand, func(w *fixture) {
			w.annotate("a-1", map[string]string{keys.To: other})
		}},
		"another pool machine has a foreign request": {"a", orchestrate.ForeignUpgrade, func(w *fixture) {
			w.annotate("a-1", map[string]string{own.To: other})
		}},
		"a replica is not ready": {"cp", orchestrate.NotReady, func(w *fixture) { w.ready(2) }},
		"a replica is missing": {"cp", orchestrate.NotReady, func(w *fixture) {
			w.set("cp", int64(2), "status", "replicas")
		}},
		"the control plane is not available": {"cp", orchestrate.NotReady, func(w *fixture) {
			w.condition("cp", "Available", "False")
		}},
		"etcd of the control plane is not healthy": {"cp", orchestrate.NotReady, func(w *fixture) {
			w.condition("cp", "EtcdClusterHealthy", "False")
		}},
		"another machine's etcd member is not healthy": {"cp", orchestrate.MachineUnhealthy, func(w *fixture) {
			w.condition("cp-2", "EtcdMemberHealthy", "False")
		}},
		"another machine's etcd pod is not healthy": {"cp", orchestrate.MachineUnhealthy, func(w *fixture) {
			w.condition("cp-1", "EtcdPodHealthy", "False")
		}},
		"the control plane has one machine":  {"cp", orchestrate.SingleControlPlane, func(w *fixture) { w.shrink(1) }},
		"the control plane has two machines": {"cp", orchestrate.NoQuorum, func(w *fixture) { w.shrink(2) }},
		"another control plane machine is unhealthy": {"cp", orchestrate.MachineUnhealthy, func(w *fixture) {
			w.healthy("cp-2", false)
		}},
		"another control plane machine has a manual request": {"cp", orchestrate.AskedByHand, func(w *fixture) {
			w.annotate("cp-2", map[string]string{keys.To: target})
		}},
		"another control plane machine has a foreign request": {"cp", orchestrate.ForeignUpgrade, func(w *fixture) {
			w.annotate("cp-2", map[string]string{own.To: target})
		}},
		"another control plane machine has a change": {"cp", orchestrate.AskedByHand, func(w *fixture) {
			w.annotate("cp-2", map[string]string{keys.ChangeID: ""})
		}},
		"another control plane machine has a foreign change": {"cp", orchestrate.ForeignUpgrade, func(w *fixture) {
			w.annotate("cp-2", map[string]string{own.ChangeID: "7"})
		}},
		"another control plane machine is being deleted": {"cp", orchestrate.MachineDeleting, func(w *fixture) {
			w.deleting("cp-2")
		}},
		"a new MachineSet has been made": {"a", orchestrate.RolloutRunning, func(w *fixture) {
			w.machineSet("a-old", 2, 2, "a-0", "a-1")
			w.machineSet("a-new", 1, 0)
		}},
		"a machine of an old MachineSet is being deleted": {"a", orchestrate.RolloutRunning, func(w *fixture) {
			w.machineSet("a-old", 0, 0, "a-0")
			w.machineSet("a-new", 2, 2, "a-1")
			w.deleting("a-0")
		}},
		"the pool's new spec is not observed yet": {"a", orchestrate.RolloutRunning, func(w *fixture) {
			w.set("a", "v1.33.1", "spec", "template", "spec", "version")
			w.set("a", int64(0), "status", "observedGeneration")
		}},
		"the pool reports a rollout": {"a", orchestrate.RolloutRunning, func(w *fixture) {
			w.condition("a", "RollingOut", "True")
		}},
		"the control plane reports a rollout": {"cp", orchestrate.RolloutRunning, func(w *fixture) {
			w.condition("cp", "RollingOut", "True")
		}},
		"a control plane machine has an old spec": {"cp", orchestrate.RolloutRunning, func(w *fixture) {
			w.set("cp", int64(2), "status", "updatedReplicas")
		}},
		"the machines run a later minor": {"a", orchestrate.WouldDowngrade, func(w *fixture) {
			w.setKubeletVersion("a-0", "v1.35.0")
			w.setKubeletVersion("a-1", "v1.35.0")
		}},
		"the workers would be newer than a control plane machine": {"a", orchestrate.VersionSkew, func(w *fixture) {
			w.setKubeletVersion("cp-2", oldVersion)
		}},
		"the control plane would skip a minor": {"cp", orchestrate.VersionSkew, func(w *fixture) { w.setKubeletVersion("cp-2", "v1.32.7") }},
		"all machines of the pool are paused": {"a", orchestrate.MachinePaused, func(w *fixture) {
			w.annotate("a-0", map[string]string{capi.PausedAnnotation: ""})
			w.annotate("a-1", map[string]string{capi.PausedAnnotation: ""})
		}},
		"a worker has no k8sd-proxy pod": {"cp", orchestrate.ProxyMissing, func(w *fixture) {
			w.nodes = &nodes{withProxy: map[string]bool{"node-a-0": true}}
		}},
		"nodes cannot be read": {"cp", orchestrate.NodesUnknown, func(w *fixture) {
			w.nodes = &nodes{err: errors.New("connection refused")}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 3, 2)
			w.grant(c.owner)
			c.prepare(w)
			before := w.marked()
			w.settle(c.owner)
			same(t, "marked", before, w.marked())
			same(t, "marks and locks written", []string(nil), w.trace)
			same(t, "reason shown", c.want, w.waits(c.owner))
			if c.want == "" {
				same(t, "writes", 0, len(w.Writes))
			}
		})
	}
}

func TestNodesAreCheckedOnlyRightBeforeAMachineStarts(t *testing.T) {
	n := &nodes{withProxy: map[string]bool{"node-a-0": true, "node-a-1": true}}
	w := newFixture(t, 3, 2)
	w.nodes = n
	w.ready(2)
	w.grant("cp")
	w.settle("cp")
	same(t, "reads while the control plane is not ready", 0, n.reads)
	w.ready(3)
	w.settle("cp")
	same(t, "reads", 1, n.reads)
	same(t, "marked", []string{"cp-0"}, w.marked())
}

func TestNodesAreCheckedAgainWhileTheyStopTheUpgrade(t *testing.T) {
	for name, n := range map[string]*nodes{
		"without a proxy": {},
		"unknown":         {err: errors.New("connection refused")},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 3, 1)
			w.nodes = n
			w.grant("cp")
			same(t, "asked again after", "15s", w.settle("cp").String())
			*n = nodes{withProxy: map[string]bool{"node-a-0": true}}
			w.settle("cp")
			same(t, "marked", []string{"cp-0"}, w.marked())
			same(t, "reason shown", orchestrate.Reason(""), w.waits("cp"))
		})
	}
}

func TestControlPlaneThatWouldLoseQuorumIsUpgradedIfThePlanAllowsIt(t *testing.T) {
	for _, n := range []int64{1, 2} {
		w := newFixture(t, n, 0)
		w.grant("cp")
		w.annotate("cp", map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","allowSingleControlPlane":true}`})
		w.settle("cp")
		same(t, "marked", []string{"cp-0"}, w.marked())
	}
}
