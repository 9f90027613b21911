// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Summary returns one line that states whether action is required.
func (d Diagnosis) Summary() string {
	if len(d.ToDo) == 0 && d.HubUnknown {
		return "No problem found, but you may not check whether the hub is running."
	}
	return term.ActionSummary(len(d.ToDo))
}

// Text writes the human-readable diagnosis, starting with the required actions and their commands.
func (d Diagnosis) Text(w io.Writer) error {
	var b strings.Builder
	say := func(text, command string) {
		b.WriteString(term.Wrap(term.Width(), "  ", "    ", text))
		if command != "" {
			b.WriteString(term.Command("      ", command))
		}
	}
	title := func(text string, of int) {
		if of > 0 {
			b.WriteString("\n" + text + "\n")
		}
	}
	section := func(name string, texts []string) {
		title(name, len(texts))
		for _, text := range texts {
			say(text, "")
		}
	}
	b.WriteString(d.Summary() + "\n")
	title("ACTION REQUIRED", len(d.ToDo))
	for _, f := range d.ToDo {
		say(f.Message, "")
		b.WriteString(cmp.Or(f.Steps, term.Command("      ", f.Command)))
	}
	title("FINDINGS", len(d.Findings))
	b.WriteString(d.Findings.Text(findings.Style{Prefix: "  ", HubFlags: d.hubFlags}))
	title("CLUSTERS THAT NO POLICY UPGRADES", len(d.NotUpgraded))
	for _, c := range d.NotUpgraded {
		const shown = 3
		say(fmt.Sprintf("%s: %s (%s)", term.Plural(len(c.Clusters), "cluster"), cmp.Or(c.Message, policy.Phrase(c.Reason)), text.Abbreviate(c.Clusters, shown)), c.Command)
	}
	section("PASSED", d.Fine)
	section("NOT CHECKED", d.NotLookedAt)
	_, err := io.WriteString(w, b.String())
	return err
}
