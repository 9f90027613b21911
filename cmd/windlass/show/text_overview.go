// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// overview shows the rollouts that have not ended, and the clusters that run or wait for a reason of their own.
func (p *page) overview() {
	var rollouts, running, waiting []term.Row
	isRunning := p.runningClusters()
	for _, ro := range p.Rollouts {
		waiting = append(waiting, p.unplannedRows(ro)...)
		if ro.Ended() && !ro.Stopping() {
			continue
		}
		running = append(running, p.rows(ro, func(c status.RolloutCluster) bool { return c.Stage == status.StageUpgrading }, func(c status.RolloutCluster) []string {
			return []string{c.Done().String(), p.since(c.Why)}
		})...)
		waits := func(c status.RolloutCluster) bool {
			if isRunning[p.name(c.Namespace, c.Name)] { // Another rollout is upgrading it, and has a row for it.
				return false
			}
			holdsWithRollout := c.Stage == status.StageHolding && isConveyed(c.Why, ro.Why)
			return hasOwnWait(c) || holdsWithRollout
		}
		waiting = append(waiting, p.rows(ro, waits, func(c status.RolloutCluster) []string {
			return []string{p.since(c.Why), p.end(c.Why)}
		})...)
		why, done := ro.State(), status.Ratio{Done: ro.Upgrades.Done, Total: ro.Upgrades.Total}
		repeatsCluster := ro.count(func(c *status.RolloutCluster) bool {
			return hasOwnWait(*c) && c.Branch == "" && c.Why.Own() != nil && isConveyed(c.Why, why)
		}) > 0
		isPrintedElsewhere := why.RequiresAction() || repeatsCluster || p.listsFreezeOf(why)
		rollouts = append(rollouts, term.Row{Cells: []string{
			p.name(ro.Namespace, ro.Name) + p.stepOf(ro), done.String(), p.since(why), p.end(why), reasonLine(brief(why, isPrintedElsewhere)),
		}})
	}
	p.table("ROLLOUTS", "ROLLOUT DONE SINCE UNTIL WHY", rollouts)
	p.table("RUNNING", "CLUSTER MACHINES SINCE WHY", running)
	p.table("WAITING", "CLUSTER SINCE UNTIL WHY", waiting)
	if partial := p.partiallyUpgraded(); partial != "" {
		p.wrap("\n", "", partial)
	}
}

// listsFreezeOf reports whether a wait is for a Freeze that the table of Freezes describes.
func (p *page) listsFreezeOf(why *advice.Why) bool {
	return why.Reason == policy.ReasonFrozen && slices.ContainsFunc(p.Freezes, func(f status.Freeze) bool { return f.Active })
}

// runningClusters returns the names of the clusters whose machines are being upgraded.
func (p *page) runningClusters() map[string]bool {
	names := map[string]bool{}
	for _, ro := range p.Rollouts {
		for c := range ro.Clusters {
			if c.Stage == status.StageUpgrading {
				names[p.name(c.Namespace, c.Name)] = true
			}
		}
	}
	return names
}

func (p *page) partiallyUpgraded() string {
	var names []string
	for _, ro := range p.Rollouts {
		for c := range ro.Clusters {
			if c.PartiallyUpgraded && c.Stage == status.StageHolding {
				names = append(names, p.name(c.Namespace, c.Name))
			}
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "Partially upgraded: " + policy.JoinNames(names) + "; " + policy.PartialUpgradeWarning + "."
}

// unplannedRows are the clusters that wait for the end of a rollout that was planned without them, or for the next one.
func (p *page) unplannedRows(ro Rollout) []term.Row {
	var rows []term.Row
	for _, of := range ro.Behind {
		until, why := none, ""
		isUpgradedByAnother := func(u NextUpgrade) bool { return u.Cluster == of.Cluster && u.Policy != ro.Policy }
		switch {
		case slices.ContainsFunc(p.NextUpgrades, isUpgradedByAnother):
			continue
		case !ro.Ended():
			why = "rollout " + ro.Name + " does not upgrade it, and must end first"
		case ro.Phase == string(fleetv1.RolloutCancelled):
			why = "rollout " + ro.Name + " was cancelled; a restart or the next release includes it"
			if len(p.policyWith(ro).Remaining) > 0 { // No release continues a minor upgrade.
				why = "rollout " + ro.Name + " was cancelled; a restart includes it"
			}
		case of.Why != nil: // A catch-up omits it.
			why = "rollout " + ro.Name + " has skipped it; a restart or the next release includes it"
		default:
			why = "the hub upgrades it in a separate rollout, an hour after " + ro.Name
			if start := fleetv1.Instant(ro.EndedAt).Add(model.BehindPause); start.After(p.Time.Time) {
				until = p.instant(start)
			}
		}
		rows = append(rows, term.Row{Cells: []string{of.Cluster, none, until, why}})
	}
	return rows
}

// rows returns rows for the clusters of a rollout that match a predicate, and counts the omitted clusters with the same reason.
func (p *page) rows(ro Rollout, is func(status.RolloutCluster) bool, cells func(status.RolloutCluster) []string) []term.Row {
	var rows []term.Row
	var reasons []string
	left := map[string]int{}
	for c := range ro.Clusters {
		if !is(*c) || c.Branch != "" { // Proposals have a list of their own.
			continue
		}
		why := whyWithError(*c)
		if left[why.Reason]++; left[why.Reason] > shown {
			continue
		}
		if left[why.Reason] == shown {
			reasons = append(reasons, why.Reason)
		}
		name := p.name(c.Namespace, c.Name)
		rows = append(rows, term.Row{Cells: slices.Concat([]string{name}, cells(*c), []string{p.listReason(*c, ro)})})
	}
	for _, reason := range reasons {
		if more := left[reason] - shown; more > 0 {
			text := fmt.Sprintf("and %d more: %s; %s lists them", more, reason, term.ForHub("windlass status", p.HubFlags)+" "+ro.Policy+" -n "+ro.Namespace)
			rows = append(rows, term.Row{Above: wrap("  ", "    ", text)})
		}
	}
	return rows
}

// listReason formats the reason of a cluster for a list. It omits a message that is printed above.
func (p *page) listReason(c status.RolloutCluster, ro Rollout) string {
	why := *whyWithError(c)
	holdsWithRollout := c.Stage == status.StageHolding && isConveyed(&why, ro.Why)
	told := why.Reason == policy.ReasonMemberUnreachable || holdsWithRollout || p.listsFreezeOf(&why)
	why.Until = "" // it has a column of its own
	text := reasonLine(brief(&why, told))
	if c.Stage == status.StageHolding {
		text = fmt.Sprintf("started, %s machines done: %s", c.Done(), text)
	}
	return text
}
