// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy"
)

// repository prints the commits to a repository. A problem of the whole repository is printed once.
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
	var unread, refused []string
	var refusal string
	for _, c := range r.Commits {
		switch {
		case c.Reason == policy.ReasonRepositoryRefused:
			refused, refusal = append(refused, c.Cluster), term.PlainCause(c.Reason, c.Message)
		case r.Unread != "" && c.Reason == "" && !c.Started:
			unread = append(unread, c.Cluster)
		default:
			p.commit(c)
		}
	}
	if len(refused) > 0 {
		p.wrapped("  ", "    ", policy.JoinNames(refused)+": "+refusal)
	}
	if len(unread) > 0 {
		p.wrapped("  ", "    ", "The files of "+policy.JoinNames(unread)+" are not checked: "+r.Unread+".")
		p.wrapped("  ", "    ", "To see the changes, clone branch "+r.Branch+" and add --checkout "+r.Name+"=DIR.")
	}
	var found, notes findings.WarningsByText
	for _, c := range r.Commits {
		found.Add(c.Cluster, c.Warnings...)
		notes.Add(c.Cluster, c.Notes...)
	}
	for _, line := range found.Lines() {
		p.wrapped("  ", "    ", "Warning: "+line)
	}
	for _, line := range notes.Lines() {
		p.wrapped("  ", "    ", "Note: "+line)
	}
	p.line("")
}

func (p *printer) commit(c Commit) {
	line := c.Cluster
	switch {
	case c.Reason != "":
		line += ": " + term.PlainCause(c.Reason, c.Message)
	case c.Hash != "":
		line += fmt.Sprintf(": already committed as %.12s", c.Hash)
	case c.Branch != "":
		line += ": already proposed on branch " + c.Branch
	case c.Started:
		line += ": the hub has started to push its commit"
	case len(c.Edits) == 0:
		line += ": no commit is needed, because Git already has the target"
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

func (p *printer) refusals(all []Repository) {
	n := 0
	for _, r := range all {
		for _, c := range r.Commits {
			if c.Reason != "" {
				n++
			}
		}
	}
	if n > 0 {
		p.line("The hub would refuse %s: see IN GIT. The times assume that you fix the causes first.", term.Plural(n, "cluster"))
	}
}
