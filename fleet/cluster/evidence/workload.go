// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy/version"
)

// Workload has the versions that a workload cluster reports.
type Workload struct {
	// APIServer is the result of /version.
	APIServer string
	// KubeadmConfig is the version with which kubeadm joins new machines. It is read only for an abort.
	KubeadmConfig string
	// Nodes are sorted by name.
	Nodes []Node
	// Upgrades are read only for an in-place upgrade.
	Upgrades K8sdUpgrades
	// Pods are read instead of the versions: before an upgrade, and if an old machine cannot be removed.
	Pods Pods
}

// Node is a Node with the version of its kubelet.
type Node struct {
	Name, Kubelet string
	// Revision identifies the installed snap, if the Node reports it.
	Revision string
	// Pool is the MachinePool that Cluster API has annotated it with, if any.
	Pool string
}

func apiServer(s Subject) finding {
	switch {
	case s.Workload == nil, !s.Group.ControlPlane:
		return finding{}
	case !version.KubeletFits(s.Workload.APIServer, s.Expected()):
		return contradicts("the API server of the workload cluster reports version %q, expected %s", s.Workload.APIServer, s.Expected())
	}
	return finding{confirms: true}
}

// kubeadmConfig finds an abort that a MachineHealthCheck has overtaken. Cluster API resets the ConfigMap only while the stuck machine
// exists, so the next machine would join with the aborted version.
func kubeadmConfig(s Subject) finding {
	if s.Workload == nil || !s.Group.ControlPlane || s.Workload.KubeadmConfig == "" || version.Same(s.Workload.KubeadmConfig, s.Version) {
		return finding{}
	}
	return contradicts("ConfigMap kube-system/kubeadm-config of the workload cluster still has kubernetesVersion %q; set that to %s",
		s.Workload.KubeadmConfig, s.Version)
}

func nodes(s Subject) (f finding) {
	if s.Workload == nil {
		return f
	}
	own := nodesOf(s.State.MachinesOf(s.Group), s.Group)
	for _, n := range s.Workload.Nodes {
		if !own(n) {
			continue
		}
		if !version.KubeletFits(n.Kubelet, s.Expected()) {
			return contradicts("Node %s of %s runs kubelet %q, expected %s", n.Name, s.Group.ID(), n.Kubelet, s.Expected())
		}
		if want := s.Revisions[n.Name]; want != "" && n.Revision != "" && n.Revision != want {
			return contradicts("Node %s of %s runs revision %s, expected %s", n.Name, s.Group.ID(), n.Revision, want)
		}
		f.confirms = true
	}
	return f
}

// nodesOf returns a function that reports whether a Node belongs to one of some machines or MachinePools.
func nodesOf(machines []capi.Machine, groups ...workload.NodeGroup) func(Node) bool {
	names, pools := map[string]bool{}, map[string]bool{}
	for _, m := range machines {
		names[m.NodeName] = true
	}
	for _, g := range groups {
		if g.GVK.Kind == capi.MachinePoolKind {
			pools[g.Name] = true
			for _, name := range g.Summary.Nodes {
				names[name] = true
			}
		}
	}
	return func(n Node) bool { return names[n.Name] || pools[n.Pool] }
}

// Complete returns a state in which the MachinePools that report no versions have those of their Nodes.
func (w *Workload) Complete(state workload.ClusterState) workload.ClusterState {
	if w != nil {
		state.Groups, state.Excluded = w.withKubelets(state.Groups), w.withKubelets(state.Excluded)
	}
	return state
}

func (w *Workload) withKubelets(groups []workload.NodeGroup) []workload.NodeGroup {
	groups = slices.Clone(groups)
	for i, g := range groups {
		if !g.NeedsNodes() {
			continue
		}
		summary, own, missing := *g.Summary, nodesOf(nil, g), g.UnreadNodes()
		summary.Versions = map[string]int32{}
		for _, n := range w.Nodes {
			if own(n) {
				summary.Versions[n.Kubelet]++
				missing--
			}
		}
		if missing > 0 {
			summary.Versions[""] += int32(missing)
		}
		groups[i].Summary = &summary
	}
	return groups
}

// Revisions returns the snap revisions that Nodes report, by the name of their Machine. It is nil if w is.
func (w *Workload) Revisions(machines []capi.Machine) map[string]string {
	if w == nil {
		return nil
	}
	revisions := map[string]string{}
	for _, m := range machines {
		i, found := slices.BinarySearchFunc(w.Nodes, m.NodeName, func(n Node, name string) int { return cmp.Compare(n.Name, name) })
		if found && w.Nodes[i].Revision != "" {
			revisions[m.Name] = w.Nodes[i].Revision
		}
	}
	return revisions
}

// Unmanaged returns the Nodes that Cluster API does not know, such as those of Karpenter.
func (w *Workload) Unmanaged(state *workload.ClusterState) []Node {
	if w == nil {
		return nil
	}
	managed := nodesOf(slices.Concat(state.Machines, state.ExcludedMachines), slices.Concat(state.Groups, state.Excluded)...)
	return slices.DeleteFunc(slices.Clone(w.Nodes), managed)
}
