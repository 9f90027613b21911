// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command summary runs go test and prints a line for each package as it ends, the output of failures, and the
// totals. A test that was skipped fails the run, because it verifies nothing.
//
// Its arguments are packages. Those that match -last <patterns> start API servers and controllers of their own.
// They are tested after all others, in the order of the patterns, and several at a time, since each spends about
// half of its time waiting.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// suitesAtOnce is how many packages of -last are tested at the same time.
const suitesAtOnce = 4

func main() {
	pattern := flag.String("last", "", "patterns of the packages to test last, separated by spaces")
	timeout := flag.Duration("timeout", 0, "as of go test")
	flag.Parse()
	if err := run(*pattern, []string{"-timeout", timeout.String()}, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(pattern string, flags, patterns []string) error {
	together, err := list(patterns)
	if err != nil {
		return err
	}
	var last []string
	if pattern != "" {
		if last, err = list(strings.Fields(pattern)); err != nil {
			return err
		}
		together = slices.DeleteFunc(together, func(p string) bool { return slices.Contains(last, p) })
	}
	s := newSummary(os.Stdout)
	cpus := runtime.GOMAXPROCS(0)
	// Dozens of Go programs that each schedule for all CPUs waste a tenth of them on waking threads.
	share := fmt.Sprint("GOMAXPROCS=", max(1, cpus/suitesAtOnce))
	return errors.Join(s.test(cpus+1, flags, together), s.test(suitesAtOnce, flags, last, share), s.totals())
}

// list names the packages of patterns.
func list(patterns []string) ([]string, error) {
	cmd := exec.Command("go", append([]string{"list"}, patterns...)...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	return strings.Fields(string(out)), nil
}

// test runs go test on packages and reads its output. It leaves go vet to make verify.
func (s *summary) test(atOnce int, flags, packages []string, env ...string) error {
	if len(packages) == 0 {
		return nil
	}
	cmd := exec.Command("go", slices.Concat([]string{"test", "-json", "-vet=off", "-p", strconv.Itoa(atOnce)}, flags, packages)...)
	cmd.Env, cmd.Stderr = append(os.Environ(), env...), os.Stderr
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
