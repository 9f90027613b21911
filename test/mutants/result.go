// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/test/sample"
)

// outcome is how a test has ended. Only a failure notices a mutant: the other outcomes say nothing about its gate.
type outcome string

const (
	passed  outcome = "passed"
	failed  outcome = "failed"
	skipped outcome = "was skipped"
	crashed outcome = "panicked or timed out"
	// notRun means that the test does not exist.
	notRun outcome = "did not run"
)

type result struct {
	outcome outcome
	output  string
}

// reportedName returns the name that package testing gives a subtest.
func reportedName(test string) string { return strings.ReplaceAll(test, " ", "_") }

// runTests runs some tests from the binary of a package in dir, and returns the events of go test -json. mutantName may be empty. It uses
// the sample of CI, which skips a long test.
func runTests(dir, pkg string, tests []string, mutantName string) ([]byte, error) {
	var patterns []string
	for _, test := range tests {
		patterns = append(patterns, "^"+strings.ReplaceAll(regexp.QuoteMeta(reportedName(test)), "/", "$/^")+"$")
	}
	binary := filepath.Join(dir, filepath.Base(pkg)+".test")
	cmd := exec.Command("go", "tool", "test2json", binary, "-test.v=test2json", "-test.timeout=10m", "-test.run", strings.Join(patterns, "|"))
	cmd.Dir = pkg
	cmd.Env = append(os.Environ(), sample.Variable+"=true", mutantVariable+"="+mutantName)
	cmd.Stderr = os.Stderr
	events, err := cmd.Output()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		return nil, fmt.Errorf("running the tests of %s: %w", pkg, err)
	}
	return events, nil
}

// readResult finds the outcome of a test in the output of go test -json.
func readResult(events []byte, test string) (result, error) {
	outcomes := map[string]outcome{"pass": passed, "fail": failed, "skip": skipped}
	r := result{outcome: notRun}
	for line := range bytes.Lines(events) {
		var event struct{ Action, Test, Output string }
		if err := json.Unmarshal(line, &event); err != nil {
			return result{}, fmt.Errorf("reading the events of go test: %w", err)
		}
		r.output += event.Output
		if o, ended := outcomes[event.Action]; ended && event.Test == reportedName(test) {
			r.outcome = o
		}
	}
	if strings.Contains("\n"+r.output, "\npanic: ") {
		r.outcome = crashed
	}
	return r, nil
}

// violation matches the start of a line of virtual.Judge.Violations.
var violation = regexp.MustCompile(`\b((?:guarantee|invariant) \d+):`)

// verdict describes the result of a test with its mutant.
func (r result) verdict() string {
	if r.outcome != failed {
		return "NOT NOTICED: the test " + string(r.outcome)
	}
	var rules []string
	for _, match := range violation.FindAllStringSubmatch(r.output, -1) {
		rules = append(rules, match[1])
	}
	if len(rules) == 0 {
		return "noticed by the test, but by no judge"
	}
	slices.Sort(rules)
	return "noticed by the judge: " + strings.Join(slices.Compact(rules), ", ")
}
