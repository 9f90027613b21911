// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package marker

import (
	"fmt"
	"regexp"
	"strings"
)

// quotedAssignmentPattern matches KEY="value" and KEY='value'. These quotes are a part of the YAML value.
const quotedAssignmentPattern = `[-\w.]+=(?:"[^"'#\\]*"|'[^"'#\\]*')`

var (
	quotedAssignment = regexp.MustCompile(`^` + quotedAssignmentPattern + `$`)
	// commandList matches the keys whose items a shell runs, such as preKubeadmCommands. No shell runs the command of a container.
	commandList = regexp.MustCompile(`(?i)commands$|^(?:run|boot)cmd$`)
	// commandField matches the Field of such an item, also in a patch or a variable, and a single command such as postBootstrapCommand.
	commandField = regexp.MustCompile(`(?i)(?:commands|/runcmd|/bootcmd)(?:(?:/-|/\d+)?/value(?:From/template)?)?(?:/-)?$|\wcommand$`)
)

// shellQuote returns the quote of KEY="value"; empty for any other text.
func shellQuote(text string) string {
	if !quotedAssignment.MatchString(text) {
		return ""
	}
	return text[len(text)-1:]
}

func withoutShellQuotes(text string) string { return strings.ReplaceAll(text, shellQuote(text), "") }

// otherQuote returns the quote that needs no escape inside or around the given one.
func otherQuote(quote string) string {
	if quote == `"` {
		return "'"
	}
	return `"`
}

// quotedTemplate returns the template with quotes around the part after its key.
func (m Marker) quotedTemplate(quote string) string {
	return m.key() + quote + m.bareTemplate() + quote
}

// checkCommand refuses a value that a shell would split into words.
func (e Edit) checkCommand() error {
	if !strings.Contains(e.To, " ") || strings.Contains(e.Value, " ") || shellQuote(e.To) != "" {
		return nil
	}
	advice := "use a value without spaces"
	if e.key() != "" {
		advice += ", or quote it in the marker: # windlass: " + e.quotedTemplate(otherQuote(e.quote))
	}
	return fmt.Errorf("a shell would split %.100q at the space; %s", e.To, advice)
}
