// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"regexp"
	"strings"

	"github.com/spf13/pflag"

	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// This file formats commands so that they address the same hub as the command that prints them.

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// HubFlags formats each of the named flags that has a value, quoted for a shell.
func HubFlags(set *pflag.FlagSet, names ...string) string {
	var words []string
	for _, name := range names {
		switch value := set.Lookup(name).Value.String(); {
		case plainWord.MatchString(value):
			words = append(words, "--"+name+"="+value)
		case value != "":
			words = append(words, "--"+name+"='"+strings.ReplaceAll(value, "'", `'\''`)+"'")
		}
	}
	return strings.Join(words, " ")
}

// ForHub returns the start of a command with the flags that select the hub, which may be empty.
func ForHub(start, flags string) string { return strings.TrimSpace(start + " " + flags) }

// CommandLine formats a command after its introduction. A long one gets lines of its own, so that pasting it loses no flag.
func CommandLine(introduction, command string) string {
	if line := Wrap(DefaultWidth, "", "", introduction+" "+command); strings.Count(line, "\n") == 1 {
		return line
	}
	return Wrap(DefaultWidth, "", "  ", introduction) + Command("  ", command)
}

// Steps formats steps, each command below its introduction.
func Steps(indent, program string, steps []advice.Step, flags string) string {
	var b strings.Builder
	for _, step := range steps {
		b.WriteString(Wrap(DefaultWidth, indent, indent, step.When) + Command(indent+"  ", step.Command(program, flags)))
	}
	return b.String()
}

// ActionSummary returns a sentence with the number of required actions.
func ActionSummary(actions int) string {
	if actions == 0 {
		return "No action required."
	}
	return Plural(actions, "action") + " required."
}

// HubError is a message with a command for the hub, from code that does not know the flags. It must not be wrapped.
type HubError func(flags string) string

// Error is the message without flags.
func (e HubError) Error() string { return e("") }
