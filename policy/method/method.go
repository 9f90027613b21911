// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package method describes the ways to upgrade a cluster. Planning, decisions, the simulator and the CLI read a method's traits and
// never its name.
package method

// Name identifies a method. The zero value is InPlace.
type Name uint8

// The methods.
const (
	// InPlace refreshes the Kubernetes snap on each machine.
	InPlace Name = iota
	// Replace has Cluster API replace each machine.
	Replace
)

// Traits are the properties of a method that other packages depend on.
type Traits struct {
	// UsesEngine means that the engine upgrades the machines, within a permission that the hub renews. Otherwise the upgrade continues
	// until the hub stops it, even while the hub is down.
	UsesEngine bool
	// CreatesMachines means that upgraded machines are new ones. The version in a node group's spec is then that of its machines, and
	// their architecture is that of its template.
	CreatesMachines bool
	// Surges means that a machine is added before one is removed, so that a control plane of any size keeps its quorum.
	Surges bool
	// AtomicControlPlane means that the upgrade of a control plane cannot be stopped once it has started.
	AtomicControlPlane bool
	// SupportsClusterClass means that a cluster with a ClusterClass can still be managed through it afterwards.
	SupportsClusterClass bool
}

// Traits returns the traits of a method.
func (n Name) Traits() Traits {
	return [...]Traits{
		InPlace: {UsesEngine: true},
		Replace: {CreatesMachines: true, Surges: true, AtomicControlPlane: true, SupportsClusterClass: true},
	}[n]
}

// Of returns the method that a flag of a released type stands for.
func Of(replacesMachines bool) Name {
	if replacesMachines {
		return Replace
	}
	return InPlace
}
