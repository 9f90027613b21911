// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

// progress sums up the rollouts that have not ended, or those of the policy.
func (p *page) progress() string {
	var u, ended Upgrades
	for _, ro := range p.Rollouts {
		switch {
		case ro.RollbackOf != "": // Its cluster is in the rollout that it undoes.
		case p.countsInProgress(ro):
			u.add(ro.Upgrades)
			u.Total += len(ro.without(p.policyWith(ro).Remaining))
		default:
			ended.add(ro.Upgrades)
		}
	}
	text := u.String() + "."
	if p.countsAClusterTwice() {
		text = u.describe("upgrade") + "."
	}
	if u.Total == 0 {
		text = "No cluster is being upgraded."
	}
	text += p.repairProgress()
	if left := counted(Count{"failed", ended.Failed}, Count{"skipped", ended.Skipped}); left != "" {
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
	var rollbacks, corrections Upgrades
	var rolledBack, corrected int
	for _, ro := range p.Rollouts {
		switch {
		case ro.Correction:
			corrections.add(ro.Upgrades)
		case ro.RollbackOf != "":
			rollbacks.add(ro.Upgrades)
		case p.countsInProgress(ro):
			rolledBack += ro.count(func(c *Cluster) bool { return c.RolledBack })
			corrected += ro.count(func(c *Cluster) bool { return c.Corrected })
		}
	}
	if counts := counted(Count{"in progress", rollbacks.Active}, Count{"awaiting a merge", rollbacks.Proposed}, Count{"finished", rolledBack}); counts != "" {
		text += " Rollbacks: " + counts + "."
	}
	if counts := counted(Count{"in progress", corrections.Active}, Count{"awaiting a merge", corrections.Proposed}, Count{"finished", corrected}); counts != "" {
		text += " Corrections: " + counts + "."
	}
	return text
}

func (p *page) countsInProgress(ro Rollout) bool {
	isShown := ro.Current && (p.Policy != "" || !ro.ended())
	return isShown || ro.stopping()
}

func (ro Rollout) count(is func(*Cluster) bool) (n int) {
	for c := range ro.Clusters {
		if is(c) {
			n++
		}
	}
	return n
}

// String formats the progress of the upgrades as one line.
func (u Upgrades) String() string { return u.describe("cluster") }

func (u Upgrades) describe(noun string) string {
	more := counted(Count{"in progress", u.Active}, Count{"awaiting a merge", u.Proposed},
		Count{"failed", u.Failed}, Count{"deferred", u.Deferred}, Count{"skipped", u.Skipped})
	return join(fmt.Sprintf("%d of %s done", u.Done, term.Plural(u.Total, noun)), more)
}

// counted lists the counts that are not zero.
func counted(counts ...Count) string {
	var texts []string
	for _, c := range counts {
		if c.Count > 0 {
			texts = append(texts, fmt.Sprintf("%d %s", c.Count, c.Name))
		}
	}
	return strings.Join(texts, ", ")
}
