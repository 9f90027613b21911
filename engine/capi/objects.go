// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// Meta is the metadata of an object.
type Meta struct {
	Kind                string
	Namespace, Name     string
	UID                 types.UID
	ResourceVersion     string
	Labels, Annotations map[string]string
	// Deleting means that the object has a deletion timestamp.
	Deleting bool
	// Paused means that the object has Cluster API's paused annotation, with any value.
	Paused bool
}

// Key is the object's namespace and name.
func (m Meta) Key() types.NamespacedName {
	return types.NamespacedName{Namespace: m.Namespace, Name: m.Name}
}

// Ref names an object in the same namespace, without a version.
type Ref struct{ Group, Kind, Name string }

// Template refers to the infrastructure machine template of a node group.
type Template struct {
	Ref
	// Field is the path of the reference, such as spec.machineTemplate.infrastructureRef. It is empty if there is no reference.
	Field []string
}

// Cluster is a workload cluster.
type Cluster struct {
	Meta
	// SpecPaused means that spec.paused is true.
	SpecPaused      bool
	ControlPlaneRef Ref
	// Endpoint is the host and port of its API server; empty if it has none yet.
	Endpoint string
	// Class is the name of its ClusterClass (spec.topology), or empty if it has none.
	Class string
	// ClassNamespace is empty if the ClusterClass is in the namespace of the Cluster.
	ClassNamespace string
	// TopologyVersion is the version that a ClusterClass gives to all its machines, or empty if it has no ClusterClass.
	TopologyVersion string
	// DesiredWorkers is the number of workers of all kinds that Cluster API has counted; 0 if it reports none.
	DesiredWorkers int32
	// Pools are the MachineDeployments and then the MachinePools of spec.topology, in their order there.
	Pools []TopologyPool
	// Variables lists spec.topology.variables, and then the overrides of its node groups.
	Variables []Variable
	// PoolsCoOwned means that the field manager of Windlass owns entries of Pools, so that no other one can remove them by server-side apply.
	PoolsCoOwned bool
	// Topology is the condition TopologyReconciled.
	Topology TopologyStatus
	// GitOpsManager is the field manager of a GitOps tool that owns spec.topology.version; empty if none does.
	GitOpsManager string
	Clients       Clients
	// Available is the condition Available, Connected is RemoteConnectionProbe. They are Unknown if not reported.
	Available, Connected Status
}

// TopologyStatus describes how far Cluster API has applied spec.topology. It is zero if the topology is reconciled, or the
// condition is missing.
type TopologyStatus struct {
	// Stale means that the condition is about an earlier generation.
	Stale bool
	// Reason and Message explain a condition that is not True.
	Reason, Message string
}

// BlockingHook returns the part of the message that names a lifecycle hook which blocks the upgrade; empty if there is none. From
// Cluster API 1.12 on, that has no reason of its own.
func (s TopologyStatus) BlockingHook() string {
	for line := range strings.Lines(s.Message) {
		if strings.Contains(line, "hooks are blocking") || strings.Contains(line, `" is blocking`) {
			return strings.TrimSuffix(strings.Trim(line, " *\n"), ".")
		}
	}
	return ""
}

// Upgrading reports whether Cluster API considers the upgrade of a node group to be in progress.
func (s TopologyStatus) Upgrading(group string) bool {
	for line := range strings.Lines(s.Message) {
		names, _, upgrading := strings.Cut(line, " upgrading to version")
		if upgrading && slices.Contains(strings.Fields(strings.ReplaceAll(names, ",", " ")), group) {
			return true
		}
	}
	return false
}

// Failed reports whether Cluster API cannot apply the topology.
func (s TopologyStatus) Failed() bool {
	return s.Reason == "ReconcileFailed" || s.Reason == "ClusterClassNotReconciled"
}

// Pending reports whether node groups may lack a part of the topology.
func (s TopologyStatus) Pending() bool { return s.Stale || s.Failed() }

// TopologyPool is the entry of a MachineDeployment or a MachinePool in spec.topology.
type TopologyPool struct {
	Name        string
	MachinePool bool
	// Pinned means that the entry has a version of its own, which takes precedence over that of the topology.
	Pinned bool
	// Held means that Windlass has deferred the upgrade of the pool.
	Held bool
	// HeldReplicas is the size in the topology entry of a held pool. Cluster API does not pass it on during the deferral.
	HeldReplicas int32
	// DeferredBy is the annotation with which another client has deferred the upgrade, if any.
	DeferredBy string
}

// Pool returns the spec.topology entry of a MachineDeployment or a MachinePool, or the zero value if it has none.
func (c Cluster) Pool(of Meta) TopologyPool {
	name, machinePool := of.Labels[topologyPoolLabel], of.Kind == MachinePoolKind
	if machinePool {
		name = of.Labels[topologyMachinePoolLabel]
	}
	for _, p := range c.Pools {
		if p.Name == name && p.MachinePool == machinePool {
			return p
		}
	}
	return TopologyPool{}
}

// IsPaused reports whether the cluster is paused, by its spec or by annotation.
func (c Cluster) IsPaused() bool { return c.SpecPaused || c.Paused }

