// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// CSV writes a row for each cluster, under a header with the names of the fields. A rollout with values or variables has two more columns,
// and so has one with clusters in Git. One with proposals also has their branches.
func (r RolloutReport) CSV(w io.Writer) error {
	rows := [][]string{{
		"rollout", "cluster", "uid", "wave", "result", "reason", "from", "to", "startedAt", "endedAt", "attempts", "windows",
		"outsideWindow", "action", "bypass", "message",
	}}
	values := strings.Join(findings.ImageValues(r.Values), ", ")
	hasImages := values != "" || slices.ContainsFunc(r.Clusters, func(c fleetv1.RecordedCluster) bool { return len(c.Variables) > 0 })
	if hasImages {
		rows[0] = append(rows[0], "plannedVariables", "values")
	}
	inGit := slices.ContainsFunc(r.Clusters, func(c fleetv1.RecordedCluster) bool { return c.Repository != "" })
	if inGit {
		rows[0] = append(rows[0], "repository", "commit")
	}
	proposed := slices.ContainsFunc(r.Clusters, func(c fleetv1.RecordedCluster) bool { return c.Branch != "" })
	if proposed {
		rows[0] = append(rows[0], "branch")
	}
	for _, c := range r.Clusters {
		row := []string{
			r.Rollout.Name, c.Name, string(c.UID), c.Wave, string(c.Result), c.Reason, text.List(asStarted(c).From), text.List(c.To),
			term.Stamp(fleetv1.Instant(c.StartedAt), time.RFC3339), term.Stamp(fleetv1.Instant(c.EndedAt), time.RFC3339),
			fmt.Sprint(c.Attempts), fmt.Sprint(c.Windows), c.OutsideWindow, c.Action,
			text.List(c.Bypass), c.Message,
		}
		if hasImages {
			row = append(row, findings.ImageChanges(asStarted(c).Variables), values)
		}
		if inGit {
			row = append(row, c.Repository, c.Commit)
		}
		if proposed {
			row = append(row, c.Branch)
		}
		rows = append(rows, row)
	}
	return term.WriteCSV(w, rows)
}
