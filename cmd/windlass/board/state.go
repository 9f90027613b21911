// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// state summarizes a cluster in one word. It appears in URLs, and board.css gives each state a color and a symbol.
type state string

const (
	stateFailed          state = "failed"
	stateAction          state = "action-required"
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
	stateFailed, stateAction, stateUnhealthy, stateUnknown, stateUpgrading, stateHolding, stateDeferred, stateWaiting, stateBehind, stateSkipped,
	stateNotFinished, stateIneligible, stateRemoved, stateNotCompared, stateUpgraded, stateAwaitingRelease, stateUpToDate,
}

// fleetStates are the results of stateOf, and progressStates those of progressOf.
var (
	fleetStates    = []state{stateFailed, stateAction, stateUnhealthy, stateUnknown, stateUpgrading, stateHolding, stateWaiting, stateBehind, stateNotCompared, stateAwaitingRelease, stateUpToDate}
	progressStates = []state{
		stateFailed, stateAction, stateUpgrading, stateHolding, stateDeferred, stateWaiting, stateSkipped, stateNotFinished, stateIneligible, stateRemoved, stateUpgraded,
	}
)

var stateLabels = map[state]string{
	stateFailed: "Failed", stateAction: "Action required", stateUnhealthy: "Unhealthy", stateUnknown: "Health unknown", stateUpgrading: "Upgrading",
	stateHolding: "Holding", stateDeferred: "Deferred", stateWaiting: "Waiting", stateBehind: "Behind, not planned", stateSkipped: "Skipped", stateIneligible: "Ineligible",
	stateNotFinished: "Not finished", stateRemoved: "Removed", stateNotCompared: "Not compared", stateUpgraded: "Upgraded", stateUpToDate: "Up to date",
	stateAwaitingRelease: "Awaiting the next release",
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

// stateOf is the state of a cluster in the fleet. A failure stays visible whatever the health, and an upgrade explains why a cluster is unhealthy.
func stateOf(progress state, h health, patch patchLevel) state {
	switch {
	case progress == stateFailed, progress == stateAction:
		return progress
	case h == healthUnknown:
		return stateUnknown
	case progress == stateUpgrading:
		return stateUpgrading
	case h == unhealthy:
		return stateUnhealthy
	case progress == stateHolding:
		return stateHolding
	case patch == upToDate:
		return stateUpToDate
	case progress == stateWaiting, progress == stateDeferred:
		return stateWaiting
	case patch == behind:
		return stateBehind
	}
	return stateNotCompared
}

// health is the health of a cluster as it appears in URLs.
type health string

const (
	healthy       health = "healthy"
	unhealthy     health = "unhealthy"
	healthUnknown health = "unknown"
)

func healthOf(c *report.Cluster) health {
	if c.Broken && c.Healthy == string(metav1.ConditionTrue) {
		return unhealthy
	}
	return cmp.Or(map[metav1.ConditionStatus]health{metav1.ConditionTrue: healthy, metav1.ConditionFalse: unhealthy}[metav1.ConditionStatus(c.Healthy)], healthUnknown)
}

// patchLevel is whether a cluster runs the newest release. It appears in URLs.
type patchLevel string

const (
	upToDate     patchLevel = "up-to-date"
	behind       patchLevel = "behind"
	patchUnknown patchLevel = "unknown"
)

// awaitsRollout reports whether a cluster lacks the release of its rollout, unless that is abandoned. outlooks are those of s.Policies.
func (s *hubView) awaitsRollout(c *cluster, outlooks []observe.Outlook) bool {
	finished := slices.Contains([]state{"", stateUpgraded, stateIneligible, stateRemoved}, c.Progress)
	needless := c.Report.AtTarget && c.Report.StartedAt == nil
	if finished || needless || isAbandoned(c.Rollout) {
		return false
	}
	i := slices.Index(s.Policies, s.Policy(c.Namespace, c.Rollout.Policy))
	return i < 0 || !outlooks[i].Abandons(c.Object, c.Rollout.Name)
}

// patchLevelOf compares a cluster with the newest known release of its minor version, and with the target of its rollout. A cluster that cannot
// be observed is never up to date.
func patchLevelOf(c *cluster, awaitsRollout, observed bool) patchLevel {
	switch {
	case c.Release.PatchesBehind > 0, c.Release.Blocked, c.Image.Old, awaitsRollout:
		return behind
	case observed && c.Release.Newest != "" && !c.Image.Unknown:
		return upToDate
	}
	return patchUnknown
}

func isAbandoned(ro *report.Rollout) bool {
	return ro.Phase == string(fleetv1.RolloutCancelled) || ro.Phase == string(fleetv1.RolloutSuperseded)
}
