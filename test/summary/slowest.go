// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
)

// The totals name up to maxSlowest packages and as many tests, if they have taken at least slowSeconds.
const maxSlowest, slowSeconds = 20, 10

// timing is the duration of a package, a test or a spec.
type timing struct {
	name    string
	seconds float64
}

// printSlowest prints nothing if all were fast.
func printSlowest(out io.Writer, what string, all []timing) {
	slow := slices.DeleteFunc(slices.Clone(all), func(t timing) bool { return t.seconds < slowSeconds })
	if len(slow) == 0 {
		return
	}
	slices.SortStableFunc(slow, func(a, b timing) int { return cmp.Compare(b.seconds, a.seconds) })
	_, _ = fmt.Fprintf(out, "slowest %s:\n", what)
	for _, t := range slow[:min(len(slow), maxSlowest)] {
		_, _ = fmt.Fprintf(out, "%6.0fs  %s\n", t.seconds, t.name)
	}
}
