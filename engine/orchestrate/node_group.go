// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// NodeGroup abstracts the differences between the kinds of node groups.
type NodeGroup interface {
	// Subject reads an object of the kind.
	Subject(o *unstructured.Unstructured) Subject
	// Owns reports whether a machine of the subject's cluster belongs to the subject.
	Owns(s Subject, m capi.Machine) bool
	// RollsOut explains why a node group is replacing its machines, or will do so soon. The result is empty if it is not. sets
	// are its MachineSets, machines its machines.
	RollsOut(o *unstructured.Unstructured, sets []capi.MachineSet, machines []capi.Machine) string
}

// Subject is one node group as plain values.
type Subject struct {
	capi.Meta

	GVK schema.GroupVersionKind
	// Cluster is the name of its cluster.
	Cluster string
	// Replicas is the desired number of machines, or nil if it is unknown.
	Replicas *int32
	// Serial means that its machines are upgraded one at a time, with the cluster's lock, and only while all others are healthy.
	Serial bool
	// Ready is the health of the node group as a whole. No machine starts unless it is good.
	Ready capi.Verdict
	// Etcd is the part of Ready that does not depend on the number of replicas. Only a control plane has it.
	Etcd capi.Verdict
}

// isAdopted reports whether its request stands for one under the key of the providers. Only an agent answers those.
func (s Subject) isAdopted() bool {
	_, active := protocol.ReadAdoption(s.Annotations)
	return active
}

// ControlPlane implements Owner for any control plane kind that follows the Cluster API contract.
type ControlPlane struct{}

// Subject reads a control plane object.
func (ControlPlane) Subject(o *unstructured.Unstructured) Subject {
	cp := capi.ParseControlPlane(o)
	s := Subject{
		Meta: cp.Meta, GVK: o.GroupVersionKind(), Cluster: cp.Cluster, Replicas: cp.Replicas, Serial: true,
		Ready: cp.Health(), Etcd: cp.Etcd(),
	}
	if s.Ready.Good() {
		s.Ready = s.Etcd
	}
	return s
}

// Owns accepts every control plane machine of the cluster, because all of them count for the quorum.
func (ControlPlane) Owns(_ Subject, m capi.Machine) bool { return m.ControlPlane }

// RollsOut uses the machines and the conditions of the control plane, which has no MachineSets.
func (ControlPlane) RollsOut(o *unstructured.Unstructured, _ []capi.MachineSet, machines []capi.Machine) string {
	return capi.ParseControlPlane(o).RollsOut(machines)
}

// MachineDeployment implements Owner for a pool of workers.
type MachineDeployment struct{}

// Subject reads a MachineDeployment.
func (MachineDeployment) Subject(o *unstructured.Unstructured) Subject {
	md := capi.ParseMachineDeployment(o)
	return Subject{
		Meta: md.Meta, GVK: o.GroupVersionKind(), Cluster: md.Cluster, Replicas: md.Replicas,
		Ready: capi.Verdict{Status: capi.True},
	}
}

// Owns uses the label, not the MachineSet: machines can move between MachineSets.
func (MachineDeployment) Owns(s Subject, m capi.Machine) bool {
	return !m.ControlPlane && m.Deployment == s.Name
}

// RollsOut also uses the MachineSets of the pool.
func (MachineDeployment) RollsOut(
	o *unstructured.Unstructured, sets []capi.MachineSet, machines []capi.Machine,
) string {
	return capi.ParseMachineDeployment(o).RollsOut(sets, machines)
}
