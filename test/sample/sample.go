// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package sample divides the variants of long tests between make test, which runs a sample, and make test-sweeps, which runs the rest.
// A plain go test runs all.
package sample

import (
	"os"
	"regexp"
	"testing"
)

// sweeps selects the tests that make test-sweeps runs in each package that imports this one.
const sweeps = "Crash|Commit|Push|Git|EachForm|AnyStage|OneSource|EachProvider|AnyPoint|EachPoint|RandomScenarios"

var swept = regexp.MustCompile(`^\w*(` + sweeps + `)`)

// Runs reports whether this run includes a variant of a test.
// Do not call it in a variant that it has selected: no run would try the remaining combinations.
func Runs(t testing.TB, inSample bool) bool {
	t.Helper()
	if !swept.MatchString(t.Name()) {
		t.Fatalf("make test-sweeps runs the other variants only for a test whose name matches %s", sweeps)
	}
	share := os.Getenv("WINDLASS_SAMPLE")
	return share == "" || inSample != (share == "rest")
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
