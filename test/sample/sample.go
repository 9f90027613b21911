// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package sample selects the tests that run for each commit. make test and .ci/run set WINDLASS_SAMPLE=true, which omits long tests
// and most variants of the others. make test-all and a plain go test run everything.
package sample

import (
	"os"
	"strings"
	"sync"
	"testing"
)

// Variable is the environment variable that limits a run to the sample, if it is "true".
const Variable = "WINDLASS_SAMPLE"

// Omitted is the message about a test or a spec that is not in the sample. Package skips accepts no other reason for a skip.
const Omitted = "make test-all runs this"

// longTests has the names of the top-level tests that have run something outside the sample.
var longTests sync.Map

// Runs reports whether this run includes a variant of a test.
func Runs(t testing.TB, inSample bool) bool {
	t.Helper()
	if inSample {
		return true
	}
	if os.Getenv(Variable) == "true" {
		return false
	}
	longTests.Store(TopLevel(t), nil)
	return true
}

// Long leaves a test or a subtest to make test-all.
func Long(t testing.TB) {
	t.Helper()
	if !Runs(t, false) {
		t.Skip(Omitted)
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

// IsLong reports whether the top-level test of t has run something outside the sample, to which no budget applies.
func IsLong(t testing.TB) bool {
	_, found := longTests.Load(TopLevel(t))
	return found
}

// TopLevel returns the name of a test without those of its subtests.
func TopLevel(t testing.TB) string {
	name, _, _ := strings.Cut(t.Name(), "/")
	return name
}
