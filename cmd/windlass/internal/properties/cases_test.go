// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"cmp"
	"flag"
	"os"
	"strconv"
	"testing"

	"pgregory.net/rapid"
)

// checkProperty tries a property. make test-long runs a quarter of its cases, and make test-sweeps the rest with another seed.
func checkProperty(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	quarter := func(all int) int { return (all + 3) / 4 }
	if share := os.Getenv("WINDLASS_SAMPLE"); share == "rest" {
		reduceChecks(t, func(all int) int { return all - quarter(all) })
	} else if share != "" {
		reduceChecks(t, quarter)
	}
	rapid.Check(t, property)
}

// halveChecks halves the number of cases until the test ends.
func halveChecks(t *testing.T) {
	t.Helper()
	reduceChecks(t, func(all int) int { return (all + 1) / 2 })
}

func reduceChecks(t *testing.T, reduce func(all int) int) {
	t.Helper()
	checks := flag.Lookup("rapid.checks").Value
	all, err := strconv.Atoi(checks.String())
	if err = cmp.Or(err, checks.Set(strconv.Itoa(reduce(all)))); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = checks.Set(strconv.Itoa(all)) })
}
