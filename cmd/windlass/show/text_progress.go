// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"strings"

	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/text"
)

// progressLine formats the counts of a rollout or a wave, as in "2 of 6 clusters done, 1 in progress".
func progressLine(u status.Upgrades) string {
	return join(fmt.Sprintf("%d of %s done", u.Done, text.Count(u.Total, "cluster")), unfinished(u))
}

// unfinished lists the counts beside Done that are not zero. It omits the phase Deferred, since screens use that word for a state.
func unfinished(u status.Upgrades) string {
	return counted(tally{"in progress", u.Running()}, tally{"paused midway", u.Holding}, tally{"awaiting a merge", u.Proposed},
		tally{"failed", u.Failed}, tally{"skipped", u.Skipped})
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
