// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/windlass-dev/windlass/test/sample"
)

const modulePrefix = "github.com/windlass-dev/windlass/"

// event is one line of `go test -json`.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64
	ImportPath                    string
}

// counts holds test totals. specs counts Ginkgo specs, whose whole suite is one test.
type counts struct {
	tests, specs, failed, skipped int
	// leftToLong, leftToSweeps and leftToSlowSuites count the tests that those targets run instead.
	leftToLong, leftToSweeps, leftToSlowSuites int
}

func (c *counts) add(other counts) {
	c.tests += other.tests
	c.specs += other.specs
	c.failed += other.failed
	c.skipped += other.skipped
	c.leftToLong += other.leftToLong
	c.leftToSweeps += other.leftToSweeps
	c.leftToSlowSuites += other.leftToSlowSuites
}

// summary gathers events by package.
type summary struct {
	// mu guards the other fields while progress is reported.
	mu  sync.Mutex
	out io.Writer
	// packages has the result so far of each package that is running.
	packages map[string]*result
	all      counts
	ended    int
	// causes has the failure messages of specs, which the totals repeat. Otherwise the output of later packages hides them.
	causes []string
	// packageTimes and testTimes are those of the packages that have ended, without cached results.
	packageTimes, testTimes []timing
}

type result struct {
	counts
	output []string
	// times has its tests and specs.
	times []timing
	// cached means that go test used a cached result.
	cached bool
}

func newSummary(out io.Writer) *summary { return &summary{out: out, packages: map[string]*result{}} }

func (s *summary) read(events io.Reader) error {
	lines := bufio.NewScanner(events)
	lines.Buffer(nil, 16<<20)
	for lines.Scan() {
		var e event
		if err := json.Unmarshal(lines.Bytes(), &e); err != nil {
			e = event{Output: lines.Text() + "\n"} // Lines that are not events are printed unchanged.
		}
		s.add(e)
	}
	return lines.Err()
}

func (s *summary) add(e event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if e.Package == "" { // This is compiler output.
		_, _ = fmt.Fprint(s.out, e.Output)
		return
	}
	r := s.packages[e.Package]
	if r == nil {
		r = &result{}
		s.packages[e.Package] = r
	}
	switch {
	case e.Action == "output":
		r.addOutput(e.Output)
	case e.Test != "":
		r.count(e.Action)
		if e.Elapsed > 0 && r.specs == 0 { // The test of a suite is the sum of its specs.
			r.times = append(r.times, timing{e.Test, e.Elapsed})
		}
	case e.Action == "pass" || e.Action == "fail" || e.Action == "skip":
		s.end(e, r)
		delete(s.packages, e.Package)
	}
}

var (
	ranSpecs     = regexp.MustCompile(`Ran (\d+) of \d+ Specs? in`)
	skippedSpecs = regexp.MustCompile(`(\d+) Pending.* \| .*?(\d+) Skipped`)
	specDuration = regexp.MustCompile(`^spec took (\d+)s: (.*)`)
)

func (r *result) addOutput(line string) {
	r.output = append(r.output, line)
	if strings.HasPrefix(line, "ok ") && strings.Contains(line, "(cached)") {
		r.cached = true
	}
	if strings.HasSuffix(line, sample.LeftToSweeps+"\n") { // The event that skips the test follows.
		r.leftToSweeps++
		r.skipped--
	}
	if strings.HasSuffix(line, sample.LeftToLong+"\n") {
		r.leftToLong++
		r.skipped--
	}
	if strings.HasSuffix(line, sample.LeftToSlowSuites+"\n") { // Ginkgo counts it as skipped.
		r.leftToSlowSuites++
		r.skipped--
	}
	if m := specDuration.FindStringSubmatch(line); m != nil {
		seconds, _ := strconv.ParseFloat(m[1], 64)
		r.times = append(r.times, timing{m[2], seconds})
	}
	if m := ranSpecs.FindStringSubmatch(line); m != nil {
		n, _ := strconv.Atoi(m[1])
		r.specs += n
	}
	if m := skippedSpecs.FindStringSubmatch(line); m != nil {
		pending, _ := strconv.Atoi(m[1])
		skipped, _ := strconv.Atoi(m[2])
		r.skipped += pending + skipped
	}
}

