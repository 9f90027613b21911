// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

// This file describes the ways to upgrade a cluster. Planning, decisions, the simulator and the CLI read a method's traits and never
// its name.

// Method identifies a method. The zero value is InPlace.
type Method uint8

// These are the upgrade methods.
const (
	// InPlace refreshes the Kubernetes snap on each machine.
	InPlace Method = iota
	// Replace has Cluster API replace each machine.
	Replace
)

// MethodTraits are the properties of a method that other packages depend on.
type MethodTraits struct {
	// NeedsPermission means that machines start only within a permission that the hub renews. Otherwise the upgrade continues until
	// the hub stops it, even while the hub is down.
	NeedsPermission bool
	// InstallsSnap means that the target is a snap release, which k8sd installs and each Machine records in an annotation.
	InstallsSnap bool
	// WritesVersion means that the exact version is written to the spec of each node group, whose machines then follow it.
	WritesVersion bool
	// KeepsArchitecture means that an upgraded machine has the same architecture as before, and not that of a template.
	KeepsArchitecture bool
	// AlwaysDrains means that nodes are drained even without upgrade.drain.
	AlwaysDrains bool
	// Surges means that a machine is added before one is removed, so that a control plane of any size keeps its quorum.
	Surges bool
	// AtomicControlPlane means that the upgrade of a control plane cannot be stopped once it has started.
	AtomicControlPlane bool
	// SupportsClusterClass means that a cluster with a ClusterClass can still be managed through it afterwards.
	SupportsClusterClass bool
}

// Traits returns the traits of a method.
func (n Method) Traits() MethodTraits {
	return [...]MethodTraits{
		InPlace: {NeedsPermission: true, InstallsSnap: true, KeepsArchitecture: true},
		Replace: {WritesVersion: true, AlwaysDrains: true, Surges: true, AtomicControlPlane: true, SupportsClusterClass: true},
	}[n]
}

// MethodOf converts the boolean with which released types select a method.
func MethodOf(replacesMachines bool) Method {
	if replacesMachines {
		return Replace
	}
	return InPlace
}
