// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// ParseCluster reads a Cluster.
func ParseCluster(u *unstructured.Unstructured) Cluster {
	o := object{u.Object}
	class := cmp.Or(o.text("spec", "topology", "classRef", "name"), o.text("spec", "topology", "class")) // v1beta2, v1beta1
	machinePools := o.topologyPools(machinePoolsOfTopology, true)
	_, coOwned := coOwnedPools(u)
	return Cluster{
		Variables: o.variables(), Endpoint: o.endpoint(),
		Meta: metaOf(u), SpecPaused: o.is(true, "spec", "paused"), ControlPlaneRef: o.ref("spec", "controlPlaneRef"),
		ClassNamespace: cmp.Or(o.text("spec", "topology", "classRef", "namespace"), o.text("spec", "topology", "classNamespace")),
		Class:          class, TopologyVersion: o.text("spec", "topology", "version"),
		Pools:    append(o.topologyPools(poolsOfTopology, false), machinePools...),
		Topology: o.topologyStatus(u.GetGeneration()), GitOpsManager: gitOpsManager(u), Clients: ClientsOf(u), PoolsCoOwned: len(coOwned) > 0,
		DesiredWorkers: orZero(cmp.Or(o.count("status", "workers", "desiredReplicas"), o.count("status", "v1beta2", "workers", "desiredReplicas"))),
		Available:      o.condition("Available"), Connected: o.condition("RemoteConnectionProbe"),
	}
}

// ParseControlPlane reads a control plane object.
func ParseControlPlane(u *unstructured.Unstructured) ControlPlane {
	o, provider := object{u.Object}, ProviderOf(u.GetKind())
	return ControlPlane{
		Meta: metaOf(u), Cluster: clusterOf(u), Version: fullVersion(o.text("spec", "version")),
		Replicas:         o.count("spec", "replicas"),
		StatusReplicas:   orZero(o.count("status", "replicas")),
		ReadyReplicas:    orZero(o.count("status", "readyReplicas")),
		UpToDateReplicas: cmp.Or(o.count("status", "upToDateReplicas"), o.count("status", "updatedReplicas")),
		Available:        o.condition("Available"), RollingOut: o.condition("RollingOut"),
		SpecUpToDate: o.condition("MachinesSpecUpToDate"), EtcdHealthy: o.condition("EtcdClusterHealthy"),
		SpecNotObserved: o.specNotObserved(u.GetGeneration()), GitOpsManager: gitOpsManager(u),
		Template: o.template(provider.Templates...), StatusVersion: o.statusVersion(provider),
		External: o.is(true, "status", "externalManagedControlPlane"), NotReady: o.is(false, "status", "ready"),
		Updating: provider.Updating != "" && o.condition(provider.Updating) == True,
		OnDelete: o.onDelete(), Pinned: PinnedVersion(u), Problem: o.problem(provider),
		UpdatesInPlace: o.text(k0sStrategy...) == "InPlace", Recreates: strings.HasPrefix(o.text(k0sStrategy...), "Recreate"),
		Preinstalled: Preinstalled(u), AirGapped: AirGapped(u), ConfigHash: configHash(u), Flags: Flags(u), Settings: settingsOf(u),
		RenewsCertificates: o.has(renewalFields[0]...) || o.has(renewalFields[1]...),
	}
}

// ParseMachineDeployment reads a MachineDeployment.
func ParseMachineDeployment(u *unstructured.Unstructured) MachineDeployment {
	o := object{u.Object}
	return MachineDeployment{
		Meta: metaOf(u), Cluster: clusterOf(u), Version: o.text("spec", "template", "spec", "version"),
		Replicas:         o.count("spec", "replicas"),
		StatusReplicas:   orZero(o.count("status", "replicas")),
		ReadyReplicas:    orZero(o.count("status", "readyReplicas")),
		RollingOut:       o.condition("RollingOut"),
		SpecNotObserved:  o.specNotObserved(u.GetGeneration()),
		SpecPaused:       o.is(true, "spec", "paused"),
		UpToDateReplicas: cmp.Or(o.count("status", "upToDateReplicas"), o.count("status", "updatedReplicas")),
		Bootstrap:        o.ref(bootstrapRef...),
		OnDelete:         o.onDelete(),
		DeletesFirst:     o.deletesFirst(),
		GitOpsManager:    gitOpsManager(u),
		Template:         o.template([]string{"spec", "template", "spec", "infrastructureRef"}),
	}
}

