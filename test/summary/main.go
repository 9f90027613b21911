// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command summary runs go test and prints a line for each package as it ends, the progress every 30 seconds, the output of
// failures, the slowest packages and tests, and the totals. A test that was skipped fails the run, because it verifies nothing,
// unless another target runs it.
//
// Its arguments are packages, which start in the given order.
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
)

// suitesAtOnce is how many packages are tested at the same time with -suites. Each spends about half of its time waiting.
const suitesAtOnce = 4

func main() {
	suites := flag.Bool("suites", false, "each package starts API servers and controllers of its own")
	timeout := flag.Duration("timeout", 0, "as of go test")
	flag.Parse()
	if err := run(*suites, []string{"-timeout", timeout.String()}, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(suites bool, flags, packages []string) error {
	s := newSummary(os.Stdout)
	cpus := runtime.GOMAXPROCS(0)
	if !suites {
		return errors.Join(s.test(cpus+1, flags, packages), s.totals())
	}
	// Dozens of Go programs that each schedule for all CPUs waste a tenth of them on waking threads.
	share := fmt.Sprint("GOMAXPROCS=", max(1, cpus/suitesAtOnce))
	return errors.Join(s.test(suitesAtOnce, flags, packages, share), s.totals())
}

// test runs go test on packages and reads its output. It leaves the checks of go vet to make lint.
func (s *summary) test(atOnce int, flags, packages []string, env ...string) error {
	cmd := exec.Command("go", slices.Concat([]string{"test", "-json", "-vet=off", "-p", strconv.Itoa(atOnce)}, flags, packages)...)
	cmd.Env, cmd.Stderr = append(os.Environ(), env...), os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	done := make(chan struct{})
	defer close(done)
	go s.reportProgress(done)
	if err := s.read(events); err != nil {
		return fmt.Errorf("reading go test's events: %w", err)
	}
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("go test: %w", err)
	}
	return nil
}
