// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package marker

import (
	"bytes"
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

// inCommandList reports whether the last line of some text is an item of a commandList. It is for files that are not YAML until they are rendered.
func inCommandList(text []byte) bool {
	for len(text) > 0 {
		start := max(bytes.LastIndexByte(text, '\n'), 0)
		line := bytes.TrimSpace(text[start:])
		text = text[:start]
		if len(line) > 0 && !bytes.ContainsAny(line[:1], "-#{") {
			key, _, _ := bytes.Cut(line, []byte(":"))
			return commandList.Match(key)
		}
	}
	return false
}
