// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/policy"
)

// progress is how far a cluster has come in one rollout. It appears in URLs, and board.css gives each value a color and a symbol.
type progress string

const (
	progressFailed      progress = "failed"
	progressAction      progress = "action-required"
	progressUpgrading   progress = "upgrading"
	progressHolding     progress = "holding"
	progressDeferred    progress = "deferred"
	progressWaiting     progress = "waiting"
	progressSkipped     progress = "skipped"
	progressNotFinished progress = "not-finished"
	progressIneligible  progress = "ineligible"
	progressRemoved     progress = "removed"
	progressUpgraded    progress = "upgraded"
)

// progressOrder has the most urgent value first.
var progressOrder = []progress{
	progressFailed, progressAction, progressUpgrading, progressHolding, progressDeferred, progressWaiting, progressSkipped,
	progressNotFinished, progressIneligible, progressRemoved, progressUpgraded,
}

var progressLabels = map[progress]string{
	progressFailed: "Failed", progressAction: "Needs action", progressUpgrading: "Upgrading", progressHolding: "On hold", progressDeferred: "Deferred",
	progressWaiting: "Waiting", progressSkipped: "Skipped", progressNotFinished: "Not finished", progressIneligible: "Ineligible", progressRemoved: "Removed",
	progressUpgraded: "Upgraded",
}

// Label is the progress in words.
func (p progress) Label() string { return progressLabels[p] }

// planned reports whether a rollout is going to upgrade a cluster with this progress, without any action.
func (p progress) planned() bool {
	return slices.Contains([]progress{progressUpgrading, progressHolding, progressDeferred, progressWaiting}, p)
}

// rank sorts the most urgent first, and a cluster that is in no rollout last.
func (p progress) rank() int {
	if p == "" {
		return len(progressOrder)
	}
	return slices.Index(progressOrder, p)
}

// progressOf returns the progress of a cluster in one rollout.
func (f *fleet) progressOf(ro *show.Rollout, c *show.Cluster) progress {
	phase := policy.ClusterPhase(c.Phase)
	switch {
	case phase == policy.Ineligible:
		return progressIneligible
	case phase == policy.Succeeded, c.AtTarget && phase.Ended():
		return progressUpgraded
	case c.Deleted:
		return progressRemoved
	case phase == policy.Failed:
		return progressFailed
	case phase == policy.Skipped:
		return progressSkipped
	case f.listed[listing{ro, c.Name}]:
		return progressAction
	case ro.EndedAt != nil:
		return progressNotFinished
	case c.Branch != "":
		return progressWaiting
	case isUpgrading(c):
		return progressUpgrading
	case phase == policy.Holding:
		return progressHolding
	case phase == policy.Deferred:
		return progressDeferred
	}
	return progressWaiting
}

// isUpgrading is false while a commit waits for its GitOps tool, since no machine changes then.
func isUpgrading(c *show.Cluster) bool {
	phase := policy.ClusterPhase(c.Phase)
	return phase == policy.Verifying || phase == policy.Progressing && !awaitsSync(c.Why)
}

func awaitsSync(why *show.Why) bool { return why != nil && why.Reason == policy.ReasonWaitingForSync }
