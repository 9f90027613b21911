// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package sample divides long tests between the targets of the Makefile, which set WINDLASS_SAMPLE:
//
//   - "short" (make test) skips all scenarios but a few, and runs a sample of each test's variants.
//   - "true" (make test-long) runs that sample of all scenarios.
//   - "rest" (make test-sweeps) runs the other variants, in each package whose tests import this one.
//
// make test-suites sets "true" too, for which package suite omits the specs with the label "slow". A plain go test runs everything.
package sample

import (
	"os"
	"testing"
)

// Runs reports whether this run includes a variant of a test.
// Do not call it in a variant that it has selected: no run would try the remaining combinations.
func Runs(t testing.TB, inSample bool) bool {
	t.Helper()
	share := os.Getenv("WINDLASS_SAMPLE")
	return share == "" || inSample != (share == "rest")
}

// LeftToSweeps is the message with which OnlyInSweeps skips a test.
const LeftToSweeps = "make test-sweeps runs this test"

// OnlyInSweeps moves a long test from make test-long to make test-sweeps.
func OnlyInSweeps(t testing.TB) {
	t.Helper()
	if !Runs(t, false) {
		t.Skip(LeftToSweeps)
	}
}

// SkipInSweeps keeps make test-sweeps from repeating a long test that make test-long runs completely.
func SkipInSweeps(t testing.TB) {
	t.Helper()
	if !Runs(t, true) {
		t.Skip("make test-long runs this test")
	}
}

// Below returns the numbers from 0 to limit-1 that belong to this run, such as seeds or crash points. The sample has every fifth.
func Below(t testing.TB, limit int) (numbers []int) {
	t.Helper()
	for n := range limit {
		if Runs(t, n%5 == 0) {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

// LeftToSlowSuites follows the name of a spec that package suite has omitted.
const LeftToSlowSuites = "make test-slow-suites runs this spec"
