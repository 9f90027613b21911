// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package gate describes the conditions for the start of a cluster. The tables are in policy/gates.go, for what a rollout sees, and in
// policy/cluster/gates.go, for what only the upgrade of a cluster can see.
package gate

// Gate is one condition for the start of a cluster.
type Gate struct {
	// Name states the requirement for users, such as "its wave is approved".
	Name string
	// Reasons are those with which the gate keeps a cluster from starting. One with the trait ReleasesSlot defers the cluster, so that
	// the waves continue without it.
	Reasons []string
	// Scope says which other clusters wait for the same cause.
	Scope Scope
	// BypassedBy is the command with which a user starts a cluster anyway. It is empty if there is none. The rule of the gate implements
	// that, since a bypass can also apply to later machines.
	BypassedBy Bypass
	// FoundByUpgrade means that the upgrade of a cluster finds and reports the wait by itself. The rollout passes it each other wait that
	// defers the cluster.
	FoundByUpgrade bool
}

// Scope says which clusters a closed gate stops.
type Scope int

const (
	// Cluster is a wait of one cluster, which the status of the rollout lists by name. The next cluster of the wave may start.
	Cluster Scope = iota
	// Group is a wait that clusters share, such as those with the same calendars. It is reported once, for the wave.
	Group
	// Wave is a wait of all remaining clusters of the wave, so no further one is evaluated.
	Wave
	// Turn does not depend on the cluster, and delays the turn of a wave. A cluster that starts outside its wave need not meet it.
	Turn
	// Rollout does not depend on the cluster, and stops each start.
	Rollout
)

// Bypass is a command, without "windlass" and the name of the cluster.
type Bypass string

// These are the bypasses of an UpgradeNow action.
const (
	UpgradeNow Bypass = "upgrade-now"
	Calendar   Bypass = "upgrade-now --bypass=calendar"
	Freeze     Bypass = "upgrade-now --bypass=freeze"
	Deferral   Bypass = "upgrade-now --bypass=deferral"
	Checks     Bypass = "upgrade-now --bypass=checks"
	Health     Bypass = "upgrade-now --bypass=health"
	Obstacles  Bypass = "upgrade-now --bypass=obstacles"
)
