// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy"
)

// hasNoNodes reports whether a control plane is hosted, or runs on machines without a kubelet.
func (w *ClusterState) hasNoNodes(cp capi.ControlPlane) bool {
	switch provider := w.Provider(); {
	case w.Groups[0].InPlace:
		return false
	case provider.Hosted, cp.External:
		return true
	default:
		return provider.Kinds == nil && cp.Template.Name == "" && !slices.ContainsFunc(w.Machines, w.Groups[0].Owns)
	}
}

// summarizeControlPlane describes a control plane by its status. Its machines never get a Node, so they are left out of the state.
func (w *ClusterState) summarizeControlPlane(cp capi.ControlPlane) {
	g := &w.Groups[0]
	s := &Summary{Versions: map[string]int32{cp.StatusVersion: 1}, Machines: w.MachinesOf(*g)}
	for _, m := range s.Machines {
		if s.Oldest = policy.Earlier(s.Oldest, m.Created); m.Deleting || g.Outdated(m) {
			g.Pending = "machine " + m.Name + " is not replaced yet"
		}
	}
	s.Stalled = cp.Problem.Failure || w.Provider().Updating != "" && !cp.Updating
	// After its release 2.1.0, k0s counts only machines with a Node as ready.
	if cp.External && !w.Provider().Hosted && cp.ReadyReplicas == 0 && cp.Available == capi.True && w.Provider().Kinds != nil {
		cp.ReadyReplicas, cp.NotReady = cp.StatusReplicas, false
	}
	g.Summary, g.Health, g.Replicas, g.ReadyReplicas = s, hostedHealth(cp), new(int32(1)), 0
	if g.Health.Good() {
		g.ReadyReplicas = 1
	}
	w.Machines = slices.DeleteFunc(w.Machines, g.Owns)
}

func hostedHealth(cp capi.ControlPlane) capi.Verdict {
	switch health := cp.Health(); {
	case cp.Problem.Message != "":
		return capi.Verdict{Status: capi.False, Message: "control plane " + cp.Name + " is not ready: " + cp.Problem.Message}
	case health.Status == capi.False:
		return health
	case cp.NotReady, cp.Available == capi.False:
		return capi.Verdict{Status: capi.False, Message: "control plane " + cp.Name + " is not ready"}
	case ptr.Deref(cp.Replicas, 1) == 0: // Kamaji then reports any version at once
		return capi.Verdict{Status: capi.False, Message: "control plane " + cp.Name + " is scaled to zero"}
	case cp.StatusVersion == "":
		return capi.Verdict{Message: "control plane " + cp.Name + " reports no version"}
	}
	return capi.Verdict{Status: capi.True}
}

// addMachinePool describes a MachinePool by the kubelets of its Nodes. Its counters of up-to-date replicas are copied from the spec.
func (w *ClusterState) addMachinePool(o *unstructured.Unstructured) {
	pool := capi.ParseMachinePool(o)
	g := NodeGroup{
		Meta: pool.Meta, GVK: o.GroupVersionKind(), Version: pool.Version, Replicas: pool.Replicas, ReadyReplicas: pool.ReadyNodes,
		SpecNotObserved: pool.SpecNotObserved, GitOpsManager: pool.GitOpsManager, Summary: &Summary{Versions: pool.Kubelets, Nodes: pool.Nodes},
		Configs: pinnable(pool.Bootstrap, pool.Infrastructure), Kubeadm: kubeadmOnly(pool.Bootstrap), InfrastructurePool: pool.Infrastructure,
		PoolBootstrapKind: pool.Bootstrap.Kind, Clients: capi.ClientsOf(o),
	}
	if pool.Autoscaled {
		g.Replicas, pool.Running = &pool.StatusReplicas, pool.ReadyNodes == pool.StatusReplicas
	}
	if want := ptr.Deref(g.Replicas, 1); pool.StatusReplicas > want {
		g.Pending = fmt.Sprintf("it has %d instances instead of %d", pool.StatusReplicas, want)
	}
	if machines := w.MachinesOf(g); len(machines) > 0 {
		g.Summary.Versions, g.ReadyReplicas = map[string]int32{}, 0
		pool.ReadyUnknown = false
		for _, m := range machines {
			if g.Summary.Versions[m.KubeletVersion]++; m.Health().Good() {
				g.ReadyReplicas++
			}
		}
	} else if len(pool.Kubelets) == 0 && pool.StatusReplicas > 0 {
		// Cluster API reports none before 1.14, or if the provider announces Machines and creates none, as that of GKE does.
		g.Summary.FromNodes, g.Summary.Versions = true, map[string]int32{"": pool.StatusReplicas}
	}
	g.Health = w.poolHealth(g, pool)
	if g.NeedsNodes() && (g.Health.Good() || pool.Running && w.Cluster.Connected != capi.False) {
		g.Summary.Unverifiable = fmt.Sprintf("MachinePool %s has no Machines and reports no kubelet versions, so only its Nodes can verify "+
			"an upgrade: to read them, register the management cluster with --workload-access Read --namespaces <all namespaces with clusters>", pool.Name)
	}
	w.Groups = append(w.Groups, g)
}

func (w *ClusterState) poolHealth(g NodeGroup, pool capi.MachinePool) capi.Verdict {
	instances := pool.StatusReplicas
	var nodes int32
	for _, n := range g.Summary.Versions {
		nodes += n
	}
	switch want := max(instances, ptr.Deref(g.Replicas, 1)); {
	case pool.ReadyUnknown:
		return capi.Verdict{Message: fmt.Sprintf("MachinePool %s has no Machines, and Cluster API does not report how many of its Nodes are ready; "+
			"to upgrade the cluster without this pool, annotate it with fleet.windlass.dev/exclude=true", g.Name)}
	case g.ReadyReplicas < want:
		return capi.Verdict{Status: capi.False, Message: fmt.Sprintf("MachinePool %s has %d of %d nodes ready", g.Name, g.ReadyReplicas, want)}
	case nodes != instances:
		return capi.Verdict{Message: fmt.Sprintf("MachinePool %s reports the kubelet version of %d of %d nodes", g.Name, nodes, instances)}
	case want > 0 && w.Cluster.Connected != capi.True:
		return capi.Verdict{Message: fmt.Sprintf("the status of MachinePool %s may be outdated: condition RemoteConnectionProbe of its "+
			"Cluster is not True", g.Name)}
	}
	return capi.Verdict{Status: capi.True}
}
