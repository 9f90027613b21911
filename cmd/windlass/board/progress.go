// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// stageAction replaces the stage of a cluster that a required action names. board.css gives each stage a color and a symbol.
const stageAction status.Stage = "action-required"

// stageOrder has the most urgent stage first.
var stageOrder = []status.Stage{
	status.StageFailed, stageAction, status.StageUpgrading, status.StageHolding, status.StageDeferred, status.StageWaiting, status.StageSkipped,
	status.StageNotFinished, status.StageIneligible, status.StageRemoved, status.StageUpgraded,
}

// Stage is empty for a cluster that is in no rollout.
func (c *cluster) Stage() status.Stage {
	if c.Report.RequiresAction {
		return stageAction
	}
	return c.Report.Stage
}

func (c *cluster) hasProblem() bool {
	return c.Stage() == status.StageFailed || c.Stage() == stageAction
}

func stageLabel(stage status.Stage) string {
	labels := map[status.Stage]string{stageAction: status.StateNeedsAction.Label(), status.StageHolding: "Paused midway", status.StageNotFinished: "Not finished"}
	return cmp.Or(labels[stage], text.Capitalize(string(stage)))
}

// compareStages sorts the most urgent first, and a cluster that is in no rollout last.
func compareStages(a, b *cluster) int {
	return cmp.Or(policy.CompareBools(a.Rollout == nil, b.Rollout == nil), slices.Index(stageOrder, a.Stage())-slices.Index(stageOrder, b.Stage()))
}

// progressBar draws the counts of a rollout or a wave.
func progressBar(u status.Upgrades, ended bool) []share {
	rest := status.StageWaiting
	if ended {
		rest = status.StageNotFinished
	}
	of := func(stage status.Stage, count int) share { return share{category: stageCategory(stage), Count: count} }
	return []share{
		of(status.StageUpgraded, u.Done), of(status.StageSkipped, u.Skipped), of(rest, max(0, u.Total-u.Done-u.Skipped-u.Deferred-u.Active-u.Failed)),
		of(status.StageDeferred, u.Deferred), of(status.StageHolding, u.Holding), of(status.StageUpgrading, u.Running()), of(status.StageFailed, u.Failed),
	}
}
