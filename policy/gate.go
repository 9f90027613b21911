// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

// This file describes the conditions for the start of a cluster. The tables are in policy/gates.go, for what a rollout sees, and in
// policy/cluster/gates.go, for what only the upgrade of a cluster can see.

// Gate is one condition for the start of a cluster.
type Gate struct {
	// Name states the requirement for users, such as "its wave is approved".
	Name string
	// Reasons are those with which the gate keeps a cluster from starting. One with the trait ReleasesSlot defers the cluster, so that
	// the waves continue without it.
	Reasons []string
	// Scope says which other clusters wait for the same cause.
	Scope GateScope
	// BypassedBy is the command with which a user starts a cluster anyway. It is empty if there is none. The rule of the gate implements
	// that, since a bypass can also apply to later machines.
	BypassedBy Bypass
	// FoundByUpgrade means that the upgrade of a cluster finds and reports the wait by itself. The rollout passes it each other wait that
	// defers the cluster.
	FoundByUpgrade bool
}

// GateScope says which clusters a closed gate stops.
type GateScope int

const (
	// ScopeCluster is a wait of one cluster, which the status of the rollout lists by name. The next cluster of the wave may start.
	ScopeCluster GateScope = iota
	// ScopeGroup is a wait that clusters share, such as those with the same calendars. It is reported once, for the wave.
	ScopeGroup
	// ScopeWave is a wait of all remaining clusters of the wave, so no further one is evaluated.
	ScopeWave
	// ScopeTurn does not depend on the cluster, and delays the turn of a wave. A cluster that starts outside its wave need not meet it.
	ScopeTurn
	// ScopeRollout does not depend on the cluster, and stops each start.
	ScopeRollout
)

// Bypass is a command, without "windlass" and the name of the cluster.
type Bypass string

// These are the bypasses of an UpgradeNow action.
//
//nolint:gosec // A bypass is no password.
const (
	BypassUpgradeNow Bypass = "upgrade-now"
	BypassCalendar   Bypass = "upgrade-now --bypass=calendar"
	BypassFreeze     Bypass = "upgrade-now --bypass=freeze"
	BypassDeferral   Bypass = "upgrade-now --bypass=deferral"
	BypassChecks     Bypass = "upgrade-now --bypass=checks"
	BypassHealth     Bypass = "upgrade-now --bypass=health"
	BypassObstacles  Bypass = "upgrade-now --bypass=obstacles"
)
