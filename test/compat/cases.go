// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"golang.org/x/tools/txtar"
)

// caseDirectory has archives of input files. The text before the files has comments, and commands of the form
// "<name>: windlass <arguments> [> <file>]", which run in that order.
const caseDirectory = "test/compat/cases"

// command is one line of a case.
type command struct {
	name string
	args []string
	// output is the file to which its standard output is saved for later commands, if any.
	output string
}

// decisionFacts returns what a CLI decides in all cases.
func decisionFacts(cases fs.FS, cli string) (facts []string, err error) {
	files, err := fs.Glob(cases, "*.txtar")
	if err != nil || len(files) == 0 {
		return nil, errors.Join(errors.New("there is no case in "+caseDirectory), err)
	}
	for _, file := range files {
		text, err := fs.ReadFile(cases, file)
		if err != nil {
			return nil, err
		}
		own, err := runCase(txtar.Parse(text), cli)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		facts = append(facts, prefixed(strings.TrimSuffix(file, ".txtar")+"/", own)...)
	}
	return facts, nil
}

func runCase(archive *txtar.Archive, cli string) (facts []string, err error) {
	commands, err := parseCommands(string(archive.Comment))
	if err != nil {
		return nil, err
	}
	files, err := txtar.FS(archive)
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "windlass-compat-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	if err := os.CopyFS(dir, files); err != nil {
		return nil, err
	}
	for _, c := range commands {
		own, err := c.run(cli, dir)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c.name, err)
		}
		facts = append(facts, prefixed(c.name+": ", own)...)
	}
	return facts, nil
}

func parseCommands(text string) (all []command, err error) {
	for line := range strings.Lines(text) {
		if strings.TrimSpace(line) == "" || strings.HasPrefix(line, "#") {
			continue
		}
		name, rest, found := strings.Cut(line, ": windlass ")
		if !found {
			return nil, fmt.Errorf("%q must be a comment, or have the form <name>: windlass <arguments>", line)
		}
		args, output, _ := strings.Cut(rest, " > ")
		all = append(all, command{name: name, args: strings.Fields(args), output: strings.TrimSpace(output)})
	}
	return all, nil
}

// run returns the exit code of a command, and the decisions in its output. The command has no kubeconfig.
func (c command) run(cli, dir string) ([]string, error) {
	cmd := exec.Command(cli, c.args...)
	cmd.Dir = dir
	cmd.Env = []string{"HOME=" + dir, "TZ=UTC"}
	out, err := cmd.Output()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		return nil, err
	}
	if c.output != "" {
		if err := os.WriteFile(filepath.Join(dir, c.output), out, 0o600); err != nil {
			return nil, err
		}
	}
	decisions, err := outputFacts(c.args[0], out)
	return append([]string{fmt.Sprint("exit code ", cmd.ProcessState.ExitCode())}, decisions...), err
}

func prefixed(prefix string, facts []string) (all []string) {
	for _, fact := range facts {
		all = append(all, prefix+fact)
	}
	return all
}
