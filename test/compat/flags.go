// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	flagLine    = regexp.MustCompile(`^ +(?:(-\w), )?(--[\w-]+)(?:\[=true\|false\]| (\S+))?  `)
	defaultText = regexp.MustCompile(`\(default (.*)\)$`)
	commandLine = regexp.MustCompile(`^  ([a-z][a-z-]*) +\S`)
)

// flagFacts describes the commands and flags of the binaries in bin, from their help.
func flagFacts(root string) ([]string, error) {
	var facts []string
	for pending := [][]string{{"windlass"}, {"windlass-hub"}, {"windlass-engine"}}; len(pending) > 0; pending = pending[1:] {
		command := pending[0]
		text, err := outputOf(root, slices.Concat(command, []string{"--help"}))
		if err != nil {
			return nil, err
		}
		flags, subcommands := parseHelp(strings.Join(command, " "), text)
		if slices.Contains(subcommands, "options") { // The help has only the common global flags.
			global, err := outputOf(root, slices.Concat(command, []string{"options"}))
			if err != nil {
				return nil, err
			}
			flags, _ = parseHelp(strings.Join(command, " "), text+"\nFlags:\n"+global)
		}
		facts = append(facts, slices.Compact(slices.Sorted(slices.Values(flags)))...)
		for _, name := range subcommands {
			pending = append(pending, slices.Concat(command, []string{name}))
		}
	}
	return facts, nil
}

func outputOf(root string, command []string) (string, error) {
	c := exec.Command(filepath.Join(root, "bin", command[0]), command[1:]...)
	c.Env = []string{"HOME=/home"} // part of a default
	text, err := c.Output()
	if err != nil {
		return "", fmt.Errorf("running %s: %w", strings.Join(command, " "), err)
	}
	return string(text), nil
}

// parseHelp returns the facts of one command and the names of its subcommands. Global flags are facts of the root command.
func parseHelp(command, help string) (facts, subcommands []string) {
	facts = []string{"command " + command}
	_, usage, _ := strings.Cut(help, "Usage:")
	heading := ""
	for line := range strings.SplitSeq(usage, "\n") {
		flag, subcommand := flagLine.FindStringSubmatch(line), commandLine.FindStringSubmatch(line)
		switch {
		case strings.HasSuffix(line, ":") && !strings.HasPrefix(line, " "):
			heading = line
		case heading == "Flags:" && flag != nil:
			fact := strings.TrimSpace("flag " + command + " " + flag[2] + " " + flag[3])
			if value := defaultText.FindStringSubmatch(line); value != nil {
				fact += " default=" + value[1]
			}
			facts = append(facts, fact)
			if flag[1] != "" {
				facts = append(facts, "flag "+command+" "+flag[2]+" short="+flag[1])
			}
		case strings.Contains(strings.ToLower(heading), "commands") && subcommand != nil:
			subcommands = append(subcommands, subcommand[1])
		}
	}
	return facts, subcommands
}
