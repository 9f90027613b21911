// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package workload reads a workload cluster from its management cluster, as plain values that do not depend on the shape of its node groups.
package workload

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy/version"
)

// ClusterState is the state of one workload cluster, as read from its management cluster.
type ClusterState struct {
	Present bool
	Cluster capi.Cluster
	// Owners are the control plane, if its kind is served, and then the MachineDeployments by name.
	Owners   []NodeGroup
	Machines []capi.Machine
	// MachinePool is the name of one of its MachinePools. MachinePoolsUnread means that the hub may not list them.
	MachinePool        string
	MachinePoolsUnread bool
}

// NodeGroup is a control plane or a MachineDeployment.
type NodeGroup struct {
	capi.Meta
	// GVK is the kind with which it was read.
	GVK schema.GroupVersionKind
	// ControlPlane is false for a MachineDeployment.
	ControlPlane bool
	// InPlace: it is a control plane whose machines can be upgraded in place.
	InPlace       bool
	Version       string
	Replicas      *int32
	ReadyReplicas int32
	// Template is that of its machines.
	Template capi.Template
	// SpecNotObserved: its controller has not processed its latest spec yet.
	SpecNotObserved bool
	// Health of a MachineDeployment is always True: that of its machines counts.
	Health capi.Verdict
	// SpecPaused as in capi.MachineDeployment.
	SpecPaused bool
	// OnDelete and GitOpsManager as in capi.MachineDeployment.
	OnDelete      bool
	GitOpsManager string
	// Etcd is the health of a control plane's etcd cluster.
	Etcd capi.Verdict
}

// ID is "Kind/Name".
func (o NodeGroup) ID() string { return o.GVK.Kind + "/" + o.Name }

// Owns reports whether a machine of the same cluster is one of this owner.
func (o NodeGroup) Owns(m capi.Machine) bool {
	return m.ControlPlane == o.ControlPlane && (o.ControlPlane || m.Deployment == o.Name)
}

// MachinesOf are the machines of one owner.
func (w *ClusterState) MachinesOf(o NodeGroup) []capi.Machine {
	var of []capi.Machine
	for _, m := range w.Machines {
		if o.Owns(m) {
			of = append(of, m)
		}
	}
	return of
}

// NotInPlace says why only Cluster API can upgrade the cluster; empty: it can be upgraded in place.
func (w *ClusterState) NotInPlace() string {
	if len(w.Owners) == 0 || !w.Owners[0].ControlPlane || w.Owners[0].InPlace {
		return ""
	}
	return "machines of a " + w.Owners[0].GVK.Kind + " cannot be upgraded in place, only replaced by Cluster API (target.clusterAPI)"
}

// Unaccounted says which machine has no known owner; empty if there is none. Such a cluster never succeeds.
func (w *ClusterState) Unaccounted() string {
	if len(w.Owners) == 0 || !w.Owners[0].ControlPlane {
		ref := w.Cluster.ControlPlaneRef
		return fmt.Sprintf("control plane %s %s.%s is absent, or has no machines", ref.Name, ref.Kind, ref.Group)
	}
	if cp := w.Owners[0]; !cp.InPlace && cp.Template.Name == "" && !slices.ContainsFunc(w.Machines, cp.Owns) {
		return fmt.Sprintf("control plane %s has no machines; hosted control planes are not supported", cp.ID())
	}
	if why := w.unsupportedPool(); why != "" {
		return why
	}
	known := map[string]bool{}
	for _, o := range w.Owners {
		known[o.Name] = !o.ControlPlane
	}
	for _, m := range w.Machines {
		if !m.ControlPlane && !known[m.Deployment] {
			return fmt.Sprintf("machine %s belongs to no MachineDeployment", m.Name)
		}
	}
	return ""
}

// unsupportedPool says that the cluster has a MachinePool, which need not have Machine objects; empty if it has none.
func (w *ClusterState) unsupportedPool() string {
	others := w.Cluster.DesiredWorkers
	for _, o := range w.Owners[1:] {
		others -= ptr.Deref(o.Replicas, 0)
	}
	switch {
	case w.Cluster.MachinePool != "":
		return fmt.Sprintf("%s in the Cluster's spec.topology is a MachinePool, which is not supported", w.Cluster.MachinePool)
	case w.MachinePool != "":
		return fmt.Sprintf("it has MachinePool %s, which is not supported", w.MachinePool)
	case w.MachinePoolsUnread && others > 0:
		return fmt.Sprintf("%d of its workers belong to no MachineDeployment; MachinePools are not supported", others)
	}
	return ""
}

// Health is the health of the whole cluster: the worst of the Cluster, its control planes and its machines.
func (w *ClusterState) Health() capi.Verdict {
	worst := w.Cluster.Health()
	if why := w.Unaccounted(); why != "" {
		worst = capi.Verdict{Status: capi.False, Message: why}
	}
	for _, o := range w.Owners {
		worst = worse(worst, o.Health)
	}
	for _, m := range w.Machines {
		worst = worse(worst, m.Health())
	}
	return worst
}

// worse is the worse of two verdicts: False, then Unknown, then True.
func worse(a, b capi.Verdict) capi.Verdict {
	switch {
	case a.Status == capi.False, b.Status == capi.True:
		return a
	case b.Status == capi.False, a.Status == capi.True:
		return b
	default:
		return a
	}
}

// StableHealth is the health of the cluster without machines that are being added or removed.
func (w *ClusterState) StableHealth() capi.Verdict {
	worst := w.Cluster.Health()
	if why := w.Unaccounted(); why != "" {
		return capi.Verdict{Status: capi.False, Message: why}
	}
	for _, m := range w.Machines {
		if m.NodeName != "" && !m.Deleting {
			worst = worse(worst, m.Health())
		}
	}
	return worst
}

// Group returns a node group by its ID.
func (w *ClusterState) Group(id string) (NodeGroup, bool) {
	for _, g := range w.Owners {
		if g.ID() == id {
			return g, true
		}
	}
	return NodeGroup{}, false
}

// HasVersion reports whether a machine was created for the version of its group, as far as both have one.
func (o NodeGroup) HasVersion(m capi.Machine) bool {
	return m.Version == "" || o.Version == "" || version.SpecFits(m.Version, o.Version)
}

// Outdated reports whether Cluster API is going to replace a machine of the group.
func (o NodeGroup) Outdated(m capi.Machine) bool {
	return m.SpecUpToDate == capi.False || !o.HasVersion(m)
}

// GitOpsManager returns the field manager of a GitOps tool that owns a version field to which an upgrade would write.
func (w *ClusterState) GitOpsManager() string {
	for _, g := range w.Owners {
		if g.GitOpsManager != "" && w.Cluster.Class == "" {
			return g.GitOpsManager
		}
	}
	return w.Cluster.GitOpsManager
}

// HasTopology reports whether Cluster API has applied spec.topology to a node group, or the cluster has none. A group that waits for
// its version does not get the templates of a new ClusterClass either.
func (w *ClusterState) HasTopology(g NodeGroup) bool {
	return w.Cluster.Class == "" || version.SpecFits(g.Version, w.Cluster.TopologyVersion)
}

// TopologyApplied reports whether that holds for all node groups, and Cluster API has reconciled the current spec.topology.
func (w *ClusterState) TopologyApplied() bool {
	behind := func(g NodeGroup) bool { return !w.HasTopology(g) }
	return w.Cluster.Class == "" || !w.Cluster.Topology.Pending() && !slices.ContainsFunc(w.Owners, behind)
}
