// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command summary runs go test and says what ran: a line for each package as it ends, the output of what failed, and the
// totals. A test that was skipped fails the run: it claims what nobody saw.
//
// Its arguments are packages, which start in the given order: name the slowest first. Three run at a time, since the suites
// that start API servers spend about half of their time waiting. With more, requests to those servers time out on two cores.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
)

func main() {
	timeout := flag.Duration("timeout", 0, "as of go test")
	flag.Parse()
	s := newSummary(os.Stdout)
	flags := []string{"-timeout", timeout.String(), "-p", "3", "-vet", "off"} // make verify runs go vet
	if err := errors.Join(s.test(flags, flag.Args()), s.totals()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// test runs go test on packages and reads what it says.
func (s *summary) test(flags, packages []string) error {
	cmd := exec.Command("go", slices.Concat([]string{"test", "-json"}, flags, packages)...)
	cmd.Stderr = os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	if err := s.read(events); err != nil {
		return fmt.Errorf("reading go test's events: %w", err)
	}
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("go test: %w", err)
	}
	return nil
}
