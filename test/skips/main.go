// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Command skips fails if go test has skipped a test or a spec, which then verifies nothing, unless make test-all runs it.
// gotestsum starts it after each run, and names the file with the events in GOTESTSUM_JSONFILE.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strconv"
	"strings"

	"github.com/windlass-dev/windlass/test/sample"
)

func main() {
	if err := run(os.Getenv("GOTESTSUM_JSONFILE")); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(name string) error {
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	return checkSkips(file)
}

// event is one line of go test -json.
type event struct{ Action, Package, Test, Output string }

// checkSkips returns an error with the output of each test that has an unexplained skip.
func checkSkips(events io.Reader) error {
	var errs []error
	output := map[string][]string{}
	for decoder := json.NewDecoder(events); decoder.More(); {
		var e event
		if err := decoder.Decode(&e); err != nil {
			return fmt.Errorf("reading the events of go test: %w", err)
		}
		name := e.Package + " " + e.Test
		switch {
		case e.Test == "":
		case e.Action == "output":
			output[name] = append(output[name], e.Output)
		case e.Action == "skip", e.Action == "pass":
			if text := strings.Join(output[name], ""); hasUnexplainedSkip(e.Action, text) {
				errs = append(errs, fmt.Errorf("%s was skipped, or some of its specs were:\n%s", name, text))
			}
			delete(output, name)
		}
	}
	return errors.Join(errs...)
}

// specTotals matches the last line of Ginkgo. For go test, a whole suite is one test, which passes in spite of skipped specs.
var specTotals = regexp.MustCompile(`(\d+) Pending.* \| .*?(\d+) Skipped`)

func hasUnexplainedSkip(action, output string) bool {
	if action == "skip" {
		return !strings.Contains(output, sample.Omitted)
	}
	totals := specTotals.FindStringSubmatch(output)
	if totals == nil {
		return false
	}
	return totals[1] != "0" || totals[2] != strconv.Itoa(strings.Count(output, sample.Omitted))
}