// ParseMachineSet reads a MachineSet.
func ParseMachineSet(u *unstructured.Unstructured) MachineSet {
	o := object{u.Object}
	return MachineSet{
		Meta: metaOf(u), Cluster: clusterOf(u), Deployment: controllerOf(u, "MachineDeployment"),
		Replicas: o.count("spec", "replicas"), StatusReplicas: orZero(o.count("status", "replicas")),
	}
}

// ParseMachine reads a Machine. Its MachineDeployment is read from the label, because a machine can move to another
// MachineSet.
func ParseMachine(u *unstructured.Unstructured) Machine {
	o := object{u.Object}
	meta := metaOf(u)
	_, controlPlane := meta.Labels[ControlPlaneLabel]
	nodeHealthy := o.condition("NodeHealthy")
	return Machine{
		Meta: meta, Cluster: clusterOf(u), ControlPlane: controlPlane, Deployment: meta.Labels[DeploymentNameLabel],
		Set:            controllerOf(u, "MachineSet"),
		Pool:           cmp.Or(controllerOf(u, MachinePoolKind), meta.Labels[PoolNameLabel]),
		Created:        u.GetCreationTimestamp().Time,
		Version:        o.text("spec", "version"),
		KubeletVersion: o.text("status", "nodeInfo", "kubeletVersion"),
		Architecture:   o.text("status", "nodeInfo", "architecture"),
		NodeName:       o.text("status", "nodeRef", "name"),
		Phase:          o.text("status", "phase"),
		NodeReady:      cmp.Or(o.condition("NodeReady"), nodeHealthy),
		NodeHealthy:    nodeHealthy,
		NodeIsSilent:   o.findCondition("NodeReady").text("reason") == reasonNodeSilent,
		HealthCheck:    o.condition("HealthCheckSucceeded"),
		SpecUpToDate:   o.specUpToDate(),
		UpToDateSince:  parseTime(o.upToDateTransition()),
		EtcdMember:     o.condition("EtcdMemberHealthy"),
		EtcdPod:        o.condition("EtcdPodHealthy"),
		Deletion:       o.deletion(meta.Deleting),
		DeletedAt:      parseTime(o.text("metadata", "deletionTimestamp")),
		DrainingSince:  o.drainingSince(),
		DrainTimeout:   o.drainTimeout(),
		Problem:        o.machineProblem(),
		Update:         o.update(),
		ProviderID:     o.text("spec", "providerID"),
		HasAddress:     o.earlyAddresses() != nil,
		OSImage:        o.text("status", "nodeInfo", "osImage"),
		Kernel:         o.text("status", "nodeInfo", "kernelVersion"),

		AwaitsRemediation:  o.findCondition("OwnerRemediated").text("reason") == reasonAwaitsRemediation,
		CertificatesExpire: parseTime(o.text("status", "certificatesExpiryDate")),
	}
}

func metaOf(u *unstructured.Unstructured) Meta {
	annotations := u.GetAnnotations()
	_, paused := annotations[PausedAnnotation]
	return Meta{
		Kind: u.GetKind(), Namespace: u.GetNamespace(), Name: u.GetName(), UID: u.GetUID(),
		ResourceVersion: u.GetResourceVersion(), Labels: u.GetLabels(), Annotations: annotations,
		Deleting: u.GetDeletionTimestamp() != nil, Paused: paused,
	}
}

// Label returns one label of an object. Unlike GetLabels it does not copy all of them.
func Label(u *unstructured.Unstructured, key string) string {
	return object{u.Object}.text("metadata", "labels", key)
}

// controllerOf returns the name of the controlling owner if it has this kind.
func controllerOf(u *unstructured.Unstructured, kind string) string {
	for _, ref := range u.GetOwnerReferences() {
		if ref.Kind == kind && ref.Controller != nil && *ref.Controller {
			return ref.Name
		}
	}
	return ""
}

// clusterOf returns the cluster name of an object: from its spec, its label or its owner. In an infrastructure provider's kind,
// spec.clusterName is the name in the cloud.
func clusterOf(u *unstructured.Unstructured) string {
	if name := (object{u.Object}).text("spec", "clusterName"); name != "" && u.GroupVersionKind().Group != InfrastructureGroup {
		return name
	}
	if name := Label(u, ClusterNameLabel); name != "" {
		return name
	}
	for _, ref := range u.GetOwnerReferences() {
		if ref.Kind == "Cluster" {
			return ref.Name
		}
	}
	return ""
}
