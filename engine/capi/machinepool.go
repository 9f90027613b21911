// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import "k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

// MachinePoolKind is the kind of a MachinePool.
const MachinePoolKind = "MachinePool"

const replicasManagedBy = Group + "/replicas-managed-by"

// MachinePool is a group of workers that the infrastructure provider upgrades. It need not have Machines.
type MachinePool struct {
	Meta
	Version  string
	Replicas *int32
	// StatusReplicas is the number of its instances, and ReadyNodes that of their Nodes that were ready when the pool last changed.
	StatusReplicas, ReadyNodes int32
	// ReadyUnknown means that it has instances, but no count of ready Nodes. ReadyNodes is then 0.
	ReadyUnknown bool
	// Kubelets counts its Nodes by version. Cluster API reports that from 1.14 on.
	Kubelets map[string]int32
	// Running means that all desired Nodes have joined.
	Running bool
	// Autoscaled means that the cloud decides its size, whatever Replicas is.
	Autoscaled bool
	// Nodes are the names of its Nodes.
	Nodes []string
	// Bootstrap and Infrastructure are the objects that configure its instances.
	Bootstrap, Infrastructure Ref
	// SpecNotObserved and GitOpsManager are as in MachineDeployment.
	SpecNotObserved bool
	GitOpsManager   string
}

// readyNodesField is where v1beta2 counts ready Nodes. Without Machines, its status.readyReplicas is only a copy of status.replicas.
var readyNodesField = []string{"status", "deprecated", "v1beta1", "readyReplicas"}

// ParseMachinePool reads a MachinePool.
func ParseMachinePool(u *unstructured.Unstructured) MachinePool {
	o := object{u.Object}
	ready, counted := o.readyNodes()
	p := MachinePool{
		Meta: metaOf(u), Version: o.text("spec", "template", "spec", "version"), Replicas: o.count("spec", "replicas"),
		StatusReplicas: orZero(o.count("status", "replicas")), ReadyNodes: ready, ReadyUnknown: !counted, Kubelets: map[string]int32{},
		Running: o.text("status", "phase") == "Running", SpecNotObserved: o.specNotObserved(u.GetGeneration()), GitOpsManager: gitOpsManager(u),
	}
	p.Bootstrap, p.Infrastructure = o.ref(bootstrapRef...), o.ref("spec", "template", "spec", "infrastructureRef")
	// Pools of GKE autoscale by default, and their provider does not set the annotation.
	manager, managed := p.Annotations[replicasManagedBy]
	p.Autoscaled = managed && manager != "false" || p.Infrastructure.Kind == "GCPManagedMachinePool"
	refs, _ := sliceAt(u.Object, "status", "nodeRefs")
	for _, ref := range refs {
		p.Nodes = append(p.Nodes, asObject(ref).text("name"))
	}
	versions, _ := sliceAt(u.Object, "status", "versions")
	for _, entry := range versions {
		if n := orZero(asObject(entry).count("replicas")); n > 0 {
			p.Kubelets[asObject(entry).text("version")] += n
		}
	}
	return p
}

// readyNodes counts the ready Nodes of a MachinePool. Cluster API plans to remove status.deprecated. Without that, status.readyReplicas of
// v1beta2 counts only if it cannot be a copy. The phase and the conditions are no substitute, since they would derive from that copy.
func (o object) readyNodes() (ready int32, counted bool) {
	if o.has(readyNodesField[:3]...) {
		return orZero(o.count(readyNodesField...)), true
	}
	ready = orZero(o.count("status", "readyReplicas"))
	mayBeCopy := ready > 0 && ready >= orZero(o.count("status", "replicas"))
	if mayBeCopy && o.text("apiVersion") != Group+"/v1beta1" {
		return 0, false
	}
	return ready, true
}
