// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy"
)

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
