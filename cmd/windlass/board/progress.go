// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/text"
)

// progress is how the dashboard shows the stage of a cluster in a rollout. board.css gives each value a color and a symbol.
type progress status.Stage

const (
	progressFailed     = progress(status.StageFailed)
	progressIneligible = progress(status.StageIneligible)
	// progressAction replaces the stage of a cluster that a required action names.
	progressAction progress = "action-required"
)

// progressOrder has the most urgent value first.
var progressOrder = []progress{
	progressFailed, progressAction, progress(status.StageUpgrading), progress(status.StageHolding), progress(status.StageDeferred),
	progress(status.StageWaiting), progress(status.StageSkipped), progress(status.StageNotFinished), progressIneligible,
	progress(status.StageRemoved), progress(status.StageUpgraded),
}

// Label is the progress in words.
func (p progress) Label() string {
	if p == progressAction {
		return status.StateNeedsAction.Label()
	}
	if p == progress(status.StageHolding) {
		return "Paused midway"
	}
	return text.Capitalize(strings.ReplaceAll(string(p), "-", " "))
}

// rank sorts the most urgent first, and a cluster that is in no rollout last.
func (p progress) rank() int {
	if p == "" {
		return len(progressOrder)
	}
	return slices.Index(progressOrder, p)
}

func progressOf(c *status.RolloutCluster) progress {
	if c.RequiresAction {
		return progressAction
	}
	return progress(c.Stage)
}

func (p progress) planned() bool { return status.Stage(p).IsPlanned() }
