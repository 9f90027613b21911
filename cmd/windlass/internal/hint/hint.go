// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package hint makes printed commands address the same hub as the command that prints them. Many come from the hub's own messages,
// and the hub does not know a user's kubeconfig, so the flags are added to their finished text. Steps are rendered with the flags.
package hint

import (
	"io"
	"regexp"
	"strings"

	"github.com/spf13/pflag"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/fleet/advice"
)

var (
	// forHub matches the start of a command that reads the hub's kubeconfig, even across a line break. A kubectl command for any
	// other cluster starts with its own --context.
	forHub = regexp.MustCompile(`\b(windlass\s+(approve|board|cancel|check\s+run|cleanup|doctor|explain|freeze|init|migrate|plan|policy\s+new|` +
		`preflight|promote|register|reject|report|restart|resume|retry|skip|status|thaw|uninstall|unregister|upgrade-now|versions|watch)|` +
		`kubectl\s+(create|describe|edit|explain|get|label|logs|patch|wait|delete\s+(crd|checkruns?)))\b([\s\\]+--(kubeconfig|context|server)=)?`)
	plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)
)

// Flags returns those of the named flags that have a value, quoted for a shell.
func Flags(set *pflag.FlagSet, names ...string) string {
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

// Complete adds flags to each command for the hub in a text. They follow the subcommand, as a kubectl plugin requires.
func Complete(text, flags string) string {
	if flags == "" {
		return text
	}
	return forHub.ReplaceAllStringFunc(text, func(command string) string {
		if strings.HasSuffix(command, "=") {
			return command // it selects a hub already
		}
		return command + " " + flags
	})
}

// Line formats a command after its introduction. A long one gets lines of its own, so that pasting it loses no flag.
func Line(introduction, command string) string {
	if line := format.Wrap(format.Width, "", "", introduction+" "+command); strings.Count(line, "\n") == 1 {
		return line
	}
	return format.Wrap(format.Width, "", "  ", introduction) + format.Command("  ", command)
}

// Steps formats steps, each command below its introduction.
func Steps(indent, program string, steps []advice.Step, flags string) string {
	var b strings.Builder
	for _, step := range steps {
		b.WriteString(format.Wrap(format.Width, indent, indent, step.When) + format.Command(indent+"  ", step.Command(program, flags)))
	}
	return b.String()
}

// Summary says how many actions are required.
func Summary(actions int) string {
	if actions == 0 {
		return "No action required."
	}
	return format.Plural(actions, "action") + " required."
}

// Writer applies Complete to each write.
type Writer struct {
	Out   io.Writer
	Flags string
}

func (w Writer) Write(p []byte) (int, error) {
	if _, err := io.WriteString(w.Out, Complete(string(p), w.Flags)); err != nil {
		return 0, err
	}
	return len(p), nil
}
