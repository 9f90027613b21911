// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// plan prints the expected times of a rollout.
func (p *printer) plan(v Preview) {
	p.overview(v.Overview)
	verb := "starts"
	if v.Continues != "" {
		verb = "continues"
	}
	p.wrapped("", "  ", fmt.Sprintf("Expected times, if the rollout %s on %s, nothing fails and every wave is approved "+
		"immediately. START and END are in %s. WINDOW is the maintenance window in which the upgrade starts, in the time zone of its "+
		"calendar; (+1) means that one more window is needed.", verb, p.formatTime(v.From), p.zone))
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

// repository prints the commits to a repository.
func (p *printer) repository(r Repository) {
	title := fmt.Sprintf("IN GIT (%d): ClusterRepository %s", len(r.Commits), r.Name)
	if r.Head != "" {
		title += fmt.Sprintf(", branch %s at %.12s", r.Branch, r.Head)
	} else if r.Checkout != "" {
		title += ", read from " + r.Checkout
	}
	if r.PushBranch != "" {
		title += ", proposed below " + r.PushBranch + "/"
	}
	p.wrapped("", "  ", title)
	for _, c := range r.Commits {
		if r.Unread == "" || c.Started { // A finding names the others.
			p.commit(c)
		}
	}
	p.line("")
}

func (p *printer) commit(c Commit) {
	line := c.Cluster
	switch {
	case c.Reason != "":
		line += ": " + policy.Phrase(c.Reason) + "; see below. The times assume that you fix that first"
	case c.Hash != "":
		line += fmt.Sprintf(": already committed as %.12s", c.Hash)
	case c.Branch != "":
		line += ": already proposed on branch " + c.Branch
	case c.Started:
		line += ": the hub has started to push its commit"
	case len(c.Edits) == 0:
		line += ": no commit is needed, because Git already has the target"
	case c.Reverted != "":
		line += fmt.Sprintf(": commit %.12s was reverted, and a retry commits this again", c.Reverted)
	}
	p.wrapped("  ", "    ", line)
	for _, e := range c.Edits {
		p.line("    %s:%d: %s -> %s", literal(e.File), e.Line, literal(e.From), literal(e.To))
	}
	if c.Rendered != "" {
		p.wrapped("    ", "      ", "rendered from "+term.Line(c.Rendered))
	}
}

// literal quotes text from a repository unless it is one printable word.
func literal(text string) string {
	if quoted := strconv.Quote(text); text == "" || strings.Contains(text, " ") || quoted != `"`+text+`"` {
		return quoted
	}
	return text
}
