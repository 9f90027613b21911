// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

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
	// bootstrapCommand matches the Field of those that bootstrap providers and cloud-init define. A chart may use others in any way.
	bootstrapCommand = regexp.MustCompile(`(?i)/(?:(?:pre|post)\w+commands?|bootcommands|runcmd|bootcmd)(?:/|$)`)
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

// splitsCommand reports whether the edit puts the first unquoted space into what seems to be a shell command.
func (e Edit) splitsCommand() bool {
	isCommand := e.role == shellCommand || commandField.MatchString(e.Field)
	return isCommand && strings.Contains(e.To, " ") && !strings.Contains(e.Value, " ") && shellQuote(e.To) == ""
}

// breaksAssignment reports whether a shell is certain to run a part of the value as a command. Without a key, the value may be meant as one.
func (e Edit) breaksAssignment() bool {
	return e.splitsCommand() && e.key() != "" && bootstrapCommand.MatchString(e.Field)
}

// splitProblem describes an edit for which splitsCommand is true, and the fix.
func (e Edit) splitProblem() string {
	advice := "use a value without spaces"
	if e.key() != "" {
		advice += ", or quote it in the marker: # windlass: " + e.quotedTemplate(otherQuote(e.quote))
	}
	return fmt.Sprintf("a shell would split %.100q at the space; %s", e.To, advice)
}
