// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"flag"
	"os"
	"strconv"
	"testing"

	"pgregory.net/rapid"
)

// checkProperty tries a property. make test and make test-sweeps each run half of its cases, with different seeds.
func checkProperty(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	if os.Getenv("WINDLASS_SAMPLE") != "" {
		halveChecks(t)
	}
	rapid.Check(t, property)
}

// halveChecks halves the number of cases until the test ends.
func halveChecks(t *testing.T) {
	t.Helper()
	checks := flag.Lookup("rapid.checks").Value
	all, err := strconv.Atoi(checks.String())
	if err = cmp.Or(err, checks.Set(strconv.Itoa((all+1)/2))); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = checks.Set(strconv.Itoa(all)) })
}
