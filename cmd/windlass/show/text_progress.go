// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// progress sums up the rollouts that have not ended, or those of the policy.
func (p *page) progress() string {
	var u status.Upgrades
	var failed, skipped int
	for _, ro := range p.Rollouts {
		switch {
		case ro.RollbackOf != "": // Its cluster is in the rollout that it undoes.
		case p.countsInProgress(ro):
			u.Add(ro.Upgrades)
			u.Total += len(ro.without(p.policyWith(ro).Remaining))
		default:
			failed += ro.count(func(c *status.RolloutCluster) bool { return isLeft(c, status.StageFailed) })
			skipped += ro.count(func(c *status.RolloutCluster) bool { return isLeft(c, status.StageSkipped) })
		}
	}
	text := progressLine(u, "cluster") + "."
	if p.countsAClusterTwice() {
		text = progressLine(u, "upgrade") + "."
	}
	if u.Total == 0 {
		text = "No cluster is being upgraded."
	}
	text += p.repairProgress()
	if left := counted(tally{"failed", failed}, tally{"skipped", skipped}); left != "" {
		text += " In rollouts that ended: " + left + "."
	}
	return text
}

// countsAClusterTwice reports whether two rollouts that progress counts share a cluster, as a patch and a minor upgrade do.
func (p *page) countsAClusterTwice() bool {
	seen := map[string]bool{}
	for _, ro := range p.Rollouts {
		if ro.RollbackOf != "" || !p.countsInProgress(ro) {
			continue
		}
		for c := range ro.Clusters {
			name := p.name(c.Namespace, c.Name)
			if seen[name] {
				return true
			}
			seen[name] = true
		}
	}
	return false
}

// repairProgress sums up the rollbacks and the corrections of the rollouts that progress counts.
func (p *page) repairProgress() (text string) {
	var rollbacks, corrections status.Upgrades
	var rolledBack, corrected int
	for _, ro := range p.Rollouts {
		switch {
		case ro.Correction:
			corrections.Add(ro.Upgrades)
		case ro.RollbackOf != "":
			rollbacks.Add(ro.Upgrades)
		case p.countsInProgress(ro):
			rolledBack += ro.count(func(c *status.RolloutCluster) bool { return c.RolledBack })
			corrected += ro.count(func(c *status.RolloutCluster) bool { return c.Corrected })
		}
	}
	if counts := counted(tally{"in progress", rollbacks.Active}, tally{"awaiting a merge", rollbacks.Proposed}, tally{"finished", rolledBack}); counts != "" {
		text += " Rollbacks: " + counts + "."
	}
	if counts := counted(tally{"in progress", corrections.Active}, tally{"awaiting a merge", corrections.Proposed}, tally{"finished", corrected}); counts != "" {
		text += " Corrections: " + counts + "."
	}
	return text
}

func (p *page) countsInProgress(ro Rollout) bool {
	isShown := ro.Current && (p.Policy != "" || !ro.Ended())
	return isShown || ro.Stopping()
}

// progressLine formats the counts of upgrades, which are of clusters unless one is counted twice.
func progressLine(u status.Upgrades, noun string) string {
	more := counted(tally{"in progress", u.Running()}, tally{"paused midway", u.Holding}, tally{"awaiting a merge", u.Proposed},
		tally{"failed", u.Failed}, tally{"deferred", u.Deferred}, tally{"skipped", u.Skipped})
	return join(fmt.Sprintf("%d of %s done", u.Done, term.Plural(u.Total, noun)), more)
}

// tally is a number with the words that follow it.
type tally struct {
	words string
	count int
}

// counted lists the counts that are not zero.
func counted(counts ...tally) string {
	var texts []string
	for _, c := range counts {
		if c.count > 0 {
			texts = append(texts, fmt.Sprintf("%d %s", c.count, c.words))
		}
	}
	return strings.Join(texts, ", ")
}

func (ro Rollout) count(is func(*status.RolloutCluster) bool) (n int) {
	for c := range ro.Clusters {
		if is(c) {
			n++
		}
	}
	return n
}
