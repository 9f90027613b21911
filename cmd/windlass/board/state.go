// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/fleet/status"
	"github.com/windlass-dev/windlass/policy"
)

// state summarizes a cluster in one word. It appears in URLs, and board.css gives each state a color and a symbol.
type state string

const (
	stateFailed          state = "failed"
	stateAction          state = "action-required"
	stateBroken          state = "broken"
	stateBlocked         state = "blocked"
	stateUnhealthy       state = "unhealthy"
	stateUnknown         state = "unknown"
	stateUpgrading       state = "upgrading"
	stateHolding         state = "holding"
	stateDeferred        state = "deferred"
	stateWaiting         state = "waiting"
	stateBehind          state = "behind"
	stateSkipped         state = "skipped"
	stateNotFinished     state = "not-finished"
	stateIneligible      state = "ineligible"
	stateRemoved         state = "removed"
	stateNotCompared     state = "not-compared"
	stateUpgraded        state = "upgraded"
	stateAwaitingRelease state = "awaiting-release"
	stateUpToDate        state = "up-to-date"
)

// states are ordered by urgency.
var states = []state{
	stateFailed, stateAction, stateBroken, stateUnhealthy, stateUnknown, stateUpgrading, stateHolding, stateDeferred, stateWaiting, stateBlocked, stateBehind,
	stateSkipped, stateNotFinished, stateIneligible, stateRemoved, stateNotCompared, stateUpgraded, stateAwaitingRelease, stateUpToDate,
}

// fleetStates are the results of stateOf, and progressStates those of progressOf.
var (
	fleetStates = []state{
		stateFailed, stateAction, stateBroken, stateUnhealthy, stateUnknown, stateUpgrading, stateHolding, stateWaiting, stateBlocked, stateBehind,
		stateNotCompared, stateAwaitingRelease, stateUpToDate,
	}
	progressStates = []state{
		stateFailed, stateAction, stateUpgrading, stateHolding, stateDeferred, stateWaiting, stateSkipped, stateNotFinished, stateIneligible, stateRemoved, stateUpgraded,
	}
)

var stateLabels = map[state]string{
	stateFailed: "Failed", stateAction: "Action required", stateUnhealthy: "Unhealthy", stateUnknown: "Health unknown", stateUpgrading: "Upgrading",
	stateHolding: "Holding", stateDeferred: "Deferred", stateWaiting: "Waiting", stateBehind: "Behind, not planned", stateSkipped: "Skipped", stateIneligible: "Ineligible",
	stateNotFinished: "Not finished", stateRemoved: "Removed", stateNotCompared: "Not compared", stateUpgraded: "Upgraded", stateUpToDate: "Up to date",
	stateAwaitingRelease: "Awaiting the next release", stateBroken: "Broken", stateBlocked: "Blocked release",
}

// Label is the state in words.
func (s state) Label() string { return stateLabels[s] }

// planned reports whether a rollout is going to upgrade a cluster with this progress, without any action.
func (s state) planned() bool {
	return slices.Contains([]state{stateUpgrading, stateHolding, stateDeferred, stateWaiting}, s)
}

func (s state) rank() int { return slices.Index(states, s) }

// progressOf is the state of a cluster in one rollout.
func (f *fleet) progressOf(ro *report.Rollout, c *report.Cluster) state {
	phase := policy.ClusterPhase(c.Phase)
	switch {
	case phase == policy.Ineligible:
		return stateIneligible
	case phase == policy.Succeeded, c.AtTarget && phase.Ended():
		return stateUpgraded
	case c.Deleted:
		return stateRemoved
	case phase == policy.Failed:
		return stateFailed
	case phase == policy.Skipped:
		return stateSkipped
	case f.listed[listing{ro, c.Name}]:
		return stateAction
	case ro.EndedAt != nil:
		return stateNotFinished
	case c.Branch != "":
		return stateWaiting
	case isUpgrading(c):
		return stateUpgrading
	case phase == policy.Holding:
		return stateHolding
	case phase == policy.Deferred:
		return stateDeferred
	}
	return stateWaiting
}

// isUpgrading is false while a commit waits for its GitOps tool, since no machine changes then.
func isUpgrading(c *report.Cluster) bool {
	phase := policy.ClusterPhase(c.Phase)
	return phase == policy.Verifying || phase == policy.Progressing && !awaitsSync(c.Why)
}

func awaitsSync(why *report.Why) bool { return why != nil && why.Reason == policy.ReasonWaitingForSync }

// stateOf picks the one fact by which the map colors a cluster. A failure stays visible whatever the health, and an upgrade explains why
// a cluster is unhealthy.
func stateOf(c *status.Cluster) state {
	switch activity := c.Progress.Activity; {
	case activity == status.Failed:
		return stateFailed
	case c.RequiresAction():
		return stateAction
	case c.Health == status.Broken:
		return stateBroken
	case c.Health == status.HealthUnknown:
		return stateUnknown
	case activity == status.Upgrading:
		return stateUpgrading
	case c.Health == status.Unhealthy:
		return stateUnhealthy
	case activity == status.Holding:
		return stateHolding
	case c.Release.State == status.AwaitingCorrection:
		return stateAwaitingRelease
	case activity == status.Waiting, activity == status.Deferred, c.Progress.CatchesUpIn != nil:
		return stateWaiting
	case activity == status.AwaitingRollout:
		return stateAwaitingRelease
	}
	return releaseStates[c.Release.State]
}

// releaseStates are the states of healthy clusters that no rollout is going to upgrade.
var releaseStates = map[status.ReleaseState]state{
	status.Current: stateUpToDate, status.Lacking: stateBehind, status.Blocked: stateBlocked, status.ReleaseUnknown: stateNotCompared,
}
