// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import "github.com/windlass-dev/windlass/policy/text"

// State is the one word in which every view sums up a cluster. Unlike the figures, the states add up to the fleet.
// Its values appear in JSON, metrics and URLs, and people read its Label.
type State string

// The values of State. A cluster has the first that applies.
const (
	// StateNotManaged means that no policy selects it.
	StateNotManaged State = "NotManaged"
	// StateUnknown means that the hub is down or cannot reach it, cannot tell its health, or has no release to compare it with.
	StateUnknown State = "Unknown"
	// StateBroken means that an upgrade has left a fault that still exists.
	StateBroken State = "Broken"
	// StateNeedsAction means that a required action names it.
	StateNeedsAction State = "NeedsAction"
	// StateUpgrading means that its machines are being upgraded. A machine that is being replaced is no ill health.
	StateUpgrading State = "Upgrading"
	// StateUnhealthy means that it has a fault whose cause is no upgrade.
	StateUnhealthy State = "Unhealthy"
	// StateExempt means that a Freeze or its owner delays a release.
	StateExempt State = "Exempt"
	// StateWaiting means that a release is on its way.
	StateWaiting State = "Waiting"
	// StateBehind means that it lacks a fix, and that nothing is planned.
	StateBehind State = "Behind"
	// StateUpToDate means that it has the newest patch, although a minor upgrade may be pending.
	StateUpToDate State = "UpToDate"
)

// States lists all states in the order in which views show them: the most urgent first.
var States = []State{
	StateBroken, StateNeedsAction, StateUnhealthy, StateUnknown, StateBehind, StateUpgrading, StateExempt, StateWaiting, StateUpToDate, StateNotManaged,
}

// Label returns the state in words, such as "Up to date".
func (s State) Label() string {
	labels := map[State]string{StateNotManaged: "Not managed", StateNeedsAction: "Needs action", StateUpToDate: "Up to date"}
	if label, found := labels[s]; found {
		return label
	}
	return string(s)
}

// StatesOf counts clusters by their state. It omits the states that none has.
func StatesOf(clusters []*Cluster) map[State]int {
	counts := map[State]int{}
	for _, c := range clusters {
		counts[c.State()]++
	}
	return counts
}

// State returns the state of the cluster. It simulates nothing.
func (c *Cluster) State() State {
	switch {
	case len(c.policyNames()) == 0:
		return StateNotManaged
	case !c.observed:
		return StateUnknown
	case c.Health == Broken:
		return StateBroken
	case c.RequiresAction():
		return StateNeedsAction
	case c.Progress.Activity == Upgrading:
		return StateUpgrading
	case c.Health == Unhealthy:
		return StateUnhealthy
	case c.Health == HealthUnknown:
		return StateUnknown
	case c.Release.IsBehind() && c.Stop() != "":
		return StateExempt
	case c.Release.State == Current:
		return StateUpToDate
	case c.Progress.Activity != Idle:
		return StateWaiting
	case c.Release.State == ReleaseUnknown:
		return StateUnknown
	}
	return StateBehind
}

// Sentence explains the state of the cluster to a newcomer. It has no full stop at its end, and is empty if there is nothing to add.
func (c *Cluster) Sentence() string { return text.Capitalize(c.Now()) }
