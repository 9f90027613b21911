// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Fault is a condition of one cluster that no release has caused. It applies to current and future machines.
type Fault string

// The faults of snapd.
const (
	// StoreDown makes k8sd answer a refresh with 500 and exit status 1, without a change. New machines with a Snap get no Node.
	StoreDown Fault = "StoreDown"
	// SnapConflict makes it answer with exit status 10, as while another change is running.
	SnapConflict Fault = "SnapConflict"
	// DownloadFails lets snapd create a change whose only failed task is the download.
	DownloadFails Fault = "DownloadFails"
)

// The faults that keep a Machine from being deleted. Each is the reason of the condition Deleting, in the order of Cluster API.
const (
	PreDrainHook        Fault = "WaitingForPreDrainHook"
	VolumeAttached      Fault = "WaitingForVolumeDetach"
	PreTerminateHook    Fault = "WaitingForPreTerminateHook"
	InfrastructureStays Fault = "WaitingForInfrastructureDeletion"
	BootstrapStays      Fault = "WaitingForBootstrapDeletion"
)

// The other faults.
const (
	// DisruptionBudget blocks the drain of all workers.
	DisruptionBudget Fault = "DisruptionBudget"
	// UnreadyPod adds a Pod that is never ready. It runs on the newest Node, as if it had been evicted and recreated.
	UnreadyPod Fault = "UnreadyPod"
	// QuotaExceeded keeps new Machines from getting an instance. They get one when it ends.
	QuotaExceeded Fault = "QuotaExceeded"
)

// DeletionFaults are the faults other than a blocked drain for which the deletion of a Machine waits.
var DeletionFaults = []Fault{PreDrainHook, VolumeAttached, PreTerminateHook, InfrastructureStays, BootstrapStays}

var deletionMessages = map[Fault]string{
	PreDrainHook:        "Waiting for pre-drain hooks to succeed (hooks: pre-drain.delete.hook.machine.cluster.x-k8s.io/backup)",
	VolumeAttached:      "Waiting for Node volumes to be detached\n* PersistentVolumeClaims: shop/data",
	PreTerminateHook:    "Waiting for pre-terminate hooks to succeed (hooks: pre-terminate.delete.hook.machine.cluster.x-k8s.io/backup)",
	InfrastructureStays: "Waiting for DevMachine to be deleted",
	BootstrapStays:      "Waiting for KubeadmConfig to be deleted",
}

type clusterFault struct {
	cluster key
	fault   Fault
}

// StartFault gives a cluster a fault, until EndFault.
func (e *Env) StartFault(managementCluster, cluster string, f Fault) {
	e.setFault(key{managementCluster, "Cluster", ClusterNamespace, cluster}, f, true)
}

// EndFault removes a fault from a cluster.
func (e *Env) EndFault(managementCluster, cluster string, f Fault) {
	e.setFault(key{managementCluster, "Cluster", ClusterNamespace, cluster}, f, false)
}

func (e *Env) setFault(cluster key, f Fault, active bool) {
	e.faults[clusterFault{cluster, f}] = active
	e.version++
	e.triggerModels(cluster, nil)
}

func (e *Env) hasFault(cluster key, f Fault) bool { return e.faults[clusterFault{cluster, f}] }

func (e *Env) storeIsDown(cluster key) bool { return e.snaps.down || e.hasFault(cluster, StoreDown) }

// budgetOf returns the name of the PodDisruptionBudget that blocks the drain of a node, if any.
func (e *Env) budgetOf(node string) string {
	n := e.nodes[node]
	if n.worker && e.hasFault(n.cluster, DisruptionBudget) {
		return cmp.Or(n.DisruptionBudget, "web")
	}
	return n.DisruptionBudget
}

// deletionFault returns the first fault of a cluster for which deletions wait; empty if there is none.
func (e *Env) deletionFault(cluster key) Fault {
	if i := slices.IndexFunc(DeletionFaults, func(f Fault) bool { return e.hasFault(cluster, f) }); i >= 0 {
		return DeletionFaults[i]
	}
	return ""
}

// drainedAt returns when the drain of a deleted machine ends; zero if it is blocked.
func (g *group) drainedAt(m *unstructured.Unstructured) time.Time {
	e := g.env
	if e.budgetOf(m.GetName()) != "" {
		return time.Time{}
	}
	return m.GetDeletionTimestamp().Add(cmp.Or(e.nodes[m.GetName()].DrainTime, e.DrainTime))
}

// deletingCondition reports what the deletion of a machine waits for.
func (g *group) deletingCondition(m *unstructured.Unstructured) fields {
	fault, drainedAt := g.env.deletionFault(g.cluster), g.drainedAt(m)
	drained := !drainedAt.IsZero() && !g.env.Clock.Now().Before(drainedAt)
	if fault == PreDrainHook || fault != "" && drained {
		return condition("Deleting", true, string(fault), deletionMessages[fault])
	}
	pod := "deletionTimestamp set, but still not removed from the Node"
	if drainedAt.IsZero() {
		pod = "cannot evict pod as it would violate the pod's disruption budget. The disruption budget " + g.env.budgetOf(m.GetName()) +
			" needs 1 healthy pods and has 1 currently"
	}
	return condition("Deleting", true, "DrainingNode",
		"Drain not completed yet (started at "+text(m, "metadata", "deletionTimestamp")+"):\n* Pod default/web: "+pod)
}

func (g *group) providerID(machine string) string { return "dev://" + g.cluster.server + "/" + machine }

// provision gives an instance to a machine that has waited for the quota.
func (g *group) provision(m *unstructured.Unstructured) {
	e, n := g.env, g.env.nodes[m.GetName()]
	if !n.awaitsQuota || deleting(m) || e.hasFault(g.cluster, QuotaExceeded) {
		return
	}
	n.awaitsQuota = false
	g.startInstance(&n, g.boot(), e.Clock.Now())
	e.nodes[m.GetName()] = n
	e.SetField(g.cluster.server, m.GetKind(), m.GetName(), g.providerID(m.GetName()), "spec", "providerID")
}