func (r *result) count(action string) {
	switch action {
	case "pass":
		r.tests++
	case "fail":
		r.tests++
		r.failed++
	case "skip":
		r.skipped++
	}
}

// end prints the result of a package, unless it has no tests.
func (s *summary) end(e event, r *result) {
	if e.Action == "skip" {
		return
	}
	s.ended++
	s.all.add(r.counts)
	name := strings.TrimPrefix(e.Package, modulePrefix)
	took := fmt.Sprintf("%.1fs", e.Elapsed)
	if r.cached {
		took = "cached"
	} else {
		s.packageTimes = append(s.packageTimes, timing{name, e.Elapsed})
		for _, t := range r.times {
			s.testTimes = append(s.testTimes, timing{name + ": " + t.name, t.seconds})
		}
	}
	_, _ = fmt.Fprintf(s.out, "%-6s %-36s %8s  %s\n", verdict(e.Action), name, took,
		r.counts)
	if e.Action == "fail" || r.skipped > 0 {
		_, _ = fmt.Fprint(s.out, strings.Join(r.output, ""))
	}
	s.causes = append(s.causes, specFailures(r.output)...)
}

// maxCauseLines limits a failure message in the totals.
const maxCauseLines = 12

var (
	color         = regexp.MustCompile("\x1b\\[[0-9;]*m")
	failureStart  = regexp.MustCompile(`^\s*\[(FAILED|TIMEDOUT|PANICKED)\] `)
	failureSource = regexp.MustCompile(`^\s*In \[.*\] at: `)
)

// specFailures returns the first lines of each failure message of Ginkgo, and its source line.
func specFailures(output []string) (lines []string) {
	var message []string
	for _, line := range output {
		line = color.ReplaceAllString(line, "")
		switch {
		case failureStart.MatchString(line):
			message = []string{line}
		case message == nil:
		case failureSource.MatchString(line):
			lines = slices.Concat(lines, message, []string{line})
			message = nil
		case len(message) < maxCauseLines:
			message = append(message, line)
		}
	}
	return lines
}

func verdict(action string) string {
	if action == "fail" {
		return "FAILED"
	}
	return "ok"
}

// String formats the counts for display.
func (c counts) String() string {
	words := []string{fmt.Sprintf("%d tests", c.tests)}
	if c.specs > 0 {
		words = append(words, fmt.Sprintf("%d specs", c.specs))
	}
	if c.failed > 0 {
		words = append(words, fmt.Sprintf("%d failed", c.failed))
	}
	if c.skipped > 0 {
		words = append(words, fmt.Sprintf("%d skipped", c.skipped))
	}
	if c.leftToLong > 0 {
		words = append(words, fmt.Sprintf("%d left to test-long", c.leftToLong))
	}
	if c.leftToSweeps > 0 {
		words = append(words, fmt.Sprintf("%d left to test-sweeps", c.leftToSweeps))
	}
	if c.leftToSlowSuites > 0 {
		words = append(words, fmt.Sprintf("%d left to test-slow-suites", c.leftToSlowSuites))
	}
	return strings.Join(words, ", ")
}

// totals prints the slowest packages and tests, why specs have failed, and the overall counts. A skipped test is an error.
func (s *summary) totals() error {
	printSlowest(s.out, "packages", s.packageTimes)
	printSlowest(s.out, "tests and specs", s.testTimes)
	_, _ = fmt.Fprint(s.out, strings.Join(s.causes, ""))
	_, _ = fmt.Fprintf(s.out, "%d packages with tests: %s\n", s.ended, s.all)
	if s.all.skipped > 0 {
		return errors.New("tests were skipped")
	}
	return nil
}
