// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Text prints the plan as text, with times in a time zone.
func (v Preview) Text(w io.Writer, zone *time.Location) error {
	p := &printer{zone: zone, from: v.From}
	p.overview(v.Overview)
	verb := "starts"
	if v.Continues != "" {
		verb = "continues"
	}
	p.wrapped("", "  ", fmt.Sprintf("Expected times, if the rollout %s on %s, nothing fails and every wave is approved "+
		"immediately. START and END are in %s. WINDOW is the maintenance window in which the upgrade starts, in the time zone of its "+
		"calendar; (+1) means that one more window is needed.", verb, p.formatTime(v.From), zone))
	for _, wave := range v.Waves {
		p.line("")
		p.previewWave(wave)
	}
	p.line("")
	for _, repo := range v.Repositories {
		p.repository(repo)
	}
	p.reviewRules(v.Reviews)
	p.ineligible(v.Overview)
	if len(v.AtTarget) > 0 {
		p.line("AT TARGET (%d): nothing to do", len(v.AtTarget))
		p.wrapped("  ", "  ", strings.Join(v.AtTarget[:min(len(v.AtTarget), maxListed)], ", "))
		p.endList(len(v.AtTarget))
	}
	p.previewEnd(v)
	_, err := io.WriteString(w, p.b.String())
	return err
}

func (p *printer) previewEnd(v Preview) {
	if !v.EndsAt.Before(v.From) {
		p.sentence("Expected end: %s, after %s. Nothing was created.", p.formatTime(v.EndsAt), days(v.EndsAt.Sub(v.From)))
	}
	if v.Untold > 0 {
		p.sentence("The time of %s is not known: WINDOW shows the reason.", term.Plural(v.Untold, "cluster"))
	}
	if v.Stopped != "" {
		p.wrapped("", "  ", "The rollout does not end: "+v.Stopped)
	}
}

func (p *printer) previewWave(wave PreviewWave) {
	switch {
	case len(wave.Clusters) == 0:
		p.line("%s: no cluster", wave.Name)
		return
	case wave.Begins.IsZero():
		p.line("%s: %s", wave.Name, term.Plural(len(wave.Clusters), "cluster"))
	default:
		p.line("%s: %s, from %s until %s", wave.Name, term.Plural(len(wave.Clusters), "cluster"), p.cell(wave.Begins), p.cell(wave.Ends))
	}
	rows := [][]any{{"  POS", "CLUSTER", "MACHINES", "START", "END", "WINDOW"}}
	for _, c := range wave.Clusters {
		rows = append(rows, []any{
			fmt.Sprintf("  %d", c.Position), c.Path, c.machines(), p.shortCell(c.Start, time.Time{}), p.shortCell(c.End, c.Start),
			cmp.Or(term.Line(policy.Phrase(c.Reason)), c.window()),
		})
	}
	p.table(rows)
}

// shortCell is cell without the time zone, which the plan names once. It also omits the day if that is the day of start.
func (p *printer) shortCell(t, start time.Time) string {
	if t.IsZero() {
		return "-"
	}
	t = t.In(p.zone)
	if text.Date(t) == text.Date(start.In(p.zone)) {
		return t.Format("15:04")
	}
	return text.Day(t, p.from) + t.Format(" 15:04")
}

// machines counts the machines by node group, in the order of the upgrade.
func (c PreviewCluster) machines() string {
	var words []string
	for _, o := range c.Groups {
		word := "md"
		if o.Role == fleetv1.RoleControlPlane {
			word = "cp"
		}
		words = append(words, fmt.Sprintf("%s %d", word, o.Machines))
	}
	return strings.Join(words, " + ")
}

// window formats the window in which the upgrade starts, and how many more it needs.
func (c PreviewCluster) window() string {
	if c.WindowStart == nil {
		return "any time"
	}
	span := c.WindowStart.Format("Mon 15:04") + "–" + c.WindowEnd.Format("15:04 MST")
	if c.Windows > 1 {
		span += fmt.Sprintf(" (+%d)", c.Windows-1)
	}
	return span
}
