// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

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
	labels := map[State]string{StateNotManaged: "Not managed", StateNeedsAction: "Needs action", StateExempt: "Deferred", StateUpToDate: "Up to date"}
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
	case c.IsBroken():
		return StateBroken
	case c.RequiresAction(), c.hasHaltedItsRollout():
		return StateNeedsAction
	case c.Progress.Stage == StageUpgrading:
		return StateUpgrading
	case c.isUnhealthy():
		return StateUnhealthy
	case !c.isHealthy():
		return StateUnknown
	}
	return c.stateOfRelease()
}

// IsRoutine reports whether a summary can omit the cluster: it is up to date, not managed, or only waits for its turn.
func (c *Cluster) IsRoutine() bool {
	state := c.State()
	if state != StateWaiting {
		return c.Incident == nil && slices.Contains([]State{StateUpToDate, StateNotManaged}, state)
	}
	isQueued := c.Progress.Stage == StageWaiting || c.Progress.AwaitsRollout
	return isQueued && c.Incident == nil && !c.hasOwnWait()
}

// hasOwnWait reports whether the upgrade of the cluster waits for another reason than its turn or its window.
func (c *Cluster) hasOwnWait() bool {
	if c.Progress.Stage != StageWaiting {
		return false
	}
	reason := cmp.Or(c.Progress.Current().Status.Reason, policy.ReasonWaiting)
	return reason != policy.ReasonWaiting && !policy.ReasonIs(reason, policy.ForWindow) && !policy.ReasonIs(reason, policy.Routine)
}

// stateOfRelease is the state of a healthy cluster in which no machine changes.
func (c *Cluster) stateOfRelease() State {
	lacksRelease := c.Release.IsBehind() || c.Progress.Stage == StageHolding || c.awaitsRelease()
	isDelayed := c.Stop() != "" || c.isPausedByOwner()
	switch {
	case c.Release.AwaitsCorrection:
		return StateBehind
	case lacksRelease && isDelayed:
		return StateExempt
	case c.Progress.Stage == StageHolding, c.awaitsRelease():
		return StateWaiting
	case c.Release.IsCurrent && !c.isUnsupported():
		return StateUpToDate
	case c.Release.isUnknown() && !c.isUnsupported():
		// This comes last, unlike the other causes of Unknown, since a missing catalog must not hide a fault or an upgrade.
		return StateUnknown
	}
	return StateBehind
}

// hasHaltedItsRollout reports whether the cluster has failed, and its rollout requires action. That action names the cluster only in its message.
func (c *Cluster) hasHaltedItsRollout() bool {
	return c.Progress.Stage == StageFailed && slices.ContainsFunc(c.Actions(), func(item advice.Item) bool { return item.Kind == "Rollout" })
}

// awaitsRelease reports whether a rollout is going to upgrade the cluster. A minor upgrade counts only if the cluster needs it for fixes.
func (c *Cluster) awaitsRelease() bool {
	switch stage := c.Progress.Stage; {
	case stage == StageWaiting, stage == StageDeferred:
		isPatch := release.SameMinor(c.rolloutOf(c.Progress.Current()).Spec.Target.Version, c.Release.Compared.Version)
		return isPatch || !c.Release.IsCurrent || c.isUnsupported()
	case stage == StageFailed:
		// Without a required action, the hub retries it or has another release for it.
		return c.rolloutOf(c.Progress.Current()).Status.EndedAt == nil || c.Progress.NextPatch() != nil || c.Progress.CatchesUpIn != nil
	}
	return c.Progress.AwaitsRollout
}

// isUnsupported reports whether the minor version of the cluster has reached its end of life.
func (c *Cluster) isUnsupported() bool {
	end := c.Release.Compared.EndOfLife
	return !end.IsZero() && end.Before(c.fleet.Time)
}

// isPausedByOwner reports whether a pause of the Cluster or of a node group defers its upgrade.
func (c *Cluster) isPausedByOwner() bool {
	if c.Progress.Stage != StageDeferred {
		return false
	}
	reason := c.Progress.Current().Status.Reason
	return reason == policy.ReasonClusterPaused || reason == policy.ReasonOwnerPaused
}
