// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/windlass-dev/windlass/test/golden"
)

const commandsPage = "docs/reference/commands.md"

// sharedBy is the number of commands from which the page describes a flag only once.
const sharedBy = 8

// seeAlso matches the list of related commands in a help text.
var seeAlso = regexp.MustCompile(`\n\nSee also:(\n  .*)+`)

func TestTheCommandReferenceIsCurrent(t *testing.T) {
	const start = "<!-- The rest is generated: go test ./cmd/windlass/cli -run TestTheCommandReferenceIsCurrent -update -->\n"
	introduction, _, found := strings.Cut(page(t, commandsPage), start)
	if !found {
		t.Fatalf("%s lacks the line %s", commandsPage, start)
	}
	commands := leafCommands(root("windlass", Dependencies{}))
	uses := map[string]int{}
	for _, c := range commands {
		c.LocalFlags().VisitAll(func(f *pflag.Flag) { uses[flagKey(f)]++ })
	}
	shared := pflag.NewFlagSet("", pflag.ContinueOnError)
	var sections strings.Builder
	for _, c := range commands {
		own := pflag.NewFlagSet("", pflag.ContinueOnError)
		var names []string
		c.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if uses[flagKey(f)] < sharedBy {
				own.AddFlag(f)
				return
			}
			names = append(names, "`--"+f.Name+"`")
			if shared.Lookup(f.Name) == nil {
				shared.AddFlag(f)
			}
			if flagKey(shared.Lookup(f.Name)) != flagKey(f) {
				t.Errorf("two shared flags have the name --%s; raise sharedBy", f.Name)
			}
		})
		about := seeAlso.ReplaceAllString(cmp.Or(c.Long, c.Short), "")
		help := strings.TrimSuffix(c.UseLine(), " [flags]") + "\n\n" + about + "\n\n" + own.FlagUsages()
		fmt.Fprintf(&sections, "\n## %s\n\n```\n%s\n```\n", c.CommandPath(), strings.TrimSpace(help))
		if len(names) > 0 {
			fmt.Fprintf(&sections, "\n[Shared flags](#shared-flags): %s.\n", strings.Join(names, ", "))
		}
	}
	text := introduction + start + "\n## Shared flags\n\n```\n" + shared.FlagUsages() + "```\n" + sections.String()
	golden.Equal(t, filepath.Join(repository, commandsPage), text)
}

// leafCommands omits the commands that only group others, such as windlass catalog.
func leafCommands(parent *cobra.Command) []*cobra.Command {
	var all []*cobra.Command
	for _, c := range parent.Commands() {
		if c.HasAvailableSubCommands() {
			all = append(all, leafCommands(c)...)
		} else if c.IsAvailableCommand() {
			all = append(all, c)
		}
	}
	return all
}

// flagKey is equal for flags that mean the same.
func flagKey(f *pflag.Flag) string {
	return f.Name + "=" + f.DefValue + " " + f.Usage
}