// ControlPlane is a control plane object of any kind that follows Cluster API's contract.
type ControlPlane struct {
	Meta
	// Cluster is the name of its cluster.
	Cluster string
	Version string
	// Replicas is spec.replicas, nil if missing. The other counts are from status.
	Replicas                      *int32
	StatusReplicas, ReadyReplicas int32
	// UpToDateReplicas is the number of machines with the current spec, or nil if it is not reported.
	UpToDateReplicas *int32
	// Available, RollingOut, SpecUpToDate and EtcdHealthy are conditions. They are Unknown if not reported. v1beta1 has
	// SpecUpToDate instead of RollingOut.
	Available, RollingOut, SpecUpToDate, EtcdHealthy Status
	// SpecNotObserved means that its controller has not processed the latest spec yet.
	SpecNotObserved bool
	Template        Template
	// GitOpsManager is the field manager of a GitOps tool that owns the version; empty if none does.
	GitOpsManager string
	// StatusVersion is the oldest version that the provider reports. Its patch is 0 if the provider only copies that from the spec.
	StatusVersion string
	// External means that the control plane has no Nodes, NotReady that status.ready is false, and Updating that the provider reports
	// an upgrade in progress.
	External, NotReady, Updating bool
	// OnDelete is as in MachineDeployment.
	OnDelete bool
	// Pinned is a field that takes precedence over the version, or conflicts with it; empty if none is set.
	Pinned string
	// Problem is the first of its provider's conditions that is False.
	Problem Problem
	// UpdatesInPlace means that k0s restarts the existing machines with a new version, and Recreates that it replaces them. The API
	// server sets one of the two.
	UpdatesInPlace, Recreates bool
	// Preinstalled means that new machines take k0s from their image.
	Preinstalled bool
	// AirGapped means that they take RKE2 or k3s from their image.
	AirGapped bool
	// ConfigHash changes with its MachineConfig. It is empty if there is none.
	ConfigHash string
	// Flags are the arguments that its spec gives to the components, if ReadsFlags is true for its kind.
	Flags    []Flag
	Settings Settings
	// RenewsCertificates means that it replaces machines before their certificates expire.
	RenewsCertificates bool
}

// MachineDeployment is a pool of workers.
type MachineDeployment struct {
	Meta
	Cluster, Version              string
	Replicas                      *int32
	StatusReplicas, ReadyReplicas int32
	// RollingOut is the condition of that name. It is Unknown if not reported.
	RollingOut Status
	// UpToDateReplicas is the number of machines with the current spec, or nil if it is not reported.
	UpToDateReplicas *int32
	// Bootstrap is the template of its machines' bootstrap configs.
	Bootstrap Ref
	// SpecNotObserved means that the controller has not processed the latest spec yet.
	SpecNotObserved bool
	// SpecPaused means that spec.paused is true, so that Cluster API replaces none of its machines by newer ones.
	SpecPaused bool
	Template   Template
	// OnDelete means that its rollout strategy replaces only machines that are deleted.
	OnDelete bool
	// DeletesFirst is how many machines a rollout with maxSurge 0 deletes before it creates their replacements; 0 with any other maxSurge.
	DeletesFirst int32
	// GitOpsManager is the field manager of a GitOps tool that owns the version; empty if none does.
	GitOpsManager string
}

// MachineSet is a MachineSet, usually one of a MachineDeployment.
type MachineSet struct {
	Meta
	Cluster string
	// Deployment is the MachineDeployment that controls it, if any.
	Deployment string
	Replicas   *int32
	// StatusReplicas is the number of machines that it has.
	StatusReplicas int32
}

// Machine is a machine of a workload cluster.
type Machine struct {
	Meta
	Cluster string
	// ControlPlane means that it is a control plane machine, not a worker. Deployment is a worker's MachineDeployment.
	ControlPlane bool
	Deployment   string
	// Set and Pool are the MachineSet or the MachinePool that controls a worker, if any.
	Set, Pool string
	Created   time.Time
	// Version is spec.version, which in-place upgrades do not change. KubeletVersion is the version of the node.
	Version, KubeletVersion, Architecture string
	NodeName, Phase                       string
	NodeReady, NodeHealthy, HealthCheck   Status
	// NodeIsSilent means that NodeReady is Unknown because the kubelet has stopped reporting, and not because the cluster is unreachable.
	NodeIsSilent bool
	// AwaitsRemediation means that a MachineHealthCheck has given it up, and that its node group has yet to delete or keep it.
	AwaitsRemediation bool
	// SpecUpToDate means that the machine has its node group's current spec. If it is False, the machine will be replaced. It
	// is Unknown if not reported. After an in-place upgrade the node's version differs from spec.version; that alone does not
	// make it False.
	SpecUpToDate Status
	// UpToDateSince is when its condition UpToDate became True, as it does again after an update in place. It is zero if that is not True.
	UpToDateSince time.Time
	// EtcdMember and EtcdPod are conditions of control plane machines. They are Unknown if not reported.
	EtcdMember, EtcdPod Status
	// Deletion is the message of the Deleting condition, which explains why the deletion has not finished.
	Deletion string
	// DeletedAt is its deletionTimestamp, or zero.
	DeletedAt time.Time
	// DrainingSince is zero unless Cluster API is draining its Node. DrainTimeout is how long that may take; zero means no limit.
	DrainingSince time.Time
	DrainTimeout  time.Duration
	// Problem is why its bootstrap config, its infrastructure or a control plane component is not ready.
	Problem Problem
	Update  Update
	// ProviderID links the Machine to its Node, which reports OSImage and Kernel.
	ProviderID, OSImage, Kernel string
	// HasAddress is true if it has no providerID yet, but an address, which also shows an instance.
	HasAddress bool
	// CertificatesExpire is zero if it is not reported.
	CertificatesExpire time.Time
}
